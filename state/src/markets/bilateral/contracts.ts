// Contracts of a period: how one is opened, and in which order all of them are served (settlement
// 5.2, 7.2). Where the money moves: confirm.ts and rights.ts; what was delivered:
// settlement/trades.ts.
import {
  periodGroup,
  type PeriodKey,
  PERIODS,
  type Trade,
  type TradeKey,
  TRADES,
} from '../../schema.js';
import { type ContractOrigin, CONTRACTS } from './tables.js';
import { openPeriod } from '../../tx/orders.js';
import type { World } from '../../world.js';
import type { BookAt } from '../openBook/book.js';

/** Writes a contract behind those that its period has; gives its index. */
export function openContract(at: BookAt, trade: Trade, contract: ContractOrigin): TradeKey {
  const { world, market, key } = at;
  const period = openPeriod(world, market, key);
  const place = { ...key, index: BigInt(period.trades) };
  world.set(TRADES, place, trade);
  world.set(CONTRACTS, place, contract);
  world.set(PERIODS, key, { ...period, trades: period.trades + 1 });
  return place;
}

export interface Served {
  readonly key: TradeKey;
  readonly trade: Trade;
  readonly kind: ContractOrigin['kind'];
}

const RANKS: { readonly [kind in ContractOrigin['kind']]: number } = {
  bilateral: 0,
  trade: 1,
  replacement: 2,
};

/**
 * Contracts of a period in the order in which they are served: those of a bilateral market by
 * confirmation, trades as they were matched, replacements; what was sold on from one directly
 * after it, the newest first. Those that fell to nothing are left out.
 */
export function servedOf(world: World, key: PeriodKey): readonly Served[] {
  const group = periodGroup(key);
  const rows = new Map(world.entries(CONTRACTS, group).map((e) => [e.key.index, e.value]));
  const all = world.entries(TRADES, group).map(({ key: at, value }): Served => {
    return { key: at, trade: value, kind: rows.get(at.index)?.kind ?? 'trade' };
  });
  const soldOn = new Map<bigint, Served[]>();
  const roots: Served[] = [];
  for (const one of all) {
    const after = rows.get(one.key.index)?.after;
    if (after === undefined) roots.push(one);
    else soldOn.set(after, [one, ...(soldOn.get(after) ?? [])]);
  }
  roots.sort((a, b) => RANKS[a.kind] - RANKS[b.kind]);
  const order: Served[] = [];
  const stack = [...roots].reverse();
  for (let one = stack.pop(); one !== undefined; one = stack.pop()) {
    if (one.trade.energyWh > 0n) order.push(one);
    stack.push(...(soldOn.get(one.key.index) ?? []).reverse());
  }
  return order;
}
