// A household's bill with the grid, after its contracts over ties (ties 7) and residual sharing
// (settlement 12). Each takes the energy that was left before it, and the grid makes up the rest.
import { largest, type Money, money, NO_MONEY, type WattHour } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { releaseLock } from '../tx/locks.js';
import { TIE_POSITIONS, type TiePosition } from './tables.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Traded } from '../../../core/src/traded.js';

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
export function subtractTraded({ drawnWh, fedWh }: GridEnergy, traded: Traded): GridEnergy {
  const [restInWh, restOutWh] = [drawnWh - traded.boughtWh, fedWh - traded.soldWh];
  return {
    drawnWh: largest(restInWh, 0n) + largest(-restOutWh, 0n),
    fedWh: largest(restOutWh, 0n) + largest(-restInWh, 0n),
  };
}

const splitPosition = ({ side, energyWh }: TiePosition): Traded =>
  side === 'sell' ? { soldWh: energyWh, boughtWh: 0n } : { soldWh: 0n, boughtWh: energyWh };

export const computeTiedBill = (position: TiePosition, energy: GridEnergy): GridBill =>
  priceEnergy(position, subtractTraded(energy, splitPosition(position)));

/**
 * What a household's contracts over ties leave for residual sharing. A purchase that still waits
 * for its proof is left out too, or the household would buy that energy twice.
 */
export function subtractTies(step: MarketStep, account: AccountId, energy: GridEnergy): GridEnergy {
  const { market, period } = step.due;
  const position = step.world.get(TIE_POSITIONS, { market, period, account });
  if (position === undefined) return energy;
  const { drawnWh, fedWh } = subtractTraded(energy, splitPosition(position));
  return { drawnWh: largest(drawnWh - position.pendingWh, 0n), fedWh };
}

/** What residual sharing and netting leave for the grid. */
function subtractShared(
  market: Pick<MarketConfig, 'params'>,
  energy: GridEnergy,
  shared?: Traded,
): GridEnergy {
  if (!market.params.residualSharing) return energy;
  const rest = shared === undefined ? energy : subtractTraded(energy, shared);
  const metered = { importWh: rest.drawnWh, exportWh: rest.fedWh };
  const { importWh, exportWh } = applyNetting(metered, market.params.netting);
  return { drawnWh: importWh, fedWh: exportWh };
}

/** What a household's contracts with neighbours leave, and what it has shared of that. */
export interface ResidualEnergy extends GridEnergy {
  readonly shared?: Traded | undefined;
}

/** The energy that the grid bills, after contracts over ties, residual sharing and netting. */
export const computeGridEnergy = (
  market: Pick<MarketConfig, 'params'>,
  position: TiePosition | undefined,
  energy: ResidualEnergy,
): GridEnergy =>
  subtractShared(
    market,
    position === undefined ? energy : subtractTraded(energy, splitPosition(position)),
    energy.shared,
  );

/** Prices a household's grid energy. The first call also releases a seller's lock to pay with. */
export function billGrid(step: MarketStep, account: AccountId, energy: ResidualEnergy): GridBill {
  const { world, due, market } = step;
  const key = { market: due.market, period: due.period, account };
  const position = world.get(TIE_POSITIONS, key);
  const rest = computeGridEnergy(market, position, energy);
  if (position === undefined) return priceEnergy(market.params, rest);
  releaseLock(step.ledger, account, position.lock);
  const tied = splitPosition(position);
  // A purchase that is proved later is billed from `grid` alone, so that excludes shared energy.
  const { drawnWh, fedWh } = market.params.residualSharing
    ? { drawnWh: rest.drawnWh + tied.boughtWh, fedWh: rest.fedWh + tied.soldWh }
    : energy;
  const grid = { drawnWh: drawnWh as WattHour, fedWh: fedWh as WattHour };
  world.set(TIE_POSITIONS, key, { ...position, lock: NO_MONEY, grid });
  return priceEnergy(position, rest);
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
