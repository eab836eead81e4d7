// Which notices a bill has in template 2. It is released and never changes.
import { printMinimal } from '../../../../core/src/decimal.js';
import * as v1 from '../v1/notices.js';
import type { BillBooks } from '../../sharing/books.js';
import { findLocalDay, formatDay } from '../../sharing/calendar.js';
import { type RecomputedShares, recomputeDeliveredShares } from '../../sharing/deliveredShares.js';
import { readIndexes } from '../../sharing/leaves.js';
import { listRevisionNotices } from '../../sharing/revised.js';
import type { NoticeKind } from './billWords.js';

export interface Notice {
  readonly kind: NoticeKind;
  /** The arguments of its message. */
  readonly values: Readonly<Record<string, string>>;
}

function describeShares({ point, key, differing, first, ...sums }: RecomputedShares): Notice {
  const hasFraction = key === 'static' && point.direction === 'consumption';
  const values = {
    point: point.id,
    key: hasFraction ? `${key}, ${printMinimal(point.fractionPpm, 4)} %` : key,
    billed: printMinimal(sums.billedMicroKwh, 6),
    expected: printMinimal(sums.expectedMicroKwh, 6),
  };
  if (differing === 0) return { kind: 'shareAgrees', values };
  return { kind: 'shareDiffers', values: { count: String(differing), first, ...values } };
}

/** One for each series and day of correction. A bill cannot be priced without these leaves. */
export function listIndexCorrections({ bill, leaves, key, run }: BillBooks): Notice[] {
  const findDay = (ms: number): number => findLocalDay(run.zone, ms);
  const notices = new Map<string, Notice>();
  const corrected = readIndexes(leaves, key).filter(({ isCorrection }) => isCorrection);
  for (const part of corrected.sort((a, b) => a.startMs - b.startMs)) {
    const { name, startMs, intervalMs, prices, publishedMs } = part;
    const first = Math.max(run.firstDay, findDay(startMs));
    const last = Math.min(run.lastDay, findDay(startMs + intervalMs * prices.length - 1));
    if (first > last) continue;
    const published = formatDay(findDay(Number(publishedMs + BigInt(bill.aheadMs))));
    const from = notices.get(`${name} ${published}`)?.values.from ?? formatDay(first);
    const values = { name, from, to: formatDay(last), published };
    notices.set(`${name} ${published}`, { kind: 'correctedIndex', values });
  }
  return [...notices.values()];
}

export function listNotices(books: BillBooks): Notice[] {
  const revised = listRevisionNotices(books);
  if (revised.length > 0 && books.days.length === 0) return revised;
  const recomputed = recomputeDeliveredShares(books.days);
  const isChecked = recomputed.every(({ differing }) => differing === 0);
  const notices = v1
    .listNotices(books)
    .filter(
      ({ kind, values }) =>
        !(isChecked && kind === 'shareNotChecked' && values.key === 'as-delivered'),
    );
  return [
    ...revised,
    ...listIndexCorrections(books),
    ...notices,
    ...recomputed.map(describeShares),
  ];
}
