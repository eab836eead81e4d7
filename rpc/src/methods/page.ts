// Pages of long lists. What a cursor stands for is the list's own: a place in it, the key of the
// last entry, or a delivery period to go on below.
import { compareBytes, toHex } from '../../../core/src/bytes.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import type { z } from 'zod';
import type { PeriodKey } from '../../../state/src/schema.js';
import { account, cursor, integer } from './forms.js';
import { numberIn } from './read.js';

interface Page<T> {
  readonly page: readonly T[];
  /** Missing on the last page. */
  readonly cursor?: string;
}

/** By places in the list. */
export function pageFrom<T>(all: readonly T[], cursor: string | undefined): Page<T> {
  const from = cursor === undefined ? 0 : Number(numberIn(cursor));
  const to = from + RPC_PAGE;
  const page = all.slice(from, to);
  return to < all.length ? { page, cursor: String(to) } : { page };
}

interface Keyed {
  readonly keyBytes: Uint8Array;
}

/** In the order of the keys, behind one of them. */
export function pageAfter<T extends Keyed>(
  all: readonly T[],
  after: Uint8Array | undefined,
): Page<T> {
  let [low, high] = [0, all.length];
  while (after !== undefined && low < high) {
    const middle = (low + high) >> 1;
    if (compareBytes((all[middle] as T).keyBytes, after) > 0) high = middle;
    else low = middle + 1;
  }
  const rest = all.slice(low, low + RPC_PAGE + 1);
  const page = rest.slice(0, RPC_PAGE);
  const last = rest.length > page.length ? page.at(-1) : undefined;
  return last === undefined ? { page } : { page, cursor: toHex(last.keyBytes) };
}

/** A question for some of the delivery periods of an account. */
export const periodsOf = {
  account: account('the account'),
  from: integer('first delivery period').optional(),
  to: integer('before this delivery period').optional(),
  cursor: cursor.optional(),
};
export type Past = Omit<z.output<z.ZodObject<typeof periodsOf>>, 'account'>;

export function newestFirst(
  keys: readonly PeriodKey[],
  { from, to, cursor }: Past,
): readonly PeriodKey[] {
  const below = cursor === undefined ? undefined : numberIn(cursor);
  return keys
    .filter(({ period }) => below === undefined || period < below)
    .filter(({ period }) => to === undefined || period < to)
    .filter(({ period }) => from === undefined || period >= from)
    .sort((a, b) => (a.period > b.period ? -1 : a.period < b.period ? 1 : 0));
}

/** Whole periods until the page is full, or so many were looked at. */
export function pageOfPeriods<T>(
  keys: readonly PeriodKey[],
  itemsOf: (key: PeriodKey) => readonly T[],
  maxLooks = keys.length,
): Page<T> {
  const page: T[] = [];
  let [looks, last] = [0, undefined as bigint | undefined];
  for (const key of keys) {
    const isFull = page.length >= RPC_PAGE || looks >= maxLooks;
    if (isFull && key.period !== last) return { page, cursor: String(last) };
    page.push(...itemsOf(key));
    looks += 1;
    last = key.period;
  }
  return { page };
}
