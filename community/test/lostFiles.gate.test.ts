// A restored register lacks a bank file that the bank has booked as one sum.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { FLAT_TARIFF } from '../../cli/test/sharingCommunity.js';
import { loadBankFile } from '../src/bank/batches.js';
import { assignEntries, splitEntry, undoEntry } from '../src/bank/decisions.js';
import { importStatement } from '../src/bank/importStatement.js';
import { listOpenItems } from '../src/bank/openItems.js';
import { previewFile } from '../src/bank/previewFile.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { previewBilling } from '../src/billing/runs.js';
import { listDocuments } from '../src/invoices/documents.js';
import { recordRestore } from '../src/invoices/runTable.js';
import { readCommunity, writeCommunity } from '../src/register/community.js';
import { liftHold } from '../src/register/restoreHold.js';
import { createIban } from './bankAccount.js';
import { createDay, startCommunity } from './billedCommunity.js';
import { MockBank, type MockOrder, type ReportStyle } from './mockBank.js';

const [DAY, TODAY] = ['2025-12-01', '2026-01-15'];
const [PRODUCER, FLAT, SHOP] = [1, 2, 3];

async function startBooks(t: TestContext) {
  const site = await startCommunity(t, { currency: 'EUR', tariff: FLAT_TARIFF });
  const { community, register, edit } = site;
  writeCommunity(register, { creditorId: 'DE98ZZZ09999999999' });
  edit(PRODUCER, { iban: createIban(PRODUCER) });
  for (const id of [FLAT, SHOP])
    edit(id, { iban: createIban(id), mandate: `M-${id}`, mandateDate: '2025-01-01' });
  community.import(...createDay(DAY, '30'));
  return site;
}

/** The books as they were before the run, and the files that the lost ones had sent to the bank. */
async function loseFiles(t: TestContext) {
  const lost = await startBooks(t);
  await lost.community.close(DAY);
  const [debits, payouts] = [createDebitFile(lost.register), createPayoutFile(lost.register)];
  const site = await startBooks(t);
  const { community, register } = site;
  recordRestore(register);
  const bank = new MockBank(readCommunity(register).iban, TODAY);
  const describe = (text: string) => ({
    file: community.write(text, 'xml'),
    currency: 'EUR',
    homes: new Map(),
  });
  const drop = (text: string) => importStatement(register, describe(text)).counts;
  return {
    ...site,
    bank,
    debits: debits.xml,
    payouts: payouts.xml,
    drop,
    preview: (text: string) => previewFile(register, describe(text)),
    execute(xml: string, style: ReportStyle = {}): MockOrder[] {
      bank.waiting = bank.submit(xml).map((order) => ({ ...order, date: TODAY }));
      const [booking] = bank.execute();
      drop(bank.writeStatement({ hasDetails: false, ...style }));
      return booking?.payments as MockOrder[];
    },
    async close(): Promise<void> {
      await community.close(DAY);
      liftHold(register);
    },
    listOpen: () =>
      listOpenItems(register).map(({ member, state, hindrance }) =>
        [member, state === 'inFile' ? state : hindrance].join(' ').trim(),
      ),
  };
}

const LOST = { code: 'NOT_READY', message: /sum of a bank file that the books lack/ };

for (const hasBatchIds of [true, false])
  test(`no file is written until the kept one explains the sum (id: ${hasBatchIds})`, async (t) => {
    const { register, office, debits, drop, preview, execute, close, listOpen } =
      await loseFiles(t);
    execute(debits, { hasBatchIds });
    assert.equal((await previewBilling(office, { to: DAY })).lostFiles.length, 1);
    await close();
    for (const { document } of listDocuments(register))
      assert.match(document.reason ?? '', /this one replaces it/);
    assert.deepEqual(listOpen().slice(-2), ['2 unassigned', '3 unassigned']);
    for (const create of [createDebitFile, createPayoutFile])
      assert.throws(() => create(register, { acceptsObstacles: true }), LOST);
    const { kind, result } = preview(debits);
    assert.deepEqual([kind, result?.count, listUnmatched(register).length], ['orders', 2, 1]);
    assert.equal(drop(debits).recovered, 2);
    // A sum without an id is only offered its file.
    for (const { id, suggestions } of listUnmatched(register))
      assignEntries(register, [id], suggestions[0]?.target ?? assert.fail());
    assert.ok(listOpen().every((one) => one.startsWith(`${PRODUCER}`)));
    assert.equal(drop(debits).known, 2);
    assert.equal(loadBankFile(register, 1).xml, debits);
    assert.throws(() => createDebitFile(register), { code: 'NOT_FOUND' });
  });

test('without the file, the run is offered, and its returns are recognised', async (t) => {
  const { register, bank, debits, payouts, drop, execute, close, listOpen } = await loseFiles(t);
  const [order] = execute(debits);
  execute(payouts);
  await close();
  const [entry = assert.fail(), other = assert.fail()] = listUnmatched(register);
  const run = { kind: 'run', run: 1 } as const;
  assert.deepEqual(
    [entry, other].map(({ reason, suggestions }) => [reason, suggestions[0]?.target]),
    Array(2).fill(['lostFile', run]),
  );
  const [part = 0] = splitEntry(register, entry.id, [1n, entry.cents - 1n]);
  assert.throws(() => assignEntries(register, [part], run), { code: 'CONFLICT' });
  assignEntries(register, [other.id], run);
  assert.throws(() => createDebitFile(register), LOST, 'the parts of a split sum still hold');
  undoEntry(register, entry.id);
  assignEntries(register, [entry.id], run);
  assert.deepEqual(listOpen(), []);
  assert.equal(drop(debits).known, 2);
  bank.sendBack(order ?? assert.fail(), 'AC04');
  assert.equal(drop(bank.writeStatement()).returned, 1);
  assert.deepEqual(listOpen(), ['2 suspended']);
});

test('a kept file waits for its run, and is not repeated before its booking', async (t) => {
  const { register, debits, payouts, drop, execute, close, listOpen } = await loseFiles(t);
  assert.throws(() => drop(debits), { code: 'NOT_READY' }, 'it would count as credit');
  await close();
  drop(debits);
  assert.equal(drop(payouts).recovered, 1);
  assert.throws(() => createDebitFile(register), { code: 'NOT_FOUND' });
  assert.throws(() => createPayoutFile(register), { code: 'NOT_FOUND' });
  for (const xml of [debits, payouts]) execute(xml);
  assert.deepEqual([listOpen(), listUnmatched(register)], [[], []]);
});

test("a foreign or changed file, or one with a stranger's order, stores nothing", async (t) => {
  const { register, debits, drop, edit, close } = await loseFiles(t);
  await close();
  const refusals = [
    [debits.replace('<MsgId>BB', '<MsgId>XX'), /Busbar did not write/],
    [debits.replace('Ccy="EUR">', 'Ccy="EUR">1'), /changed or damaged/],
    [debits.replace(/<ReqdColltnDt>\d/, '<ReqdColltnDt>x'), /changed or damaged/],
  ] as const;
  for (const [xml, message] of refusals)
    assert.throws(() => drop(xml), { code: 'FILE_FORMAT', message });
  assert.equal(drop(debits.replace(readCommunity(register).iban, createIban(9))).otherAccount, 2);
  edit(SHOP, { iban: '', mandate: '' });
  assert.throws(() => drop(debits), { code: 'NOT_FOUND', message: /mandate of Member 3/ });
  assert.deepEqual(register.all('SELECT * FROM bank_batches'), []);
});
