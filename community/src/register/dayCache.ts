// Keeps what follows from all points' values on one day. With 500 members a month of it takes
// seconds, so the console's thread for long work hands what it has computed to the server's.
import { createHash } from 'node:crypto';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { Cache, type CacheEntries } from './cache.js';
import type { Register } from './database.js';

const MAX_CACHED_DAYS = 800;
const CACHES = {
  grades: new Cache<unknown>(MAX_CACHED_DAYS),
  corrections: new Cache<unknown>(MAX_CACHED_DAYS),
  shares: new Cache<unknown>(MAX_CACHED_DAYS),
};
type Subject = keyof typeof CACHES;

export interface DayCache<Value> {
  find(day: number): Value | undefined;
  /** Computes the value unless it is known. */
  obtain(day: number, compute: () => Value): Value;
}

/** `facts` is all that the results depend on besides the day's values. */
export function openDayCache<Value>(
  register: Register,
  subject: Subject,
  facts: unknown,
): DayCache<Value> {
  const cache = CACHES[subject] as Cache<Value>;
  const common = createHash('sha256').update(writeTaggedJson(facts)).digest('hex');
  const sql = 'SELECT count FROM day_changes WHERE day = ?';
  const readVersion = (day: number): string =>
    `${common} ${register.get<{ count: number }>(sql, day)?.count}`;
  return {
    find: (day) => cache.find(register, day, readVersion(day)),
    obtain(day, compute) {
      const version = readVersion(day);
      return cache.find(register, day, version) ?? cache.save(register, day, compute(), version);
    },
  };
}

export type CachedDays = readonly (readonly [Subject, CacheEntries<unknown>])[];

export const listCachedDays = (register: Register): CachedDays =>
  Object.entries(CACHES).map(([subject, cache]) => [subject as Subject, cache.list(register)]);

export function addCachedDays(register: Register, days: CachedDays): void {
  for (const [subject, entries] of days)
    for (const [day, { value, version }] of entries)
      CACHES[subject].save(register, day, value, version);
}
