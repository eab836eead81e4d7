// What of the energy to come is promised by contract, and what of an order still stands. The home
// tells what it sent, the chain what became of it: an order whose energy is in contracts is no
// order any more.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import type { MyPlan } from '../../../../client/src/my/my.js';

type Contracts = ResultOf<'account_contracts'>;
export type Contract = Contracts['contracts'][number];
/** Of a market of reputation, where three sign. */
export type Signed = Contracts['signed'][number];
type Order = ResultOf<'account_orders'>['orders'][number];

export interface Stake {
  /** Of the delivery period, chain ms. */
  readonly startMs: number;
  readonly side: 'sell' | 'buy';
  readonly is: 'promised' | 'open';
  readonly wh: number;
}

export interface OpenOrder extends Stake {
  readonly market: string;
  /** At least, or at most: base units per kWh. */
  readonly price: string;
  /** Whether the chain has it: before, it is the word of the home. */
  readonly isKnown: boolean;
}

const STANDS: ReadonlySet<Order['state']> = new Set(['open', 'revealed']);

/** Of a sealed bid only the home knows how much it is. */
function openWh({ energyWh }: MyPlan, order: Order | undefined, promisedWh: number): number {
  if (order === undefined) return Math.max(0, Number(energyWh) - promisedWh);
  if (order.state === 'sealed') return Number(energyWh);
  return STANDS.has(order.state) ? Number(order.energyWh ?? 0) : 0;
}

interface Known {
  readonly plans: readonly MyPlan[];
  readonly orders: readonly Order[];
  readonly contracts: readonly (Contract | Signed)[];
  /** Length of the delivery periods of each market, ms. */
  readonly lengths: ReadonlyMap<string, number>;
}

export function openOrders({ plans, orders, contracts, lengths }: Known): readonly OpenOrder[] {
  return plans.flatMap(({ state, side, ...plan }) => {
    if (state !== 'sent' || side === null) return [];
    const { market, price } = plan;
    const startMs = Number(plan.start);
    const period = startMs / (lengths.get(market) ?? 1);
    const isHere = (one: { readonly market: string; readonly period: string }): boolean =>
      one.market === market && Number(one.period) === period;
    const order = orders.find(isHere);
    const promisedWh = contracts
      .filter(isHere)
      .reduce((sum, { energyWh }) => sum + Number(energyWh), 0);
    const wh = openWh({ ...plan, state, side }, order, promisedWh);
    return wh === 0
      ? []
      : [{ startMs, side, is: 'open', wh, market, price, isKnown: order !== undefined }];
  });
}

export const promisedIn = (
  contracts: readonly (Contract | Signed)[],
  account: string,
  lengths: Known['lengths'],
): readonly Stake[] =>
  contracts
    .filter(({ state }) => state !== 'CANCELLED' && state !== 'REFUNDED')
    .map(({ market, period, seller, energyWh }) => ({
      startMs: Number(period) * (lengths.get(market) ?? 1),
      side: seller === account ? 'sell' : 'buy',
      is: 'promised',
      wh: Number(energyWh),
    }));
