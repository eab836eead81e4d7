// account_orders from single leaves. A node has a list of its periods; who believes only proofs
// looks into each period, newest first, and sees proven where the account had no order.
import type { ChainMs, PeriodIndex } from '../../../../core/src/amount.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../../core/src/time.js';
import { tradingPeriod } from '../../../../state/src/boundary/timing.js';
import { type OrderNow, ordersNow } from '../../../../state/src/orderNow.js';
import type { PeriodKey } from '../../../../state/src/schema.js';
import type { Past } from '../page.js';
import { type Leaves, numberIn } from '../read.js';

/** Periods that one page looks into: each is up to six leaves. */
const MAX_PERIODS = 16;

/** Periods of all markets that the state may know of, newest first. */
function* periodsOf(
  { chain, timeMs }: Pick<Leaves, 'chain' | 'timeMs'>,
  { from = 0n, to, cursor }: Past,
): Iterable<PeriodKey> {
  const below = cursor === undefined ? to : numberIn(cursor);
  const next = chain.markets.map((market) => {
    const newest = tradingPeriod(market, timeMs as ChainMs) + 1n;
    const kept = (BigInt(market.params.correctionDays) * CHAIN_DAY_MS) / market.periodMs;
    const oldest = newest - kept > from ? newest - kept : from;
    const first = below !== undefined && below <= newest ? below - 1n : newest;
    return { market: market.id, period: first, oldest };
  });
  for (;;) {
    const open = next.filter(({ period, oldest }) => period >= oldest && period >= 0n);
    const [first] = open.sort((a, b) => (a.period > b.period ? -1 : a.period < b.period ? 1 : 0));
    if (first === undefined) return;
    yield { market: first.market, period: first.period as PeriodIndex };
    first.period -= 1n;
  }
}

export function ordersAlone(
  leaves: Leaves,
  account: AccountId,
  past: Past,
): { readonly orders: readonly OrderNow[]; readonly cursor?: string } {
  const orders: OrderNow[] = [];
  let [looks, last] = [0, undefined as bigint | undefined];
  for (const key of periodsOf(leaves, past)) {
    // Whole periods: another market may have one of the same number.
    if (looks >= MAX_PERIODS && key.period !== last) return { orders, cursor: String(last) };
    const found = ordersNow(leaves.read, { ...key, account });
    orders.push(...found.filter(({ state }) => state !== 'none'));
    looks += 1;
    last = key.period;
  }
  return { orders };
}
