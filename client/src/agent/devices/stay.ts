// From when to when a car can be counted on, by its usual times and by whether it is plugged in.
import { DAY_MS, MINUTE_MS } from '../../../../core/src/time.js';
import type { Stay } from './car.js';
import type { Report } from './heard.js';

/** A car, or another load that needs an amount of energy each day: a heat pump, an appliance. */
export interface Car {
  /** Minutes of the household's day at which it usually comes, and has to be ready. */
  readonly fromMinute: number;
  readonly toMinute: number;
  /** Each time it is plugged in. */
  readonly needsWh: bigint;
  readonly mostW: bigint;
}

/** Minute of the household's day at a moment of the chain. */
export type MinuteAt = (ms: number) => number;

const MINUTES = DAY_MS / MINUTE_MS;
export const utcMinuteAt: MinuteAt = (ms) => Math.floor(ms / MINUTE_MS) % MINUTES;

/** When the household's clock next shows a minute, also over a night in which it is changed. */
export function nextAt(minute: number, afterMs: number, minuteAt: MinuteAt): number {
  const until = (ms: number): number => (minute - minuteAt(ms) + MINUTES) % MINUTES;
  const roughMs = afterMs - (afterMs % MINUTE_MS) + (until(afterMs) || MINUTES) * MINUTE_MS;
  const off = until(roughMs);
  const exactMs = roughMs + (off > MINUTES / 2 ? off - MINUTES : off) * MINUTE_MS;
  return exactMs > afterMs ? exactMs : roughMs;
}

/** Whether a minute of the day lies within a load's usual hours; equal times mean all day. */
export const isWithinHours = ({ fromMinute, toMinute }: Car, minute: number): boolean =>
  fromMinute < toMinute
    ? minute >= fromMinute && minute < toMinute
    : minute >= fromMinute || minute < toMinute;

export interface Moment {
  /** Chain ms. */
  readonly nowMs: number;
  /** Nothing is bought for a car that is not there yet: bids may be made up to here. */
  readonly bidUntilMs: number;
  readonly minuteAt: MinuteAt;
}

export function stayOf(car: Car, told: Pick<Report, 'isPlugged' | 'needsWh'>, at: Moment): Stay {
  const { nowMs, bidUntilMs, minuteAt } = at;
  const { fromMinute, toMinute, needsWh, mostW } = car;
  if (told.isPlugged === true) {
    const toMs = nextAt(toMinute, nowMs, minuteAt);
    return { fromMs: nowMs, toMs, needsWh: told.needsWh ?? needsWh, mostW };
  }
  const comesMs = nextAt(fromMinute, nowMs, minuteAt);
  const toMs = nextAt(toMinute, comesMs, minuteAt);
  return { fromMs: Math.max(comesMs, bidUntilMs), toMs, needsWh, mostW };
}
