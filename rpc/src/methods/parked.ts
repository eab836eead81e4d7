// market_parked: the delivery periods that wait because one of their steps hit a bug
// (consensus 5b). `why`, the log and the metrics of a node read the same list.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { stepOf } from '../../../state/src/boundary/step.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { bodyOf } from '../../../state/src/changes/change.js';
import { CHANGES, endOf } from '../../../state/src/changes/tables.js';
import { isPaused } from '../../../state/src/parking/hold.js';
import { PARKED, type Parked, UNWOUND } from '../../../state/src/parking/tables.js';
import { EXPIRE_EVERY_MS, type PeriodKey } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { count, cursor, flag, hash, integer, list, marketId, paged, text } from './forms.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip } from './read.js';

export const parking = z.object({
  status: z
    .enum(['parked', 'retry', 'unwind'])
    .describe('parked: waits for a vote; retry, unwind: approved and not finished yet'),
  step: text('the step that failed; during a retry, the next one'),
  biddingRound: count('bidding round of that step; 1 if it has no rounds'),
  part: count('part of that step, from 0'),
  since: integer('when the period was first parked, chain ms'),
  height: integer('height of the block that last parked the period'),
});

const parkedPeriod = z.object({
  market: text('market id; empty for the step `expire`'),
  period: integer('delivery period; for `expire`, the quarter hour'),
  start: integer('start of the period, chain ms'),
  end: integer('end of the period, chain ms'),
  ...parking.shape,
  proposals: list(
    z.object({ id: hash('proposal id'), kind: z.enum(['retry', 'unwind']) }),
  ).describe('open proposals that cover the period; chain_changes has their votes'),
});
export type ParkedPeriod = z.output<typeof parkedPeriod>;

function showParking(parked: Parked): z.output<typeof parking> {
  const { status, part, parkedMs: since, height } = parked;
  const { step, biddingRound } = present(stepOf(parked.step), 'a parked step has a name');
  return { status, step, biddingRound, part, since, height };
}

/** The fields of market_period for a period that is parked or was unwound. */
export function findParking(world: World, key: PeriodKey) {
  const parked = world.get(PARKED, key);
  const unwound = world.get(UNWOUND, key);
  return {
    ...(parked && { parked: showParking(parked) }),
    ...(unwound && { unwound: { height: unwound.height } }),
    ...(isPaused(world, key.market) && { paused: true }),
  };
}

function listOpenProposals(world: World, timeMs: bigint) {
  return world.entries(CHANGES).flatMap(({ key: { id }, value }) => {
    const { kind, status } = value;
    if ((kind !== 'retry' && kind !== 'unwind') || status !== 'open' || timeMs >= endOf(value))
      return [];
    return [{ id, kind, range: bodyOf(value) as BodyOf<'retry'> } as const];
  });
}

/** By market and period. `timeMs` is the time of the state. */
export function listParkedPeriods(world: World, chain: Chain, timeMs: bigint): ParkedPeriod[] {
  const entries = world.entries(PARKED);
  const open = entries.length === 0 ? [] : listOpenProposals(world, timeMs);
  return entries.map(({ key: { market, period }, value }) => {
    const periodMs = marketOf(chain, market)?.periodMs ?? EXPIRE_EVERY_MS;
    const proposals = open
      .filter(({ range }) => range.market === market)
      .filter(({ range }) => range.firstPeriod <= period && period <= range.lastPeriod)
      .map(({ id, kind }) => ({ id, kind }));
    const [start, end] = [period * periodMs, (period + 1n) * periodMs];
    return { market, period, start, end, ...showParking(value), proposals };
  });
}

export const listPausedMarkets = (world: World, chain: Chain): string[] =>
  chain.markets.map(({ id }) => id).filter((id) => isPaused(world, id));

export const parkedMethods = {
  market_parked: method({
    scope: 'read',
    household: true,
    summary: 'Lists the delivery periods that await a vote because one of their steps hit a bug.',
    params: z.strictObject({ cursor: cursor.optional() }),
    result: paged({
      periods: list(parkedPeriod),
      markets: list(
        z.object({
          market: marketId,
          parked: count("number of the market's parked periods"),
          paused: flag('whether the market refuses new orders'),
        }),
      ).describe('markets that have parked periods'),
    }),
    run(view, { cursor: from }) {
      const world = view.world();
      const all = listParkedPeriods(world, view.chain, view.tip().timeMs);
      const { page: periods, ...next } = pageFrom(all, from);
      const markets = view.chain.markets
        .map(({ id: market }) => ({
          market,
          parked: all.filter((one) => one.market === market).length,
          paused: isPaused(world, market),
        }))
        .filter(({ parked }) => parked > 0);
      return { periods, markets, ...next, at: atTip(view) };
    },
    forHomes: 'same',
  }),
};
