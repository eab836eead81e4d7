// EDIFACT MSCONS load profiles, as German DSOs send them: a location, then for each OBIS code its
// quantities, each followed by its start and end.
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Calendar } from '../table/calendar.js';
import type { Collector } from './collector.js';
import {
  findUnitExponent,
  parseEnergy,
  parseInstant,
  parseVersion,
  shorten,
  trimCode,
} from './fields.js';
import type { IntervalValue, Quality } from './series.js';
import { explain } from '../../../messages/src/explanation.js';

/** The elements of a segment, each as its components; the first is the tag. */
type Segment = readonly (readonly string[])[];

const QUALITIES = new Map<string, Quality>([
  ['220', 'measured'],
  ['67', 'substitute'],
  ['201', 'provisional'],
  ['Z18', 'provisional'],
]);
/** Active energy in (1) or out (2) over an interval, of all tariffs. */
const INTERVAL_ENERGY = /^1-\d+:([12])\.(?:9|10|29)\.0$/;
const CANCELLATION = '1';
const MAX_SEGMENT_CHARS = 4096;
const QUARTER_MS = 15 * MINUTE_MS;
/** A meter's clock is expected to be right again within a day. */
const MAX_RUN = 96;

/** The last group of an OBIS code is 255 where it is not used. */
const dropBillingPeriod = (segment: Segment): Segment =>
  segment.map((parts) => parts.map((part) => part.replace(/[*.]255$/, '')));

export const isEdifact = (text: string): boolean => /^\s*(UNA[^\w\s]{2}|UN[BH]\+)/.test(text);

/** `asReleased` leaves out the codes that end in `*255`, as releases up to 0.8.0 did. */
export function readMscons(into: Collector, text: string, asReleased = false): void {
  const zone = into.useZone('Europe/Berlin');
  let message: Message | undefined;
  let isInterchangeOpen = false;
  for (const segment of splitSegments(into, text.trim())) {
    const tag = segment[0]?.[0];
    if (tag === 'UNB' || tag === 'UNZ') isInterchangeOpen = tag === 'UNB';
    if (tag === 'UNH') {
      if (message !== undefined) into.refuse(explain('errors.intervals.messageUnclosed'));
      const type = segment[2]?.[0];
      if (type !== 'MSCONS')
        into.refuse(explain('errors.intervals.notMscons', { type: shorten(type) }));
      message = new Message(into, zone);
    }
    if (message === undefined && tag === 'QTY')
      into.refuse(explain('errors.intervals.quantityOutsideMessage'));
    message?.read(tag === 'PIA' && !asReleased ? dropBillingPeriod(segment) : segment);
    if (tag === 'UNT') message = undefined;
  }
  if (message !== undefined || isInterchangeOpen)
    into.refuse(explain('errors.intervals.closingSegmentMissing'));
}

function* splitSegments(into: Collector, text: string): Generator<Segment> {
  const hasAdvice = text.startsWith('UNA');
  const [component, element, , release, , terminator] = hasAdvice ? text.slice(3, 9) : ":+.? '";
  let parts: string[] = [];
  let segment = [parts];
  let part = '';
  let start = hasAdvice ? 9 : 0;
  for (let at = start; at < text.length; at++) {
    const char = text[at];
    if (at - start > MAX_SEGMENT_CHARS) into.refuse(explain('errors.intervals.segmentUnclosed'));
    if (char === release) part += text[++at] ?? '';
    else if (char === component || char === element || char === terminator) {
      parts.push(part.trim());
      part = '';
      if (char === component) continue;
      if (char === terminator) {
        yield segment;
        segment = [];
        start = at;
      }
      parts = [];
      segment.push(parts);
    } else if (char !== '\n') part += char;
  }
  if (start < text.length - 1) into.refuse(explain('errors.intervals.lastSegmentUnclosed'));
}

class Message {
  readonly #into: Collector;
  readonly #zone: Calendar;
  /** Every series repeats the same times. */
  readonly #instants = new Map<string, number>();
  /** Those of the current point and OBIS code. */
  readonly #values: IntervalValue[] = [];
  #segments = 0;
  #versionMs: number | undefined;
  #point = '';
  #code = '';
  #quantity: { readonly parts: readonly string[]; startMs?: number; endMs?: number } | undefined;

  constructor(into: Collector, zone: Calendar) {
    this.#into = into;
    this.#zone = zone;
  }

