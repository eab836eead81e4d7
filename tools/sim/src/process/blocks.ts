// Bytes and execution of blocks at a simulated node: verdicts take the time that the profile says,
// bytes may have to be fetched.
import { toHex } from '../../../../core/src/bytes.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { ToyBlock } from '../messages.js';
import { isJudged, versionAt } from './rules.js';
import { actsOf, heraldValueFor, sparesAccused } from './conduct.js';
import {
  anyOther,
  broadcast,
  clockOf,
  later,
  type Life,
  MAX_IDS,
  parentOf,
  send,
  tipOf,
  waitingIds,
} from './life.js';

/** How long a proposal's bytes may take before others are asked for them, virtual ms. */
const FETCH_AFTER_MS = 150;
/** How long a transaction waits before a block has to have it, virtual ms. */
const INCLUSION_MS = 800;

export function execute(life: Life, hash: Hash): void {
  const name = toHex(hash);
  if (life.needs.quirks.executes === false) return believe(life, hash);
  life.wanted.add(name);
  const block = life.pool.get(name);
  if (block === undefined)
    return later(life, FETCH_AFTER_MS, () => {
      if (life.wanted.has(name)) fetchBlock(life, hash);
    });
  if (life.executing.has(name) || Number(block.header.height) !== tipOf(life) + 1) return;
  life.executing.add(name);
  const { prng, conditions } = life.needs;
  const [least, most] = conditions.executeMs;
  later(life, prng.between(least, most), () => giveVerdict(life, block));
}

function giveVerdict(life: Life, block: ToyBlock): void {
  const { watch, index, coverage, world, application } = life.needs;
  const { height, hash } = block.header;
  if (Number(height) !== tipOf(life) + 1) return;
  if (!isJudged(life, block)) {
    life.executing.delete(toHex(hash));
    life.otherRules.wait(hash);
    return coverage.count('otherRules');
  }
  const valid = application.isValid(block, parentOf(life), world.at(height));
  watch.executed(index, hash, valid);
  coverage.count(valid ? 'executedValid' : 'executedInvalid');
  const verdict = { kind: 'verdict', height, blockHash: hash } as const;
  const parksNeedlessly = valid && application.parksNeedlessly?.(block) === true;
  const objection = parksNeedlessly && { parksNeedlessly };
  if (valid) life.feed({ ...verdict, valid, leavesOut: leavesOut(life, block), ...objection });
  else life.feed({ ...verdict, valid, code: 'BAD_ROOT' });
}

/** Whether it lacks what has waited here for long; the next proposer is to have it (6.3). */
function leavesOut(life: Life, { ids, acts, header }: ToyBlock): boolean {
  const { queue, coverage, world, application } = life.needs;
  if (sparesAccused(life, acts, world.at(header.height))) return true;
  if (ids.length >= MAX_IDS) return false;
  const taken = new Set(ids.map(toHex));
  const overdue = [...life.pending].filter(
    ([name, { id, sinceMs }]) =>
      !taken.has(name) && queue.now() - sinceMs > INCLUSION_MS && application.takes(id),
  );
  for (const [, { id }] of overdue) broadcast(life, { type: 'tx', id });
  if (overdue.length > 0) coverage.count('leftOut');
  return overdue.length > 0;
}

/** The planted bug of a node that votes without executing. */
function believe(life: Life, hash: Hash): void {
  const name = toHex(hash);
  if (life.executing.has(name)) return;
  life.executing.add(name);
  life.wanted.add(name);
  if (!life.pool.has(name)) return later(life, FETCH_AFTER_MS, () => fetchBlock(life, hash));
  life.feed({ kind: 'verdict', height: BigInt(tipOf(life) + 1), blockHash: hash, valid: true });
}

export function takeBlock(life: Life, block: ToyBlock): void {
  const { hash, height } = block.header;
  if (Number(height) <= tipOf(life)) return;
  life.pool.set(toHex(hash), block);
  if (!life.wanted.has(toHex(hash))) return;
  if (life.needs.quirks.executes === false) life.executing.delete(toHex(hash));
  execute(life, hash);
}

export function fetchBlock(life: Life, hash: Hash): void {
  if (life.pool.has(toHex(hash)) || life.needs.world.nodes < 2) return;
  life.needs.coverage.count('fetched');
  for (let i = 0; i < 2; i++) send(life, anyOther(life), { type: 'getBlock', hash });
}

export function serveBlock(life: Life, to: number, hash: Hash): void {
  const name = toHex(hash);
  const last = life.needs.platter.slice(Math.max(0, tipOf(life) - 2), tipOf(life));
  const decided = last.find((e) => toHex(e.block.header.hash) === name)?.block;
  const block = life.pool.get(name) ?? decided;
  if (block !== undefined) send(life, to, { type: 'block', block });
}

export function build(life: Life, height: bigint, round: number): void {
  const { prng, conditions, coverage, watch, index, world, application } = life.needs;
  later(life, prng.between(1, 10), () => {
    if (tipOf(life) + 1 !== Number(height)) return;
    const parent = parentOf(life);
    const standing = world.at(height);
    const now = clockOf(life);
    const isBad = conditions.badBlocks > 0 && prng.chance(conditions.badBlocks);
    if (isBad) coverage.count('badBlocks');
    const block = application.build({
      height,
      round,
      timeMs: now > parent.timeMs ? now : parent.timeMs + 1n,
      proposer: life.key,
      parentHash: parent.hash,
      ids: waitingIds(life),
      isBad,
      version: versionAt(life, height),
      acts: actsOf(life, standing),
      heraldValue: heraldValueFor(life, standing),
    });
    life.pool.set(toHex(block.header.hash), block);
    watch.built(index, block.header.hash);
    watch.executed(index, block.header.hash, !isBad);
    life.feed({ kind: 'built', height, round, header: block.header });
  });
}
