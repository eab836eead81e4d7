// The register's tables of bank files, statement entries and requested payouts. Amounts are in
// cents and positive where money comes to the community; days count from 1970-01-01.
import { explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { selectOpenCents } from '../ledger/balances.js';
import type { Register } from '../register/database.js';
import type { Obstacle, RegisterExtension } from '../register/extension.js';
import type { Member } from '../register/members.js';
import { replayRelease } from './replay.js';
import { readOrderReferences } from './orderText.js';

// Ids are never used again, because `payments` and the orders name entries by them. `paidBy` is
// the source, as in `payments`, of a requested payout that was paid without a file.
const FIRST_SCHEMA = `
CREATE TABLE bank_batches (
  id INTEGER PRIMARY KEY AUTOINCREMENT, messageId TEXT NOT NULL UNIQUE, kind TEXT NOT NULL,
  createdMs INTEGER NOT NULL, day INTEGER NOT NULL, community TEXT NOT NULL,
  isCancelled INTEGER NOT NULL DEFAULT 0, isBackedUp INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE TABLE bank_orders (
  endToEndId TEXT PRIMARY KEY, batch INTEGER NOT NULL REFERENCES bank_batches ON DELETE CASCADE,
  item TEXT NOT NULL, member INTEGER NOT NULL, cents INTEGER NOT NULL, name TEXT NOT NULL,
  iban TEXT NOT NULL, mandate TEXT NOT NULL, mandateDate TEXT NOT NULL, text TEXT NOT NULL,
  settledBy INTEGER, returnedBy INTEGER
) STRICT;
CREATE INDEX bank_orders_by_batch ON bank_orders (batch);
CREATE INDEX bank_orders_by_item ON bank_orders (item);
CREATE INDEX bank_orders_by_settlement ON bank_orders (settledBy);
CREATE INDEX bank_orders_by_return ON bank_orders (returnedBy);
CREATE TABLE bank_entries (
  id INTEGER PRIMARY KEY AUTOINCREMENT, format TEXT NOT NULL, day INTEGER NOT NULL,
  cents INTEGER NOT NULL, totalCents INTEGER NOT NULL, entryId TEXT NOT NULL,
  detailId TEXT NOT NULL, endToEndId TEXT NOT NULL, batchId TEXT NOT NULL, name TEXT NOT NULL,
  iban TEXT NOT NULL, text TEXT NOT NULL, isReturn INTEGER NOT NULL, returnCode TEXT NOT NULL,
  state TEXT NOT NULL DEFAULT 'unmatched', reason TEXT NOT NULL DEFAULT 'unknown', member INTEGER,
  account TEXT, position INTEGER, isByHand INTEGER
) STRICT;
CREATE INDEX bank_entries_by_day ON bank_entries (day);
CREATE INDEX bank_entries_by_state ON bank_entries (state);
CREATE TABLE bank_payouts (
  number TEXT PRIMARY KEY, member INTEGER NOT NULL, cents INTEGER NOT NULL, day INTEGER NOT NULL,
  currency TEXT NOT NULL, isRedeemed INTEGER NOT NULL DEFAULT 0, paidBy TEXT, paidDay INTEGER
) STRICT;
CREATE INDEX payments_by_source ON payments (source);
`;

// `balances` lists a statement's opening balance and the balance after each entry. Release 0.7.0
// read only the account of the settings, and kept no balances, so its entries are provisional.
// `bank_repeats` has the entries that a statement shows although they are stored under another.
const STATEMENT_SCHEMA = `
CREATE TABLE bank_accounts (
  id INTEGER PRIMARY KEY, iban TEXT NOT NULL UNIQUE, openingCents INTEGER NOT NULL DEFAULT 0,
  isOpeningFinal INTEGER NOT NULL DEFAULT 0, keptFromDay INTEGER NOT NULL DEFAULT 0
) STRICT;
INSERT INTO bank_accounts (id, iban)
  SELECT 1, upper(replace(coalesce(
    (SELECT value ->> '$.iban' FROM meta WHERE name = 'community'), ''), ' ', ''))
  WHERE EXISTS (SELECT 1 FROM bank_entries);
CREATE TABLE bank_statements (
  id INTEGER PRIMARY KEY AUTOINCREMENT, account INTEGER NOT NULL REFERENCES bank_accounts,
  number INTEGER NOT NULL, page INTEGER NOT NULL, firstDay INTEGER NOT NULL,
  lastDay INTEGER NOT NULL, lastDayCount INTEGER NOT NULL, balances TEXT NOT NULL,
  acceptedCents INTEGER, filler INTEGER
) STRICT;
CREATE TABLE bank_repeats (
  statement INTEGER NOT NULL REFERENCES bank_statements ON DELETE CASCADE,
  entry INTEGER NOT NULL REFERENCES bank_entries ON DELETE CASCADE, PRIMARY KEY (statement, entry)
) STRICT;
CREATE INDEX bank_repeats_by_entry ON bank_repeats (entry);
ALTER TABLE bank_entries ADD COLUMN bankAccount INTEGER NOT NULL DEFAULT 1;
ALTER TABLE bank_entries ADD COLUMN parent INTEGER;
ALTER TABLE bank_entries ADD COLUMN isSplitOff INTEGER;
ALTER TABLE bank_entries ADD COLUMN statement INTEGER;
ALTER TABLE bank_entries ADD COLUMN recordId TEXT;
ALTER TABLE bank_entries ADD COLUMN recordDay INTEGER;
ALTER TABLE bank_entries ADD COLUMN twin INTEGER;
ALTER TABLE bank_entries ADD COLUMN dayOpeningCents INTEGER;
ALTER TABLE bank_entries ADD COLUMN priorCents INTEGER;
ALTER TABLE bank_entries ADD COLUMN mandate TEXT NOT NULL DEFAULT '';
ALTER TABLE bank_entries ADD COLUMN originalCents INTEGER NOT NULL DEFAULT 0;
ALTER TABLE bank_entries ADD COLUMN isTransfer INTEGER NOT NULL DEFAULT 0;
CREATE INDEX bank_entries_by_parent ON bank_entries (parent) WHERE parent IS NOT NULL;
CREATE INDEX bank_entries_provisional ON bank_entries (bankAccount, day)
  WHERE statement IS NULL AND parent IS NULL;
CREATE INDEX bank_orders_by_iban ON bank_orders (iban);
CREATE INDEX bank_orders_by_mandate ON bank_orders (mandate);
`;

// `bank_withdrawn` has the assigned payments of withdrawn files. The parts of one that was split by
// hand share its day, its amount and, as `payment`, its former id.
const IMPORT_SCHEMA = `
CREATE TABLE bank_imports (
  id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT NOT NULL, kind TEXT NOT NULL,
  digest TEXT NOT NULL DEFAULT '', importedMs INTEGER NOT NULL, firstDay INTEGER NOT NULL,
  lastDay INTEGER NOT NULL, count INTEGER NOT NULL, afterEntry INTEGER NOT NULL DEFAULT 0,
  lastEntry INTEGER NOT NULL DEFAULT 0, afterStatement INTEGER NOT NULL DEFAULT 0,
  lastStatement INTEGER NOT NULL DEFAULT 0, marks TEXT NOT NULL, layout TEXT, mapping TEXT
) STRICT;
CREATE TABLE bank_withdrawn (
  id INTEGER PRIMARY KEY, digest TEXT NOT NULL, day INTEGER NOT NULL, cents INTEGER NOT NULL,
  member INTEGER NOT NULL, withdrawnDay INTEGER NOT NULL, isBack INTEGER NOT NULL DEFAULT 0,
  payment INTEGER NOT NULL
) STRICT;
CREATE INDEX bank_withdrawn_by_day ON bank_withdrawn (day, cents);
`;

const TABLE_STATEMENT_SCHEMA = `
ALTER TABLE bank_statements ADD COLUMN isTable INTEGER NOT NULL DEFAULT 0;
`;

const OPEN_END_SCHEMA = `
ALTER TABLE bank_imports ADD COLUMN openBytes INTEGER;
ALTER TABLE bank_imports ADD COLUMN openDigest TEXT;
`;

/** SQL for a row of `bank_payouts`. */
export const IS_UNPAID_PAYOUT = `(NOT isRedeemed OR ${selectOpenCents('number')} != 0)`;

/** What retention spares, in the order of deletion: each table's rule reads those before it. */
const OPEN_ROWS = {
  bank_payouts: IS_UNPAID_PAYOUT,
  bank_batches: `id IN (SELECT batch FROM bank_orders
    WHERE (NOT isCancelled AND settledBy IS NULL AND returnedBy IS NULL)
      OR endToEndId IN (SELECT "order" FROM order_parts
        WHERE item IN (SELECT number FROM documents UNION SELECT number FROM bank_payouts)))`,
  bank_entries: `state IN ('unmatched', 'due')
    OR EXISTS (SELECT 1 FROM bank_orders WHERE settledBy = id OR returnedBy = id)`,
};

/** All parts of a split entry have its payer and text. */
const IS_BESIDE_MEMBER =
  '(isSplitOff AND parent IN (SELECT parent FROM bank_entries WHERE member = ?1))';
/** Unmatched entries have no member yet. The parameters are the member's id, IBAN and name. */
const OF_MEMBER = `member = ?1 OR (member IS NULL AND (
  (iban != '' AND (iban = ?2 OR iban IN (SELECT iban FROM bank_orders WHERE member = ?1
    UNION SELECT iban FROM mandate_events WHERE member = ?1
    UNION SELECT iban FROM bank_rules WHERE member = ?1)))
  OR (name != '' AND name = ?3 COLLATE NOCASE)
  OR id IN (SELECT parent FROM bank_entries WHERE isSplitOff AND member = ?1)
  OR ${IS_BESIDE_MEMBER}))`;
const FORGET_PAYER = `UPDATE bank_entries
  SET name = '', iban = '', text = '', mandate = '', reason = 'erased'`;

function listObstacles(register: Register, { id }: Member): Obstacle[] {
  const checks = {
    orderUnsettled: `bank_orders
      JOIN bank_batches ON id = batch
      WHERE member = ? AND NOT isCancelled AND settledBy IS NULL AND returnedBy IS NULL`,
    topUpDue: "bank_entries WHERE member = ? AND state = 'due'",
    payoutUnpaid: `bank_payouts WHERE member = ? AND ${IS_UNPAID_PAYOUT}`,
  };
  return (Object.keys(checks) as (keyof typeof checks)[])
    .filter((name) => register.get(`SELECT 1 FROM ${checks[name]}`, id) !== undefined)
    .map((name) => ({ reason: explain(`errors.office.${name}`), canForce: true }));
}

function eraseMember(register: Register, { id, iban, name }: Member): string[] {
  const where = `${OF_MEMBER} OR ${IS_BESIDE_MEMBER}`;
  const entries = register.run(`${FORGET_PAYER} WHERE ${where}`, id, iban, name).changes;
  const blanks = "name = '', iban = '', mandate = '', mandateDate = ''";
  const orders = register.run(`UPDATE bank_orders SET ${blanks} WHERE member = ?`, id).changes;
  const texts = 'SELECT DISTINCT text FROM bank_orders WHERE member = ?';
  const shorten = 'UPDATE bank_orders SET text = ? WHERE member = ? AND text = ?';
  for (const { text } of register.all<{ text: string }>(texts, id))
    register.run(shorten, readOrderReferences(text), id, text);
  register.run('DELETE FROM bank_payouts WHERE member = ?', id);
  // A file may be named after the member.
  register.run("UPDATE bank_imports SET name = ''");
  return entries + orders === 0
    ? []
    : ['the days and amounts of bank payments, without name, IBAN or text'];
}

function exportMember(register: Register, { id, iban, name }: Member): unknown {
  const list = (sql: string, ...values: readonly (string | number)[]): unknown[] =>
    register
      .all<{ day: number; cents: number }>(sql, ...values)
      .map((row) => ({ ...row, day: formatDay(row.day), cents: String(row.cents) }));
  return {
    entries: list(
      `SELECT day, cents, name, iban, text, mandate, state FROM bank_entries WHERE ${OF_MEMBER}`,
      ...[id, iban, name],
    ),
    orders: list(
      `SELECT day, cents, endToEndId, name, iban, mandate, mandateDate
       FROM bank_orders JOIN bank_batches ON id = batch WHERE member = ?`,
      id,
    ),
    payouts: list('SELECT day, cents, number FROM bank_payouts WHERE member = ?', id),
  };
}

/** Runs before the entries expire. What these booked then counts as an opening balance. */
function expireStatements(register: Register, beforeDay: number): void {
  register.run(
    `UPDATE bank_accounts SET keptFromDay = ?1, openingCents = openingCents + expired.cents
     FROM (SELECT bankAccount, sum(cents) AS cents FROM bank_entries
       WHERE day < ?1 AND NOT (${OPEN_ROWS.bank_entries}) AND parent IS NULL
         AND state NOT IN ('unconfirmed', 'duplicate') GROUP BY bankAccount) AS expired
     WHERE id = bankAccount`,
    beforeDay,
  );
  register.run(
    `UPDATE bank_accounts SET isOpeningFinal = 1, keptFromDay = ?1
     WHERE id IN (SELECT account FROM bank_statements WHERE lastDay < ?1)`,
    beforeDay,
  );
  register.run('DELETE FROM bank_statements WHERE lastDay < ?', beforeDay);
}

export const BANK_TABLES: RegisterExtension = {
  name: 'bank',
  migrations: [
    FIRST_SCHEMA,
    replayRelease,
    STATEMENT_SCHEMA,
    IMPORT_SCHEMA,
    TABLE_STATEMENT_SCHEMA,
    OPEN_END_SCHEMA,
  ],
  listObstacles,
  eraseMember,
  exportMember,
  applyRetention(register, { valuesBeforeDay, invoicesBeforeDay }) {
    for (const [table, isOpen] of Object.entries(OPEN_ROWS)) {
      if (table === 'bank_entries') expireStatements(register, invoicesBeforeDay);
      register.run(`DELETE FROM ${table} WHERE day < ? AND NOT (${isOpen})`, invoicesBeforeDay);
    }
    register.run('DELETE FROM bank_imports WHERE firstDay < ?', invoicesBeforeDay);
    register.run('DELETE FROM bank_withdrawn WHERE withdrawnDay < ?', invoicesBeforeDay);
    // A dismissed entry is no booking, so the books do not need its details.
    const isStale = "state = 'duplicate' AND reason != 'erased' AND day < ?";
    register.run(`${FORGET_PAYER} WHERE ${isStale}`, valuesBeforeDay);
  },
};
