// Rules of the next block at a simulated node (consensus 8.6): those of the block before, or newer
// ones from the height on for which the node has approvals.
import type { ChainEntry, ToyBlock } from '../messages.js';
import { type Life, tipOf } from './life.js';

const versionOfTip = (life: Life): number =>
  life.needs.platter[tipOf(life) - 1]?.block.version ?? 1;

export const versionAt = (life: Life, height: bigint, before = versionOfTip(life)): number =>
  life.needs.conditions.upgradeAt === height ? 2 : before;

/** Whether it may be judged; one by the old rules where a quorum has voted for it. */
export function isJudged(life: Life, { version, header }: ToyBlock): boolean {
  if (version === versionAt(life, header.height)) return true;
  if (life.needs.quirks.heedsLocks === false) return false;
  return version === versionOfTip(life) && life.otherRules.isBacked(header.hash);
}

/** Final blocks as far as this node has their rules. */
export function known(life: Life, entries: readonly ChainEntry[]): readonly ChainEntry[] {
  let before = versionOfTip(life);
  const end = entries.findIndex(({ block: { version, header } }) => {
    if (header.height <= tipOf(life)) return false;
    const isKnown = version === before || version === versionAt(life, header.height, before);
    before = version;
    return !isKnown;
  });
  if (end < 0) return entries;
  life.needs.coverage.count('stoppedBeforeUpgrade');
  return entries.slice(0, end);
}
