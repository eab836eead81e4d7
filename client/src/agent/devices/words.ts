// Why the devices do what they do, in words for a household. Which reason holds: plan.ts.
import type { BatteryReason, BatteryStep, CarReason, GeneratorReason } from './plan.js';

export const BATTERY_WORDS: Readonly<Record<BatteryReason, string>> = {
  surplus: 'stores surplus energy from the roof',
  cheap: 'charges while energy is cheap',
  reserve: 'fills up its reserve',
  house: 'supplies the home, which is cheaper than buying',
  dear: 'exports while the selling price is high',
  neighbours: 'sells to neighbours what the home will not need',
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

/** Of a heat pump and an appliance. */
export const LOAD_WORDS: Readonly<Record<CarReason, string>> = {
  surplus: 'runs on surplus energy from the roof',
  cheap: 'runs while energy is cheap',
  bought: 'runs on energy bought from neighbours',
  due: 'runs to finish in time',
  waits: 'waits for cheaper energy',
  ready: 'has finished',
  away: 'is not due to run',
};

export const GENERATOR_WORDS: Readonly<Record<GeneratorReason, string>> = {
  house: 'supplies the home, which is cheaper than buying',
  promise: 'covers the trades agreed with neighbours',
  dear: 'exports, because the feed-in price exceeds its cost',
  idle: 'is off, because running would not pay',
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
