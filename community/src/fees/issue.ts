// Issues what is due of the fee list, less what was issued, and the waiting free lines. They go on
// the invoice for energy, or on a document of their own (docs/operators/tariffs.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { countDays, type DaySpan } from '../../../market/src/fees.js';
import { invoiceMessages } from '../../../messages/generated/all/invoice.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { findAdoption, listAdoptions } from '../invoices/adoptions.js';
import { saveDocument } from '../invoices/documents.js';
import {
  completeDrafts,
  type Draft,
  type Issued,
  type Issuing,
  selectLanguage,
} from '../invoices/issue.js';
import { issueLetters } from '../letters/issue.js';
import { openNumbering } from '../invoices/numbering.js';
import { findInterruptedRun, listDocumentRuns } from '../invoices/runTable.js';
import type { Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { createDraft, type ItemChange, wordChange, wordCharges, wordFreeLine } from './drafts.js';
import {
  computeDueItems,
  type DueItem,
  type FeeItem,
  readIssuedItems,
  saveItems,
  subtractItems,
} from './due.js';
import { type FreeLine, listFreeLines, markLineBilled, markLinesLost } from './freeLines.js';
import { type Fee, listFees } from './list.js';
import { keepFirstDay, type MemberDays, readMemberDays, recordMembers } from './memberDays.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { addFeeLines } from '../../../bills/src/document/feeLines.js';

export interface FeeDocuments {
  /** Those for energy that were given, with their fees, and then the documents of fees alone. */
  readonly issued: readonly Issued[];
  /** Records what the documents bill. Call it in the transaction that stores them. */
  record(): void;
}

interface Pending {
  readonly changes: readonly ItemChange[];
  readonly charges: readonly DueItem[];
  /** What runs have charged whose documents are lost. */
  readonly assumed: readonly FeeItem[];
}

interface Horizons extends DaySpan {
  /** The last day of the run before this one. */
  readonly closedDay: number;
  /**
   * In the first close after an adoption, the last day of the lost runs. They count as having
   * billed the fees and members that were entered again since.
   */
  readonly lostDay?: number | undefined;
  /** The last run that a reissue counts. Later ones are lost, and wait for the next close. */
  readonly lastRun?: number;
}

/** The part of an item that lies after `day`, and costs `cents`. */
function cutItem(item: DueItem, day: number, cents: bigint): DueItem {
  const pieces = item.pieces
    .map((piece) => {
      const firstDay = Math.max(piece.firstDay, day + 1);
      const days = BigInt(countDays({ firstDay, lastDay: piece.lastDay }));
      return { ...piece, firstDay, parts: (piece.parts * days) / BigInt(countDays(piece)) };
    })
    .filter((piece) => countDays(piece) > 0);
  return { ...item, pieces, cents };
}

function listPending(
  { register, fees }: { readonly register: Register; readonly fees: readonly Fee[] },
  { member, days }: { readonly member: number; readonly days: MemberDays },
  { firstDay, lastDay, closedDay, lostDay, lastRun }: Horizons,
): Pending {
  const computeUntil = (day: number) => computeDueItems(fees, days, { firstDay, lastDay: day });
  const stored = readIssuedItems(register, member, lastRun);
  const issued: ReadonlyMap<string, FeeItem> =
    lostDay === undefined
      ? stored
      : new Map<string, FeeItem>([...computeUntil(lostDay), ...stored]);
  // An item of a closed day that was never billed is no correction, but a late charge.
  const closed = new Map([...computeUntil(closedDay)].filter(([key]) => issued.has(key)));
  const changes = [...subtractItems(closed, issued)].map(([key, change]) => ({
    ...change,
    pieces: closed.get(key)?.pieces ?? [],
    issuedCents: issued.get(key)?.cents ?? 0n,
    documents: stored.get(key)?.documents ?? [],
  }));
  const charges = [...computeUntil(lastDay)]
    .map(([key, item]) => {
      const before = closed.get(key);
      return before ? cutItem(item, closedDay, item.cents - before.cents) : item;
    })
    .filter(({ cents }) => cents !== 0n);
  return { changes, charges, assumed: [...subtractItems(issued, stored).values()] };
}

function listCorrected(register: Register, changes: readonly ItemChange[]): Draft['corrects'] {
  const numbers = JSON.stringify(changes.flatMap(({ documents }) => documents));
  return register
    .all<{ number: string; day: number }>(
      `SELECT number, day FROM documents
       WHERE number IN (SELECT value FROM json_each(?)) ORDER BY id`,
      numbers,
    )
    .map(({ number, day }) => ({ number, date: formatDay(day) }));
}

interface Billing extends Pending {
  readonly member: Member;
  readonly lines: readonly FreeLine[];
  readonly takeNumber: () => string;
  /** The day of a change to a fee that is charged once. */
  readonly closedDay: number;
  /** A run shows them on the member's first document only. */
  readonly showsArrears: boolean;
  /** The member's new documents for energy, without corrections. */
  readonly energy?: Issued | undefined;
}

/** The invoice that takes a member's fees, if there is one. */
const findInvoice = (energy: Issued | undefined): BillingDocument | undefined =>
  energy?.documents.find(({ side, source }) => side === 'charges' && source === undefined);

/** New charges and free lines go on one document, and changed fees on a correction. */
function draftMember(issuing: Issuing, billing: Billing): FeeDocuments {
  const { register, community, currency, run } = issuing;
  const { member, charges, changes, lines, energy } = billing;
  const invoice = findInvoice(energy);
  const locale = { language: selectLanguage(community, member), currency };
  const parts = [
    {
      items: charges,
      free: lines,
      dated: [...wordCharges(charges, locale), ...lines.map(wordFreeLine)],
      isCorrection: false,
      invoice,
    },
    {
      items: changes,
      free: [],
      dated: changes.map((change) => wordChange(change, locale, billing.closedDay)),
      isCorrection: true,
      invoice: undefined,
    },
  ]
    .filter(({ dated }) => dated.length > 0)
    .map((part) => ({ ...part, number: part.invoice?.number ?? billing.takeNumber() }));
  const addFees = (document: BillingDocument): BillingDocument[] => {
    const fees = parts
      .find((part) => part.invoice === document)
      ?.dated.map(({ span: _, ...line }) => line);
    return fees && energy
      ? completeDrafts(issuing, energy, [addFeeLines(document, fees)])
      : [document];
  };
  const extended = energy ? [{ ...energy, documents: energy.documents.flatMap(addFees) }] : [];
  const alone = parts.filter((part) => part.invoice === undefined);
  const issued = alone.map(({ dated, isCorrection, number }): Issued => {
    const corrects = isCorrection ? listCorrected(register, changes) : [];
    const remarks = isCorrection ? [invoiceMessages[locale.language].feesChanged] : [];
    const draft = createDraft(dated, { community, member }, { number, corrects, remarks });
    const documents = completeDrafts(issuing, { member, isCorrection }, [draft]).map((document) =>
      billing.showsArrears ? document : { ...document, arrearsCents: 0n },
    );
    return { member, isCorrection, documents, days: [] };
  });
  const record = (): void => {
    saveItems(register, { member: member.id, run, document: undefined }, billing.assumed);
    for (const { items, free, number } of parts) {
      saveItems(register, { member: member.id, run, document: number }, items);
      for (const { id } of free) markLineBilled(register, id, { run, number });
    }
  };
  return { issued: [...extended, ...issued], record };
}

/** The last run that the register closed itself, and the last lost one after it. */
function findLastRuns(register: Register) {
  const runs = listDocumentRuns(register);
  const kinds = new Map(listAdoptions(register).map(({ run, kind }) => [run, kind]));
  const own = runs.findLast(({ run }) => !kinds.has(run));
  const lost = runs.findLast(({ run }) => kinds.get(run) === 'lost' && run > (own?.run ?? 0));
  return { firstDay: runs[0]?.firstDay, own, lost };
}

export interface FeeChoice {
  /** Leaves changed fees of closed days to a later run. */
  readonly skipsFeeChanges?: boolean | undefined;
  /** By default, all waiting lines are billed. */
  readonly takesLine?: ((line: FreeLine) => boolean) | undefined;
}

export interface FeeRun extends DaySpan, FeeChoice {
  readonly takeNumber: () => string;
  /** The run's documents for energy. */
  readonly earlier: readonly Issued[];
}

/** The document that a lost run would have had for the fees that were entered again after it. */
function draftAssumed(issuing: Issuing, billing: Billing): readonly Issued[] {
  const changes = billing.assumed.map((item) => ({
    ...item,
    pieces: [],
    issuedCents: 0n,
    documents: [],
  }));
  return draftMember(issuing, { ...billing, ...NO_FEES, changes, lines: [], takeNumber: () => '' })
    .issued;
}

export interface RunFees extends FeeDocuments {
  /** They are only posted, like the lost run to which they belong. */
  readonly assumed: readonly Issued[];
}

/** Adds the fees to a run that is not stored yet. It only reads the register. */
export function draftFees(issuing: Issuing, run: FeeRun): RunFees {
  const { register } = issuing;
  const { lastDay, takeNumber, takesLine = () => true } = run;
  const { firstDay = run.firstDay, lost } = findLastRuns(register);
  const horizons = { firstDay, lastDay, closedDay: run.firstDay - 1, lostDay: lost?.lastDay };
  const source = { register, fees: listFees(register) };
  const billed = new Map(run.earlier.map(({ member }) => [member.id, member]));
  const originals = new Map(
    run.earlier.flatMap((one) => (one.isCorrection ? [] : [[one.member.id, one]])),
  );
  const extended = new Map<Issued, Issued>();
  const all = listMembers(register).map((stored) => {
    // A prepaid run gives a member without a name the one that the chain has.
    const member = billed.get(stored.id) ?? stored;
    const days = readMemberDays(register, member, run.firstDay);
    const pending = listPending(source, { member: member.id, days }, horizons);
    const billing = {
      ...pending,
      ...(run.skipsFeeChanges && { changes: [] }),
      member,
      // A line belongs to the run's period, even if it was entered just before the close.
      lines: listFreeLines(register, { member: member.id, state: 'waiting' })
        .filter(takesLine)
        .map((line) => ({
          ...line,
          day: Math.min(line.day, lastDay),
        })),
      takeNumber,
      closedDay: horizons.closedDay,
      showsArrears: !billed.has(member.id),
    };
    const energy = originals.get(member.id);
    const { issued, record } = draftMember(issuing, { ...billing, energy });
    if (energy) extended.set(energy, issued[0] as Issued);
    const documents = { issued: issued.slice(energy ? 1 : 0), record };
    return { member, days, billing, documents, isCharged: pending.charges.length > 0 };
  });
  const isPosted = lost !== undefined && findAdoption(register, lost.run)?.isPosted;
  return {
    assumed: isPosted ? all.flatMap(({ billing }) => draftAssumed(issuing, billing)) : [],
    issued: [
      ...run.earlier.map((one) => extended.get(one) ?? one),
      ...all.flatMap(({ documents }) => documents.issued),
    ],
    record(): void {
      recordMembers(register, run.firstDay);
      for (const { member, days, documents, isCharged } of all) {
        documents.record();
        if (isCharged) keepFirstDay(register, member.id, days);
      }
    },
  };
}

/** Inside the transaction that adopts a run whose documents the members have, once it is stored. */
export function assumeFeesBilled(
  register: Register,
  run: DaySpan & { readonly run: number; readonly closingDay: number },
): void {
  markLinesLost(register, run);
  const [fees, { firstDay = run.firstDay }] = [listFees(register), findLastRuns(register)];
  recordMembers(register, run.firstDay);
  for (const member of listMembers(register)) {
    const days = readMemberDays(register, member, run.firstDay);
    const due = computeDueItems(fees, days, { firstDay, lastDay: run.lastDay });
    const items = subtractItems(due, readIssuedItems(register, member.id)).values();
    saveItems(register, { member: member.id, run: run.run, document: undefined }, items);
  }
}

const NO_FEES: Pending = { changes: [], charges: [], assumed: [] };

/**
 * What replaces the fees of a document whose cancellation is stored: its free lines, and the
 * member's fees that are due for the closed days.
 */
export function redraftFees(
  issuing: Issuing,
  { member, number, energy }: Pick<Billing, 'member' | 'energy'> & { readonly number: string },
  takeNumber: () => string,
): FeeDocuments {
  const { register } = issuing;
  const { firstDay = 0, own } = findLastRuns(register);
  const closedDay = own?.lastDay ?? firstDay - 1;
  const days = readMemberDays(register, member, closedDay + 1);
  const source = { register, fees: listFees(register) };
  const horizons = { firstDay, lastDay: closedDay, closedDay, lastRun: own?.run ?? 0 };
  return draftMember(issuing, {
    ...listPending(source, { member: member.id, days }, horizons),
    member,
    energy,
    lines: listFreeLines(register, { document: number }),
    takeNumber,
    closedDay,
    showsArrears: false,
  });
}

/** Stores a document with this one line, and returns its number. Throws CONFLICT, CHECK_FAILED. */
export function issueFreeLine(issuing: Omit<Issuing, 'run'>, member: Member, id: number): string {
  const { register, day } = issuing;
  return register.transact(() => {
    if (findInterruptedRun(register) !== undefined)
      throw new ExplainedError('CONFLICT', explain('errors.prices.runInterrupted'));
    if (member.name.trim() === '') {
      const why = explain('errors.invoices.nameless', { who: member.number });
      throw new ExplainedError('CHECK_FAILED', why);
    }
    const run = listDocumentRuns(register).at(-1)?.run ?? 0;
    const number = openNumbering(register, { run, day })();
    const { issued, record } = draftMember(
      { ...issuing, run },
      {
        ...NO_FEES,
        member,
        lines: listFreeLines(register, { id }),
        takeNumber: () => number,
        closedDay: day,
        showsArrears: false,
      },
    );
    for (const document of issued.flatMap(({ documents }) => documents))
      saveDocument(register, member.id, document);
    issueLetters(register);
    record();
    return number;
  });
}
