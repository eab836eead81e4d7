// Ends a history: makes blocks without new business until nothing is left to settle or unlock.
import { largest, least } from '../../../core/src/amount.js';
import { accountIdOf } from '../../../core/src/ids.js';
import { findDeadline } from '../../../core/src/ties.js';
import type { Tx } from '../../../core/src/tx.js';
import { nextDue } from '../../src/boundary/cursor.js';
import { periodTimes } from '../../src/boundary/timing.js';
import { marketOf } from '../../src/chain.js';
import { isParked } from '../../src/parking/hold.js';
import { PARKED } from '../../src/parking/tables.js';
import { encodeDraft } from './generators.js';
import { receiptsDue, waitsForReceipt } from '../../src/markets/reputation/later.js';
import { OFFER_ENDS } from '../../src/points/tables.js';
import { CORRECTIONS, EXPIRE_EVERY_MS, NETWORK, PERIODS } from '../../src/schema.js';
import { needsSettlement } from '../../src/ties/retention.js';
import { TIE_LOCKS, TIES } from '../../src/ties/tables.js';
import type { Built, StateAt } from '../../src/transition.js';
import { verificationsDue } from '../../src/verification/deliveries.js';
import { World } from '../../src/world.js';
import { person } from '../harness.js';
import { Abandoned, ensure } from './history.js';
import type { Run } from './run.js';
import type { Body } from './scene.js';

/** A chain that takes one step a block needs this many after an outage. */
const MAX_DRAIN_BLOCKS = 5000;
const MAX_FRUITLESS_VOTES = 10;

/** Whether the last block left steps over that were due. */
export function hasBacklog({ at: { base, chain, parent }, last }: Run): boolean {
  // Such a block has steps and no transactions.
  if (last?.built.txs.length !== 0 || last.built.block.systemTxs.length === 0) return false;
  const span = { parentMs: parent.timeMs, upTo: parent.timeMs };
  return nextDue(new World(base), chain, span) !== undefined;
}

/** Times until which something waits. */
function listDeadlines({ base, chain, parent }: StateAt): readonly bigint[] {
  const world = new World(base);
  const steps = [
    ...verificationsDue(world),
    ...chain.markets.flatMap((one) => receiptsDue(world, one)),
  ];
  return [
    ...world
      .entries(PERIODS)
      .flatMap(({ key, value }) =>
        needsSettlement(world, key, value) || value.live > 0 ? [value.settleAtMs] : [],
      ),
    ...world.entries(TIE_LOCKS).map(({ value }) => findDeadline(value)),
    ...world.entries(PARKED).map(({ key, value }) => {
      // An approved `unwind` waits for the reading deadline.
      const market = value.status === 'unwind' ? marketOf(chain, key.market) : undefined;
      if (market === undefined) return parent.timeMs;
      return world.get(PERIODS, key)?.settleAtMs ?? periodTimes(market, key.period).settle;
    }),
    ...steps.filter((due) => !isParked(world, due)).map(({ timeMs }) => timeMs),
    ...world
      .entries(OFFER_ENDS)
      .map(
        ({ key }) => (largest(key.endMs, parent.timeMs) / EXPIRE_EVERY_MS + 1n) * EXPIRE_EVERY_MS,
      ),
    ...world
      .entries(CORRECTIONS)
      .flatMap(({ key }) =>
        waitsForReceipt(world, key) || isParked(world, key) ? [] : [parent.timeMs],
      ),
  ];
}

type Remedy = 'retry' | 'unwind' | 'closeTie' | 'writeOffTie';

/** The proposal for one parked period, or for a tie with an overdue lock. */
function findRemedy(world: World, timeMs: bigint): readonly [Remedy, Body<Remedy>] | undefined {
  const key = world.entries(PARKED).find(({ value }) => value.status === 'parked')?.key;
  if (key !== undefined) {
    const { market, period } = key;
    const kind = market === '' || period % 2n === 0n ? 'retry' : 'unwind';
    return [kind, { market, firstPeriod: period, lastPeriod: period }];
  }
  const lock = world.entries(TIE_LOCKS).find(({ value }) => findDeadline(value) <= timeMs);
  const end = lock && world.get(TIES, lock.key.tie);
  return end && [end.isClosed ? 'writeOffTie' : 'closeTie', { market: end.market, tie: end.tie }];
}

/** A proposal from everybody who may make one, and all approvals. */
function voteOnRemedy({ base, chain, parent }: StateAt): readonly Tx[] {
  const world = new World(base);
  const remedy = findRemedy(world, parent.timeMs);
  if (remedy === undefined) return [];
  const [kind, body] = remedy;
  const { centres = [], validators = [] } = world.get(NETWORK, '') ?? {};
  const voters = validators.map(({ id }) => id);
  const at = { chain, timeMs: parent.timeMs + 1n, salt: 0n };
  return [...centres.map(({ publicKey }) => accountIdOf(chain.chainId, publicKey)), ...voters]
    .flatMap((id) => encodeDraft(at, kind, [id, body]) ?? [])
    .flatMap((proposal) => [
      proposal,
      ...voters.flatMap(
        (id) =>
          encodeDraft(at, 'approve', [id, { market: '', change: proposal.id, yes: true }]) ?? [],
      ),
    ]);
}

/** Every centre and validator may have lost its right to propose, or have used up its quota. */
const lacksTieProposer = ({ tx: { kind }, code }: Built['refused'][number]): boolean =>
  kind === 'approve' ||
  ((kind === 'closeTie' || kind === 'writeOffTie') &&
    ['NOT_ALLOWED', 'SUSPENDED', 'QUOTA'].includes(code));

export function drain(run: Run): void {
  let fruitlessVotes = 0;
  for (let count = 0; ; count++) {
    const { timeMs: parentMs } = run.at.parent;
    const isBehind = hasBacklog(run);
    const candidates = isBehind ? [] : voteOnRemedy(run.at);
    const deadlines = isBehind || candidates.length > 0 ? [parentMs] : listDeadlines(run.at);
    if (deadlines.length === 0) return;
    const isStuck = count >= MAX_DRAIN_BLOCKS || fruitlessVotes >= MAX_FRUITLESS_VOTES;
    ensure(!isStuck, 'progress', () => `work is still waiting at ${parentMs} ms`);
    const timeMs = largest(deadlines.reduce(least), parentMs + 1n);
    run.execute({ timeMs, round: 0, proposer: person('c1').key, candidates });
    // A block with steps left over does not try the votes.
    const { txs = [], refused = [] } = run.last?.built ?? {};
    if (refused.length > 0 && txs.length === 0 && refused.every(lacksTieProposer))
      throw new Abandoned('a lock whose write-off nobody may propose');
    if (refused.length > 0) fruitlessVotes = txs.length === 0 ? fruitlessVotes + 1 : 0;
  }
}
