// Years of earlier books for the benchmark of the console. One month is invoiced to every member
// and paid through a debit file and a statement; its rows are then copied to each earlier month,
// and so are the sums of energy. The interval values of those years are left out.
import assert from 'node:assert/strict';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importStatement } from '../../../community/src/bank/importStatement.js';
import { listOpenItems } from '../../../community/src/bank/openItems.js';
import { createDebitFile } from '../../../community/src/bank/sepa.js';
import { saveDocumentRun } from '../../../community/src/invoices/runTable.js';
import { checkLedger } from '../../../community/src/ledger/check.js';
import { openRegister } from '../../../community/src/office/openRegister.js';
import type { Register } from '../../../community/src/register/database.js';
import { listMembers } from '../../../community/src/register/members.js';
import { changeSettings, readSetting } from '../../../community/src/register/settingTable.js';
import { sumMonths } from '../../../community/src/reports/energyStore.js';
import { addDocument } from '../../../community/test/bankAccount.js';
import { formatStatement, listTransfers } from '../../../community/test/monthFiles.js';
import { createLine } from '../../../community/test/printables.js';

const SECOND_INVOICE_EVERY = 5;
const DUE_DAYS = 14;
const DAYS_IN_MONTH = 30.44;
/** More than the rows of one month in any table. */
const ID_STEP = 100_000;

/** `run` is negative, so that it sorts before the community's real runs. */
function issueMonth(
  register: Register,
  run: number,
  [firstDay, day]: readonly [number, number],
): void {
  const lastDay = day - 1;
  const [from = '', to = '', date = '', dueDate = ''] = [
    firstDay,
    lastDay,
    day,
    day + DUE_DAYS,
  ].map(formatDay);
  saveDocumentRun(register, {
    run,
    firstDay,
    lastDay,
    day,
    zone: 'UTC',
    footer: '',
    stage: 'released',
  });
  for (const member of listMembers(register))
    for (const cents of member.id % SECOND_INVOICE_EVERY === 0 ? [2000n, 500n] : [2000n]) {
      const lines = [
        createLine({ netCents: cents }),
        createLine({ netCents: 100n, unit: 'month' }),
      ];
      const number = `H${-run}-${member.id}${cents < 2000n ? '-F' : ''}`;
      addDocument(register, member, { number, run, cents, from, to, date, dueDate, lines });
    }
  register.run('UPDATE documents SET sentMs = ? WHERE run = ?', register.now(), run);
  const mailed = "SELECT number, 'mailed', '' FROM documents WHERE run = ?";
  register.run(`INSERT INTO document_mails ${mailed}`, run);
}

/** Copies the month of run -1 to `months` earlier. */
function copyMonth(register: Register, months: number): void {
  const shiftId = (column: string): string => `${column} + ${months * ID_STEP}`;
  const shiftDay = (column: string): string => `${column} - ${Math.round(months * DAYS_IN_MONTH)}`;
  const rename = (column: string): string => `replace(${column}, 'H1-', 'H${months + 1}-')`;
  const source = `iif(source GLOB 'bank *', 'bank ' || (${shiftId('substr(source, 6)')}),
    ${rename('source')})`;
  const changes: Readonly<Record<string, string>> = {
    ...Object.fromEntries(
      ['id', 'entry', 'batch', 'settledBy'].map((name) => [name, shiftId(name)]),
    ),
    ...Object.fromEntries(
      ['day', 'dueDay', 'firstDay', 'lastDay'].map((name) => [name, shiftDay(name)]),
    ),
    ...Object.fromEntries(
      ['number', 'document', 'item', 'endToEndId', 'entryId', 'data'].map((name) => [
        name,
        rename(name),
      ]),
    ),
    ...Object.fromEntries(
      ['reference', 'messageId'].map((name) => [name, `${name} || 'M${months}'`]),
    ),
    run: `run - ${months}`,
    source,
  };
  const isOwnEntry = `id < ${ID_STEP} AND (source GLOB '* H1-*' OR source GLOB 'bank *')`;
  const originals = {
    document_runs: 'run = -1',
    documents: 'run = -1',
    document_mails: "document GLOB 'H1-*'",
    ledger_items: "item GLOB 'H1-*'",
    ledger_entries: isOwnEntry,
    ledger_lines: `entry IN (SELECT id FROM ledger_entries WHERE ${isOwnEntry})`,
    bank_batches: `id < ${ID_STEP}`,
    bank_orders: `batch < ${ID_STEP}`,
    bank_entries: `id < ${ID_STEP}`,
  };
  for (const [table, where] of Object.entries(originals)) {
    const columns = register.all<{ name: string }>('SELECT name FROM pragma_table_info(?)', table);
    const values = columns.map(({ name }) => changes[name] ?? name);
    register.exec(`INSERT INTO ${table} SELECT ${values.join()} FROM ${table} WHERE ${where}`);
  }
}

/** Gives each of the `count` days before `day` the sums of energy that `day` has. */
function copyEnergy(register: Register, day: number, count: number): void {
  const days = Array.from({ length: count }, (_, i) => day - count + i);
  const fields = { energy_days: 'member, used, generated, bought, sold', energy_hours: 'data' };
  for (const [table, columns] of Object.entries(fields))
    for (const earlier of days)
      register.run(
        `INSERT INTO ${table} SELECT ?, ${columns} FROM ${table} WHERE day = ?`,
        earlier,
        day,
      );
  sumMonths(register, days);
}

/** Books the months before `endMonth`, such as 2025-07. Returns the number of ledger entries. */
export function addYears(dir: string, years: number, endMonth: string): number {
  const day = parseDay(`${endMonth}-01`);
  let nowMs = (day + 0.5) * DAY_MS;
  const register = openRegister(dir, { now: () => nowMs, skipsUpkeep: true });
  try {
    // A set-off against a credit of the real run could not be copied to other months.
    const nets = readSetting(register, 'netsDocuments');
    changeSettings(register, { netsDocuments: false });
    register.transact(() => {
      register.run("UPDATE members SET mandateDate = '2015-01-01'");
      issueMonth(register, -1, [parseDay(`${formatDay(day - 1).slice(0, 7)}-01`), day]);
    });
    // Payouts would wait for the open invoices of the community's real run.
    const { xml, date } = createDebitFile(register, { run: -1 });
    nowMs = (parseDay(date) + 0.5) * DAY_MS;
    const file = join(dir, 'statement.xml');
    const bookings = listTransfers(xml).map((transfer) => ({
      ...transfer,
      kind: 'debit' as const,
    }));
    writeFileSync(file, formatStatement(bookings, date));
    importStatement(register, { file, currency: 'EUR', homes: new Map() });
    register.transact(() => {
      for (let months = 1; months < 12 * years; months++) copyMonth(register, months);
      copyEnergy(register, day, Math.round(12 * years * DAYS_IN_MONTH));
    });
    changeSettings(register, { netsDocuments: nets });
    assert.deepEqual(checkLedger(register), []);
    const unpaid = listOpenItems(register).filter(({ run = 0 }) => run < 0);
    assert.equal(unpaid.length, 0, 'the earlier years are paid');
    return (
      register.get<{ count: number }>('SELECT count(*) AS count FROM ledger_entries')?.count ?? 0
    );
  } finally {
    register.close();
  }
}
