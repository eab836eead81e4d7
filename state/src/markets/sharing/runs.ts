// sharingInvoices, sharingSources, sharingWithheld and sharingRun: a billing run closes when its
// invoices add up to its totals and to its days (market-sharing 3.6, 3.7).
import { equalBytes } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import { MAX_SHARING_PARTS } from '../../../../core/src/limits.js';
import { countParts, MAX_COVERAGE } from '../../../../core/src/sharing.js';
import {
  commitInvoice,
  isBlinding,
  sumCommitments,
} from '../../../../core/src/sharingCommitments.js';
import type { BodyOf } from '../../../../core/src/tx.js';
import {
  type BooksContext,
  collectParts,
  createSharingRule,
  isAscending,
  limitWork,
} from './books.js';
import {
  formatRunGroup,
  SHARING_BOOKS,
  SHARING_INVOICES,
  SHARING_RUNS,
  SHARING_SOURCES,
  SHARING_WITHHELD,
} from './tables.js';

type Run = BodyOf<'sharingRun'>;

/** Until its run is closed, a part replaces the one that was sent before. */
export const sharingInvoices = createSharingRule<'sharingInvoices'>((context, body) => {
  const { market, run, part, entries } = body;
  if (part >= MAX_SHARING_PARTS) return 'PARAM_RANGE';
  if (entries.length === 0 || !isAscending(entries.map((one) => one.commitment)))
    return 'BAD_PARTS';
  return limitWork(context, entries.length, () => {
    const [invoiceSum, correctionSum] = [false, true].map((kind) =>
      sumCommitments(entries.flatMap((one) => (one.isCorrection === kind ? [one.commitment] : []))),
    );
    if (invoiceSum === undefined || correctionSum === undefined) return 'BAD_ENCODING';
    const value = { entries, invoiceSum, correctionSum };
    return () => context.world.set(SHARING_INVOICES, { market, run, part }, value);
  });
});

export const sharingSources = createSharingRule<'sharingSources'>(({ world }, body) => {
  const { market, run, part, hashes } = body;
  if (part >= MAX_SHARING_PARTS) return 'PARAM_RANGE';
  if (hashes.length === 0) return 'BAD_PARTS';
  return () => world.set(SHARING_SOURCES, { market, run, part }, { hashes });
});

export const sharingWithheld = createSharingRule<'sharingWithheld'>(({ world }, body) => {
  const { market, run, ...withheld } = body;
  if (withheld.coverage.some((steps) => steps > MAX_COVERAGE)) return 'PARAM_RANGE';
  return () => world.set(SHARING_WITHHELD, { market, run }, withheld);
});

function checkTotals({ books, world }: BooksContext, body: Run): ErrorCode | undefined {
  const { open } = books;
  const { firstDay, lastDay, tariffs } = body;
  if (!/^[A-Za-z][A-Za-z0-9_+/-]*$/.test(body.zone)) return 'BAD_TEXT';
  if (!isBlinding(body.blinding) || !isBlinding(body.correctionBlinding)) return 'BAD_ENCODING';
  if (open?.firstDay !== firstDay || open.lastDay !== lastDay) return 'OUT_OF_ORDER';
  if (open.days !== lastDay - firstDay + 1) return 'OUT_OF_ORDER';
  if (tariffs.some((number, i) => number <= (tariffs[i - 1] ?? 0))) return 'PARAM_RANGE';
  if ((tariffs.at(-1) ?? Number.POSITIVE_INFINITY) > books.tariffs) return 'NOT_FOUND';
  const { market, run, boughtMicroKwh, soldMicroKwh } = body;
  const hasWithheld = world.get(SHARING_WITHHELD, { market, run }) !== undefined;
  const beyondSums = boughtMicroKwh - open.sharedMicroKwh;
  const fitsSums = hasWithheld ? beyondSums >= 0n : beyondSums === 0n;
  // A commitment holds values of 64 bits with a sign.
  const isBalanced = boughtMicroKwh === soldMicroKwh && boughtMicroKwh < 1n << 63n;
  return isBalanced && fitsSums ? undefined : 'NOT_BALANCED';
}

/** The parts of the invoices; undefined unless they and the sources are what the run states. */
function collectInvoices({ world }: BooksContext, body: Run) {
  const { market, run } = body;
  const sources = collectParts(
    body.sources,
    (part) => world.get(SHARING_SOURCES, { market, run, part }),
    ({ hashes }) => hashes,
  );
  const parts = collectParts(
    body.invoices + body.corrections,
    (part) => world.get(SHARING_INVOICES, { market, run, part }),
    ({ entries }) => entries,
  );
  const entries = parts?.flatMap((part) => part.entries) ?? [];
  const isComplete =
    sources !== undefined &&
    entries.filter((one) => one.isCorrection).length === body.corrections &&
    isAscending(entries.map((one) => one.commitment));
  return isComplete ? parts : undefined;
}

function addsUp(commitments: readonly Uint8Array[], expected: Uint8Array): boolean {
  const sum = sumCommitments(commitments);
  return sum !== undefined && equalBytes(sum, expected);
}

/** The two blindings cost about as much as this many additions. */
const TOTALS_WORK = 64;

export const sharingRun = createSharingRule<'sharingRun'>((context, body) => {
  const { world, books, timeMs } = context;
  const refusal = checkTotals(context, body);
  if (refusal !== undefined) return refusal;
  const parts = collectInvoices(context, body);
  if (parts === undefined) return 'BAD_PARTS';
  return limitWork(context, 2 * parts.length + TOTALS_WORK, () => {
    const { market, run, ...totals } = body;
    const invoiceSums = parts.map((part) => part.invoiceSum);
    if (!addsUp(invoiceSums, commitInvoice(totals, totals.blinding))) return 'SUM_MISMATCH';
    const corrected = { boughtMicroKwh: 0n, soldMicroKwh: 0n, totalCents: totals.correctionCents };
    const correctionSums = parts.map((part) => part.correctionSum);
    if (!addsUp(correctionSums, commitInvoice(corrected, totals.correctionBlinding)))
      return 'SUM_MISMATCH';
    return () => {
      // Left-over parts would otherwise pass for invoices that the totals include.
      for (const { key } of world.entries(SHARING_INVOICES, formatRunGroup(body)))
        if (key.part >= parts.length) world.delete(SHARING_INVOICES, key);
      for (const { key } of world.entries(SHARING_SOURCES, formatRunGroup(body)))
        if (key.part >= countParts(body.sources)) world.delete(SHARING_SOURCES, key);
      const closed = { publishedTariffs: books.tariffs, closedMs: timeMs, ...totals };
      world.set(SHARING_RUNS, { market, run }, closed);
      world.set(SHARING_BOOKS, market, { ...books, runs: run, open: undefined });
    };
  });
});
