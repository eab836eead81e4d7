// Ends a history: makes blocks without new business until nothing is left to settle or unlock.
import { largest, least } from '../../../core/src/amount.js';
import { nextDue } from '../../src/boundary/cursor.js';
import { receiptsDue, waitsForReceipt } from '../../src/markets/reputation/later.js';
import { OFFER_ENDS } from '../../src/points/tables.js';
import { CORRECTIONS, EXPIRE_EVERY_MS, hasSubstance, PERIODS } from '../../src/schema.js';
import type { StateAt } from '../../src/transition.js';
import { verificationsDue } from '../../src/verification/deliveries.js';
import { World } from '../../src/world.js';
import { person } from '../harness.js';
import { ensure } from './history.js';
import type { Run } from './run.js';

/** A chain that takes one step a block needs this many after an outage. */
const MAX_DRAIN_BLOCKS = 20_000;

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
      .flatMap(({ value }) => (hasSubstance(value) ? [value.settleAtMs] : [])),
    ...steps.map(({ timeMs }) => timeMs),
    ...world.entries(OFFER_ENDS).map(({ key }) => key.endMs + EXPIRE_EVERY_MS),
    ...world
      .entries(CORRECTIONS)
      .flatMap(({ key }) => (waitsForReceipt(world, key) ? [] : [parent.timeMs])),
  ];
}

export function drain(run: Run): void {
  for (let count = 0; ; count++) {
    const { timeMs: parentMs } = run.at.parent;
    const deadlines = hasBacklog(run) ? [parentMs] : listDeadlines(run.at);
    if (deadlines.length === 0) return;
    ensure(count < MAX_DRAIN_BLOCKS, 'progress', () => `work is still waiting at ${parentMs} ms`);
    const timeMs = largest(deadlines.reduce(least), parentMs + 1n);
    run.execute({ timeMs, round: 0, proposer: person('c1').key, candidates: [] });
  }
}
