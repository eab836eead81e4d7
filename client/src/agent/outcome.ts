// What came of a bid, from what the chain shows of its period.
import { least } from '../../../core/src/amount.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Side } from '../../../core/src/tx.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { PeriodNews, Trade } from './news.js';
import { DEAL, type Promised } from './promises.js';

export interface Traded {
  readonly energyWh: bigint;
  /** Sum of energy x price. */
  readonly money: bigint;
}

export function tradedOf(account: string, trades: readonly Trade[] = []): Traded {
  const own = trades.filter(({ seller, buyer }) => seller === account || buyer === account);
  return {
    energyWh: own.reduce((sum, { energyWh }) => sum + energyWh, 0n),
    money: own.reduce((sum, { energyWh, price }) => sum + energyWh * price, 0n),
  };
}

/** Trades that came of a promise: those with the partner of a deal, or those with nobody's. */
export function tradesFor(
  { name }: Pick<Promised, 'name'>,
  ofPeriod: readonly Promised[],
  trades: readonly Trade[] = [],
): readonly Trade[] {
  const isOf =
    (deal: Pick<Promised, 'name' | 'price'>) =>
    ({ seller, buyer, price }: Trade): boolean =>
      price === deal.price && [seller, buyer].includes(deal.name.slice(DEAL.length));
  const deals = ofPeriod.filter((one) => one.name.startsWith(DEAL));
  const own = deals.find((deal) => deal.name === name);
  if (own !== undefined) {
    // Where a proof tells the sum of all trades alone, no partner is named.
    const sum = trades.find(({ seller, buyer }) => seller === '' || buyer === '');
    if (sum !== undefined) return [{ ...sum, energyWh: least(sum.energyWh, own.energyWh) }];
    return trades.filter(isOf(own));
  }
  return trades.filter((trade) => !deals.some((deal) => isOf(deal)(trade)));
}

/** Phases in which more may be traded. */
const OPEN: ReadonlySet<string> = new Set([
  ...['before', 'declare', 'closing', 'reveal', 'clearing', 'orders', 'adjust', 'flex'],
  ...['choose', 'sign', 'listing', 'review', 'confirm'],
]);
/** Here it is too late for anything, whether the period was cleared or not. */
const LATE: ReadonlySet<string> = new Set(['delivery', 'readings', 'settled', 'over']);

export const isTrading = (phase: string): boolean => OPEN.has(phase);

/** A metered market has its result at settlement or once parked, any other when trading ends. */
export function hasResult(mechanism: string, view: ResultOf<'market_period'>): boolean {
  if (!hasTrait(mechanism, 'sharesByMeter')) return !isTrading(view.phase);
  return view.phase === 'settled' || view.phase === 'over' || view.parked !== undefined;
}

type Progress = Pick<PeriodNews, 'phase' | 'trades' | 'isVoid'>;

export const isCleared = ({ phase, trades, isVoid }: Progress): boolean =>
  LATE.has(phase) || (!OPEN.has(phase) && (trades !== undefined || isVoid));

/** Money more than with the grid alone, which pays `feedIn` and charges `retail` per kWh. */
export const gainOf = (
  side: Side,
  { energyWh, money }: Traded,
  { feedIn, retail }: { readonly feedIn: bigint; readonly retail: bigint },
): bigint => (side === 'sell' ? money - energyWh * feedIn : energyWh * retail - money);

/** Money more than with the same energy at the price that was expected without a bid. */
export const computeBidGain = (side: Side, traded: Traded, priceWithoutBid: bigint): bigint =>
  gainOf(side, traded, { feedIn: priceWithoutBid, retail: priceWithoutBid });
