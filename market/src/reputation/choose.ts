// CHOOSE (market-reputation 1.3, 1.6): a node may name partners, lower its quantity or decline;
// silence means any feasible partner. Whether a choice may stand, and what it leaves of a quote.
import { NO_ENERGY, type WattHour } from '../../../core/src/amount.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { type Board, isFeasible } from './board.js';

export interface Choice {
  /** In the order of preference; empty or absent: any. */
  readonly partners?: readonly number[] | undefined;
  /** Absent: all that is left. */
  readonly energyWh?: WattHour | undefined;
  readonly decline?: boolean | undefined;
}

/** By quote; undefined: silent. */
export type Choices = readonly (Choice | undefined)[];

/** What a choice is held against. */
export interface Chooser {
  /** What is left of the quote. */
  readonly restWh: WattHour;
  /** Partners that it may have in the bidding round. */
  readonly range: number;
  /** Whether it could deal with the partner at that place of the choice. */
  readonly couldDeal: (place: number) => boolean;
}

/** The code of what does not fit, or undefined; partners by any name that is theirs alone. */
export function refuseChoice(
  { partners, energyWh }: Pick<Choice, 'energyWh'> & { readonly partners: readonly unknown[] },
  { restWh, range, couldDeal }: Chooser,
): ErrorCode | undefined {
  if (energyWh !== undefined && (energyWh <= 0n || energyWh > restWh)) return 'QUANTITY_LIMIT';
  if (partners.length > range || new Set(partners).size !== partners.length) return 'PARTNERS';
  return partners.every((_, place) => couldDeal(place)) ? undefined : 'PARTNERS';
}

/** Of a quote of a board. `restWh`: what is left of it. */
export function checkChoice(
  board: Board,
  index: number,
  { choice, restWh }: { readonly choice: Choice; readonly restWh: WattHour },
): ErrorCode | undefined {
  const { partners = [], energyWh } = choice;
  if ((board.place[index] ?? -1) < 0) return 'NO_ORDER';
  const range = board.range[index] as number;
  const couldDeal = (place: number): boolean => isFeasible(board, index, partners[place] as number);
  return refuseChoice({ partners, energyWh }, { restWh, range, couldDeal });
}

/** What a quote offers in this bidding round. */
export function offeredWh(restWh: WattHour, choice: Choice | undefined): WattHour {
  if (choice?.decline === true) return NO_ENERGY;
  return choice?.energyWh ?? restWh;
}
