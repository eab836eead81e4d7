// Index prices from the price source of node.toml. They wait in the register, where a preview can
// use them, and reach the chain with the approval of their month (docs/operators/tariffs.md).
import { dirname } from 'node:path';
import { findDayStart } from '../../../bills/src/calendar.js';
import { divHalfAway, magnitude } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INDEX_PRICE, MAX_RUN_DAYS } from '../../../core/src/limits.js';
import { listIndexNames, SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Slot } from '../../../formats/src/prices/reading.js';
import { describePrices } from '../../../home/src/sources/presets.js';
import { type PricesSettings, sourcesForm } from '../../../home/src/sources/settings.js';
import { requestSeries } from '../../../home/src/sources/sources.js';
import type { IndexPart } from '../../../market/src/sharing/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { loadOptions } from '../../../node/src/config.js';
import type { Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';
import { type Books, fetchIndex, fetchTariffs } from './books.js';
import { compareIndex, listSlots } from './indexComparison.js';
import { findFirstOpenDay } from './tables.js';

export const FETCHED_PRICES: RegisterExtension = {
  name: 'fetchedPrices',
  migrations: [
    `CREATE TABLE fetched_prices (
      name TEXT NOT NULL, startMs INTEGER NOT NULL, endMs INTEGER NOT NULL, price INTEGER NOT NULL,
      PRIMARY KEY (name, startMs)
    ) STRICT;`,
  ],
};

/** One response then stays below the limits of a source, also with quarter hours. */
const REQUEST_MS = 31 * DAY_MS;
const DECIMALS = 9;

/** Undefined without one, and while its settings are wrong. */
export const findPriceSource = (config: string): PricesSettings | undefined =>
  sourcesForm.safeParse(loadOptions(config).console?.sources ?? {}).data?.prices;

const listStored = (register: Register, untilMs = Number.MAX_SAFE_INTEGER): IndexPart[] =>
  register
    .all<{ name: string; startMs: number; endMs: number; price: number }>(
      'SELECT * FROM fetched_prices WHERE startMs < ? ORDER BY startMs',
      untilMs,
    )
    .map(({ name, startMs, endMs, price }) => {
      return { name, startMs, intervalMs: endMs - startMs, prices: [BigInt(price)] };
    });

function isCovered(slots: readonly Slot[], fromMs: number, untilMs: number): boolean {
  let reachedMs = fromMs;
  for (const { startMs, endMs } of slots)
    if (startMs <= reachedMs) reachedMs = Math.max(reachedMs, endMs);
  return reachedMs >= untilMs;
}

/** Rounded as a file's prices are. Throws FILE_FORMAT, NOT_READY. */
async function requestPrices(
  settings: PricesSettings,
  request: Parameters<typeof requestSeries>[1],
): Promise<Slot[]> {
  const { factor, lowest, highest, ...source } = describePrices(settings);
  const asGiven = { ...source, factor: 1, lowest: lowest / factor, highest: highest / factor };
  const divisor = BigInt(Math.round(10 ** (DECIMALS - SHARING_PRICE_DECIMALS) / factor));
  const series = await requestSeries(asGiven, request).catch((error: Error) => {
    const reply = error instanceof ProtocolError ? error.message : error.name;
    throw new ExplainedError('NOT_READY', explain('errors.prices.sourceFailed', { reply }));
  });
  return series.map(({ startMs, endMs, value }) => {
    const price = divHalfAway(BigInt(value.toFixed(DECIMALS).replace('.', '')), divisor);
    if (magnitude(price) <= MAX_INDEX_PRICE) return { startMs, endMs, price };
    const why = explain('errors.prices.notPrice', { text: String(value) });
    throw new ExplainedError('FILE_FORMAT', why);
  });
}

function storePrices(register: Register, name: string, slots: readonly Slot[]): void {
  const remove = 'DELETE FROM fetched_prices WHERE name = ? AND startMs < ? AND endMs > ?';
  const insert = 'INSERT INTO fetched_prices VALUES (?, ?, ?, ?)';
  register.transact(() => {
    register.run(remove, name, slots.at(-1)?.endMs, slots[0]?.startMs);
    for (const { startMs, endMs, price } of slots)
      register.run(insert, name, startMs, endMs, price);
  });
}

/**
 * Requests the prices that the open days lack, and returns how many came; undefined if no tariff
 * follows the source's index. Throws NOT_READY, NOT_ALLOWED, FILE_FORMAT.
 */
export async function fetchMissingPrices(
  books: Books,
  { config, source }: { readonly config: string; readonly source: PricesSettings },
): Promise<number | undefined> {
  const [{ register, settings }, name] = [books, source.index];
  if (!(await fetchTariffs(books)).flatMap(listIndexNames).includes(name)) return undefined;
  if (source.preset !== undefined && settings.currency !== 'EUR')
    throw new ExplainedError('NOT_ALLOWED', explain('errors.prices.sourceCurrency'));
  const openDay = findFirstOpenDay(register);
  if (openDay === undefined) return 0;
  const [firstMs, nowMs] = [findDayStart(settings.zone, openDay), register.now()];
  const stored = listStored(register).filter((part) => part.name === name);
  const known = listSlots([...(await fetchIndex(books, name)), ...stored]);
  known.sort((a, b) => a.startMs - b.startMs);
  const lastMs = Math.min(nowMs, firstMs + (MAX_RUN_DAYS + 1) * DAY_MS);
  let count = 0;
  for (let startMs = firstMs; startMs < lastMs; startMs += REQUEST_MS) {
    const endMs = startMs + REQUEST_MS;
    if (isCovered(known, startMs, Math.min(endMs, nowMs))) continue;
    const slots = await requestPrices(source, { dir: dirname(config), startMs, endMs });
    const open = slots.filter((slot) => slot.endMs > firstMs);
    storePrices(register, name, open);
    count += open.length;
  }
  return count;
}

/** The fetched prices up to the end of a day, for times that have no published one. */
export async function listUnpublished(books: Books, lastDay: number): Promise<IndexPart[]> {
  const stored = listStored(books.register, findDayStart(books.settings.zone, lastDay + 1));
  const unpublished: IndexPart[] = [];
  for (const [name, parts] of Map.groupBy(stored, (part) => part.name))
    for (const { startMs, endMs, price } of (await compareIndex(books, parts)).unpriced)
      unpublished.push({ name, startMs, intervalMs: endMs - startMs, prices: [price] });
  return unpublished;
}

/** Without `beforeMs`, as for another source, it forgets all. */
export function forgetFetched(register: Register, beforeMs = Number.MAX_SAFE_INTEGER): void {
  register.transact(() => register.run('DELETE FROM fetched_prices WHERE endMs <= ?', beforeMs));
}
