// account_period: everything that a delivery period brought for a home, newest first: its bonds and
// locks, trades, readings, the settlement and what was paid. Each line can be proved (event_proof).
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { isLineOf, LINE_KINDS, type LineKind } from '../../../core/src/receipt.js';
import { findTradingStart, periodTimes } from '../../../state/src/boundary/timing.js';
import { account, cursor, hash, integer, list, marketId, named, paged, text } from './forms.js';
import { refused } from './hide.js';
import { type LineAt, lineAt, scanLines } from './lines.js';
import { method } from './method.js';
import { knownMarket } from './read.js';
import { showLine } from './show.js';

const line = lineAt.extend({
  cause: hash('id of the transaction or boundary step'),
  kind: text('kind of event: see lines.md'),
  fields: named<bigint | number | string | Uint8Array>('fields by kind: see lines.md'),
});

const KINDS = Object.keys(LINE_KINDS) as readonly LineKind[];

export const periodLineMethods = {
  account_period: method({
    scope: 'read',
    household: true,
    summary: "Lists all of an account's events for one delivery period, newest first.",
    params: z.strictObject({
      account: account("the household's account"),
      market: marketId,
      period: integer('delivery period'),
      cursor: cursor.optional(),
    }),
    result: paged({ entries: list(line) }),
    run(view, { account: of, period, cursor: from, ...asked }) {
      const market = knownMarket(view, asked.market);
      const query = {
        from: findTradingStart(view.chain.markets, market, period as PeriodIndex),
        to: findPeriodEnd(market, period as PeriodIndex),
        ...(from && { cursor: from }),
      };
      return scanLines(view, query, (bytes, at, { id: cause }) =>
        pick({ bytes, at, cause, of, market, period }),
      );
    },
    forHomes(answer, sight, { account: of }) {
      if (sight.meter(printAccount(of))) return answer;
      throw refused('the events of this account');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};

/** Settlement may wait for blocks, and what a correction changes comes long after. */
const LATER_PERIODS = 4n;

/** Chain time at which a search for the events or transactions of a period ends. */
export const findPeriodEnd = (market: MarketConfig, period: PeriodIndex): bigint =>
  periodTimes(market, period).settle + LATER_PERIODS * market.periodMs;

interface Picked {
  readonly bytes: Uint8Array;
  readonly at: LineAt;
  readonly cause: Uint8Array;
  readonly of: AccountId;
  readonly market: MarketConfig;
  readonly period: bigint;
}

function pick({ bytes, at, cause, of, market, period }: Picked) {
  if (!KINDS.some((kind) => isLineOf(bytes, kind, of))) return undefined;
  const { kind, fields } = showLine(bytes);
  const isOwn = fields.market === market.id && fields.period === period;
  // The registers at both of its ends.
  const ends = [period * market.periodMs, (period + 1n) * market.periodMs];
  const isReading = kind === 'reading' && ends.includes(fields.endMs as bigint);
  if (!isOwn && !isReading) return undefined;
  return { ...at, cause, kind, fields };
}
