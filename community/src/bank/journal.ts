// The journal as booked: the ledger's entries as a table (docs/operators/ledger.md). Scripts rely
// on its rows and columns. accountJournal.ts has the layout for accounting software.
import { sumOf } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { absCents, haveSameSign, sumCents } from '../../../formats/src/bank/cents.js';
import { type Cell, csvText } from '../../../formats/src/files/csvOut.js';
import { tablesMessages } from '../../../messages/generated/all/tables.js';
import type { Language } from '../../../messages/generated/languages.js';
import { type Account, splitAccount } from '../ledger/accounts.js';
import { type LedgerEntry, type Line, listLedgerEntries } from '../ledger/entries.js';
import { type Balance, isVatAccount, parseTax } from '../ledger/report.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { listOrderParts } from './orderParts.js';
import { findPayee, isCentreId } from './payees.js';
import { findChangeMember } from './pointLedger.js';

type Words = (typeof tablesMessages)['en']['journal'];

const FIRST_COLUMNS = [
  ...(['date', 'kind', 'number', 'member', 'name', 'vatId', 'corrects', 'currency'] as const),
];
const LAST_COLUMNS = [
  ...(['gross', 'prepaid', 'payment', 'entry', 'deliveredFrom', 'deliveredTo'] as const),
  ...(['debit', 'credit', 'amount'] as const),
];

export interface JournalOptions {
  /** The first and last booking day, as 2026-04-30. */
  readonly from: string;
  readonly to: string;
  readonly language: Language;
  /** Of entries that belong to no document. */
  readonly currency: string;
  /** What the books lack. Each sentence gets a last row without an amount. */
  readonly caveats?: readonly string[];
}

export type JournalRows = readonly (readonly Cell[])[];

/** A document has one row. Any other entry has one for each line but that of the money's place. */
interface Row {
  readonly entry: LedgerEntry;
  readonly item: string | undefined;
  readonly lines: readonly Line[];
  /** Positive where money came in, or a debt was settled otherwise. */
  readonly paymentCents?: bigint;
  readonly prepaidCents?: bigint;
}

export const findDocumentNumber = ({ source }: LedgerEntry): string | undefined =>
  /^document (.+)/.exec(source)?.[1];

const MONEY_ACCOUNTS: readonly Account[] = ['unassigned', 'cash', 'transit', 'writeOffs'];

function listRows(entry: LedgerEntry): Row[] {
  const { kind, lines } = entry;
  const number = findDocumentNumber(entry);
  const prepaidCents = sumCents(lines.filter(({ account }) => account === 'points'));
  if (number !== undefined) return [{ entry, item: number, lines, prepaidCents }];
  const item = lines.find((line) => line.item !== undefined)?.item;
  if (kind === 'points') return [{ entry, item, lines, prepaidCents }];
  const [money] = MONEY_ACCOUNTS.flatMap((one) => lines.filter(({ account }) => account === one));
  const isPayment = kind !== 'statement' && kind !== 'opening' && kind !== 'carryForward';
  if (kind === 'offset')
    return lines.map((line) => ({
      entry,
      item: line.item,
      lines: [line],
      paymentCents: -line.cents,
    }));
  if (money === undefined || !isPayment)
    return lines.length === 2 && kind !== 'carryForward'
      ? [{ entry, item, lines }]
      : lines.map((line) => ({ entry, item: line.item, lines: [line] }));
  return lines
    .filter((line) => line !== money)
    .map((line) => ({
      entry,
      item: line.item,
      lines: [line, { ...money, cents: -line.cents }],
      paymentCents: -line.cents,
    }));
}

export interface Party {
  readonly item?: string | undefined;
  readonly number?: string | undefined;
  readonly name?: string | undefined;
  readonly vatId?: string;
  readonly corrects?: string | undefined;
  readonly currency?: string;
}

const DOCUMENT_PARTY = `SELECT number AS item, data ->> '$.member.number' AS number,
    data ->> '$.member.name' AS name, data ->> '$.member.vatId' AS vatId,
    data ->> '$.currency' AS currency,
    (SELECT group_concat(corrected, ' ') FROM document_corrections
      WHERE document = documents.number) AS corrects
  FROM documents WHERE documents.number = ?`;

const ENTRY_PARTY = `SELECT name,
  (SELECT endToEndId FROM bank_orders WHERE returnedBy = id) AS returned
  FROM bank_entries WHERE id = ?`;

