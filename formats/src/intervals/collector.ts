// Collects the values and notes of one file, and turns them into sorted series without overlaps.
// Values are kept in typed arrays: as objects, a month of 500 points would take 300 MB.
import { MAX_INTERVAL_VALUES } from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Calendar, zoneOf } from '../table/calendar.js';
import type { IntervalFile, IntervalSeries, IntervalValue, Quality } from './series.js';
import { explainFormat } from './formatNames.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';

export type SeriesKey = Omit<IntervalSeries, 'values' | 'bounds'>;
export type FileContent = Pick<IntervalFile, 'format' | 'series' | 'notes' | 'timeZone'>;

/** From the best to the worst. */
const QUALITIES: readonly Quality[] = ['measured', 'substitute', 'provisional'];
const LAST_START_MS = Date.UTC(2200, 0, 1);

/** A zone is slow to create, and a folder may hold thousands of files. */
const zones = new Map<string, Calendar>();

export const pickWorseQuality = (a: Quality, b: Quality): Quality =>
  QUALITIES.indexOf(a) > QUALITIES.indexOf(b) ? a : b;

/** The values of one series, in the order in which they were added. */
export class ValueList {
  readonly #check: (value: IntervalValue) => void;
  #length = 0;
  /** For each value, its start, and four times its duration plus the index of its quality. */
  #times = new Float64Array(16);
  #energies = new BigInt64Array(8);

  constructor(check: (value: IntervalValue) => void) {
    this.#check = check;
  }

  get length(): number {
    return this.#length;
  }

