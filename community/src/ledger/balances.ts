// Balances of accounts and open amounts of items, each a sum over the ledger's lines.
import type { Register } from '../register/database.js';
import type { Account } from './accounts.js';
import { type Basis, selectCountedBy } from './countedDay.js';
import type { Item } from './entries.js';

export interface OpenLedgerItem extends Item {
  /** Positive where the member pays. */
  readonly openCents: bigint;
}

/** SQL for what is open of the item that `column` names. */
export const selectOpenCents = (column: string): string =>
  `(SELECT coalesce(sum(own.cents), 0) FROM ledger_lines AS own WHERE own.item = ${column})`;

/** SQL for a table of `item` and `openCents` that holds every item which is not settled. */
export const OPEN_AMOUNTS = `(SELECT item, sum(cents) AS openCents FROM ledger_lines
  WHERE item IS NOT NULL GROUP BY item HAVING openCents != 0)`;

const BOOKED_BY = 'entry NOT IN (SELECT id FROM ledger_entries WHERE day > ?2)';

export const readOpenCents = (register: Register, item: string): bigint =>
  BigInt(
    register.get<{ cents: number }>(`SELECT ${selectOpenCents('?')} AS cents`, item)?.cents ?? 0,
  );

/** With `lastDay`, as booked by the end of that day. */
export function readBalance(register: Register, account: Account, lastDay?: number): bigint {
  const sql = `SELECT sum(cents) AS cents FROM ledger_lines
    WHERE account = ?1 AND (?2 IS NULL OR ${BOOKED_BY})`;
  return BigInt(register.get<{ cents?: number }>(sql, account, lastDay)?.cents ?? 0);
}

type ItemRow = Omit<Item, 'corrects'> & { readonly corrects: string };

const convertItem = (row: ItemRow): Item => ({
  ...row,
  cents: BigInt(row.cents),
  corrects: row.corrects === '' ? [] : row.corrects.split(','),
});

export function findItem(register: Register, item: string): Item | undefined {
  const row = register.get<ItemRow>('SELECT * FROM ledger_items WHERE item = ?', item);
  return row && convertItem(row);
}

interface ItemFilter {
  readonly member?: number | undefined;
  /** What was open at the end of this day. */
  readonly lastDay?: number | undefined;
  /** Counts the entries as reports do, and not on their own days. */
  readonly by?: Basis;
}

/** Oldest first. */
export function listOpenLedgerItems(register: Register, filter: ItemFilter = {}): OpenLedgerItem[] {
  const lines = filter.member === undefined ? '?1 IS NULL' : "account = 'member:' || ?1";
  const days = filter.by === undefined ? BOOKED_BY : selectCountedBy(filter.by, '?2', true);
  const rows = register.all<ItemRow & { openCents: number }>(
    `SELECT ledger_items.*, openCents FROM (
       SELECT item, sum(cents) AS openCents FROM ledger_lines
       WHERE item IS NOT NULL AND ${lines} AND (?2 IS NULL OR ${days})
       GROUP BY item HAVING openCents != 0
     ) CROSS JOIN ledger_items USING (item) ORDER BY day, ledger_items.rowid`,
    ...[filter.member, filter.lastDay],
  );
  return rows.map((row) => ({ ...convertItem(row), openCents: BigInt(row.openCents) }));
}

/** A member's open items that are neither documents nor requested payouts. */
export const listOpenBalances = (register: Register, member: number): OpenLedgerItem[] =>
  listOpenLedgerItems(register, { member }).filter(
    ({ kind }) => kind === 'opening' || kind === 'credit',
  );

/** What each member with an account owes, by their id. */
export function readMemberBalances(register: Register): Map<number, bigint> {
  const rows = register.all<{ member: number; cents: number }>(
    `SELECT CAST(substr(account, 8) AS INTEGER) AS member, sum(cents) AS cents FROM ledger_lines
     WHERE account GLOB 'member:*' GROUP BY account`,
  );
  return new Map(rows.map(({ member, cents }) => [member, BigInt(cents)]));
}

interface Owed {
  readonly member: number;
  readonly cents: bigint;
}

/** What views add up as owed: the members' balances. */
export function listOwed(items: readonly Owed[]): readonly Owed[] {
  const sums = new Map<number, bigint>();
  for (const { member, cents } of items) sums.set(member, (sums.get(member) ?? 0n) + cents);
  return [...sums].map(([member, cents]) => ({ member, cents }));
}
