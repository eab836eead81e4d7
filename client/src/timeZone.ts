// The time zone of a household. The log and JSON use UTC; `busbar home status` and `plan` convert
// their times to this zone and name it.
import { isRealTime } from './agent/clock.js';
import type { HomeChain } from './agent/homeChain.js';

/** Returns this computer's time zone, or UTC on a chain that does not run in real time. */
export function getTimeZone({ clock }: Pick<HomeChain, 'clock'>): string {
  return isRealTime(clock) ? Intl.DateTimeFormat().resolvedOptions().timeZone : 'UTC';
}

const UTC_TIMESTAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g;
const TIME_OF_DAY = /(^|\s|\dT)\d\d:\d\d\b/;

/** Rewrites each UTC timestamp in a message as date and time in the zone: "2026-12-22 10:40:00". */
export function convertTimes(text: string, timeZone: string): string {
  // The Swedish locale writes dates in ISO order.
  return text.replace(UTC_TIMESTAMP, (stamp: string): string =>
    new Date(stamp).toLocaleString('sv-SE', { timeZone }),
  );
}

/** Returns whether a text contains a time of day, alone or in a timestamp. */
export function containsTime(text: string): boolean {
  return TIME_OF_DAY.test(text);
}

/** Returns the line that names the zone of the times printed above it. */
export function describeTimeZone(timeZone: string): string {
  return `Times are in the time zone ${timeZone}.`;
}
