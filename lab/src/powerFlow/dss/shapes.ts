// Loadshapes at a fixed interval, with their values in the script or in text files. Only those
// that an element follows are read.
import { malformed, unsupported } from '../network.js';
import type { Shape } from '../shape.js';
import { type Element, only, readEdits, refuseSetting, type Setting } from './element.js';
import { type Files, linesOf, located } from './files.js';
import { type Given, isYes, listOf, numbersOf, plainNumber, positiveOf, wordsOf } from './words.js';

/** Intervals shorter than this would make a day of millions of values. */
const LEAST_MINUTES = 0.001;

export const peakOf = (values: readonly number[]): number =>
  values.reduce((peak, value) => (Math.abs(value) > Math.abs(peak) ? value : peak), 0);

export class Shapes {
  readonly #files: Files;
  readonly #known = new Map<Element, Shape>();

  constructor(files: Files) {
    this.#files = files;
  }

  /** As the whole script leaves it. */
  of(element: Element): Shape {
    const shape = this.#known.get(element) ?? this.#read(element);
    this.#known.set(element, shape);
    return shape;
  }

  #read({ edits, place }: Element): Shape {
    let [intervalMinutes, isActual] = [60, false];
    let [p, q] = [] as (number[] | undefined)[];
    let points: number | undefined;
    const values = (setting: Setting): number[] => {
      const all = this.#values(setting);
      // OpenDSS fills a list up with zeros; a file makes the shape shorter.
      if (all.length < (points ?? 0) && !setting.value.includes('='))
        unsupported(setting.place, `${setting.name} with fewer values than npts`);
      return all.slice(0, points);
    };
    /** An npts that the values before it do not fit, until others follow. */
    let resized: Given | undefined;
    const take = (all: number[] | undefined) => ([p, resized] = [all, undefined]);
    const mult = (setting: Setting) => take(values(setting));
    const npts = (given: Given): void => {
      points = positiveOf(given);
      if (p !== undefined && points !== p.length) resized = given;
    };
    const interval = (minutes: number) => (given: Given) => {
      // 0 says that each value has its own hour.
      if (Number(given.value) === 0) refuseSetting(given);
      intervalMinutes = positiveOf(given) * minutes;
      if (intervalMinutes < LEAST_MINUTES) refuseSetting(given);
    };
    readEdits(edits, {
      ...{ mult, pmult: mult, npts },
      ...{ interval: interval(60), minterval: interval(1), sinterval: interval(1 / 60) },
      qmult: (setting) => (q = values(setting)),
      csvfile: (setting) => take(this.#column(setting, {}).slice(0, points)),
      pqcsvfile: (setting) => {
        [p, q] = [1, 2].map((column) => this.#column(setting, { column }).slice(0, points));
        take(p);
      },
      useactual: (given) => (isActual = isYes(given)),
      action: (given) => {
        only(/^n/i)(given);
        [p, q] = [p, q].map((values) => values && normalized(values));
      },
    });
    if (resized !== undefined) unsupported(resized.place, `npts=${resized.value} after the values`);
    if (p === undefined || p.length === 0) malformed(place, 'the load shape has no values');
    if (q !== undefined && q.length !== p.length)
      malformed(place, 'mult and qmult differ in length');
    return { intervalMinutes, p, q, isActual };
  }

  /** (1 2 3), or (file=name, column=2, header=yes). */
  #values(setting: Setting): number[] {
    if (!setting.value.includes('=')) return numbersOf(setting);
    const [first, ...rest] = wordsOf(setting.value);
    if (first?.name !== 'file') return refuseSetting(setting);
    const how = { column: 1, hasHeader: false };
    for (const { name = '', value } of rest) {
      const given = { name, value, place: setting.place };
      if (name.startsWith('c')) how.column = positiveOf(given);
      else if (name.startsWith('h')) how.hasHeader = isYes(given);
      else refuseSetting(setting);
    }
    return this.#column({ ...setting, value: first.value }, how);
  }

  #column({ folder, value, place }: Setting, { column = 1, hasHeader = false }): number[] {
    const file = located(folder, value);
    const lines = linesOf(this.#files.read(file, place).trimEnd());
    const first = hasHeader ? 1 : 0;
    return lines.slice(first).map((text, i) => {
      const number = plainNumber(listOf(text)[column - 1] ?? '');
      if (!Number.isNaN(number)) return number;
      const at = { file, line: first + i + 1, element: place.element };
      return malformed(at, `expected a number in column ${column}`);
    });
  }
}

function normalized(values: readonly number[]): number[] {
  const peak = Math.abs(peakOf(values)) || 1;
  return values.map((value) => value / peak);
}