  read(segment: Segment): void {
    const tag = segment[0]?.[0] ?? '';
    const [, first = [], second = [], third = []] = segment;
    this.#segments++;
    if (tag === 'DTM') this.#readTime(first);
    else if (tag !== 'STS') this.#addQuantity();
    if (/^(NAD|LOC|LIN|PIA|UNT)$/.test(tag)) this.#addValues();
    if (tag === 'QTY') this.#quantity = { parts: first };
    else if (tag === 'NAD') this.#point = '';
    else if (tag === 'LOC' && first[0] === '172') this.#point = second[0] || second[3] || '';
    else if (tag === 'LIN') this.#code = '';
    else if (tag === 'PIA' && first[0] === '5')
      this.#code = (second[0] ?? '').replace(/\d+/g, trimCode);
    else if (tag === 'BGM' && trimCode(third[0] ?? '') === CANCELLATION)
      this.#into.refuse(explain('errors.intervals.cancellation'));
    else if (tag === 'UNT' && Number(first[0]) !== this.#segments)
      this.#into.refuse(
        explain('errors.intervals.segmentCount', {
          count: this.#segments,
          stated: String(first[0]),
        }),
      );
  }

  #readTime([qualifier, digits = '']: readonly string[]): void {
    const format = (): string =>
      digits.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)?/, (_, y, m, d, h, min, s = '00') => {
        return `${y}-${m}-${d}T${h}:${min}:${s}`;
      });
    if (qualifier === '137') this.#versionMs = parseVersion(this.#into, format(), this.#zone);
    if (this.#quantity === undefined || (qualifier !== '163' && qualifier !== '164')) return;
    const ms = this.#instants.get(digits) ?? parseInstant(this.#into, format());
    this.#instants.set(digits, ms);
    this.#quantity[qualifier === '163' ? 'startMs' : 'endMs'] = ms;
  }

  #addQuantity(): void {
    if (this.#quantity === undefined) return;
    const into: Collector = this.#into;
    const { parts, startMs, endMs } = this.#quantity;
    this.#quantity = undefined;
    const [qualifier = '', amount = '', unit] = parts;
    const exponent = findUnitExponent(unit || 'kWh');
    const quality = QUALITIES.get(trimCode(qualifier));
    if (!INTERVAL_ENERGY.test(this.#code))
      into.note(explain('errors.intervals.obisLeftOut', { code: shorten(this.#code) }));
    else if (exponent === undefined)
      into.note(explain('errors.intervals.unitLeftOut', { unit: shorten(unit) }));
    else if (quality === undefined)
      into.note(explain('errors.intervals.statusLeftOut', { status: shorten(qualifier) }));
    else {
      if (startMs === undefined || endMs === undefined)
        into.refuse(explain('errors.intervals.quantityWithoutTime', { point: this.#point }));
      if (!unit) into.note(explain('errors.intervals.noUnit'));
      const microKwh = parseEnergy(into, amount, exponent);
      this.#values.push({ startMs, durationMs: endMs - startMs, microKwh, quality });
    }
  }

  #addValues(): void {
    if (this.#values.length === 0) return;
    const series = this.#into.openSeries({
      point: this.#point,
      direction: INTERVAL_ENERGY.exec(this.#code)?.[1] === '1' ? 'consumption' : 'generation',
      quantity: 'metered',
      versionMs: this.#versionMs,
    });
    const values = this.#values.splice(0);
    const moved = alignToQuarters(values);
    if (moved > 0)
      this.#into.note(
        explain('errors.intervals.clockAdjusted', { point: this.#point, count: moved }),
      );
    for (const value of values) series.add(value);
  }
}

/**
 * When a meter's clock is set, its intervals grow, shrink or even run backwards for a while. A run
 * of adjoining values that begins on a quarter hour, and has as many values as quarter hours, is
 * given those quarter hours. Returns how many values were changed.
 */
function alignToQuarters(values: IntervalValue[]): number {
  let moved = 0;
  for (const [first, { startMs, durationMs }] of values.entries()) {
    if (durationMs === QUARTER_MS || startMs % QUARTER_MS !== 0) continue;
    const run = values.slice(first, first + MAX_RUN);
    let endMs = startMs;
    for (const [index, value] of run.entries()) {
      if (value.startMs !== endMs) break;
      endMs += value.durationMs;
      if (endMs !== startMs + (index + 1) * QUARTER_MS) continue;
      for (const [at, one] of run.slice(0, index + 1).entries())
        values[first + at] = { ...one, startMs: startMs + at * QUARTER_MS, durationMs: QUARTER_MS };
      moved += index + 1;
      break;
    }
  }
  return moved;
}
