// A feeder as the sweep takes it: ohms, siemens and volts between numbered phases of named buses.
// dss/ makes it of a script; nothing of the script's language is left in it but places to blame.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Profile } from './feeder.js';

/** Where a script says something, and about which element. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly element?: string | undefined;
}

const MAX_SHOWN = 300;
const cut = (text: string): string =>
  text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}...` : text;

export function refuse(code: ProtocolError['code'], place: Place, why: string): never {
  const { file, line, element } = place;
  const about = element === undefined ? '' : `${cut(element)}: `;
  const advice = code === 'FEEDER_UNSUPPORTED' ? '; use --engine opendss' : '';
  const data = { file, line, ...(element === undefined ? {} : { element }) };
  throw new ProtocolError(code, `${file}:${line}: ${about}${cut(why)}${advice}`, data);
}

export function malformed(place: Place, why: string): never {
  return refuse('FILE_FORMAT', place, why);
}

/** For whatever would change the physics and is not modelled. */
export function unsupported(place: Place, what: string): never {
  return refuse('FEEDER_UNSUPPORTED', place, `the sweep solver does not model ${what}`);
}

/** Three by three, row by row; 0 where an element has fewer conductors. */
export type Matrix = readonly number[];

/** `own` on the diagonal and `mutual` beside it. */
export const balanced = (size: number, own: number, mutual = 0): Matrix =>
  matrixOf(size, (row, column) => (row === column ? own : mutual));

export function matrixOf(size: number, at: (row: number, column: number) => number): Matrix {
  const matrix: number[] = [];
  for (let row = 0; row < 3; row++)
    for (let column = 0; column < 3; column++)
      matrix.push(row < size && column < size ? at(row, column) : 0);
  return matrix;
}

/** Of equal elements from each phase to ground, or between the three phases. */
export const bankOf = (phases: number, isDelta: boolean, each: number): Matrix =>
  isDelta ? balanced(3, 2 * each, -each) : balanced(phases, each);

export interface Terminal {
  readonly bus: string;
  /** 1 to 3, for each conductor. */
  readonly phases: readonly number[];
}

/** Siemens to ground. */
export interface Admittance {
  readonly g: Matrix;
  readonly b: Matrix;
}

export interface End extends Terminal {
  readonly shunt: Admittance | undefined;
  readonly isOpen: boolean;
}

/** Far voltages = ratio x near voltages - (r + jx) x far currents. */
export interface Series {
  /** Absent: 1. */
  readonly ratio?: Matrix | undefined;
  readonly r: Matrix;
  readonly x: Matrix;
}

export interface Link {
  readonly name: string;
  readonly place: Place;
  readonly ratedAmps: number;
  readonly ends: readonly [End, End];
  /** Throws FEEDER_UNSUPPORTED where it cannot be fed from that end. */
  readonly fedFrom: (end: 0 | 1) => Series;
}

export interface Source extends Terminal, Series {
  /** Phase to ground. */
  readonly volts: number;
  readonly degrees: number;
}

/** Per unit. Constant power from min to max; outside, as OpenDSS's model 1. */
export interface VoltageBand {
  readonly min: number;
  readonly max: number;
  /** A load becomes its rated impedance here. Absent: a generator. */
  readonly low?: number | undefined;
}

export interface Connected extends Terminal, Profile {
  readonly name: string;
  readonly ratedVolts: number;
  readonly band: VoltageBand;
}

export interface Generator extends Connected {
  /** Of a PVSystem: it gives nothing below the first, and never more than the second. */
  readonly inverter?: { readonly leastKw: number; readonly mostKw: number };
}

export interface Network {
  readonly source: Source;
  readonly links: readonly Link[];
  readonly capacitors: readonly (Terminal & Admittance)[];
  readonly loads: readonly Connected[];
  readonly generators: readonly Generator[];
}
