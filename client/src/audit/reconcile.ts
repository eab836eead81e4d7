// Compares the books with the chain's figures, and continues from those (light-clients 5.3).
import { largest, least, MAX_AMOUNT, sumOf } from '../../../core/src/amount.js';
import { computeCorrectionMoney } from '../../../core/src/gapCorrection.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_PERIODS_AHEAD } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait, takesMeters } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { GAP_CORRECTIONS } from '../../../state/src/meters/tables.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { limitOf } from '../../../state/src/tx/locks.js';
import type { Notice, NoticeKind } from '../notices/notices.js';
import { NO_ALLOWANCE } from './allowance.js';
import { addBilled, type Books, type Movements, NO_MOVEMENTS } from './books.js';
import { joinReports, type Report } from './difference.js';
import { computeWorth, type Figures, readIsGreen } from './figures.js';
import { compareWithMeter, readDevice, watchEstimates } from './meter.js';
import { markOwn } from './own.js';
import { type Commitment, NOTES_MS } from './ownNotes.js';
import type { Context } from './periodAccount.js';
import { type Expected, verifyDebits, verifyFigures } from './verify.js';

/** No proof shows that a debtor cannot pay, so a claim that stands this long is a warning. */
const CLAIM_PATIENCE_MS = 12n * BigInt(HOUR_MS);

const DAY = BigInt(DAY_MS);
const OPEN_PERIODS = 6n;

export const readGaps = ({ read, chain }: Leaves, account: AccountId) =>
  (supports(chain.version, 'squaresGaps') && read(GAP_CORRECTIONS, account)?.corrections) || [];

/** The one correction of a long gap has no records from which it could be recomputed. */
function addGaps({ leaves, account, books }: Context): Pick<Books, 'moved' | 'gapHeight'> {
  const { moved, gapHeight } = books;
  const gaps = readGaps(leaves, account).filter(({ height }) => height > gapHeight);
  if (gaps.length === 0) return { moved, gapHeight };
  const money = sumOf(gaps.map(computeCorrectionMoney));
  const billed = addBilled(moved.billed, {
    owed: money - moved.corrections,
    totals: money,
    totalImportWh: sumOf(gaps.map((gap) => gap.importWh - gap.estimatedWh)),
    totalExportWh: sumOf(gaps.map((gap) => gap.exportWh)),
  });
  const warnings =
    money < 0n ? [{ kind: 'gap', atMs: leaves.timeMs, amount: -money } as const] : [];
  return {
    moved: { ...moved, billed, unproved: 'gap', notices: [...moved.notices, ...warnings] },
    gapHeight: gaps.at(-1)?.height ?? gapHeight,
  };
}

/** Finds a signed payment of its amount for each transfer. A signature serves once. */
function matchTransfers(books: Books, commitments: readonly Commitment[]) {
  const spent = books.spent.filter((id) => commitments.some((one) => one.id === id));
  const open = commitments
    .filter(({ pays, untilMs }) => pays && untilMs >= books.reconciledMs)
    .toSorted((a, b) => Number(a.untilMs - b.untilMs));
  let signed = 0n;
  for (const amount of books.moved.transfers) {
    const payment = open.find((one) => one.amount === amount && !spent.includes(one.id));
    if (payment === undefined) continue;
    spent.push(payment.id);
    signed += amount;
  }
  return { spent, signed };
}

/** Judges the debits outside all periods. */
function judgeOutside({ leaves, books }: Context, signedTransfers: bigint): Report {
  const { moved, figures, signedSinceMs, reconciledMs } = books;
  const allowance = {
    ...NO_ALLOWANCE,
    transfers: signedTransfers,
    // `verifyFigures` holds both to the debts that they change.
    corrections: moved.unproved === 'gap' ? MAX_AMOUNT : 0n,
    arrears: moved.unproved ? MAX_AMOUNT : figures.arrears + moved.billed.unpaid,
  };
  const atMs = leaves.timeMs;
  const verdicts = verifyDebits({ accepted: {}, pending: moved.debits }, allowance);
  return joinReports(
    verdicts.map(({ rule, excess: amount, difference }): Partial<Report> => {
      if (rule.by === 'operator') return { notices: [{ kind: rule.notice, atMs, amount }] };
      if (difference === undefined) return {};
      // An offer of points can be older than the books, or than the signatures that they know.
      const isUnseen = signedSinceMs > reconciledMs || amount <= books.knownLocked;
      return rule.by === 'signed' && difference.subject === 'transferred' && isUnseen
        ? { notices: [{ kind: 'earlier', atMs, amount }] }
        : { differences: markOwn([difference]) };
    }),
  );
}

