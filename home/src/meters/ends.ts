// Registers at the ends of delivery periods, from what the meter shows at moments of its own:
// between two of them energy is taken as even. Pure. The chain asks for nothing else
// (meters-and-grid "Meters").
import type { MeterShows } from './meter.js';

type Counts = Pick<MeterShows, 'importWh' | 'exportWh'>;

/** Whether a register is below what it was: a meter was replaced, or counts wrong. */
export const hasFallen = (before: Counts, after: Counts): boolean =>
  after.importWh < before.importWh || after.exportWh < before.exportWh;

/** In parts of a million, so that whole Wh come out the same whatever the units of time. */
const PARTS = 1_000_000;

/**
 * Registers at the newest end of a period after `before` and not after `after`; undefined where
 * none lies there.
 */
export function registersAtEnd(
  before: MeterShows,
  after: MeterShows,
  periodMs: number,
): MeterShows | undefined {
  const atMs = Math.floor(after.atMs / periodMs) * periodMs;
  if (atMs <= before.atMs || hasFallen(before, after)) return undefined;
  const part = BigInt(Math.floor(((atMs - before.atMs) / (after.atMs - before.atMs)) * PARTS));
  const between = (from: bigint, to: bigint): bigint =>
    from + ((to - from) * part + BigInt(PARTS / 2)) / BigInt(PARTS);
  return {
    atMs,
    importWh: between(before.importWh, after.importWh),
    exportWh: between(before.exportWh, after.exportWh),
  };
}
