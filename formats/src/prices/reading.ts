// What the readers of price files share: the operator's options, refusals, and the choice of an
// area (docs/operators/tariffs.md).
import { MAX_FILE_PRICES } from '../../../core/src/limits.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError, explainInFile } from '../files/fileError.js';
import type { DateOrder } from '../table/stamp.js';
import { normaliseTitle } from '../table/titles.js';

/** What the operator says about a file. It wins over what the file says. */
export interface PriceChoices {
  readonly sheet?: string | undefined;
  /** A title, a unique part of one, or a number from 1. */
  readonly column?: string | undefined;
  readonly area?: string | undefined;
  readonly unit?: string | undefined;
  /** Of times without an offset. */
  readonly timezone?: string | undefined;
  readonly dates?: DateOrder | undefined;
  /** What the time of a row marks, where it has only one. */
  readonly stamps?: 'start' | 'end' | undefined;
  /** The value of one unit of the file's currency in the community's. */
  readonly rate?: string | undefined;
}

export interface PriceOptions extends PriceChoices {
  /** The community's currency and time zone. */
  readonly currency: string;
  readonly zone?: string | undefined;
}

/** How a file was understood, as far as it was read. */
export interface Understanding {
  /** The name of its format or profile. */
  format: string;
  /** Those that look like tables of prices. */
  sheets: string[];
  sheet?: string;
  /** Those that may hold prices, with their numbers from 1. */
  columns: { readonly number: number; readonly title: string }[];
  column?: number;
  areas: string[];
  area?: string;
  unit?: Explanation;
  /** The file's currency, if it is not the community's. */
  foreignCurrency?: string;
  /** Absent where every time has an offset. */
  zone?: string;
  /** What the file does not say, and was taken as release 0.7.0 took it. */
  readonly assumptions: Explanation[];
}

export interface Slot {
  readonly startMs: number;
  readonly endMs: number;
  readonly price: bigint;
}

export interface Reading {
  readonly file: string;
  readonly line?: number;
  readonly options: PriceOptions;
  readonly found: Understanding;
  readonly notes: Set<Explanation>;
}

/** Each is one object, so that the set of notes holds it once. */
export const NOTES = {
  endTimes: explain('errors.portal.timesMarkEnd'),
  rounded: explain('errors.prices.rounded'),
  emptyRows: explain('errors.prices.emptyRows'),
  otherAuctions: explain('errors.prices.otherAuctions'),
  finerTaken: explain('errors.prices.finerTaken'),
};

export function refuse({ file, line }: Reading, why: Explanation): never {
  if (line === undefined) throw createFileError({ file }, why);
  throw new ExplainedError('FILE_FORMAT', explainInFile({ file, line }, why), {
    file: `${file}:${line}`,
  });
}

export function checkCount({ file }: Reading, count: number): void {
  if (count <= MAX_FILE_PRICES) return;
  const why = explain('errors.prices.tooMany', { max: MAX_FILE_PRICES });
  throw createFileError({ file }, why, 'TOO_LARGE');
}

const MAX_QUOTED_CHARS = 120;
/** More columns or areas than this are not offered. */
export const MAX_CHOICES = 100;

export const shorten = (text: string): string => text.slice(0, MAX_QUOTED_CHARS);

/** The one text that is `wanted`, or else the one that contains it. */
export function findWanted(texts: readonly string[], wanted: string): string | undefined {
  const part = normaliseTitle(wanted);
  const equal = texts.filter((text) => normaliseTitle(text) === part);
  const found = equal.length > 0 ? equal : texts.filter((t) => normaliseTitle(t).includes(part));
  return found.length === 1 ? found[0] : undefined;
}

/** Refuses unless the file has one area or the operator has named one. */
export function selectArea(reading: Reading, all: ReadonlySet<string>): string {
  const { found, options } = reading;
  const areas = [...all].sort();
  found.areas = areas.slice(0, MAX_CHOICES).map(shorten);
  if (options.area === undefined && areas.length === 0) return '';
  const only = areas.length === 1 ? areas[0] : undefined;
  const area = options.area === undefined ? only : findWanted(areas, options.area);
  if (area === undefined)
    refuse(
      reading,
      areas.length === 0
        ? explain('errors.prices.noAreas')
        : explain('errors.prices.whichArea', { areas: found.areas.join(', ') }),
    );
  if (area !== '') found.area = shorten(area);
  return area;
}
