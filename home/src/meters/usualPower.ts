// How fast the registers of one meter usually rise. The limit decides what is done with a value
// that no later value can confirm in time, and which rises are leaps. It never refuses a confirmed
// value.
import { HOUR_MS } from '../../../core/src/time.js';
import type { MeterShows } from './meter.js';

export const REGISTERS = ['importWh', 'exportWh'] as const;
export type Register = (typeof REGISTERS)[number];

/** The highest mean power of a recent period, W, by register. */
export type PeakPower = Readonly<Record<Register, number>>;
export const NO_PEAK: PeakPower = { importWh: 0, exportWh: 0 };

/** Usual for any home, also for one whose meter has no history yet. */
const MIN_USUAL_W = 4000;
const PEAK_MARGIN = 1.5;
const PEAK_HALF_LIFE_MS = 14 * 24 * HOUR_MS;

/** Mean power between two values of a register, W. */
export const computePower = (from: MeterShows, to: MeterShows, register: Register): number =>
  (Number(to[register] - from[register]) * HOUR_MS) / (to.atMs - from.atMs);

export const computeUsualPower = (peak: PeakPower, register: Register): number =>
  Math.max(MIN_USUAL_W, PEAK_MARGIN * peak[register]);

export const isUsualRise = (from: MeterShows, to: MeterShows, peak: PeakPower): boolean =>
  REGISTERS.every((name) => computePower(from, to, name) <= computeUsualPower(peak, name));

/** The peak after one more span between two period ends. Older peaks fade. */
export function updatePeak(peak: PeakPower, from: MeterShows, to: MeterShows): PeakPower {
  const fading = 0.5 ** ((to.atMs - from.atMs) / PEAK_HALF_LIFE_MS);
  const update = (name: Register): number =>
    Math.max(peak[name] * fading, computePower(from, to, name));
  return { importWh: update('importWh'), exportWh: update('exportWh') };
}
