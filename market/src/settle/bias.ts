// A household's bias over a credit window (market-bilateral G11). Forecast errors fall on both
// sides and cancel out; promises that are too high on purpose do not.
import { largest, least, MAX_AMOUNT, PPM } from '../../../core/src/amount.js';

/** What a household's contracts of one side, in one period, come to. */
export interface Promised {
  readonly contractWh: bigint;
  /** Its bid, of which the contracts may be only a part. */
  readonly declaredWh: bigint;
  readonly meteredWh: bigint;
}

/** Sums over a period or a window. */
export interface Bias {
  readonly contractWh: bigint;
  /** Energy missing from contracts, less energy beyond the bids. */
  readonly biasWh: bigint;
}

export const NO_BIAS: Bias = { contractWh: 0n, biasWh: 0n };

/** A household that keeps its contracts has no bias, however little of its bid was traded. */
export function measureBias({ contractWh, declaredWh, meteredWh }: Promised): Bias {
  if (contractWh === 0n) return NO_BIAS;
  const shortWh = largest(contractWh - meteredWh, 0n);
  const beyondWh = largest(meteredWh - largest(declaredWh, contractWh), 0n);
  return { contractWh, biasWh: shortWh - beyondWh };
}

/** Sums stay at the end of their range (settlement 3.4). */
export const addBias = (a: Bias, b: Bias): Bias => ({
  contractWh: least(a.contractWh + b.contractWh, MAX_AMOUNT),
  biasWh: largest(least(a.biasWh + b.biasWh, MAX_AMOUNT), -MAX_AMOUNT),
});

export const isBiased = ({ contractWh, biasWh }: Bias, tolBiasPpm: bigint): boolean =>
  biasWh * PPM > contractWh * tolBiasPpm;
