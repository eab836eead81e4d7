// What was understood of a data file, as one JSON document and in a line for people: the first
// thing that anybody who brings their own data wants to see.
import { sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Calendar } from '../table/calendar.js';
import { gapsOf, spanOf } from './gaps.js';
import { RAW_DECIMALS } from '../table/quantity.js';
import type { Series } from './series.js';
import { formatCount } from '../../../core/src/plural.js';

/** Gaps that are listed; the notes say how many there are. */
const LISTED = 100;

export interface Understood {
  readonly homes: readonly {
    readonly name: string;
    readonly periods: number;
    readonly loadKwh: string;
    readonly pvKwh: string;
  }[];
  readonly periodMinutes: number;
  readonly from: string;
  readonly to: string;
  readonly timezone: string;
  readonly gaps: readonly {
    readonly home: string;
    readonly from: string;
    readonly to: string;
    readonly periods: number;
  }[];
  readonly notes: readonly string[];
}

/** What the clock on the wall shows: 2024-06-12T00:15. */
export const localText = ({ offsetAt }: Calendar, utcMs: number): string =>
  new Date(utcMs + offsetAt(utcMs)).toISOString().slice(0, 16);

/** For people: what there is, then what is lacking or was decided. */
export function understoodLines({ homes, gaps, notes, ...rest }: Understood): readonly string[] {
  const { from, to, periodMinutes, timezone } = rest;
  const count = formatCount(homes.length, 'home');
  const lacking = gaps.length === 0 ? '' : `, gaps: ${gaps.length}`;
  const line =
    `${count}, every ${formatCount(periodMinutes, 'minute')}, ${from} ` +
    `to ${to} (${timezone})${lacking}`;
  return [line, ...notes.map((note) => `note: ${note}`)];
}

const kWh = (values: readonly (bigint | undefined)[]): string =>
  printMinimal(sumOf(values.map((value) => value ?? 0n)), RAW_DECIMALS);

export function understoodOf(data: Series): Understood {
  const { homes, stepMs, calendar } = data;
  const span = spanOf(data);
  const gaps = homes.flatMap((home) => gapsOf(home, span));
  const more = gaps.length > LISTED ? [`${gaps.length} gaps, of which ${LISTED} are listed`] : [];
  return {
    homes: homes.map(({ name, atMs, load, pv }) => ({
      name,
      periods: atMs.length,
      loadKwh: kWh(load),
      pvKwh: kWh(pv),
    })),
    periodMinutes: stepMs / MINUTE_MS,
    from: localText(calendar, span.fromMs),
    to: localText(calendar, span.toMs),
    timezone: calendar.name,
    gaps: gaps.slice(0, LISTED).map((gap) => ({
      home: gap.home,
      from: localText(calendar, gap.fromMs),
      to: localText(calendar, gap.toMs),
      periods: (gap.toMs - gap.fromMs) / stepMs,
    })),
    notes: [...data.notes, ...more],
  };
}
