// A household's bill with the grid, after its contracts over ties (ties 7). They take the energy
// that the neighbours left, and the grid makes up the difference.
import { largest, type Money, money, NO_MONEY, type WattHour } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { releaseLock } from '../tx/locks.js';
import { TIE_POSITIONS, type TiePosition } from './tables.js';

/** What a household drew from and fed into the grid, beyond its trades with neighbours. */
export interface GridEnergy {
  readonly drawnWh: bigint;
  readonly fedWh: bigint;
}

export interface GridBill {
  readonly gridCharge: Money;
  readonly gridCredit: Money;
}

const priceEnergy = (
  { retail, feedIn }: { readonly retail: bigint; readonly feedIn: bigint },
  { drawnWh, fedWh }: GridEnergy,
): GridBill => ({ gridCharge: money(drawnWh * retail), gridCredit: money(fedWh * feedIn) });

/** A seller who is short buys the rest; a buyer sells what it did not use. */
export function computeTiedBill(position: TiePosition, { drawnWh, fedWh }: GridEnergy): GridBill {
  const isSeller = position.side === 'sell';
  const restWh = (isSeller ? fedWh : drawnWh) - position.energyWh;
  const [leftWh, missingWh] = [largest(restWh, 0n), largest(-restWh, 0n)];
  return priceEnergy(
    position,
    isSeller
      ? { drawnWh: drawnWh + missingWh, fedWh: leftWh }
      : { drawnWh: leftWh, fedWh: fedWh + missingWh },
  );
}

/** Prices a household's grid energy. The first call also releases a seller's lock to pay with. */
export function billGrid(step: MarketStep, account: AccountId, energy: GridEnergy): GridBill {
  const { world, due } = step;
  const key = { market: due.market, period: due.period, account };
  const position = world.get(TIE_POSITIONS, key);
  if (position === undefined) return priceEnergy(step.market.params, energy);
  releaseLock(step.ledger, account, position.lock);
  const grid = { drawnWh: energy.drawnWh as WattHour, fedWh: energy.fedWh as WattHour };
  world.set(TIE_POSITIONS, key, { ...position, lock: NO_MONEY, grid });
  return computeTiedBill(position, energy);
}

/** The bill of a settled household that exchanges more energy with the grid. */
export function extendGridBill(
  step: MarketStep,
  account: AccountId,
  { bill, more }: { readonly bill: GridBill; readonly more: GridEnergy },
): GridBill {
  const grid = step.world.get(TIE_POSITIONS, { ...periodKey(step), account })?.grid;
  if (grid !== undefined) {
    const [drawnWh, fedWh] = [grid.drawnWh + more.drawnWh, grid.fedWh + more.fedWh];
    return billGrid(step, account, { drawnWh, fedWh });
  }
  const { gridCharge, gridCredit } = priceEnergy(step.market.params, more);
  return {
    gridCharge: money(bill.gridCharge + gridCharge),
    gridCredit: money(bill.gridCredit + gridCredit),
  };
}