/** Orders for the whole connection, in as many periods as are open at one time. */
function computeUsualLock({ read, chain }: Leaves, account: AccountId): bigint {
  const connection = read(ACCOUNTS, account) ?? { pMaxImportW: 0n, pMaxExportW: 0n };
  const computeValue = (market: MarketConfig): bigint =>
    largest(limitOf(connection, market, 'buy'), limitOf(connection, market, 'sell')) *
    market.params.retail;
  return OPEN_PERIODS * chain.markets.filter(takesMeters).map(computeValue).reduce(largest, 0n);
}

/** A listing that was open when the books began can lock money for all its periods at once. */
const mayHaveOlderListing = ({ chain }: Leaves, books: Books): boolean =>
  books.unlistedHeight === undefined &&
  chain.markets.some(
    ({ mechanism, periodMs }) =>
      hasTrait(mechanism, 'negotiatesContracts') &&
      books.reconciledMs < books.signedSinceMs + BigInt(MAX_PERIODS_AHEAD) * periodMs + NOTES_MS,
  );

/** Locked money of no open period: listings and offers of points hold it until they end. */
function explainLocks(
  { leaves, account, books }: Context,
  found: Figures,
  all: readonly Commitment[],
) {
  const sumLocks = (some: readonly Commitment[]): bigint =>
    sumOf(some.map(({ locks, amount }) => (locks ? amount : 0n)));
  const held = sumOf(books.periods.map(({ state, held }) => (state === 'open' ? held : 0n)));
  const running = sumLocks(all.filter(({ untilMs }) => untilMs >= books.reconciledMs));
  const loose = largest(found.locked - held, 0n);
  // A day after nodes began to list all locks, those that were taken on trust are reported once.
  const reviewMs = books.signedSinceMs + DAY;
  const isReviewed = books.reconciledMs <= reviewMs && reviewMs < leaves.timeMs;
  const known = isReviewed ? 0n : books.knownLocked;
  if (books.signedSinceMs > books.reconciledMs) {
    // Only in books and findings that release 0.10.0 stored beside a node that listed no locks.
    const amount = loose - largest(known, running + computeUsualLock(leaves, account));
    const notices = amount > 0n ? [{ kind: 'earlier', atMs: leaves.timeMs, amount } as const] : [];
    return { maxLocked: found.locked, knownLocked: loose, mostLoose: loose, notices };
  }
  const excess = loose - known - running;
  // An outage or a parked period can hold a lock beyond its end.
  const isParked = books.moved.unproved === 'parked' || excess <= sumLocks(all) - running;
  const kind: NoticeKind = isParked ? 'parked' : 'earlier';
  const isWarning = excess > 0n && (isParked || isReviewed || mayHaveOlderListing(leaves, books));
  // A release can name another period than its lock did, so a fall counts only after a whole day.
  const isNewDay = leaves.timeMs / DAY > books.reconciledMs / DAY;
  const mostLoose = largest(books.mostLoose ?? known, loose);
  return {
    mostLoose: isNewDay ? loose : mostLoose,
    maxLocked: found.locked - (isWarning ? 0n : excess),
    knownLocked: least(isNewDay ? mostLoose : found.locked, known + largest(excess, 0n)),
    notices: isWarning ? [{ kind, atMs: leaves.timeMs, amount: excess }] : [],
  };
}

function watchClaims({ leaves: { timeMs }, books }: Context, { claims }: Figures) {
  const amount = claims - books.knownClaims;
  const atMs = books.owedSinceMs ?? timeMs;
  if (amount > 0n && timeMs - atMs < CLAIM_PATIENCE_MS)
    return { state: { owedSinceMs: atMs }, notices: [] };
  const notices: Notice[] = amount > 0n ? [{ kind: 'claims', atMs, amount }] : [];
  return { state: { owedSinceMs: undefined, knownClaims: claims }, notices };
}

function watchSource({ leaves, books, account }: Context) {
  const isGreen = readIsGreen(leaves, account);
  const values = { source: { unit: 'text', value: isGreen ? 'green' : 'other' } } as const;
  const notice: Notice = { kind: 'source', atMs: leaves.timeMs, values };
  return { isGreen, notices: books.isGreen === !isGreen ? [notice] : [] };
}

