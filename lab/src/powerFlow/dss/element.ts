// An element of a script: what was set of it, in order. The order matters in OpenDSS, so each kind
// has a reader that goes through it; a property that no reader takes is refused here.
import { malformed, type Place, unsupported } from '../network.js';
import { type Given, numberOf } from './words.js';

export interface Setting extends Given {
  /** Against which the names of files in its value are read. */
  readonly folder: string;
  /** The line code or shape that it names, and how many edits that had then. */
  readonly named?: { readonly element: Element; readonly edits: number } | undefined;
}

export interface Element {
  /** In small letters, as its name. */
  readonly kind: string;
  readonly name: string;
  readonly place: Place;
  /** The settings of each command. */
  readonly edits: (readonly Setting[])[];
  /** Terminals, from 1. */
  readonly open: Set<number>;
  isEnabled: boolean;
}

export type Readers = Readonly<Record<string, (setting: Setting) => unknown>>;

/** `afterEdit`: OpenDSS works out what follows from a command at its end. */
export function readEdits(edits: Element['edits'], readers: Readers, afterEdit?: () => void): void {
  for (const edit of edits) {
    for (const setting of edit) {
      const reader = readers[setting.name];
      if (reader !== undefined) reader(setting);
      else if (setting.name !== 'like') refuseSetting(setting);
    }
    afterEdit?.();
  }
}

export const refuseSetting = ({ name, value, place }: Given): never =>
  unsupported(place, `${name}=${value}`);

/** A reader for a property that is modelled with one value only. */
export const only =
  (wanted: number | RegExp) =>
  (given: Given): void => {
    const fits = typeof wanted === 'number' ? numberOf(given) === wanted : wanted.test(given.value);
    if (!fits) refuseSetting(given);
  };

export const NO = /^[nf]/i;

/** Readers that keep numbers under the names of their properties. */
export const into = <Name extends string>(
  target: Record<Name, number>,
  names: readonly Name[],
  read: (setting: Setting) => number = numberOf,
): Readers =>
  Object.fromEntries(
    names.map((name) => [name, (setting: Setting) => (target[name] = read(setting))]),
  );

export const needed = (given: Given | undefined, { place }: Element, name: string): Given =>
  given ?? malformed(place, `${name} is missing`);
