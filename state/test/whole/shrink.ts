// Shrinks a failing history by delta debugging: removes transactions and blocks for as long as the
// same check fails. Then prints what is left.
import { toHex } from '../../../core/src/bytes.js';
import type { Tx } from '../../../core/src/tx.js';
import type { BlockInput, History } from './history.js';
import { type Outcome, replay } from './scenario.js';

/** Bounds the time that shrinking takes: all replays together execute at most this many blocks. */
const MAX_REPLAYED_BLOCKS = 40_000;

/** Removes ever smaller runs of items, the latest first, wherever `stillFails` permits. */
function removeRuns<T>(items: readonly T[], stillFails: (kept: readonly T[]) => boolean): void {
  let kept = items;
  for (
    let size = Math.ceil(kept.length / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let end = kept.length; end > 0; end -= size) {
      const fewer = kept.toSpliced(Math.max(0, end - size), Math.min(size, end));
      if (stillFails(fewer)) kept = fewer;
    }
  }
}

export function shrink(failed: Outcome, maxBlocks = MAX_REPLAYED_BLOCKS): Outcome {
  let smallest = failed;
  let budget = maxBlocks;
  const stillFails = (blocks: readonly BlockInput[]): boolean => {
    if (budget <= 0) return false;
    const outcome = replay({ ...failed.history, blocks });
    budget -= outcome.history.blocks.length + 1;
    if (outcome.failure?.check !== failed.failure?.check) return false;
    smallest = outcome;
    return true;
  };
  const removeTxs = <Group>(groupOf: (tx: Tx) => Group): void => {
    const { blocks } = smallest.history;
    const groups = new Set(blocks.flatMap(({ candidates }) => candidates.map(groupOf)));
    removeRuns([...groups], (groups) => {
      const kept = new Set(groups);
      return stillFails(
        blocks.map((block) => ({
          ...block,
          candidates: block.candidates.filter((tx) => kept.has(groupOf(tx))),
        })),
      );
    });
  };
  const removeEmptyBlocks = (): void => {
    const { blocks } = smallest.history;
    removeRuns(
      blocks.filter(({ candidates }) => candidates.length === 0),
      (empty) => {
        const kept = new Set(empty);
        return stillFails(blocks.filter((block) => block.candidates.length > 0 || kept.has(block)));
      },
    );
  };
  stillFails(failed.history.blocks.map((block) => ({ ...block, bug: undefined })));
  removeTxs((tx) => tx.kind);
  removeTxs((tx) => toHex(tx.sender));
  removeTxs((tx) => tx);
  removeEmptyBlocks();
  removeTxs((tx) => tx);
  return smallest;
}

const printValue = (_: string, value: unknown): unknown => {
  if (typeof value === 'bigint') return `${value}`;
  return value instanceof Uint8Array ? toHex(value).slice(0, 8) : value;
};

export function printHistory({ genesis, blocks }: History): string {
  const lines = blocks.flatMap(({ timeMs, upgradeTo, restarts, bug, candidates }) => [
    [
      `block at ${timeMs} ms`,
      upgradeTo && `upgrade to ${upgradeTo}`,
      restarts && 'restart',
      bug && `bug ${JSON.stringify(bug)}`,
    ]
      .filter(Boolean)
      .join(', '),
    ...candidates.map(
      ({ kind, sender, body }) =>
        `  ${kind} by ${toHex(sender).slice(0, 8)} ${JSON.stringify(body, printValue)}`,
    ),
  ]);
  return [`genesis ${JSON.stringify(genesis)}`, ...lines].join('\n');
}