function computeExpected(
  { figures, prepaid, withheld }: Books,
  moved: Movements,
): Omit<Expected, 'maxLocked'> {
  const { billed, cash, repaid, debits } = moved;
  return {
    cash: figures.cash + cash,
    owed: figures.claims - figures.arrears + billed.owed - repaid - withheld,
    maxArrears: largest(figures.arrears + billed.unpaid - (debits['arrears-paid'] ?? 0n), 0n),
    totals: figures.totals + billed.totals - prepaid - withheld,
    totalImportWh: figures.totalImportWh + billed.totalImportWh,
    totalExportWh: figures.totalExportWh + billed.totalExportWh,
  };
}

/** Splits the one balance of release 0.9.0 as the chain's figures suggest. */
function splitMigrated(books: Books, found: Figures): Books {
  const cash = found.cash - books.moved.cash;
  const owed = computeWorth(books.figures) - cash;
  const { moved, figures } = books;
  return {
    ...books,
    isMigrated: false,
    figures: { ...figures, cash, claims: largest(owed, 0n), arrears: largest(-owed, 0n) },
    moved: { ...moved, unproved: moved.unproved ?? 'earlier' },
    knownLocked: found.locked,
    knownClaims: found.claims,
  };
}

/** Where a bill could not be recomputed, a failed comparison is a warning of the largest loss. */
function warnOfUnproved({ leaves, books }: Context, expected: Expected, found: Figures): Notice[] {
  const { unproved, unprovedMoney } = books.moved;
  const { credits, debits } = unprovedMoney;
  const { retail = 0n, feedIn = 0n } =
    books.meter.newest?.prices ?? leaves.chain.markets[0]?.params ?? {};
  const newDebts = expected.owed - (found.claims - found.arrears);
  const newClaims = largest(-newDebts, 0n);
  const amount = [
    newDebts,
    // The running totals have income that was not paid.
    found.totals - expected.totals - books.prepaid - books.withheld - (credits - debits) + newDebts,
    (found.totalExportWh - expected.totalExportWh) * feedIn - credits - newClaims,
    // They lack energy that was billed, which would hide it from the comparison with the meter.
    (expected.totalImportWh - found.totalImportWh) * retail - credits,
  ].reduce(largest);
  return unproved && amount > 0n ? [{ kind: unproved, atMs: books.reconciledMs, amount }] : [];
}

export function reconcile(
  given: Context,
  found: Figures,
  commitments: readonly Commitment[],
): { readonly books: Books; readonly report: Report; readonly isAgreed: boolean } {
  const { leaves, account } = given;
  const whole = given.books.isMigrated ? splitMigrated(given.books, found) : given.books;
  const withheld = whole.withheld + whole.moved.billed.withheld;
  const books = { ...whole, ...addGaps({ ...given, books: whole }), withheld };
  const context = { ...given, books };
  const { moved } = books;
  const { spent, signed } = matchTransfers(books, commitments);
  const outside = judgeOutside(context, signed);
  const locks = explainLocks(context, found, commitments);
  const expected = { ...computeExpected(books, moved), maxLocked: locks.maxLocked };
  const { certain, ofBills } = verifyFigures(expected, found);
  const claims = watchClaims(context, found);
  const source = watchSource(context);
  const now = { figures: found, device: readDevice(leaves, account), timeMs: leaves.timeMs };
  const { meter, notices } = compareWithMeter(books.meter, now);
  const estimated = watchEstimates(books.estimates, moved.billed, leaves.timeMs);
  const report = joinReports([
    outside,
    { differences: markOwn(moved.unproved ? certain : [...certain, ...ofBills]) },
    {
      notices: [
        ...moved.notices,
        ...(ofBills.length > 0 ? warnOfUnproved(context, expected, found) : []),
      ],
    },
    { notices: [...locks.notices, ...claims.notices, ...notices, ...estimated.notices] },
    { notices: source.notices },
  ]);
  // What the chain has not taken of the withheld and the prepaid money, it may take later.
  const surplus = largest(found.claims - found.arrears - expected.owed, 0n);
  const unused = largest(least(withheld, surplus), 0n);
  const lacking = largest(found.totals - expected.totals - unused, 0n);
  const next: Books = {
    ...books,
    ...claims.state,
    reconciledMs: leaves.timeMs,
    figures: found,
    moved: NO_MOVEMENTS,
    periods: books.periods.map((one) => (one.state === 'open' ? one : { ...one, held: 0n })),
    knownLocked: locks.knownLocked,
    mostLoose: locks.mostLoose,
    prepaid: moved.unproved ? books.prepaid : least(books.prepaid, lacking),
    withheld: unused,
    spent,
    isGreen: source.isGreen,
    meter,
    estimates: estimated.estimates,
  };
  const isAgreed = ofBills.length + report.differences.length + report.notices.length === 0;
  return { books: next, report, isAgreed };
}
