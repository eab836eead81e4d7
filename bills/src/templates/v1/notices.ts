// Which notices a bill has in template 1. It is released and never changes.
import { PPM, sumOf } from '../../../../core/src/amount.js';
import { printMinimal } from '../../../../core/src/decimal.js';
import { DIRECTIONS } from '../../../../core/src/sharing.js';
import { listIndexNames } from '../../../../core/src/sharingTariff.js';
import { findTariff } from '../../../../market/src/sharing/invoice.js';
import type { BillBooks, BookDay } from '../../sharing/books.js';
import { findLocalDay, formatDay } from '../../sharing/calendar.js';
import { readIndexes, readTariffs } from '../../sharing/leaves.js';
import type { NoticeKind } from './billWords.js';

export interface Notice {
  readonly kind: NoticeKind;
  /** What its sentence in billWords.ts names. */
  readonly values: Readonly<Record<string, string>>;
}

export const fillNotice = (sentence: string, values: Notice['values']): string =>
  sentence.replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '');

/** A price is retroactive where it applies to a moment of this bill before it was published. */
function listRetroactive({ bill, leaves, key, run, days }: BillBooks): Notice[] {
  const [tariffs, indexes] = [readTariffs(leaves, key), readIndexes(leaves, key)];
  const toWallMs = (chainMs: bigint): number => Number(chainMs + BigInt(bill.aheadMs));
  const formatPublished = (chainMs: bigint): string =>
    formatDay(findLocalDay(run.zone, toWallMs(chainMs)));
  const notices = new Map<unknown, Notice>();
  for (const { calendar, points } of days) {
    if (!tariffs.some(({ fromDay }) => fromDay <= calendar.day)) continue;
    const tariff = findTariff(tariffs, calendar.day);
    if (toWallMs(tariff.publishedMs) > calendar.startMs) {
      const published = formatPublished(tariff.publishedMs);
      const values = { from: formatDay(tariff.fromDay), published };
      notices.set(tariff, { kind: 'retroactiveTariff', values });
    }
    const groups = tariff.groups.filter(({ number }) => points.some((p) => p.group === number));
    const names = listIndexNames({ ...tariff, groups });
    const endMs = calendar.startMs + calendar.clockMinutes.length * calendar.intervalMs;
    for (const { name, startMs, intervalMs, prices, publishedMs } of indexes) {
      const firstMs = Math.max(startMs, calendar.startMs);
      const isUsed = firstMs < Math.min(endMs, startMs + intervalMs * prices.length);
      if (!isUsed || !names.includes(name) || toWallMs(publishedMs) <= firstMs) continue;
      const values = { name, published: formatPublished(publishedMs) };
      notices.set(name, { kind: 'retroactiveIndex', values });
    }
  }
  return [...notices.values()];
}

function listPointNotices({ bill, run, days }: BillBooks): Notice[] {
  const { points } = bill.invoice;
  const all = run.lastDay - run.firstDay + 1;
  const distinct = new Map(points.map((one) => [`${one.direction} ${one.id}`, one]));
  const partial = [...distinct.values()].flatMap(({ id, direction }): Notice[] => {
    const count = days.filter((day) =>
      day.points.some((point) => point.id === id && point.direction === direction),
    ).length;
    const values = { point: id, count: String(count), all: String(all) };
    return count < all ? [{ kind: 'partOfRun', values }] : [];
  });
  const reduced = points
    .filter(({ factorPpm }) => BigInt(factorPpm) !== PPM)
    .map(({ id, factorPpm }): Notice => {
      const percent = printMinimal(BigInt(factorPpm), 4);
      return { kind: 'factor', values: { point: id, percent } };
    });
  return [...partial, ...reduced];
}

/** The sums prove an exposure where at most one other point can have a value. */
function countExposed({ calendar, sums, points }: BookDay): number {
  return calendar.clockMinutes.filter((_, i) =>
    DIRECTIONS.some((direction) => {
      const own = points.filter((point) => point.direction === direction);
      const measured = sumOf(own.map((point) => point.measured[i] as bigint));
      const { count, measured: totals } = sums[direction];
      return measured > 0n && (count - own.length < 2 || measured === totals[i]);
    }),
  ).length;
}

export function listNotices(books: BillBooks): Notice[] {
  const { bill, days } = books;
  if (bill.invoice.kind === 'correction') return [{ kind: 'correction', values: {} }];
  const unchecked = [...new Set(days.map(({ sums }) => sums.key))]
    .filter((key) => key !== 'dynamic' && key !== 'static')
    .map((key): Notice => ({ kind: 'shareNotChecked', values: { key } }));
  const proved = days.reduce((count, day) => count + countExposed(day), 0);
  const exposed = Math.max(proved, Number(bill.exposedIntervals ?? 0));
  const notices = [...unchecked, ...listRetroactive(books), ...listPointNotices(books)];
  if (exposed > 0) notices.push({ kind: 'exposed', values: { count: String(exposed) } });
  if (bill.savingCents !== undefined) notices.push({ kind: 'saving', values: {} });
  return notices;
}