/** A return's charge, and a return whose collection no statement has shown, have no item. */
function listRowItems(register: Register, { item, entry }: Row, returned?: string): string[] {
  if (item !== undefined) return [item];
  const order = entry.kind === 'charge' ? returned : /^return (.+)/.exec(entry.source)?.[1];
  return order === undefined ? [] : listOrderParts(register, order).map((part) => part.item);
}

/** Names are not in the ledger: they come from the document, the member or the bank entry. */
export function createPartyFinder(register: Register): (row: Row) => Party {
  const members = new Map(listMembers(register).map((member) => [member.id, member]));
  const documents = new Map<string, Party | undefined>();
  return (row) => {
    const id = /^(?:bank|assign) (\d+)$/.exec(row.entry.source)?.[1];
    const bank = id && register.get<Party & { returned?: string }>(ENTRY_PARTY, Number(id));
    const items = listRowItems(register, row, bank ? bank.returned : undefined);
    const [item] = items;
    if (item !== undefined && !documents.has(item))
      documents.set(item, register.get<Party>(DOCUMENT_PARTY, item));
    const document = documents.get(item ?? '');
    if (document !== undefined) return { ...document, item: items.join(' ') };
    // A statement's row stays as it is, whoever its money is assigned to later.
    if (bank && row.entry.kind === 'statement') return { name: bank.name };
    const own = row.lines.map(({ account }) => splitAccount(account));
    const holder = own.find(({ kind, id }) => (kind === 'member' || kind === 'pointsDue') && id);
    const payee = holder?.id ?? findChangeMember(register, row.entry.source);
    const member = isCentreId(payee) ? findPayee(register, payee) : members.get(payee);
    return {
      item: items.join(' '),
      number: member?.number,
      name: member?.name ?? (bank ? bank.name : ''),
    };
  };
}

export const toAmount = (cents: bigint | undefined): Cell =>
  cents === undefined ? '' : { decimal: printFixed(cents, 2) };

const formatRate = (ratePpm: bigint): string => `${printMinimal(ratePpm, 4)} %`;

export function nameTax(words: Words, tax: string): string {
  const { category, ratePpm } = parseTax(tax);
  return category === 'S' ? formatRate(ratePpm) : words.categories[category];
}

export function nameAccount(words: Words, account: Balance['account']): string {
  if (account === 'receivable' || account === 'payable') return words.accounts[account];
  const { kind, id = 0 } = splitAccount(account);
  if (isVatAccount(account)) return `${words.accounts[kind]} ${formatRate(BigInt(id))}`;
  return kind === 'bank' && id > 1 ? `${words.accounts.bank} ${id}` : words.accounts[kind];
}

/** Net, net and VAT of each rate, and gross; positive where the member pays. */
function listDocumentAmounts({ entry, lines }: Row, taxes: readonly string[]) {
  const taxed = lines.filter(({ tax }) => tax !== undefined);
  const add = (isVat: boolean, tax?: string): bigint =>
    -sumCents(
      taxed.filter(
        (line) => isVatAccount(line.account) === isVat && line.tax === (tax ?? line.tax),
      ),
    );
  const byRate = taxes.flatMap((tax) =>
    taxed.some((line) => line.tax === tax)
      ? [add(false, tax), add(true, tax)]
      : [undefined, undefined],
  );
  const amounts = [add(false), ...byRate, add(false) + add(true)];
  return findDocumentNumber(entry) === undefined ? amounts.map(() => undefined) : amounts;
}

/** The debited accounts, the credited accounts, and the amount. */
function describePosting(words: Words, { lines }: Row): Cell[] {
  const [debits = [], credits = []] = [1n, -1n].map((sign) =>
    lines.filter(({ cents }) => haveSameSign(cents, sign)),
  );
  const name = (side: readonly Line[]): string =>
    [...new Set(side.map(({ account }) => nameAccount(words, account)))].join(' + ');
  const cents = sumOf((debits.length > 0 ? debits : credits).map((line) => absCents(line.cents)));
  return [name(debits), name(credits), toAmount(cents)];
}

/** By how much each day changed the money that waits to be assigned. */
function sumUnassigned(entries: readonly LedgerEntry[]): Map<number, bigint> {
  const sums = new Map<number, bigint>();
  for (const { day, kind, lines } of entries) {
    const own = lines.filter(({ account }) => account === 'unassigned' && kind !== 'carryForward');
    sums.set(day, (sums.get(day) ?? 0n) - sumCents(own));
  }
  return sums;
}

/** Throws USAGE. */
export function parseJournalDays({ from, to }: JournalOptions): [first: number, last: number] {
  const [first, last] = [parseDay(from), parseDay(to)];
  if (first > last) throw new ExplainedError('USAGE', explain('errors.bank.daysReversed'));
  return [first, last];
}

