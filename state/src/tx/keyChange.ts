// For how long a key that was announced for a home counts (meters-and-grid "A lost key"): a centre
// cannot keep one ready for years. The rules that announce it and put it in: replaceKey.ts.
import { KEY_WINDOW_MS } from '../../../core/src/limits.js';
import type { KeyChange } from '../tables/accounts.js';

/** Chain ms. */
export const lapsesAt = ({ fromMs }: KeyChange): bigint => fromMs + KEY_WINDOW_MS;

/** Of a leaf; undefined: there is none, or it has lapsed. */
export const keyChangeOf = (leaf: KeyChange | undefined, timeMs: bigint): KeyChange | undefined =>
  leaf !== undefined && timeMs < lapsesAt(leaf) ? leaf : undefined;
