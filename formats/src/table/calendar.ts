// Which moment a stamp means, and when a day begins: by the offsets of the file, by a time zone,
// or, where there is neither, by the stamps as they are written. Days have 23 or 25 hours where
// the clock is changed.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';

export interface Calendar {
  /** For people: the zone, or how the times were taken. */
  readonly name: string;
  /** How far clocks are ahead of UTC at a moment, ms. */
  readonly offsetAt: (utcMs: number) => number;
}

export const AS_WRITTEN: Calendar = { name: 'as written', offsetAt: () => 0 };

/** Throws USAGE for a zone that nobody knows. */
export function zoneOf(name: string): Calendar {
  const format = formatOf(name);
  const offsets = new Map<number, number>();
  return {
    name,
    offsetAt(utcMs) {
      // Clocks change on a whole quarter of an hour.
      const quarter = Math.floor(utcMs / 900_000);
      const known = offsets.get(quarter);
      if (known !== undefined) return known;
      const at = quarter * 900_000;
      const parts = Object.fromEntries(format.formatToParts(at).map((p) => [p.type, +p.value]));
      const { year = 0, month = 1, day, hour, minute } = parts;
      const offset = Date.UTC(year, month - 1, day, hour, minute) - at;
      offsets.set(quarter, offset);
      return offset;
    },
  };
}

function formatOf(timeZone: string): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat('en-US', {
      ...{ timeZone, hourCycle: 'h23', year: 'numeric', month: 'numeric', day: 'numeric' },
      ...{ hour: 'numeric', minute: 'numeric' },
    });
  } catch {
    const why = `unknown time zone "${timeZone}"; expected a name such as Europe/Vienna`;
    throw new ProtocolError('USAGE', `--timezone: ${why}`);
  }
}

/** By the offsets that the stamps of a file have, each of which holds until the next. */
export function writtenOffsets(
  stamps: readonly { readonly utcMs: number; readonly offsetMs: number }[],
): Calendar {
  const changes: { utcMs: number; offsetMs: number }[] = [];
  for (const stamp of [...stamps].sort((a, b) => a.utcMs - b.utcMs))
    if (changes.at(-1)?.offsetMs !== stamp.offsetMs) changes.push(stamp);
  return {
    name: 'offsets of the file',
    offsetAt: (utcMs) =>
      (changes.findLast((change) => change.utcMs <= utcMs) ?? changes[0])?.offsetMs ?? 0,
  };
}

/** Moments at which clocks showed a time: one, two where they were put back, none where forward. */
export function momentsOf({ offsetAt }: Calendar, localMs: number): readonly number[] {
  const near = [offsetAt(localMs - DAY_MS), offsetAt(localMs + DAY_MS)];
  return [...new Set(near)]
    .map((offset) => localMs - offset)
    .filter((utcMs) => utcMs + offsetAt(utcMs) === localMs)
    .sort((a, b) => a - b);
}

/** The first moment of a local day, which begins after midnight where the clock jumps over it. */
export function dayStart(calendar: Calendar, localMidnightMs: number): number {
  for (let ms = localMidnightMs; ms < localMidnightMs + DAY_MS; ms += HOUR_MS / 2) {
    const [first] = momentsOf(calendar, ms);
    if (first !== undefined) return first;
  }
  return localMidnightMs - calendar.offsetAt(localMidnightMs);
}

export const localDayOf = ({ offsetAt }: Calendar, utcMs: number): number =>
  Math.floor((utcMs + offsetAt(utcMs)) / DAY_MS) * DAY_MS;
