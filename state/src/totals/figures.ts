// The part of a household's running totals that the community's totals add up (settlement 9).
import { type Excess, NO_EXCESS } from '../../../core/src/excess.js';
import { type Amounts, amountsBy, gridOnlyOf, netOf } from '../../../core/src/totals.js';
import type { Figures } from '../forget/tables.js';
import type { TotalsRecord } from './tables.js';

export type Figure = keyof Figures;

export const mapFigures = (compute: (name: Figure) => bigint): Figures => ({
  importWh: compute('importWh'),
  exportWh: compute('exportWh'),
  soldWh: compute('soldWh'),
  boughtWh: compute('boughtWh'),
  saved: compute('saved'),
  excessBoughtWh: compute('excessBoughtWh'),
  excessSoldWh: compute('excessSoldWh'),
});

export const createFigures = (own: Amounts, excess: Excess = NO_EXCESS): Figures => ({
  importWh: own.importWh,
  exportWh: own.exportWh,
  soldWh: own.soldWh,
  boughtWh: own.boughtWh,
  saved: netOf(own) - gridOnlyOf(own),
  excessBoughtWh: excess.excessBoughtWh,
  excessSoldWh: excess.excessSoldWh,
});

export const readFigures = ({ added, back, shared }: TotalsRecord): Figures =>
  createFigures(
    amountsBy((name) => added[name] - back[name]),
    shared?.excess,
  );
