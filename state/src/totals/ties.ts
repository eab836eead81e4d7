// Running totals by tie (settlement 9.8). They change together with the household's running totals
// and are recorded beside them, so two proofs show what went over a tie in any time span.
import { least, MAX_AMOUNT } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import {
  mapTieFields,
  sumTieAmounts,
  TIE_TOTAL_NAMES,
  type TieAmounts,
} from '../../../core/src/tieTotals.js';
import type { Ledger } from '../ledger/ledger.js';
import { isParked } from '../parking/hold.js';
import type { OrderKey } from '../schema.js';
import { TIE_POSITIONS, type TiePosition } from '../ties/tables.js';
import type { World } from '../world.js';
import { TIE_NOTED, TIE_TOTALS, TOTALS, type TotalsKey } from './tables.js';

export interface TieChange {
  readonly tie: string;
  readonly amounts: Partial<TieAmounts>;
}

function addAmounts(a: Partial<TieAmounts>, b: Partial<TieAmounts>): TieAmounts {
  const sum = sumTieAmounts([a, b]);
  return mapTieFields((name) => least(sum[name], MAX_AMOUNT));
}

/** Adds to a tie's totals; its first event will stand beside the next `total` event. */
export function addTieTotals(world: World, key: TotalsKey, { tie, amounts }: TieChange): void {
  const all = world.get(TIE_TOTALS, key)?.ties ?? [];
  const old = all.find((one) => one.tie === tie);
  const since = old?.since ?? (world.get(TOTALS, key)?.number ?? 0n) + 1n;
  const next = { tie, since, amounts: addAmounts(old?.amounts ?? {}, amounts) };
  const ties = old === undefined ? [...all, next] : all.map((one) => (one === old ? next : one));
  world.set(TIE_TOTALS, key, { ties });
}

/** Keeps a contract's amounts until its period is settled. */
export function noteTieTotals(world: World, key: OrderKey, { tie, amounts }: TieChange): void {
  const all = world.get(TIE_NOTED, key)?.ties ?? [];
  const old = all.find((one) => one.tie === tie);
  const next = { tie, amounts: addAmounts(old?.amounts ?? {}, amounts) };
  world.set(TIE_NOTED, key, { ties: [...all.filter((one) => one !== old), next] });
  // With this record, settlement needs only one lookup for a household without ties.
  addTieTotals(world, key, { tie, amounts: {} });
}

/**
 * Whether a period keeps its amounts for its own `total` event when a later one is settled first:
 * it is parked, or it has firm contracts over ties and an outage has moved its deadline.
 */
export function keepsNotes(world: World, key: OrderKey): boolean {
  const position = world.get(TIE_POSITIONS, key);
  const isUnbilled = position !== undefined && position.grid === undefined;
  return isParked(world, key) || (isUnbilled && position.energyWh > 0n);
}

function takeNotes(world: World, key: OrderKey): void {
  for (const { key: at, value } of world.entries(TIE_NOTED, key.market + keyText(key.account))) {
    if (at.period > key.period || (at.period < key.period && keepsNotes(world, at))) continue;
    for (const change of value.ties) addTieTotals(world, key, change);
    world.delete(TIE_NOTED, at);
  }
}

/** Follows the `total` event `number`, which `takesNotes` if it follows a settlement record. */
export function emitTieTotals(
  ledger: Ledger,
  key: OrderKey,
  { number, takesNotes }: { readonly number: bigint; readonly takesNotes: boolean },
): void {
  const { world } = ledger;
  if (world.get(TIE_TOTALS, key) === undefined) return;
  if (takesNotes) takeNotes(world, key);
  for (const { tie, since, amounts } of world.get(TIE_TOTALS, key)?.ties ?? []) {
    const fields = [key.market, tie, number, since, ...TIE_TOTAL_NAMES.map((of) => amounts[of])];
    ledger.line({ kind: 'tieTotal', account: key.account, fields });
  }
}

/** What a period's firm contracts over ties add to the amounts of its settlement record. */
export function computeTieAmounts(position: TiePosition | undefined): TieAmounts {
  if (position === undefined) return sumTieAmounts([]);
  const { side, energyWh, amount, fees } = position;
  return sumTieAmounts([
    side === 'sell'
      ? { soldWh: energyWh, soldMoney: amount }
      : { boughtWh: energyWh, boughtMoney: amount, fees },
  ]);
}
