// Why battery and car do what they do, in words for a household. Which reason holds: plan.ts.
import type { BatteryReason, BatteryStep, CarReason } from './plan.js';

export const BATTERY_WORDS: Readonly<Record<BatteryReason, string>> = {
  surplus: 'stores surplus energy from the roof',
  cheap: 'charges while energy is cheap',
  reserve: 'fills up its reserve',
  house: 'supplies the home, which is cheaper than buying',
  dear: 'exports while the selling price is high',
  promise: 'covers the trades agreed with neighbours',
  full: 'is full',
  empty: 'is down to its reserve',
  saves: 'keeps its charge, because buying is cheaper now',
  sells: 'is idle, because selling pays more now',
  idle: 'is idle, because the home has no surplus and no demand',
};

export const CAR_WORDS: Readonly<Record<CarReason, string>> = {
  surplus: 'charges with surplus energy from the roof',
  cheap: 'charges while energy is cheap',
  bought: 'charges with energy bought from neighbours',
  due: 'charges to be ready in time',
  waits: 'waits for cheaper energy',
  ready: 'is charged enough',
  away: 'is not expected to be plugged in',
};

const FOR_LATER: ReadonlySet<BatteryReason> = new Set(['surplus', 'cheap']);

/** `timeOf`: a moment of the chain as the household's clock shows it. */
export function batteryWords(
  { why, givesMs }: Pick<BatteryStep, 'why' | 'givesMs'>,
  timeOf: (ms: number) => string,
): string {
  const isForLater = givesMs !== undefined && FOR_LATER.has(why);
  return BATTERY_WORDS[why] + (isForLater ? `, for use from ${timeOf(givesMs)} on` : '');
}
