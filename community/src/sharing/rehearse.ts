// What closing the open days would issue, at any time. It stores and sends nothing.
import { findLocalDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import type { BillingFinding, Rehearsal } from '../invoices/rehearsal.js';
import { type PreviewWish, parseLastDay } from '../invoices/span.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { coversDay, listHolders } from '../register/points.js';
import { listValueDays } from '../register/values.js';
import { addSupplierIndexes } from './bills.js';
import { type Books, fetchPrices } from './books.js';
import { selectFirstDay } from './close.js';
import type { Finding, OnProgress } from './days.js';
import { freezeWithDocuments } from './documents.js';
import { listUnpublished } from './fetchedPrices.js';
import type { RunPlan } from './freeze.js';
import { listRuns } from './frozen.js';
import { listUnexplainedSeals } from './lostSeals.js';
import { inspectSwissMonths } from './swissTotals.js';
import { mayWithhold } from './withheld.js';
import { listZeroMeters } from './zeroMeters.js';

const DATE_CHARS = 10;
/** What a freeze writes. It takes seconds, for which a preview must not lock the register. */
export const FROZEN_TABLES = {
  copied: ['runs', 'run_days', 'run_sources', 'run_withheld'],
  extended: ['run_points', 'accepted_shares', 'invoices', 'revisions'],
};

function groupFindings(register: Register, findings: readonly Finding[]): BillingFinding[] {
  const groups = new Map<string, Omit<BillingFinding, 'member' | 'name'>>();
  for (const { kind, point, direction, first, last, intervals } of findings) {
    const key = `${kind} ${direction} ${point}`;
    const known = groups.get(key);
    groups.set(key, {
      kind,
      point,
      direction,
      intervals: (known?.intervals ?? 0) + intervals,
      from: known?.from ?? first.slice(0, DATE_CHARS),
      to: last.slice(0, DATE_CHARS),
    });
  }
  const names = new Map(listMembers(register).map(({ id, name }) => [id, name]));
  return [...groups.values()].map((group) => {
    const member = listHolders(register, group.point).find(
      (point) => point.direction === group.direction && coversDay(point, parseDay(group.to)),
    )?.member;
    return { ...group, member, name: names.get(member ?? 0) ?? '' };
  });
}

/** Throws NOT_FOUND for missing members, values, tariffs or prices, and USAGE. */
export async function rehearseRun(
  books: Books,
  wish: PreviewWish & { readonly onProgress?: OnProgress | undefined },
): Promise<Rehearsal> {
  const { register, client, settings } = books;
  const askedDay = parseLastDay(wish);
  const chainId = bytesOf((await client.call('chain_parameters', {})).chainId);
  const published = await addSupplierIndexes(books, await fetchPrices(books));
  const fetched = wish.usesFetchedPrices ? await listUnpublished(books, askedDay) : [];
  const indexes = [...published.indexes, ...fetched].sort((a, b) => a.startMs - b.startMs);
  const prices = fetched.length > 0 ? { ...published, indexes } : published;
  const today = findLocalDay(settings.zone, register.now());
  const isOver = askedDay < today;
  const defers = (await listUnexplainedSeals(books)).length > 0;
  const withholds = await mayWithhold(books, listRuns(register).length + 1);
  return register.rehearseAside(FROZEN_TABLES, () => {
    const firstDay = selectFirstDay(register, wish.from, askedDay);
    // Days whose values cannot have arrived yet would only be reported as gaps.
    const knownDay = Math.max(firstDay, listValueDays(register).at(-1) ?? firstDay);
    const lastDay = isOver ? askedDay : Math.min(askedDay, knownDay);
    const span = { firstDay, lastDay };
    const ofValues = [...inspectSwissMonths(register, span), ...listZeroMeters(register, span)];
    const { findings, differences, issued, doubts } = freezeWithDocuments(register, {
      run: listRuns(register).length + 1,
      firstDay,
      lastDay,
      issueDay: today,
      prices,
      chainId: chainId as RunPlan['chainId'],
      withholds,
      skipsCorrections: defers,
      skipsFeeChanges: defers,
      checkFindings: () => undefined,
      onProgress: wish.onProgress,
    });
    return {
      firstDay,
      lastDay,
      isOver,
      issued,
      doubts,
      currency: settings.currency,
      newMembers: [],
      findings: [...groupFindings(register, findings), ...ofValues],
      differences,
    };
  });
}
