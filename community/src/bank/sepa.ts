// Creates the files for the bank from the open items, and records each as a batch, so that nothing
// is collected or paid twice (docs/operators/bank.md).
import { randomBytes } from 'node:crypto';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listAddressees, readAnnounced } from '../invoices/letterTables.js';
import { groupByMember } from '../register/byMember.js';
import { findBankDay } from './bankDays.js';
import { type BankFile, loadBankFile } from './batches.js';
import { isCreditorId, readIban } from '../../../formats/src/bank/iban.js';
import { listOpenItems, type OpenItem } from './openItems.js';
import { createOrderId, type OrderDetails, saveOrder } from './orders.js';
import { findEarliestDebitDay, proposePayoutDay } from './fileDates.js';
import { listBankObstacles } from './doubts.js';
import { checkNoLostFile } from './lostFiles.js';
import { checkStatementsApproved } from './mailedStatements.js';
import { checkObstacles, postSetOffs } from './holds.js';
import { readAccountHolder } from './accountHolder.js';
import { transliterateAddress } from '../mandates/address.js';
import { findAmendment } from './amendment.js';
import { type Mandate, openMandates } from '../mandates/mandate.js';
import { toSepaName, toSepaText } from '../../../formats/src/bank/sepaText.js';
import type { AccountHolder, BatchKind } from './pain.js';
import { findPayee, isCentreId, type Payee } from './payees.js';
import { areFilesHeld } from '../register/restoreHold.js';
import { groupOrders } from './orderParts.js';
import { composeOrderText } from './orderText.js';
import { absCents, sumCents } from '../../../formats/src/bank/cents.js';

export interface FileOptions {
  /** Only what the letters of this run announce; otherwise everything that is open. */
  readonly run?: number | undefined;
  /** Only the open item of this number. */
  readonly item?: string | undefined;
  /** Of collection or execution, as 2026-04-30; the next bank day is taken if it is none. */
  readonly date?: string | undefined;
  /** Also debits invoices that asked for a transfer, where the member now has a mandate. */
  readonly includesTransfers?: boolean | undefined;
  /** Leaves out the debits of unsent invoices, which otherwise count as sent today. */
  readonly waitsForNotice?: boolean | undefined;
  /**
   * For the approval of `run`: leaves out each member whose amount has grown beyond what their
   * letter announced. No later statement can then add to a payout, so none needs an approval.
   */
  readonly isAsAnnounced?: boolean | undefined;
  /** The operator has read the plan's `obstacles`, and wants the file despite them. */
  readonly acceptsObstacles?: boolean | undefined;
}

export interface FilePlan {
  readonly items: readonly OpenItem[];
  /** Each has a `hindrance`. */
  readonly leftOut: readonly OpenItem[];
  /** What the community's settings lack. */
  readonly missing: readonly ('iban' | 'creditorId')[];
  /** The register was restored, and the operator has not yet compared it with the bank account. */
  readonly isHeld: boolean;
  /** Such as a missing statement, which may hold payments and returns of any member. */
  readonly obstacles: readonly Explanation[];
  /** No debit comes before the notice that its invoice gave has passed. */
  readonly earliestDate: string;
  /** Payouts follow the debits that bring their money. */
  readonly proposedDate: string;
}

/** Guards against a mistyped year. Many banks accept less. */
const MAX_DAYS_AHEAD = 366;
/** The SEPA schemes' largest amount. */
const MAX_CENTS = 99_999_999_999n;

/** The items that are in no file yet. A run's letters also cover their members' earlier items. */
export function listItemsInScope(register: Register, { run, item }: FileOptions): OpenItem[] {
  const addressees = run === undefined ? undefined : listAddressees(register, run);
  const isOfRun = (open: OpenItem): boolean =>
    run === undefined ||
    open.run === run ||
    (addressees?.has(open.member) === true && open.kind !== 'payout' && (open.run ?? 0) < run);
  return listOpenItems(register).filter(
    (open) => open.state !== 'inFile' && isOfRun(open) && open.number === (item ?? open.number),
  );
}

function selectAnnounced(items: OpenItem[], announced: ReadonlyMap<number, bigint>): OpenItem[] {
  const byMember = groupByMember(items);
  const sumOwn = (member: number): bigint => absCents(sumCents(byMember.get(member) ?? []));
  return items.filter(({ member }) => sumOwn(member) <= absCents(announced.get(member) ?? 0n));
}

/** What a new file would hold. */
export function planFile(register: Register, kind: BatchKind, options: FileOptions = {}): FilePlan {
  const isDebit = kind === 'debit';
  const inScope = listItemsInScope(register, options);
  const isIncluded = ({ hindrance }: OpenItem): boolean =>
    hindrance === undefined ||
    (hindrance === 'transfer' && isDebit && options.includesTransfers === true);
  const lacksNotice = (item: OpenItem): boolean =>
    isDebit && options.waitsForNotice === true && !item.isSent && isIncluded(item);
  const open = inScope
    .filter(({ cents }) => cents > 0n === isDebit)
    .map((item): OpenItem => (lacksNotice(item) ? { ...item, hindrance: 'unsent' } : item));
  const due = open.filter(isIncluded).map((item) => ({ ...item, cents: item.fileCents }));
  const items = options.isAsAnnounced
    ? selectAnnounced(due, readAnnounced(register, options.run ?? 0, kind))
    : due;
  const { iban, creditorId } = readCommunity(register);
  const earliest = isDebit
    ? findEarliestDebitDay(register, items)
    : findBankDay(findToday(register));
  // Points that a member asked for, and the balance of a tie, are paid from money that is there.
  const followsDebits = !isDebit && items.some((item) => item.kind !== 'payout');
  const debits = inScope.filter(({ cents, hindrance }) => cents > 0n && hindrance === undefined);
  return {
    items,
    leftOut: open.filter((item) => !isIncluded(item)),
    missing: [
      ...(readIban(iban) === undefined ? (['iban'] as const) : []),
      ...(isDebit && !isCreditorId(creditorId) ? (['creditorId'] as const) : []),
    ],
    isHeld: areFilesHeld(register),
    // The balance of a tie, which is paid alone, comes from the chain and from no statement.
    obstacles: items.every(({ member }) => isCentreId(member)) ? [] : listBankObstacles(register),
    earliestDate: formatDay(earliest),
    proposedDate: formatDay(followsDebits ? proposePayoutDay(register, debits) : earliest),
  };
}

