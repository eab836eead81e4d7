// Compares a preview with the run before it, and points out what is far from the usual
// (docs/operators/invoices.md).
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { SIDES, type Side } from '../../../bills/src/document/vat.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { listDocuments } from '../invoices/documents.js';
import type { Rehearsal } from '../invoices/rehearsal.js';
import { listDocumentRuns } from '../invoices/runTable.js';
import type { Register } from '../register/database.js';

const PRICE_FACTOR = 1.3;
/** After the change that the season has brought for all members. */
const AMOUNT_FACTOR = 2.5;
const MIN_DIFFERENCE_CENTS = 1000;
/** Fewer members do not show what the season has changed. */
const MIN_MEMBERS = 3;
const MICRO = 1_000_000;

export interface UnusualPrice {
  readonly side: Side;
  /** The average net price of a kWh, in hundredths of a cent. */
  readonly before: number;
  readonly now: number;
}

export interface UnusualAmount {
  /** The member's `id`. */
  readonly member: number;
  readonly name: string;
  readonly side: Side;
  /** Gross, and without a sign. */
  readonly beforeCents: bigint;
  readonly nowCents: bigint;
}

/** Corrections are left out on both sides, and a reissue stands for its original. */
export interface RunComparison {
  readonly from: string;
  readonly to: string;
  readonly chargesCents: bigint;
  readonly creditsCents: bigint;
  readonly prices: readonly UnusualPrice[];
  readonly amounts: readonly UnusualAmount[];
}

interface Billed {
  readonly member: number;
  readonly document: BillingDocument;
}

const isFar = (ratio: number, factor: number): boolean => ratio > factor || ratio < 1 / factor;

const selectSide = (all: readonly Billed[], side: Side): Billed[] =>
  all.filter(({ document }) => document.side === side);

const sumGross = (all: readonly Billed[]): bigint =>
  sumOf(all.map(({ document }) => document.grossCents));

/** NaN without energy. */
function computePrice(all: readonly Billed[]): number {
  const lines = all.flatMap(({ document }) => document.lines.filter(({ unit }) => unit === 'kWh'));
  const cents = Number(magnitude(sumOf(lines.map(({ netCents }) => netCents))));
  const microKwh = Number(sumOf(lines.map(({ microUnits }) => microUnits)));
  return microKwh > 0 ? Math.round((100 * MICRO * cents) / microKwh) : Number.NaN;
}

/** Each member's amount, and that amount for one of their billed days. */
function sumByMember(all: readonly Billed[]) {
  const sums = new Map<number, { name: string; cents: bigint; days: number }>();
  for (const { member, document } of all) {
    const { cents = 0n, days = 0 } = sums.get(member) ?? {};
    sums.set(member, {
      name: document.member.name,
      cents: cents + magnitude(document.grossCents),
      days: Math.max(days, parseDay(document.to) - parseDay(document.from) + 1),
    });
  }
  return sums;
}

function listUnusualAmounts(side: Side, before: Billed[], now: Billed[]): UnusualAmount[] {
  const earlier = sumByMember(before);
  const rows = [...sumByMember(now)].flatMap(([member, { name, cents, days }]) => {
    const old = earlier.get(member);
    if (old === undefined || old.cents === 0n) return [];
    const scaledCents = (Number(old.cents) * days) / old.days;
    const row = { member, name, side, beforeCents: old.cents, nowCents: cents };
    return [{ row, scaledCents, ratio: Number(cents) / scaledCents }];
  });
  const ratios = rows.map(({ ratio }) => ratio).sort((a, b) => a - b);
  const usual = (ratios.length >= MIN_MEMBERS && ratios[ratios.length >> 1]) || 1;
  return rows
    .filter(({ ratio }) => isFar(ratio / usual, AMOUNT_FACTOR))
    .filter(
      ({ ratio, scaledCents }) => Math.abs(ratio - usual) * scaledCents >= MIN_DIFFERENCE_CENTS,
    )
    .map(({ row }) => row);
}

/** Undefined for the first run, and after one whose documents are gone. */
export function compareWithLastRun(
  register: Register,
  { issued, firstDay }: Rehearsal,
): RunComparison | undefined {
  const last = listDocumentRuns(register).findLast(({ lastDay }) => lastDay < firstDay);
  const stored = last ? listDocuments(register, { run: last.run, includesHeld: true }) : [];
  const cancelled = new Set(stored.map(({ document }) => document.cancels?.number));
  const before = stored.filter(
    ({ document }) => document.corrects.length === 0 && !cancelled.has(document.number),
  );
  if (last === undefined || before.length === 0) return undefined;
  const now = issued.flatMap(({ member, isCorrection, documents }) =>
    isCorrection ? [] : documents.map((document) => ({ member: member.id, document })),
  );
  const sides = SIDES.map(
    (side) => [side, selectSide(before, side), selectSide(now, side)] as const,
  );
  return {
    from: formatDay(last.firstDay),
    to: formatDay(last.lastDay),
    chargesCents: sumGross(selectSide(before, 'charges')),
    creditsCents: sumGross(selectSide(before, 'credits')),
    prices: sides
      .map(([side, old, own]) => ({ side, before: computePrice(old), now: computePrice(own) }))
      .filter((price) => isFar(price.now / price.before, PRICE_FACTOR)),
    amounts: sides.flatMap((one) => listUnusualAmounts(...one)),
  };
}
