// Why battery and car do what they do, in words for a household. Which reason holds: plan.ts.
import type { BatteryReason, BatteryStep, CarReason } from './plan.js';

export const BATTERY_WORDS: Readonly<Record<BatteryReason, string>> = {
  surplus: 'stores what the roof has over',
  cheap: 'charges while energy is cheap',
  reserve: 'fills up its reserve',
  house: 'supplies the home, which is cheaper than buying',
  dear: 'feeds in while energy fetches a good price',
  promise: 'keeps to what was traded with neighbours',
  full: 'is full',
  empty: 'is down to its reserve',
  saves: 'keeps what it has: buying is the better deal now',
  sells: 'rests: selling is the better deal now',
  idle: 'rests: nothing is over or needed',
};

export const CAR_WORDS: Readonly<Record<CarReason, string>> = {
  surplus: 'charges with what the roof has over',
  cheap: 'charges while energy is cheap',
  bought: 'charges with what was bought from neighbours',
  due: 'charges to be ready in time',
  waits: 'waits for cheaper energy',
  ready: 'has what it needs',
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
