// What has become of an order, from what the agent has promised in its period and seen of it.
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { MyOrder } from '../my/programMethods.js';
import type { PeriodView } from './agent.js';
import type { Bid, Outcome } from './bid.js';
import type { QuietReason } from './events.js';
import { habitOf } from './habits.js';
import { computeBidGain, type Traded } from './outcome.js';
import { BID, DEAL, type Promised } from './promises.js';

export type Fate = Pick<
  MyOrder,
  'state' | 'isFinal' | 'filledWh' | 'filledPrice' | 'code' | 'outcome' | 'forfeited' | 'gain'
>;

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

/** An order with one of these outcomes has the state `refused`, and this code. */
const MISSED: Partial<Record<Outcome, ErrorCode>> = {
  notSent: 'EXPIRED',
  void: 'ORDER_VOID',
  forfeited: 'NOT_REVEALED',
};

/** The end of an order that has traded nothing. */
function createEmptyFate(result: Pick<Promised, 'outcome' | 'forfeited'>, refusal?: string): Fate {
  // If the chain refused a replacement, the bid that stood in the auction was an earlier one.
  const otherwise = refusal === undefined ? 'unmatched' : 'notSent';
  const outcome = result.outcome && MISSED[result.outcome] ? result.outcome : otherwise;
  const code = outcome === 'void' ? MISSED.void : (refusal ?? MISSED[outcome]);
  const fate = { ...createFate(code === undefined ? 'unmatched' : 'refused', true, code), outcome };
  if (outcome !== 'forfeited') return { ...fate, gain: '0' };
  const { forfeited } = result;
  if (forfeited === undefined) return fate;
  return { ...fate, forfeited: String(forfeited), gain: String(-forfeited) };
}

function createFilledFate(filled: Traded, own: readonly Promised[], isFinal: boolean): Fate {
  const fate = {
    ...createFate('filled', isFinal),
    filledWh: String(filled.energyWh),
    filledPrice: String(filled.money / filled.energyWh),
  };
  if (!isFinal) return fate;
  const ended = own.find(({ outcome }) => outcome === 'filled');
  if (ended?.priceWithoutBid === undefined) return { ...fate, outcome: 'filled' };
  const gain = String(computeBidGain(ended.side, filled, ended.priceWithoutBid));
  return { ...fate, outcome: 'filled', gain };
}

export function findFate(query: FateQuery): Fate {
  const { order, view, findRefusal } = query;
  const bid = view.promises.find(({ name }) => name === BID);
  const versions = bid === undefined ? [] : listVersions(bid);
  const index = versions.findLastIndex((one) => one.order === order.id);
  if (bid === undefined || index < 0) return findUnsentFate(query);
  const own = view.promises.filter(({ name }) => name === BID || name.startsWith(DEAL));
  const isFinal = own.every(({ isOver }) => isOver);
  // The home has left the market, or the period was never cleared.
  if (!isFinal && query.nowMs > Number(order.start) + 2 * DAY_MS)
    return createFate('refused', true, 'OUTCOME_UNKNOWN');
  // After a restart, the agent has yet to see what is traded so far.
  if (!isFinal && view.order === undefined && order.state === 'filled')
    return {
      ...createFate('filled', false),
      filledWh: order.filledWh,
      filledPrice: order.filledPrice,
    };
  const total = isFinal ? sumTrades(own) : (view.order?.traded ?? NOTHING);
  const filled = allocate(versions, total, (one) => findRefusal(one.order) !== undefined)[index];
  if (filled !== undefined && filled.energyWh > 0n) return createFilledFate(filled, own, isFinal);
  // A cancellation that did not arrive leaves the bid sealed.
  const hasForfeited =
    bid.outcome === 'forfeited' && index === versions.findLastIndex((one) => one.energyWh > 0n);
  if (index < versions.length - 1 && !hasForfeited)
    return createFate(findWithdrawal(query), isFinal);
  if (isFinal) return createEmptyFate(bid, findRefusal(order.id));
  const seen = view.order?.state;
  const code = findRefusal(order.id) ?? (seen === 'forfeited' ? MISSED.forfeited : undefined);
  if (code !== undefined) return createFate('refused', false, code);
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
  if (isClosed) return createEmptyFate({ outcome: 'notSent' }, code ?? undefined);
  return code === null ? createFate('placed', false) : createFate('refused', false, code);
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