  add(value: IntervalValue): void {
    this.#check(value);
    if (this.#length === this.#energies.length) this.#grow();
    const index = this.#length++;
    this.#times[2 * index] = value.startMs;
    this.#times[2 * index + 1] = value.durationMs * 4 + QUALITIES.indexOf(value.quality);
    this.#energies[index] = value.microKwh;
  }

  #grow(): void {
    const capacity = Math.ceil(this.#length * 1.5);
    const times = new Float64Array(2 * capacity);
    const energies = new BigInt64Array(capacity);
    times.set(this.#times);
    energies.set(this.#energies);
    this.#times = times;
    this.#energies = energies;
  }

  expand(): IntervalValue[] {
    const values: IntervalValue[] = [];
    for (let index = 0; index < this.#length; index++) {
      const packed = this.#times[2 * index + 1] as number;
      values.push({
        startMs: this.#times[2 * index] as number,
        durationMs: Math.floor(packed / 4),
        microKwh: this.#energies[index] as bigint,
        quality: QUALITIES[packed % 4] as Quality,
      });
    }
    return values;
  }

  /** Calls `visit` with the start and the length of each value. */
  visitTimes(visit: (startMs: number, durationMs: number) => void): void {
    const times = this.#times;
    for (let at = 0; at < 2 * this.#length; at += 2)
      visit(times[at] as number, Math.floor((times[at + 1] as number) / 4));
  }

  findBounds(): NonNullable<IntervalSeries['bounds']> {
    const bounds = { lastStartMs: 0, lengthsMs: new Set<number>() };
    this.visitTimes((startMs, durationMs) => {
      bounds.lastStartMs = Math.max(bounds.lastStartMs, startMs);
      bounds.lengthsMs.add(durationMs);
    });
    return bounds;
  }

  /** Whether each value begins at or after the end of the one before. */
  isOrdered(): boolean {
    const times = this.#times;
    for (let at = 2; at < 2 * this.#length; at += 2) {
      const endMs = (times[at - 2] as number) + Math.floor((times[at - 1] as number) / 4);
      if ((times[at] as number) < endMs) return false;
    }
    return true;
  }
}

export class Collector {
  readonly file: string;
  /** The line that is being read, for messages; 0 where the format has no lines. */
  line = 0;
  /** That of the first number; a second mark would be a thousands separator. */
  decimalMark: string | undefined;
  readonly #series = new Map<string, { readonly key: SeriesKey; readonly list: ValueList }>();
  readonly #notes = new Map<string, Explanation>();
  readonly #latestMs: number;
  #count = 0;
  #timeZone: string | undefined;

  /** A value that starts after `latestMs` is refused. */
  constructor(file: string, latestMs = Number.POSITIVE_INFINITY) {
    this.file = file;
    this.#latestMs = latestMs;
  }

  refuse(why: Explanation, code: 'FILE_FORMAT' | 'TOO_LARGE' = 'FILE_FORMAT'): never {
    const { file, line } = this;
    throw createFileError(line === 0 ? { file } : { file, line }, why, code);
  }

  /** The same note is kept once. Its values are texts and numbers, not other explanations. */
  note(note: Explanation): void {
    this.#notes.set(note.reason + Object.values(note.values).join('\n'), note);
  }

  /** Records the time zone of the country that the format belongs to. */
  useZone(name: string): Calendar {
    this.#timeZone = name;
    const zone = zones.get(name) ?? zoneOf(name);
    zones.set(name, zone);
    return zone;
  }

  /** A list that belongs to no series yet. */
  createList(): ValueList {
    return new ValueList(({ startMs, durationMs }) => {
      if (!(startMs >= 0 && startMs < LAST_START_MS))
        this.refuse(explain('errors.intervals.timeOutOfRange'));
      if (startMs > this.#latestMs)
        this.refuse(explain('errors.intervals.future', { time: new Date(startMs).toISOString() }));
      if (!(Number.isInteger(durationMs) && durationMs > 0 && durationMs <= 400 * DAY_MS))
        this.refuse(
          explain('errors.intervals.invalidLength', { time: new Date(startMs).toISOString() }),
        );
      if (++this.#count > MAX_INTERVAL_VALUES) {
        const why = explain('errors.intervals.tooManyValues', { max: MAX_INTERVAL_VALUES });
        this.refuse(why, 'TOO_LARGE');
      }
    });
  }

  /** The list of a series, which is created on first use. */
  openSeries(key: SeriesKey): ValueList {
    if (key.point === '') this.refuse(explain('errors.intervals.pointMissing'));
    const id = `${key.direction} ${key.quantity} ${key.versionMs} ${key.point}`;
    const series = this.#series.get(id) ?? { key, list: this.createList() };
    this.#series.set(id, series);
    return series.list;
  }

  /** Throws FILE_FORMAT if values contradict each other, or if there are none. */
  finish(format: string): FileContent {
    this.line = 0;
    const series: IntervalSeries[] = [];
    for (const { key, list } of this.#series.values()) {
      if (list.length === 0) continue;
      const ordered = list.isOrdered() ? list : this.#sort(key, list);
      series.push({
        ...key,
        bounds: ordered.findBounds(),
        get values() {
          return ordered.expand();
        },
      });
    }
    const notes = [...this.#notes.values()];
    if (series.length === 0) {
      const why = explain('errors.intervals.noValues', { format: explainFormat(format) });
      this.refuse(
        notes.length === 0
          ? why
          : explain('errors.intervals.withNotes', { why, notes: notes.slice(0, 3) }),
      );
    }
    return { format, series, notes, timeZone: this.#timeZone };
  }

  #sort({ point, direction }: SeriesKey, list: ValueList): ValueList {
    const sorted = new ValueList(() => {});
    let last: IntervalValue | undefined;
    for (const value of list.expand().sort((a, b) => a.startMs - b.startMs)) {
      if (last === undefined || value.startMs >= last.startMs + last.durationMs) sorted.add(value);
      else if (isSameValue(last, value)) this.note(explain('errors.intervals.repeatedValues'));
      else {
        const time = new Date(value.startMs).toISOString();
        this.refuse(explain('errors.intervals.conflictingValues', { point, direction, time }));
      }
      last = value;
    }
    return sorted;
  }
}

const isSameValue = (a: IntervalValue, b: IntervalValue): boolean =>
  a.startMs === b.startMs &&
  a.durationMs === b.durationMs &&
  a.microKwh === b.microKwh &&
  a.quality === b.quality;
