// Which transactions a proposer should have put into a block and did not (consensus 6.3). It makes
// no block invalid: a validator that finds one does not vote for it in the first rounds. Whatever
// an honest proposer may have had as a reason counts as one.
import type { ChainMs } from '../../core/src/amount.js';
import { keyText } from '../../core/src/bytes.js';
import type { Hash } from '../../core/src/hash.js';
import { LEAST_BLOCK_TXS, REVEAL_NOTICE_MS } from '../../core/src/limits.js';
import type { Tx } from '../../core/src/tx.js';
import { nextDue } from './boundary/cursor.js';
import { missedReveal } from './boundary/stamp.js';
import { countGapPeriods } from './meters/gapWork.js';
import { type Executed, isFullOfGaps, roomIn, type StateAt } from './transition.js';
import { weighTxs } from './txWeight.js';
import { World } from './world.js';
import { Fault } from './containment/fault.js';
import { type OnWrite, Supervisor } from './containment/supervisor.js';
import { simulateTx } from './tx/perform.js';

/** A transaction that a node has, and for how long it had it when the proposal came, wall ms. */
export interface Waiting {
  readonly tx: Tx;
  readonly heldMs: number;
}

export interface JudgedBlock {
  /** The state on which the block was made. */
  readonly at: StateAt;
  readonly executed: Executed;
  /** Of a transaction of the block; undefined: it came with the block. */
  readonly heldMs: (id: Hash) => number | undefined;
  /** The chain clock when the proposal came. */
  readonly nowMs: bigint;
  /** From the time of the block until then, wall ms. */
  readonly ageMs: number;
  /** Chain ms for each wall ms. */
  readonly rate: number;
  readonly onWrite?: OnWrite | undefined;
}

/** `heldMs` of each transaction of the block, in its order. */
type HeldTimes = readonly (number | undefined)[];

/** Most that are named, and most that are tried in vain: a block is judged quickly. */
const MOST = 16;
const MOST_TRIED = 64;

/** Times inclusionMs for which a proposer may be behind, or have so much to do. */
const MOST_BEHIND = 2;
const MOST_BUSY = 4;

/**
 * How far the proposer was behind this validator, wall ms: what it took last had been here so long
 * by the time the proposal came. On busy machines that is more than a transaction may wait.
 */
function behindOf({ at, ageMs }: JudgedBlock, heldInBlock: HeldTimes): number {
  const held = heldInBlock.filter((ms) => ms !== undefined);
  const newest = held.reduce((least, ms) => Math.min(least, ms), Number.POSITIVE_INFINITY);
  const behind = held.length === 0 ? ageMs : Math.max(ageMs, newest);
  return Math.min(behind, MOST_BEHIND * at.chain.consensus.inclusionMs);
}

/** `waiting`: from the longest held on. */
export function leftOutOf(judged: JudgedBlock, waiting: Iterable<Waiting>): readonly Tx[] {
  const { at, executed } = judged;
  const { inclusionMs } = at.chain.consensus;
  const old: Waiting[] = [];
  for (const one of waiting) {
    if (one.heldMs < Math.min(inclusionMs, REVEAL_NOTICE_MS)) break;
    old.push(one);
  }
  if (old.length === 0) return [];
  const included = new Set(executed.txs.map(({ id }) => keyText(id)));
  const held = executed.txs.map(({ id }) => judged.heldMs(id));
  const overdueMs = inclusionMs + behindOf(judged, held);
  const out: Tx[] = [];
  let tried = 0;
  for (const one of old) {
    if (out.length >= MOST || tried >= MOST_TRIED) break;
    if (included.has(keyText(one.tx.id))) continue;
    tried += 1;
    const isMissing =
      isLastCall(judged, one) || (one.heldMs >= overdueMs && fits(judged, one, held));
    if (isMissing) out.push(one.tx);
  }
  return out.length > 0 && hasRoom(judged) ? out : [];
}

/** While boundary steps are left over no transaction has a place (consensus 5a.2c). */
function hasRoom({ at, executed }: JudgedBlock): boolean {
  const span = { parentMs: at.parent.timeMs, upTo: executed.block.head.time };
  return nextDue(executed.world, at.chain, span) === undefined;
}

const believed = (): boolean => true;

/** With its writes: a proposer rightly leaves out a transaction that hits a bug. */
function succeeds(judged: JudgedBlock, tx: Tx, on: { world: World; timeMs: ChainMs }): boolean {
  const { at, onWrite } = judged;
  const options = { checksUnits: true, boundsTxs: true, onWrite };
  const supervisor = new Supervisor({ base: at.base, chain: at.chain, world: on.world }, options);
  const signatures = { verify: believed, verifyBeacon: believed };
  const outcome = simulateTx({ ...on, ...signatures, chain: at.chain, supervisor }, tx);
  return typeof outcome !== 'string' && !(outcome instanceof Fault);
}

/**
 * There was room for it, and it would have succeeded before the others and after them. For a while
 * a proposer may have its hands full, or have got quite other transactions than this validator.
 * Then only those take its room that were here before it was overdue, or came with the block.
 */
function fits(judged: JudgedBlock, { tx, heldMs }: Waiting, held: HeldTimes): boolean {
  const { at, executed } = judged;
  const { head } = executed.block;
  const { inclusionMs } = at.chain.consensus;
  const isPatient = heldMs < MOST_BUSY * inclusionMs;
  const strangers = held.filter((ms) => ms === undefined).length;
  if (isPatient && 2 * strangers > executed.txs.length) return false;
  const latest = isPatient ? 0 : heldMs - inclusionMs;
  const isBefore = (_: unknown, i: number): boolean => (held[i] ?? latest) >= latest;
  const before = executed.txs.filter(isBefore);
  const bytes = before.reduce((sum, other) => sum + other.bytes.length, tx.bytes.length);
  if (weighTxs(at, before) >= LEAST_BLOCK_TXS || bytes > roomIn(at.chain, head.round)) return false;
  const timeMs = head.time;
  const filled = executed.gapPeriods.filter(isBefore).reduce((sum, periods) => sum + periods, 0n);
  const endsGap = countGapPeriods({ world: new World(at.base), chain: at.chain, timeMs }, tx) > 0n;
  if (endsGap && isFullOfGaps(at.chain, head.round, filled)) return false;
  return (
    succeeds(judged, tx, { world: executed.world, timeMs }) &&
    succeeds(judged, tx, { world: new World(at.base), timeMs })
  );
}

/** A reveal whose window this block closes, though its time could have been the last of it. */
function isLastCall(judged: JudgedBlock, { tx, heldMs }: Waiting): boolean {
  const { at, executed, nowMs, rate } = judged;
  const { chain, parent } = at;
  const graceMs = BigInt(chain.consensus.proposeTimeoutMs * rate);
  const last = missedReveal({ chain, parentMs: parent.timeMs, nowMs, graceMs }, tx);
  if (last === undefined || executed.block.head.time <= last) return false;
  const heldThen = BigInt(Math.floor(heldMs) * rate) - (nowMs - last);
  if (heldThen < BigInt(REVEAL_NOTICE_MS * rate)) return false;
  return succeeds(judged, tx, { world: new World(at.base), timeMs: last });
}
