// Readings that a meter sends to the register of a `sharing` community instead of the chain
// (meters-and-grid "Live readings").
import { encodeWire } from './codec/codec.js';
import type { Hash } from './hash.js';
import type { AccountId } from './ids.js';

/** A day of quarter hours and the reading before it fit one request. */
export const MAX_LIVE_READINGS = 101;

/** The registers of a meter at the end of an interval. */
export interface LiveReading {
  readonly endMs: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

/** What the meter's key signs. The tag keeps these bytes from ever being a transaction. */
export function encodeLiveReadings(
  chainId: Hash,
  meter: AccountId,
  readings: readonly LiveReading[],
): Uint8Array {
  const rows = readings.map(({ endMs, importWh, exportWh }) => [endMs, importWh, exportWh]);
  return encodeWire(['live readings', chainId, meter, rows]);
}

export const hasFallen = (
  before: Omit<LiveReading, 'endMs'>,
  after: Omit<LiveReading, 'endMs'>,
): boolean => after.importWh < before.importWh || after.exportWh < before.exportWh;

/** Readings whose signature and order the node has verified. */
export interface LiveBatch {
  /** The household, `bb1...`. */
  readonly account: string;
  /** The meter's number or reference, as the state holds it. */
  readonly stored: string;
  /** The larger capacity of the household's connection. */
  readonly maxPowerW: bigint;
  readonly readings: readonly LiveReading[];
}
