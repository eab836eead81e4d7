// Runs one step of a household's audit, as a pure function of proved leaves and the home's books
// (light-clients 5.3). It explains the periods that the journal has named. Once none is left, it
// compares the books with the chain's figures, and continues from those. verify.ts has the rules.
// `busbar verify` repeats a step from a saved file.
import { largest, type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import { type AccountId, parseAccount } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import { netOf } from '../../../core/src/totals.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { marketOf } from '../../../state/src/chain.js';
import { LISTED } from '../../../state/src/markets/bilateral/tables.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { CURSOR, type PeriodKey } from '../../../state/src/schema.js';
import { NOTED } from '../../../state/src/totals/tables.js';
import { addBilled, type Books, formatKey, NO_MOVEMENTS } from './books.js';
import {
  compareExactly,
  type Difference,
  joinReports,
  type PeriodRef,
  type Report,
} from './difference.js';
import { type Figures, type FiguresQuery, readFigures, readIsGreen } from './figures.js';
import { readDevice } from './meter.js';
import type { Commitment } from './ownNotes.js';
import { type Context, type Explained, explainPeriod, type PeriodInput } from './periodAccount.js';
import { readGaps, reconcile } from './reconcile.js';
import { addProvedRules } from './rules.js';

export interface StepInput extends Omit<FiguresQuery, 'account'> {
  readonly account: string;
  /** Absent in the first step, which only opens the books. They have the node's journal. */
  readonly books: Books | undefined;
  /** Those of the books' periods that this step explains. */
  readonly periods: readonly PeriodInput[];
  /** What the household has signed beside the orders of single periods. */
  readonly commitments: readonly Commitment[];
  /** For opening the books: the periods with payments that the totals do not include yet. */
  readonly notes?: readonly PeriodRef[];
  /** Any period that is parked now. */
  readonly parked?: PeriodRef | undefined;
  /** The journal and the claims are those of the header's height. */
  readonly isCurrent: boolean;
}

export interface StepResult {
  readonly books: Books;
  readonly report: Report;
  /** The settlement records that were recomputed. */
  readonly records: number;
  /** The books were opened, or compared with the chain. */
  readonly isCompared: boolean;
  /** The comparison has explained every debit. */
  readonly isAgreed: boolean;
}

interface Opening {
  readonly account: AccountId;
  readonly figures: Figures;
  readonly height: bigint;
  readonly notes: readonly PeriodRef[];
}

function openBooks(leaves: Leaves, { account, figures, height, notes }: Opening): Books {
  const { timeMs, read, chain } = leaves;
  // Empty totals show a household without bills only if the chain has always kept them.
  const isNew =
    figures.totalImportWh + figures.totalExportWh + figures.locked === 0n &&
    figures.totals === 0n &&
    supports(chain.upgrades[0]?.from ?? chain.version, 'keepsTotals');
  const losses = notes.map(({ market, period }) => {
    const note = read(NOTED, { market, account, period: period as PeriodIndex });
    return note === undefined ? 0n : largest(-netOf(note), 0n);
  });
  return {
    height,
    timeMs,
    reconciledMs: timeMs,
    sinceMs: isNew ? 0n : timeMs,
    signedSinceMs: timeMs,
    unlistedHeight: read(LISTED, account)?.listings ? undefined : height,
    figures,
    moved: NO_MOVEMENTS,
    periods: [],
    knownLocked: figures.locked,
    knownClaims: figures.claims,
    prepaid: sumOf(losses),
    withheld: 0n,
    spent: [],
    tariffs: [],
    correctedMs: [],
    gapHeight: readGaps(leaves, account).at(-1)?.height ?? 0n,
    isGreen: readIsGreen(leaves, account),
    meter: { device: readDevice(leaves, account) },
  };
}

/** A period's prices are fixed before it begins. */
export function checkTariffs(
  { chain, timeMs }: Leaves,
  noted: Books['tariffs'],
): { readonly tariffs: Books['tariffs']; readonly differences: readonly Difference[] } {
  const listPrices = ({ market: id, period }: PeriodRef): bigint[] => {
    const market = marketOf(chain, id, period);
    const { retail = 0n, feedIn = 0n, price = 0n } = market?.params ?? {};
    return [retail, feedIn, price, market ? wheelingOf(market) : 0n];
  };
  // The chain forgets a market's old terms after the periods that they priced.
  const kept = noted.filter(({ market: id, period }) => {
    const market = marketOf(chain, id);
    return market !== undefined && (period + 1n) * market.periodMs + 2n * BigInt(DAY_MS) > timeMs;
  });
  const differences = kept.flatMap(({ prices, ...ref }) =>
    listPrices(ref).flatMap((found, i) => compareExactly('price', prices[i] ?? 0n, found)),
  );
  const tariffs = chain.markets.flatMap(({ id, periodMs, mechanism }) => {
    const ref = { market: id, period: timeMs / periodMs };
    return hasTrait(mechanism, 'publishesBooks') ? [] : [{ ...ref, prices: listPrices(ref) }];
  });
  return { tariffs, differences: differences.map((one) => ({ ...one, isByOwnNotes: true })) };
}

function addExplained(books: Books, all: readonly Explained[]): Books {
  let { billed, unproved } = books.moved;
  let { newest } = books.meter;
  for (const [index, { account, end, unproved: why }] of all.entries()) {
    const change = addBilled(account.billed, books.periods[index]?.billed ?? {}, -1n);
    billed = addBilled(billed, change);
    unproved = unproved === undefined || unproved === 'earlier' ? (why ?? unproved) : unproved;
    if (end !== undefined && end.endMs >= (newest?.endMs ?? 0n)) newest = end;
  }
  const notices = [...books.moved.notices, ...all.flatMap(({ report }) => report?.notices ?? [])];
  const sumUnproved = (side: 'credits' | 'debits'): bigint =>
    sumOf([books.moved, ...all].map(({ unprovedMoney }) => unprovedMoney?.[side] ?? 0n));
  const unprovedMoney = { credits: sumUnproved('credits'), debits: sumUnproved('debits') };
  return {
    ...books,
    periods: all.map(({ account }) => account),
    moved: { ...books.moved, billed, unproved, notices, unprovedMoney },
    prepaid: books.prepaid + sumOf(all.map(({ prepaid = 0n }) => prepaid)),
    knownLocked: books.knownLocked + sumOf(all.map(({ reportedLock = 0n }) => reportedLock)),
    meter: { ...books.meter, newest },
  };
}

export function runStep(given: Leaves, height: bigint, input: StepInput): StepResult | undefined {
  const leaves = addProvedRules(given);
  const account = parseAccount(input.account);
  const figures = readFigures(leaves, { ...input, account });
  const isCalm = input.isCurrent && leaves.read(CURSOR, '')?.unfinished !== true;
  if (input.books === undefined) {
    const books = openBooks(leaves, { account, figures, height, notes: input.notes ?? [] });
    const opened = {
      books,
      report: joinReports([]),
      records: 0,
      isCompared: true,
      isAgreed: false,
    };
    return isCalm ? opened : undefined;
  }
  const context: Context = { leaves, account, books: input.books };
  const inputs = new Map(input.periods.map((one) => [formatKey(one), one]));
  const explained = input.books.periods.map((one): Explained => {
    const period = inputs.get(formatKey(one));
    return period === undefined ? { account: one } : explainPeriod(context, one, period);
  });
  const { tariffs, differences } = checkTariffs(leaves, input.books.tariffs);
  const books = { ...addExplained(input.books, explained), tariffs, timeMs: leaves.timeMs };
  const reports = [...explained.map(({ report }) => ({ ...report, notices: [] })), { differences }];
  const records = explained.filter(({ end }) => end !== undefined).length;
  const isWaiting = books.periods.some((one) => one.isUnread || one.pending.lock !== undefined);
  if (!isCalm || isWaiting)
    return { books, report: joinReports(reports), records, isCompared: false, isAgreed: false };
  // A step that is parked can leave debts without a journal entry.
  const isParked = input.parked && leaves.read(PARKED, input.parked as PeriodKey) !== undefined;
  const moved = isParked ? { ...books.moved, unproved: 'parked' as const } : books.moved;
  const compared = reconcile(
    { ...context, books: { ...books, moved } },
    figures,
    input.commitments,
  );
  const report = joinReports([...reports, compared.report]);
  const isAgreed = compared.isAgreed && report.differences.length === 0;
  return { books: compared.books, report, records, isCompared: true, isAgreed };
}
