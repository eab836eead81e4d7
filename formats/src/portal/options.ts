// What people can say about a data file where it does not say it itself: the same options for `data
// check` and `demo --data`.
import { ProtocolError } from '../../../core/src/errors.js';
import { zoneOf } from '../table/calendar.js';
import type { Mapping, Profile } from './mapping.js';
import { type Unit, UNITS, unitOf } from './names.js';
import type { DateOrder } from '../table/stamp.js';

export type Kind = 'load' | 'pv' | 'net';

/** What --columns says: names of columns by what they hold. */
export type Columns = ReadonlyMap<'time' | 'home' | Kind, string>;

export type Fill = 'zero' | 'last';

export interface DataOptions {
  readonly columns?: Columns;
  readonly timezone?: string;
  readonly unit?: Unit;
  readonly stamps?: 'start' | 'end';
  readonly dates?: DateOrder;
  readonly fill?: Fill;
  readonly registers?: boolean;
  /** Read a table exactly so. */
  readonly mapping?: Mapping;
  /** A community's own profiles, which are tried before the shipped ones. */
  readonly profiles?: readonly Profile[];
  /** The metering point of a table with one home that names none. */
  readonly point?: string;
  readonly sheet?: string;
  /** The direction of a metering point that has only one, for sources that state none. */
  readonly findDirection?: (point: string) => 'consumption' | 'generation' | undefined;
  /** Read a table as release 0.7.0 did, which stored no mapping with its imports. */
  readonly asReleased?: boolean;
  /**
   * For callers that show the doubts: a table whose titles are not understood, or that an option
   * such as `dates` would settle, is read by a guess in place of being refused.
   */
  readonly guesses?: true | undefined;
  /** Columns with a known unit may reach MAX_PLANT_KW in place of MAX_CONNECTION_KW. */
  readonly allowsPlants?: boolean;
  /** Refuse a value that starts later. */
  readonly latestMs?: number;
}

const HOLDS = ['time', 'home', 'load', 'pv', 'net'] as const;

/** "time=Zeit,load=Verbrauch". */
export function columnsOption(text: string): Columns {
  const pairs = text.split(/,(?=(?:time|home|load|pv|net)=)/).map((pair) => {
    const at = pair.indexOf('=');
    const kind = HOLDS.find((word) => word === pair.slice(0, Math.max(0, at)).trim());
    const name = pair.slice(at + 1).trim();
    if (kind !== undefined && name !== '') return [kind, name] as const;
    const why = `expected pairs such as load=Verbrauch, with one of ${HOLDS.join(', ')}`;
    throw new ProtocolError('USAGE', `--columns: ${why}`);
  });
  return new Map<'time' | 'home' | Kind, string>(pairs);
}

export const oneOf =
  <T extends string>(option: string, words: readonly T[]) =>
  (text: string): T => {
    const word = words.find((one) => one === text);
    if (word !== undefined) return word;
    throw new ProtocolError('USAGE', `${option}: expected one of ${words.join(', ')}`);
  };

/** Refused at once where nobody knows it. */
export const zoneOption = (name: string): string => zoneOf(name).name;

export function unitOption(text: string): Unit {
  const unit = text === 'MW' ? text : unitOf(text);
  if (unit !== undefined) return unit;
  throw new ProtocolError('USAGE', `--unit: expected one of ${UNITS.join(', ')}`);
}

/** Whether the operator has said which columns hold the energies. */
export const namesEnergies = ({ columns }: DataOptions): boolean =>
  (['load', 'pv', 'net'] as const).some((kind) => columns?.has(kind));
