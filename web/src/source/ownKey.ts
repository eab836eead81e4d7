// The key of a household that has no program at home, as this browser keeps it: encrypted. What
// opens it is loaded when it is wanted (keys/).
import { signal } from '@preact/signals';
import { keep, kept } from './kept.js';

export interface KeptKey {
  /** As it was named, for its owner. */
  readonly name: string;
  /** Content of its file: encrypted with a passphrase. */
  readonly file: string;
  /** bb1...; absent: it was in no chain yet. */
  readonly account?: string;
  /** It was made here, and not saved as a file: who clears the browser loses it. */
  readonly isOnlyHere?: boolean;
}

const NAME = 'busbar.key';

const read = (): KeptKey | null => JSON.parse(kept(NAME) ?? 'null') as KeptKey | null;

export const keptKey = signal(read());

// Another tab has made or forgotten one: a second key must not take the place of the first.
window.addEventListener('storage', ({ key }) => {
  if (key === NAME || key === null) keptKey.value = read();
});

/** null: it is forgotten. */
export function keepKey(key: KeptKey | null): void {
  keep(NAME, key && JSON.stringify(key));
  keptKey.value = key;
}

export type AskHome = (method: string, params: object) => Promise<unknown>;

/** Answers for the household while its key is open on this page. */
export const ownHome = signal<AskHome | undefined>(undefined);