function checkPlan({ items, leftOut, missing, isHeld }: FilePlan, kind: BatchKind): void {
  if (isHeld) throw new ExplainedError('NOT_READY', explain('errors.bank.restored'));
  const foreign = leftOut.find(({ hindrance }) => hindrance === 'currency');
  if (items.length === 0 && foreign !== undefined) {
    const { number, currency } = foreign;
    throw new ExplainedError(
      'NOT_ALLOWED',
      explain('errors.bank.notEuro', { kind, number, currency }),
    );
  }
  if (missing.length > 0) {
    const values = { missing: missing.length > 1 ? 'both' : String(missing[0]) };
    throw new ExplainedError('NOT_READY', explain('errors.bank.detailsMissing', values));
  }
  if (items.length === 0)
    throw new ExplainedError('NOT_FOUND', explain('errors.bank.nothingOpen', { kind }));
  const large = items.find(({ cents }) => cents > MAX_CENTS || -cents > MAX_CENTS);
  if (large !== undefined)
    throw new ExplainedError(
      'TOO_LARGE',
      explain('errors.bank.aboveSepaLimit', { number: large.number }),
    );
}

function chooseDay(plan: FilePlan, date = plan.proposedDate): number {
  const [day, earliest] = [parseDay(date), parseDay(plan.earliestDate)];
  if (day >= earliest && day <= earliest + MAX_DAYS_AHEAD) return findBankDay(day);
  throw new ExplainedError(
    'USAGE',
    explain('errors.bank.dateOutOfRange', { day: plan.earliestDate }),
  );
}

interface NewBatch {
  readonly id: number;
  readonly community: AccountHolder;
}

function addOrder(
  register: Register,
  batch: NewBatch,
  items: readonly OpenItem[],
  mandate: Mandate,
): void {
  const [item, cents] = [items[0] as OpenItem, sumCents(items)];
  const { number, reference, member } = item;
  // The other centre would take a payment that quotes a payout's number for a returned one.
  const isCentre = isCentreId(member);
  const name = toSepaName(
    mandate.holder,
    isCentre ? 'Energy community' : `Member ${item.memberNumber}`,
  );
  const details: OrderDetails = {
    address: transliterateAddress(mandate.address),
    bic: mandate.bic || undefined,
    amendment: cents > 0n ? findAmendment(register, mandate, batch.community) : undefined,
  };
  const isBare = reference === number || isCentre;
  const order = {
    endToEndId: createOrderId(register, number),
    batch: batch.id,
    item: number,
    member,
    name,
    iban: mandate.iban,
    mandate: cents > 0n ? mandate.reference : '',
    mandateDate: cents > 0n ? mandate.signed : '',
    text: isBare ? toSepaText(reference) : composeOrderText(register, items),
    details: JSON.stringify(details),
  };
  saveOrder(
    register,
    order,
    items.map((one) => ({ item: one.number, cents: one.cents })),
  );
}

export interface CreatedFile extends BankFile {
  readonly leftOut: readonly OpenItem[];
}

function createFile(register: Register, kind: BatchKind, options: FileOptions): CreatedFile {
  return register.transact(() => {
    postSetOffs(register, listItemsInScope(register, options));
    const plan = planFile(register, kind, options);
    checkNoLostFile(register);
    checkPlan(plan, kind);
    if (kind === 'payout' && !options.isAsAnnounced) checkStatementsApproved(register);
    checkObstacles(plan.obstacles, options.acceptsObstacles);
    const day = chooseDay(plan, options.date);
    // Banks refuse a message id that they know, and a restored register would repeat a counter.
    const random = randomBytes(4).toString('hex').toUpperCase();
    const messageId = `BB${formatDay(findToday(register)).replaceAll('-', '')}${random}`;
    const readMandate = openMandates(register);
    const orders = groupOrders(plan.items).map((items) => ({
      items,
      mandate: readMandate(findPayee(register, (items[0] as OpenItem).member) as Payee),
    }));
    const address = orders.find(({ mandate }) => mandate.needsAddress)?.mandate.communityAddress;
    const community = {
      ...readAccountHolder(register, kind),
      address: transliterateAddress(address),
    };
    const { id } = register.run(
      `INSERT INTO bank_batches (messageId, kind, createdMs, day, community)
       VALUES (?, ?, ?, ?, ?)`,
      ...[messageId, kind, register.now(), day, JSON.stringify(community)],
    );
    for (const { items, mandate } of orders) addOrder(register, { id, community }, items, mandate);
    return { ...loadBankFile(register, id), leftOut: plan.leftOut };
  });
}

/** Throws NOT_FOUND if nothing can be collected; NOT_READY, NOT_ALLOWED, USAGE, TOO_LARGE. */
export const createDebitFile = (register: Register, options: FileOptions = {}): CreatedFile =>
  createFile(register, 'debit', options);

/** Credit notes, overpayments and requested payouts. Throws as `createDebitFile` does. */
export const createPayoutFile = (register: Register, options: FileOptions = {}): CreatedFile =>
  createFile(register, 'payout', options);
