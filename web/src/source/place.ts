// Which node answers questions for the chain: whoever served the page, until that one lies.
import { signal } from '@preact/signals';

export interface AskedPlace {
  readonly url: string;
  /** For people. */
  readonly name: string;
}

/** Where the page came from, with a final slash: a reverse proxy may serve it below a path. */
export const HERE = new URL('.', location.href);

export const askedPlace = signal<AskedPlace>({ url: HERE.href, name: location.host });