/** A header row, and the rows of the entries booked in those days. Throws USAGE. */
export function createJournal(register: Register, options: JournalOptions): JournalRows {
  const [first, last] = parseJournalDays(options);
  const words = tablesMessages[options.language].journal;
  const toDate = (day: number | undefined): string => (day === undefined ? '' : formatDay(day));
  return register.read(() => {
    const entries = listLedgerEntries(register, 'day BETWEEN ? AND ?', first, last);
    const taxes = [
      ...new Set(entries.flatMap(({ lines }) => lines.flatMap(({ tax }) => tax ?? []))),
    ];
    taxes.sort((a, b) => (nameTax(words, a) < nameTax(words, b) ? -1 : 1));
    const findParty = createPartyFinder(register);
    const rows = entries.sort((a, b) => a.day - b.day).flatMap(listRows);
    const cells = rows.map((row): Cell[] => {
      const [{ entry }, party] = [row, findParty(row)];
      const kind = words.kinds[entry.kind];
      const corrects = findDocumentNumber(entry) === undefined ? '' : party.corrects;
      return [
        formatDay(entry.day),
        entry.reverses === undefined ? kind : words.reversal({ kind }),
        ...[party.item, party.number, party.name, party.vatId, corrects].map((text) => text ?? ''),
        party.currency ?? options.currency,
        ...[...listDocumentAmounts(row, taxes), row.prepaidCents, row.paymentCents].map(toAmount),
        ...[String(entry.id), toDate(entry.firstDay), toDate(entry.lastDay)],
        ...describePosting(words, row),
      ];
    });
    const rates = taxes.map((tax) => nameTax(words, tax));
    const rateTitles = rates.flatMap((rate) => [`${words.net} ${rate}`, `${words.vat} ${rate}`]);
    const before = FIRST_COLUMNS.map((name) => words.firstColumns[name]);
    const after = LAST_COLUMNS.map((name) => words.lastColumns[name]);
    const titles = [...before, words.net, ...rateTitles, ...after];
    // With a row for each day's unassigned money, the payments add up to what the bank booked.
    const unassigned = sumUnassigned(entries);
    const closeDay = (day: number): Cell[][] => {
      const cents = unassigned.get(day) ?? 0n;
      const own: Readonly<Record<string, Cell>> = {
        [words.firstColumns.date]: formatDay(day),
        [words.firstColumns.kind]: words.accounts.unassigned,
        [words.firstColumns.currency]: options.currency,
        [words.lastColumns.payment]: toAmount(cents),
      };
      return cents === 0n ? [] : [titles.map((title) => own[title] ?? '')];
    };
    const body = rows.flatMap(({ entry: { day } }, at) => [
      cells[at] as Cell[],
      ...(rows[at + 1]?.entry.day === day ? [] : closeDay(day)),
    ]);
    const caveats = (options.caveats ?? []).map((text) =>
      titles.map((title) => (title === words.firstColumns.kind ? text : '')),
    );
    return [titles, ...body, ...caveats];
  });
}

export const writeJournalCsv = (rows: JournalRows, language: Language): Uint8Array =>
  Buffer.from(csvText(rows, language));

const MIN_WIDTH = 12;
const MAX_WIDTH = 40;

/** Text is stored as text, so a name that looks like a formula is never evaluated. */
export async function writeJournalXlsx(rows: JournalRows): Promise<Uint8Array> {
  const { default: writeXlsxFile } = await import('write-excel-file/node');
  const cells = rows.map((row, line) =>
    row.map((cell, column) => {
      if (cell === '') return null;
      if (typeof cell !== 'string')
        return { type: Number, value: Number(cell.decimal), format: '#,##0.00' };
      if (line === 0) return { type: String, value: cell, fontWeight: 'bold' as const };
      if (column === 0) return { type: Date, value: new Date(cell), format: 'yyyy-mm-dd' };
      return { type: String, value: cell, format: '@' };
    }),
  );
  const columns = (rows[0] ?? []).map((_, column) => {
    const measure = (cell: Cell | undefined): number =>
      typeof cell === 'string' ? cell.length : 0;
    const widest = rows.reduce((most, row) => Math.max(most, measure(row[column]) + 2), MIN_WIDTH);
    return { width: Math.min(widest, MAX_WIDTH) };
  });
  return writeXlsxFile(cells, { sheet: 'Journal', columns, stickyRowsCount: 1 }).toBuffer();
}
