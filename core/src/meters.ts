// What a centre says of a meter besides its binding (meters-and-grid "Who vouches", "Another
// meter"), and when a register that shows less than before has rolled over. The chain and whoever
// sends readings judge that by the same function.
import { list, oneOf, records, str, u64, type ValueOf } from './codec/codec.js';
import { account, chainMs, energyWh, hash, market, publicKey } from './fields.js';
import { MAX_READINGS_PER_TX } from './limits.js';

export const KEY_HOLDERS = ['unknown', 'operator', 'home'] as const;
export const keyHolder = oneOf(...KEY_HOLDERS);
export type KeyHolder = ValueOf<typeof keyHolder>;

/** What differs between makes of meters. */
const make = {
  /** Step in which its registers count; 0: not known. */
  resolutionWh: energyWh,
  /** At which its registers begin again with 0; 0: they never do. */
  wrapWh: energyWh,
};

export const METER_BODIES = records({
  describeMeter: {
    market,
    participant: account,
    /** Who signs its readings: a gateway of the operator, or the home. */
    keyHolder,
    ...make,
  },
  replaceMeter: {
    market,
    participant: account,
    /** When the meters were exchanged, chain ms. */
    atMs: chainMs,
    /** What the old one showed last. */
    finalImportWh: energyWh,
    finalExportWh: energyWh,
    /** Of the new one: 12 digits or, from version 6, the reference to a hashed number. */
    number: str(12),
    /** What the new one showed first. */
    firstImportWh: energyWh,
    firstExportWh: energyWh,
    ...make,
  },
  bindHashedMeter: {
    market,
    participant: account,
    /** Salted hash of the meter number, which stays off the chain. */
    numberHash: hash,
    meterKey: publicKey,
    importWh: energyWh,
    exportWh: energyWh,
  },
  appointGateway: {
    market,
    /** The key of another meter, which may then sign the sender's readings. */
    gatewayKey: publicKey,
  },
  readings: {
    market,
    /** End of the period, chain ms. */
    endMs: chainMs,
    sequence: u64,
    /** In ascending order of their bytes. */
    meters: list(account, MAX_READINGS_PER_TX),
    /** Cumulative registers, Wh, in the order of `meters`. */
    importWh: list(energyWh, MAX_READINGS_PER_TX),
    exportWh: list(energyWh, MAX_READINGS_PER_TX),
  },
});

/** Bytes of one meter in a `readings` transaction, and the most of all its other fields. */
const ROW_BYTES = 40;
const REST_BYTES = 200;

/** How many meters a `readings` transaction can carry on a chain. */
export const countReadingsThatFit = (maxTxBytes: number): number =>
  Math.min(MAX_READINGS_PER_TX, Math.floor((maxTxBytes - REST_BYTES) / ROW_BYTES));

/** A rollover crosses at most this part of the range; who falls further was exchanged or reset. */
const ROLLOVER_PARTS = 10n;

/** What a register has counted from one value to a later one; undefined: it has fallen. */
export function advanceOf(before: bigint, after: bigint, wrapWh: bigint): bigint | undefined {
  if (after >= before) return after - before;
  const overTheEnd = wrapWh - before + after;
  return before < wrapWh && overTheEnd * ROLLOVER_PARTS <= wrapWh ? overTheEnd : undefined;
}
