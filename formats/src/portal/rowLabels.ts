// What the cells beside a value say about it: its direction, its tariff and its quality.
import { plain, readName } from './names.js';
import type { Part } from './vocabulary.js';

export interface RowLabel {
  readonly text: string;
  /** `other` is no active electric energy. */
  readonly kind: 'load' | 'pv' | 'other';
  readonly part: Part | undefined;
}

/** Reads a cell such as "Offtake Night"; returns undefined if it names no direction. */
export function readRowLabel(text: string): RowLabel | undefined {
  const { role, rest, part } = readName(text);
  const isKnown = rest === '' && (role === 'load' || role === 'pv' || role === 'other');
  return isKnown ? { text, kind: role, part } : undefined;
}

export type Estimate = 'substitute' | 'provisional';

/** `isFlag`: the column is named for substitute values, so that any mark in it means one. */
export function readEstimate(cell: string, isFlag: boolean): Estimate | undefined {
  if (cell === '') return undefined;
  const text = plain(cell);
  if (/^l3$|provis|vorlaufig|voorlopig|estim|geschat|ungultig|invalid/.test(text))
    return 'provisional';
  if (isFlag) return /^(|0|no|nein|false|falsch|l1)$/.test(text) ? undefined : 'substitute';
  return /^l2$|ersatz|substitut|interpol/.test(text) ? 'substitute' : undefined;
}

/** Fluvius leaves the volume empty where nothing flowed, and says so in the status. */
export const isZeroByStatus = (cell: string): boolean =>
  /^(geen verbruik|no consumption)$/i.test(cell);
