// account_bill: what the settled periods of a home came to, by what the state still has of them.
// For chains whose rules keep no running totals (settlement 9): nothing proves such a sum.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { MAX_BILL_PERIODS } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type Amounts, amountsBy, TOTAL_FIELDS, TOTAL_NAMES } from '../../../core/src/totals.js';
import { sumTraded } from '../../../core/src/traded.js';
import { firstPeriodFrom } from '../../../state/src/boundary/timing.js';
import { ACCOUNTS, POSITIONS, SETTLEMENTS } from '../../../state/src/schema.js';
import { TIE_POSITIONS } from '../../../state/src/ties/tables.js';
import { addTiePosition, billOf } from '../../../state/src/totals/totals.js';
import { findForfeited } from '../../../state/src/markets/bonds.js';
import type { ReadLeaf } from '../../../state/src/world.js';
import { account, integer, stated } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { checkKept, knownMarket, leavesAt } from './read.js';

const sums = Object.fromEntries(TOTAL_NAMES.map((name) => [name, integer(TOTAL_FIELDS[name])])) as {
  readonly [F in keyof Amounts]: ReturnType<typeof integer>;
};

export const billMethods = {
  account_bill: method({
    scope: 'read',
    household: true,
    summary:
      "Returns a household's energy use, trades and payments in a time range, as this node " +
      'adds them up. If the chain keeps running totals, `account_totals` returns them with ' +
      'proofs, for any range.',
    params: z.strictObject({
      account: account("the household's account"),
      from: integer('include delivery periods that begin at or after this time, chain ms'),
      to: integer('include delivery periods that begin before this time, chain ms'),
    }),
    result: stated({
      periods: integer('number of settled periods'),
      until: integer('end of the newest settled period, chain ms; 0: none'),
      ...sums,
    }),
    run(view, { account: of, from, to }) {
      const { read, chain, at } = leavesAt(view);
      const spans = chain.markets.map((market) => {
        const [first, end] = [firstPeriodFrom(market, from), firstPeriodFrom(market, to)];
        return { market, first, end };
      });
      const count = spans.reduce((so, { first, end }) => so + (end > first ? end - first : 0n), 0n);
      if (count > MAX_BILL_PERIODS)
        throw new ProtocolError(
          'TOO_LARGE',
          `request at most ${MAX_BILL_PERIODS} periods at a time`,
        );
      let sum: Bill = { ...amountsBy(() => 0n), periods: 0n, until: 0n };
      for (const { market, first, end } of spans) {
        if (end > first) checkKept(view, { market: market.id, period: first });
        for (let period = first; period < end; period++) {
          const own = knownMarket(view, market.id, period);
          sum = withPeriod(sum, read, { market: own, period: period as PeriodIndex, account: of });
        }
      }
      return { ...sum, at };
    },
    forHomes(answer, sight, { account: of }) {
      if (sight.meter(printAccount(of))) return answer;
      throw refused('the bill of this account');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};

type Bill = Amounts & { readonly periods: bigint; readonly until: bigint };

interface Settled {
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  readonly account: AccountId;
}

function withPeriod(sum: Bill, read: ReadLeaf, { market, period, account: of }: Settled): Bill {
  const key = { market: market.id, period, account: of };
  const line = read(SETTLEMENTS, key);
  if (line === undefined) return sum;
  const position = read(POSITIONS, key);
  const inMarket: Amounts = {
    ...billOf(market, line, position),
    ...sumTraded(line),
    forfeited: findForfeited(market, read(ACCOUNTS, of), position),
  };
  const more = addTiePosition(inMarket, read(TIE_POSITIONS, key));
  const until = (period + 1n) * market.periodMs;
  return {
    ...amountsBy((name) => sum[name] + more[name]),
    periods: sum.periods + 1n,
    until: until > sum.until ? until : sum.until,
  };
}
