// A community's published list of fees (settlement 13.4). A fee has a number and no name, because
// its name is free text and could name a person.
import { bool, i64, list, oneOf, record, u32, u64, type ValueOf } from './codec/codec.js';

/** Rates in force at one time. That many fit the default `maxTxBytes`. */
export const MAX_FEE_RATES = 400;
/** Rates in force and withdrawn ones together. */
export const MAX_KEPT_FEE_RATES = 2 * MAX_FEE_RATES;

/** What one fee costs on some days. */
export const feeRate = record('fee rate', {
  /** The rates of one fee share this number. */
  fee: u32,
  per: oneOf('month', 'year', 'once'),
  /** Charged for each metering point, and otherwise for each member. */
  isPerPoint: bool,
  /** Days since 1970-01-01; both are included. */
  firstDay: u32,
  lastDay: u32,
  /** Before VAT; negative for a credit. */
  cents: i64,
  vatPpm: u64,
});
export type FeeRate = ValueOf<typeof feeRate>;

export const feeRates = list(feeRate, MAX_FEE_RATES);

/** Equal rates, and no others, give the same text. */
export const identifyRate = (rate: FeeRate): string =>
  [
    rate.fee,
    rate.per,
    rate.isPerPoint,
    rate.firstDay,
    rate.lastDay,
    rate.cents,
    rate.vatPpm,
  ].join();
