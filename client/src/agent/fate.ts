// What has become of an order, from what the agent has promised in its period and seen of it.
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { MyOrder } from '../my/programMethods.js';
import type { PeriodView } from './agent.js';
import type { Bid } from './bid.js';
import type { QuietReason } from './events.js';
import { habitOf } from './habits.js';
import type { Traded } from './outcome.js';
import { BID, DEAL, type Promised } from './promises.js';

export type Fate = Pick<MyOrder, 'state' | 'isFinal' | 'filledWh' | 'filledPrice' | 'code'>;

export interface FateQuery {
  readonly order: Fate & Pick<MyOrder, 'id' | 'start'>;
  readonly view: PeriodView;
  readonly nowMs: number;
  readonly market: MarketConfig;
  /** The code with which the chain refused an order of the period. */
  readonly findRefusal: (id: string | undefined) => string | undefined;
}

/** The transactions that carry an order. */
export const CARRIERS: ReadonlySet<string> = new Set(['seal', 'reveal', 'order', 'flex', 'offer']);

const NOT_SENT: Partial<Record<QuietReason, ErrorCode>> = {
  money: 'INSUFFICIENT_FUNDS',
  suspended: 'SUSPENDED',
  arrears: 'ARREARS',
  terms: 'PRICE_BOUNDS',
  floor: 'PRICE_BOUNDS',
  late: 'RPC_UNREACHABLE',
};

const NOTHING: Traded = { energyWh: 0n, money: 0n };

const createFate = (state: Fate['state'], isFinal: boolean, code?: string): Fate => ({
  state,
  isFinal,
  filledWh: '0',
  filledPrice: null,
  code: code ?? null,
});

export function findFate(query: FateQuery): Fate {
  const { order, view, findRefusal } = query;
  const bid = view.promises.find(({ name }) => name === BID);
  const versions = bid === undefined ? [] : listVersions(bid);
  const index = versions.findLastIndex((one) => one.order === order.id);
  if (index < 0) return findUnsentFate(query);
  const own = view.promises.filter(({ name }) => name === BID || name.startsWith(DEAL));
  const isFinal = own.every(({ isOver }) => isOver);
  // The home has left the market, or the period was never cleared.
  if (!isFinal && query.nowMs > Number(order.start) + 2 * DAY_MS)
    return createFate('refused', true, 'OUTCOME_UNKNOWN');
  // After a restart, the agent has yet to see what is traded so far.
  if (!isFinal && view.order === undefined && order.state === 'filled') return order;
  const total = isFinal ? sumTrades(own) : (view.order?.traded ?? NOTHING);
  const filled = allocate(versions, total, (one) => findRefusal(one.order) !== undefined)[index];
  if (filled !== undefined && filled.energyWh > 0n) {
    const [filledWh, filledPrice] = [filled.energyWh, filled.money / filled.energyWh];
    const fate = createFate('filled', isFinal);
    return { ...fate, filledWh: String(filledWh), filledPrice: String(filledPrice) };
  }
  if (index < versions.length - 1) return createFate(findWithdrawal(query), isFinal);
  const seen = view.order?.state;
  // An offer in a bilateral market is no order on the chain.
  const isLost = isFinal && seen === 'none' && !view.isSaidOnce;
  const code =
    findRefusal(order.id) ??
    (seen === 'forfeited' ? 'NOT_REVEALED' : isLost ? 'EXPIRED' : undefined);
  if (code !== undefined) return createFate('refused', isFinal, code);
  if (isFinal) return createFate('unmatched', true);
  const isRevealed = seen === 'revealed' || order.state === 'revealed';
  return createFate(isRevealed ? 'revealed' : 'placed', false);
}

/** A cancellation leaves a manual order without a bid under the same id. */
function findWithdrawal({ order, view: { wished } }: FateQuery): Fate['state'] {
  const isCancelled = wished?.order === order.id && wished.bid === undefined;
  return isCancelled || order.state === 'cancelled' ? 'cancelled' : 'replaced';
}

function findUnsentFate(query: FateQuery): Fate {
  const { order, view, nowMs, market, findRefusal } = query;
  // After so long a break, the agent may have forgotten what it sent.
  if (nowMs > Number(order.start) + DAY_MS && view.promises.length === 0)
    return createFate('refused', true, 'OUTCOME_UNKNOWN');
  const { phase } = present(habitOf(market), 'a market that takes orders');
  const period = (BigInt(order.start) / market.periodMs) as PeriodIndex;
  const isClosed = nowMs >= Number(windowOf(market, period, phase)?.endMs);
  const stands = view.wished?.order === order.id && view.wished.bid !== undefined;
  if (!stands && (view.wished !== undefined || !isClosed))
    return createFate(findWithdrawal(query), true);
  const code = findRefusal(order.id) ?? (view.quiet && NOT_SENT[view.quiet]) ?? order.code;
  if (code === null && !isClosed) return createFate('placed', false);
  return createFate('refused', isClosed, code ?? 'EXPIRED');
}

/** Every form that the bid has had, oldest first, with the energy that it asked for. */
const listVersions = (bid: Promised): readonly Bid[] => [
  ...(bid.earlier ?? []),
  { ...bid, energyWh: bid.wantedWh ?? bid.energyWh },
];

const sumTrades = (ended: readonly Promised[]): Traded => ({
  energyWh: ended.reduce((sum, one) => sum + one.energyWh, 0n),
  money: ended.reduce((sum, one) => sum + one.energyWh * one.price, 0n),
});

/**
 * The chain keeps an account's trades by period, not by order. What was traded until a version was
 * withdrawn goes to the newest versions that existed then and have room for it.
 */
function allocate(
  versions: readonly Bid[],
  total: Traded,
  isRefused: (version: Bid) => boolean,
): readonly Traded[] {
  const shares = versions.map((version) => ({ version, energyWh: 0n, money: 0n }));
  let before = NOTHING;
  for (const [index, { traded = before }] of versions.entries()) {
    const upTo = index === versions.length - 1 ? total : traded;
    if (upTo.energyWh <= before.energyWh || upTo.energyWh > total.energyWh) continue;
    let restWh = upTo.energyWh - before.energyWh;
    const price = largest(0n, upTo.money - before.money) / restWh;
    const takers = shares.slice(0, index + 1).reverse();
    takers.sort((a, b) => Number(isRefused(a.version)) - Number(isRefused(b.version)));
    for (const share of takers) {
      const energyWh = least(restWh, share.version.energyWh - share.energyWh);
      share.energyWh += energyWh;
      share.money += energyWh * price;
      restWh -= energyWh;
    }
    before = upTo;
  }
  return shares;
}
