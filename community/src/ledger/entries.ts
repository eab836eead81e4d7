// Stores and reads the ledger's entries. Other folders post through post.ts.
import { assert } from '../../../core/src/assert.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { findToday } from '../register/community.js';
import type { Register, SqlValue } from '../register/database.js';
import { type Account, creditItem, findAccountHolder } from './accounts.js';

/** `statement` is an entry of a bank statement as such, and `bank` its assignment to an item. */
export type EntryKind =
  | ('invoice' | 'selfBilling' | 'correction' | 'cancellation')
  | ('statement' | 'bank' | 'order' | 'return' | 'charge' | 'ignored')
  | ('topup' | 'payout' | 'tie' | 'points')
  | ('cash' | 'writeOff' | 'offset' | 'opening' | 'carryForward');

export interface Line {
  readonly account: Account;
  /** A debit is positive. */
  readonly cents: bigint;
  /** Only on a member's account, where it is their credit item unless given. */
  readonly item?: string | undefined;
  /** Of a document's net and VAT lines: category and rate, such as `S 200000`. */
  readonly tax?: string | undefined;
}

export interface NewEntry {
  readonly kind: EntryKind;
  /** Names what caused the entry, by ids only. Undoing finds the entry by it. */
  readonly source: string;
  /** The booking day; today unless given. */
  readonly day?: number | undefined;
  /** The delivery period. */
  readonly firstDay?: number | undefined;
  readonly lastDay?: number | undefined;
  readonly lines: readonly Line[];
}

export interface LedgerEntry extends NewEntry {
  readonly id: number;
  readonly day: number;
  readonly reverses: number | undefined;
}

/** `invoice` is any document in which the community sells, and `selfBilling` any other. */
export type ItemKind = 'invoice' | 'selfBilling' | 'payout' | 'opening' | 'credit';

export interface Item {
  readonly item: string;
  readonly member: number;
  readonly kind: ItemKind;
  /** What it began with; positive where the member pays. */
  readonly cents: bigint;
  readonly day: number;
  /** Of an opening item: its number in the former books. */
  readonly label: string;
  readonly corrects: readonly string[];
  readonly cancels: string | undefined;
}

export type NewItem = Omit<Item, 'label' | 'corrects' | 'cancels'> & Partial<Item>;

export function saveItem(register: Register, item: NewItem): void {
  register.run(
    'INSERT OR REPLACE INTO ledger_items VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
    ...[item.item, item.member, item.kind, item.cents, item.day, item.label ?? ''],
    ...[item.corrects?.join(',') ?? '', item.cancels],
  );
}

/** The item of a line on a member's account. It creates their credit item at its first use. */
export function selectItem(
  register: Register,
  { account, item }: Pick<Line, 'account' | 'item'>,
  day: number,
): string | undefined {
  const member = findAccountHolder(account);
  if (member === undefined) return undefined;
  const name = item ?? creditItem(member);
  const sql = 'SELECT member FROM ledger_items WHERE item = ?';
  const owner = register.get<{ member: number }>(sql, name)?.member;
  if (owner === undefined && name === creditItem(member))
    saveItem(register, { item: name, member, kind: 'credit', cents: 0n, day });
  // Retention may have deleted a settled item that a late reversal opens again.
  else if (owner === undefined) return selectItem(register, { account }, day);
  else assert(owner === member, `item ${name} is not on the account ${account}`);
  return name;
}

/** Returns the id, or undefined if all lines are 0. Inside the caller's transaction. */
export function appendEntry(
  register: Register,
  entry: NewEntry & { readonly reverses?: number },
): number | undefined {
  const lines = entry.lines.filter(({ cents }) => cents !== 0n);
  assert(sumCents(lines) === 0n, `the ledger entry of ${entry.source} does not balance`);
  if (lines.length === 0) return undefined;
  const day = entry.day ?? findToday(register);
  const { id } = register.run(
    `INSERT INTO ledger_entries (day, firstDay, lastDay, kind, source, reverses)
     VALUES (?, ?, ?, ?, ?, ?)`,
    ...[day, entry.firstDay, entry.lastDay, entry.kind, entry.source, entry.reverses],
  );
  for (const line of lines)
    register.run(
      'INSERT INTO ledger_lines VALUES (?, ?, ?, ?, ?)',
      ...[id, line.account, line.cents, selectItem(register, line, day), line.tax],
    );
  return id;
}

export function appendReversal(register: Register, entry: LedgerEntry): void {
  const lines = entry.lines.map((line) => ({ ...line, cents: -line.cents }));
  // A statement may carry a booking day that is still to come.
  const day = Math.max(findToday(register), entry.day);
  appendEntry(register, { ...entry, lines, day, reverses: entry.id });
}

/**
 * SQL for a row of `ledger_entries` that is neither a reversal nor reversed. Without the plus,
 * SQLite would search the index of `reverses`, in which nearly every row is NULL.
 */
export const IS_LIVE = `+reverses IS NULL AND NOT EXISTS
  (SELECT 1 FROM ledger_entries AS reversal WHERE reversal.reverses = ledger_entries.id)`;

type StoredLine = [Account, string, string | null, string | null];

/** In the order of posting. */
export function listLedgerEntries(
  register: Register,
  where: string,
  ...values: readonly SqlValue[]
): LedgerEntry[] {
  const rows = register.all<Omit<LedgerEntry, 'lines'> & { lines: string }>(
    `SELECT *, (SELECT json_group_array(json_array(account, cents || '', item, tax))
       FROM ledger_lines WHERE entry = id) AS lines
     FROM ledger_entries WHERE ${where} ORDER BY id`,
    ...values,
  );
  return rows.map((row) => ({
    ...row,
    lines: (JSON.parse(row.lines) as StoredLine[]).map(([account, cents, item, tax]) => ({
      account,
      cents: BigInt(cents),
      item: item ?? undefined,
      tax: tax ?? undefined,
    })),
  }));
}

export const listLiveEntries = (register: Register, source: string): LedgerEntry[] =>
  listLedgerEntries(register, `source = ? AND ${IS_LIVE}`, source);

export const hasLiveEntry = (register: Register, source: string): boolean =>
  register.get(`SELECT 1 FROM ledger_entries WHERE source = ? AND ${IS_LIVE}`, source) !==
  undefined;
