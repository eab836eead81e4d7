// A figure of a paper: what it shows, the parameters that people may change, and how it is made.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Result } from '../results/result.js';
import type { Working } from '../results/working.js';

export interface Parameter<T> {
  readonly about: string;
  /** As people would type it; "": none. */
  readonly usual: string;
  /** Gives what was expected where the text is not that. */
  readonly read: (text: string) => { readonly value: T } | string;
}

type Parameters = Readonly<Record<string, Parameter<unknown>>>;
export type Values<P> = { readonly [K in keyof P]: P[K] extends Parameter<infer T> ? T : never };

interface Described<P extends Parameters> {
  /** Number of the paper, then of its figure: 004-A3. */
  readonly id: string;
  readonly title: string;
  readonly parameters: P;
}

export interface Figure extends Described<Parameters> {
  /** Reads what people set, by name; gives the work. Throws USAGE. */
  readonly prepare: (set: ReadonlyMap<string, string>) => (working: Working) => Promise<Result>;
}

type Made = Omit<Result, 'title'>;

export function figure<P extends Parameters>(
  described: Described<P>,
  make: (values: Values<P>, working: Working) => Made | Promise<Made>,
): Figure {
  const { id, title, parameters } = described;
  return {
    ...described,
    prepare(set) {
      const texts = Object.entries(parameters).map(([name, parameter]) => {
        const text = set.get(name) ?? parameter.usual;
        const read = parameter.read(text);
        if (typeof read !== 'string') return { name, text, ...read };
        throw new ProtocolError('USAGE', `figure ${id}, --set ${name}: expected ${read}`);
      });
      const values = Object.fromEntries(texts.map(({ name, value }) => [name, value]));
      const shown = texts.flatMap(({ name, text }) => (text === '' ? [] : [`${name}=${text}`]));
      return async (working) => {
        const made = await make(values as Values<P>, working);
        const notes = [...made.notes, `Parameters: ${shown.join(' ') || 'those of the paper'}`];
        return { ...made, title: `Figure ${id}: ${title}`, notes };
      };
    },
  };
}

interface Range {
  readonly min: number;
  readonly max: number;
  readonly isWhole?: boolean;
}

function numberIn(text: string, { min, max, isWhole }: Range): number | undefined {
  const value = Number(text);
  const form = isWhole === true ? /^\d{1,9}$/ : /^\d{1,9}(\.\d{1,6})?$/;
  return form.test(text) && value >= min && value <= max ? value : undefined;
}

const rangeText = ({ min, max }: Range): string => `from ${min} to ${max}`;

export const number = (about: string, usual: number, range: Range): Parameter<number> => ({
  ...{ about, usual: String(usual) },
  read(text) {
    const value = numberIn(text, range);
    if (value !== undefined) return { value };
    return `a ${range.isWhole === true ? 'whole ' : ''}number ${rangeText(range)}`;
  },
});

/** More curves than so many cannot be told apart. */
const MAX_LISTED = 20;

export const numbers = (about: string, usual: string, range: Range): Parameter<number[]> => ({
  ...{ about, usual },
  read(text) {
    const all = text.split(',').map((one) => numberIn(one.trim(), range));
    const value = [...new Set(all.filter((one) => one !== undefined))];
    if (all.length <= MAX_LISTED && !all.includes(undefined)) return { value };
    const kind = range.isWhole === true ? 'whole numbers' : 'numbers';
    return `up to ${MAX_LISTED} ${kind} ${rangeText(range)}, separated by commas`;
  },
});

/** The first is the usual one. */
export const word = <W extends string>(about: string, words: readonly W[]): Parameter<W> => ({
  ...{ about: `${about}: ${words.join(', ')}`, usual: words[0] ?? '' },
  read(text) {
    const value = words.find((one) => one === text);
    return value === undefined ? `one of ${words.join(', ')}` : { value };
  },
});

/** Whoever uses it says what is wrong with it; undefined: none was given. */
export const text = (about: string, usual = ''): Parameter<string | undefined> => ({
  ...{ about, usual },
  read: (value) => ({ value: value === '' ? undefined : value }),
});

/** From the first to the last, both included. */
export const steps = (first: number, last: number, step = 1): number[] =>
  Array.from({ length: Math.floor((last - first) / step + 1e-9) + 1 }, (_, i) => first + i * step);
