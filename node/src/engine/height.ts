// What consensus is told about a height, from the decided state: the set, the proposers, the draw.
import { equalBytes } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { METERS_PER_TIMEOUT_MS } from '../../../core/src/limits.js';
import { faultyOf, type Validator } from '../../../core/src/validators.js';
import type { DrawData, Timing } from '../../../consensus/src/input.js';
import { proposerList } from '../../../consensus/src/proposer.js';
import { centresOf } from '../../../state/src/centres/turns.js';
import type { Chain } from '../../../state/src/chain.js';
import { validatorsAfterNext, validatorsBefore } from '../../../state/src/changes/set.js';
import { validatorsOf, type ValidatorView } from '../../../state/src/draw.js';
import { findBookkeeper } from '../../../state/src/election/bookkeeper.js';
import { ENROLLED } from '../../../state/src/schema.js';
import { findLayout } from '../../../state/src/sheets/layout.js';
import type { StateAt } from '../../../state/src/transition.js';
import { World } from '../../../state/src/world.js';

export interface HeightContext {
  readonly height: bigint;
  readonly set: readonly Validator[];
  /** Who signed the block before, and who decides the next one. */
  readonly setBefore: readonly Validator[];
  readonly setAfter: readonly Validator[];
  readonly validators: readonly ValidatorView[];
  readonly proposers: readonly PublicKey[];
  readonly draw: DrawData;
  /** Rounds in which a validator objects to what a proposal leaves out (consensus 6.3). */
  readonly inclusionRounds: number;
}

/** Context of the height after the tip. */
export function nextHeight(at: StateAt): HeightContext {
  const { chain, parent } = at;
  const world = new World(at.base);
  const height = parent.height + 1n;
  const validators = validatorsOf(world, chain, parent.timeMs);
  const set = validators.map(listed);
  const { fallbackProposers } = chain.consensus;
  const draw = drawOf(chain, { beacon: parent.beacon, records: validators });
  const { present: inTurn, away } = centresOf(world);
  const proposers = proposerList({
    height,
    fallbackProposers,
    set,
    draw,
    bookkeeper: findBookkeeper(world, validators)?.publicKey,
    centres: inTurn.map((c) => c.publicKey),
    away: away.map((c) => c.publicKey),
  });
  const inclusionRounds = inTurn.length + away.length + faultyOf(set.length) + 1;
  const setBefore = validatorsBefore(world).map(listed);
  const setAfter = validatorsAfterNext(world).map(listed);
  return { height, set, setBefore, setAfter, validators, proposers, draw, inclusionRounds };
}

const listed = ({ id, publicKey }: Validator): Validator => ({ id, publicKey });

/** Who votes at a height near the one under way. */
export function setAt(context: HeightContext, height: bigint): readonly Validator[] {
  if (height === context.height) return context.set;
  return height < context.height ? context.setBefore : context.setAfter;
}

/** What the committees of a height are drawn from. */
export function drawOf(
  { consensus }: Pick<Chain, 'consensus'>,
  { beacon, records }: Pick<DrawData, 'beacon' | 'records'>,
): DrawData {
  const { committeeRatioPpm, validatorMinCredit } = consensus;
  return { beacon, records, committeeRatioPpm, validatorMinCredit };
}

/** Extra wall ms for a proposal: one block matches all orders of a period (consensus 3.6b). */
function computeAllowanceMs({ base, chain }: StateAt): number {
  const world = new World(base);
  if (findLayout(world) === 'tree') return 0;
  const meters = chain.markets.map(({ id }) => world.get(ENROLLED, id)?.meters ?? 0);
  return Math.floor(Math.max(0, ...meters) / METERS_PER_TIMEOUT_MS);
}

/** `minBlockMs` is skipped after a full block, and on a stepped clock, which may stand still. */
export function timingOf(at: StateAt, rate: number, skipsWait = false): Timing {
  const c = at.chain.consensus;
  const allowanceMs = computeAllowanceMs(at);
  return {
    // No transaction gets in until the leftover steps are done (consensus 3.7a).
    minBlockMs: at.hasLeftOver === true || skipsWait ? 0 : c.minBlockMs,
    maxIdleMs: c.maxIdleMs,
    proposeTimeoutMs: c.proposeTimeoutMs + allowanceMs,
    voteTimeoutMs: c.voteTimeoutMs,
    timeoutGrowthMs: c.timeoutGrowthMs,
    timeoutCapMs: c.timeoutCapMs + allowanceMs,
    driftMs: c.driftMs,
    rate,
  };
}

/** Place of a key in the set; undefined for those who do not vote. */
export function placeOf(set: readonly Validator[], key: PublicKey): number | undefined {
  const place = set.findIndex((v) => equalBytes(v.publicKey, key));
  return place < 0 ? undefined : place;
}
