// Which node answers questions for the chain: whoever served the page, until that one lies.
import { signal } from '@preact/signals';

export interface AskedPlace {
  readonly url: string;
  /** For people. */
  readonly name: string;
}

export const askedPlace = signal<AskedPlace>({ url: location.origin, name: location.host });
