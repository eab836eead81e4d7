// The ledger's points account against the chain, whichever button or command moves the points.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { referenceOf } from '../../bills/src/payment/reference.js';
import * as points from '../../cli/src/commands/points.js';
import { runCommand } from '../../cli/test/run.js';
import { type Money, sumOf } from '../../core/src/amount.js';
import { parseAccount, printAccount } from '../../core/src/ids.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { person } from '../../state/test/harness.js';
import { importStatement } from '../src/bank/importStatement.js';
import { listOwnIbans } from '../src/bank/ownAccounts.js';
import { readChainFacts } from '../src/bank/prepaid.js';
import type { Download } from '../src/console/route.js';
import type { Account } from '../src/ledger/accounts.js';
import { readBalance } from '../src/ledger/balances.js';
import { MockBank } from './mockBank.js';
import { PrepaidSite } from './prepaidSite.js';

const CENT = 100_000n;

let site: PrepaidSite;
let [ann, ben] = [0, 0];
before(async () => {
  site = await PrepaidSite.start({ day: '2026-03-01' });
  ann = await site.addHome('Ann');
  ben = await site.addHome('Ben');
});
after(() => site.stop());

const findAccount = (id: number): string => site.homes.get(id)?.account ?? assert.fail();
const readCents = (account: Account): bigint => readBalance(site.office.register, account);
const listPending = async (): Promise<string[]> =>
  (await site.call('points_compare', {})).pending.map(({ name, cents }) => `${name} ${cents}`);
const isRaised = async (): Promise<boolean> =>
  (await site.call('attention', {})).some(({ kind }) => kind === 'points');

async function runPoints(...args: string[]) {
  const { code, out } = await runCommand(
    [points],
    ['points', ...args, '--dir', site.dir, '--json'],
  );
  assert.equal(code, undefined, out);
  return JSON.parse(out);
}

async function assertAgreed(cents: bigint): Promise<void> {
  const { ledgerCents, chainCents, isAgreed } = await site.call('points_compare', {});
  assert.deepEqual([ledgerCents, chainCents, isAgreed], [cents, cents, true]);
}

function writeStatement(amount: string, text: string): string {
  const file = join(site.dir, '..', 'statement.csv');
  writeFileSync(file, `Date;Amount;Purpose\n2026-03-01;${amount};${text}\n`);
  return file;
}

const readStatement = async (file: string) =>
  importStatement(site.office.register, {
    file,
    mapping: {},
    ...(await readChainFacts(site.office.client)),
  });

test('books-two-totals: a top-up in cash is one payment of the journal', async () => {
  const topUp = { id: ann, amount: '50', reference: 'ab'.repeat(16) };
  assert.deepEqual(await site.call('members_topUp', topUp), { isRepeated: false });
  assert.deepEqual(await site.call('members_topUp', topUp), { isRepeated: true });
  const days = { from: '2026-01-01', to: '2026-12-31' };
  const journal: Download = await site.call('bank_journal', {
    hasCaveats: false,
    ...days,
    format: 'csv',
    language: 'en',
  });
  const [titles = [], ...rows] = Buffer.from(journal.bytes)
    .toString()
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','));
  const readCells = (row: string[]) => ['Name', 'Payment'].map((one) => row[titles.indexOf(one)]);
  assert.deepEqual(rows.map(readCells), [['Ann', '50.00']]);
  assert.equal(readCents('cash'), 5000n);
  await assertAgreed(5000n);
  assert.ok(!(await isRaised()));
});

test('the command books a top-up, and the console does not issue it again', async () => {
  const file = writeStatement('20.00', referenceOf(parseAccount(findAccount(ben))));
  await runPoints('topups', file, '--yes');
  await assertAgreed(7000n);
  assert.deepEqual(await listPending(), []);
  await readStatement(file);
  assert.equal(await site.call('bank_topups_issue', {}), 0);
  await assertAgreed(7000n);
  assert.deepEqual(await listPending(), []);
});

test('points issued by hand wait for the operator to say how they were paid', async () => {
  await runPoints('issue', findAccount(ben), '10', '--wait');
  await assertAgreed(8000n);
  assert.ok(await isRaised());
  const due = { member: ben, against: 'cash' } as const;
  for (const cents of [1001n, -1000n, 0n])
    await assert.rejects(site.call('points_settle', { ...due, cents }), { code: 'CONFLICT' });
  await site.call('points_settle', { ...due, cents: 1000n, against: 'writeOffs' });
  const { source = '' } = (await site.call('points_compare', {})).settled[0] ?? {};
  await site.call('points_unsettle', { source });
  await assert.rejects(site.call('points_unsettle', { source }), { code: 'NOT_FOUND' });
  await site.call('points_settle', { ...due, cents: 1000n });
  assert.deepEqual([readCents('cash'), readCents('writeOffs')], [6000n, 0n]);
  assert.ok(!(await isRaised()));
});

test('a reconciliation posts what only the chain knows, once', async () => {
  const actor = await site.office.openCentre();
  const reference = new Uint8Array(0);
  for (const account of [parseAccount(findAccount(ann)), site.view.chain.system.reward]) {
    const body = { market: '', account, amount: (500n * CENT) as Money, reference };
    await submitTx(actor, { kind: 'issue', body }, { wait: true });
  }
  const { isAgreed, differences } = await site.call('points_compare', {});
  assert.deepEqual([isAgreed, differences], [false, [{ kind: 'unposted', cents: -500n }]]);
  assert.ok(await isRaised());
  assert.equal(await site.call('points_reconcile', {}), 2);
  assert.equal(await site.call('points_reconcile', {}), 0);
  await assertAgreed(8500n);
  assert.deepEqual(await listPending(), ['Ann 500']);
  await readStatement(writeStatement('5.00', 'without a reference'));
  const { id = 0, suggestions = [] } = (await site.call('bank_unmatched', {}))[0] ?? {};
  const target = { kind: 'points', member: ann } as const;
  assert.deepEqual(suggestions[0]?.target, target);
  await site.call('bank_assign', { entries: [id], target });
  assert.deepEqual(await listPending(), []);
  await assertAgreed(8500n);
});

test('payouts by the console, the command and in cash each lower the account once', async () => {
  const { heldCents } = await site.call('points_balances', {});
  site.requestPayout(ann, 100n);
  const { cents } = await site.call('bank_requests', {});
  assert.equal((await site.call('points_balances', {})).heldCents + cents, heldCents);
  await assertAgreed(8500n);
  await site.call('bank_requests_accept', {});
  const payout = { id: ben, amount: '2', means: 'bank', reference: 'cd'.repeat(16) } as const;
  await assert.rejects(site.call('points_payOut', { ...payout, amount: '30.01' }), {
    code: 'INSUFFICIENT_FUNDS',
  });
  for (const isRepeated of [false, true])
    assert.deepEqual(await site.call('points_payOut', payout), { isRepeated });
  const items = await site.call('bank_items', {});
  assert.deepEqual(
    items.map(({ name, cents }) => `${name} ${cents}`),
    ['Ann -100', 'Ben -200'],
  );
  await site.call('points_payOut', { ...payout, means: 'cash', reference: 'ef'.repeat(16) });
  assert.equal(readCents('cash'), 5800n);
  assert.deepEqual(await listPending(), []);

  site.requestPayout(ann, 400n);
  const { payouts } = await runPoints('payouts');
  await assertAgreed(7600n);
  assert.equal((await site.call('bank_items', {})).length, 2, 'no file pays it again');
  assert.deepEqual(await listPending(), ['Ann -400']);
  await readStatement(writeStatement('-4.00', payouts[0].reference));
  assert.deepEqual(await listPending(), []);
  assert.deepEqual((await runPoints('payouts')).payouts, []);
});

test('unbilled days explain the difference until they are billed, also with arrears', async () => {
  site.passPeriods(1, () => undefined);
  const findEnergy = (id: number) => (id === ann ? { exportWh: 1237n } : { importWh: 5311n });
  site.passDays(2, findEnergy);
  assert.ok((await site.call('points_balances', {})).arrearsCents > 0n);
  const open = await site.call('points_compare', {});
  assert.deepEqual([open.isAgreed, open.ledgerCents], [true, 7600n]);
  assert.deepEqual(open.differences, [{ kind: 'unbilled', cents: 7600n - open.chainCents }]);
  await site.call('billing_close', { to: '2026-03-01' });
  const closed = await site.call('points_compare', {});
  const billed = sumOf((await site.call('billing_documents', {})).map((one) => one.grossCents));
  assert.ok(closed.isAgreed && billed > 2000n);
  assert.deepEqual([closed.ledgerCents, closed.chainCents], [7600n - billed, open.chainCents]);
  const grid = printAccount(site.view.chain.system.grid);
  await runPoints('redeem', grid, '10', '--wait');
  assert.deepEqual(await site.call('points_compare', {}), closed);
});

test('points that a household gives away are unexplained until they are written off', async () => {
  const {
    test: chain,
    chain: { system },
  } = site.view;
  const body = {
    market: '',
    to: system.reward,
    amount: (300n * CENT) as Money,
    memo: new Uint8Array(0),
  };
  site.send(chain.tx(person('Ann'), 'transfer', body));
  const { isAgreed, differences } = await site.call('points_compare', {});
  const { kind, cents = 0n } = differences.at(-1) ?? {};
  assert.deepEqual([isAgreed, kind], [false, 'unexplained']);
  await assert.rejects(site.call('points_writeOff', { cents: cents + 1n }), { code: 'CONFLICT' });
  await site.call('points_writeOff', { cents });
  assert.ok((await site.call('points_compare', {})).isAgreed);
});

for (const isByCommand of [false, true])
  test(`a top-up that a CSV dates otherwise is issued once (command: ${isByCommand})`, async () => {
    const { register } = site.office;
    const [text, cents] = [
      referenceOf(parseAccount(findAccount(ann))),
      isByCommand ? 1300n : 1100n,
    ];
    const [points, pending] = [readCents('points'), await listPending()];
    const file = join(site.dir, '..', 'statement');
    const read = async (content: string): Promise<void> => {
      writeFileSync(file, content);
      await readStatement(file);
      await site.call('bank_topups_issue', {});
    };
    const iban = listOwnIbans(register)[0] ?? 'AT611904300234573201';
    const bank = new MockBank(iban, '2026-02-20', isByCommand ? 1100n : 0n);
    if (!isByCommand) await read(bank.writeStatement());
    const row = `Date;Amount;Purpose\n2026-02-${isByCommand ? 25 : 21};${cents / 100n};${text}\n`;
    writeFileSync(file, row);
    // The command of release 0.10.0 stored no payment, and issued under this reference.
    const reference = ['--reference', Buffer.from('bank 2026-02-25 1').toString('hex'), '--wait'];
    await (isByCommand ? runPoints('issue', findAccount(ann), '13', ...reference) : read(row));
    bank.today = isByCommand ? '2026-02-27' : '2026-02-23';
    bank.book({ cents, text });
    await read(bank.exportStatement(bank.today));
    assert.equal(readCents('points'), points - cents);
    const waiting = await site.call('bank_unmatched', {});
    assert.equal(waiting.length, Number(isByCommand));
    for (const { id, suggestions } of waiting)
      await site.call('bank_assign', {
        entries: [id],
        target: suggestions[0]?.target ?? assert.fail(),
      });
    await site.call('bank_topups_issue', {});
    assert.deepEqual([readCents('points'), await listPending()], [points - cents, pending]);
  });

test('a withdrawn top-up is not issued again, even with another day', async () => {
  const file = join(site.dir, '..', 'withdrawn.csv');
  writeFileSync(
    file,
    `Date;Amount;Text\n02/01/2026;23.00;${referenceOf(parseAccount(findAccount(ann)))}\n`,
  );
  const [points, pending] = [readCents('points'), await listPending()];
  const facts = await readChainFacts(site.office.client);
  for (const [round, dateOrder] of (['dmy', 'dmy', 'mdy'] as const).entries()) {
    const id = (await site.call('bank_imports', {})).imports[0]?.id ?? 0;
    if (round > 0) assert.equal((await site.call('bank_withdraw', { id })).issuedCents, 2300n);
    importStatement(site.office.register, { file, mapping: { dateOrder }, ...facts });
    await site.call('bank_topups_issue', {});
    assert.equal(readCents('points'), points - 2300n);
  }
  const [held = assert.fail()] = await site.call('bank_unmatched', {});
  assert.equal(held.reason, 'issued');
  await site.call('bank_assign', { entries: [held.id], target: { kind: 'points', member: ann } });
  assert.deepEqual(await listPending(), pending);
});

test('the command holds a payment that another file has dated otherwise', async () => {
  const [file, before] = [join(site.dir, '..', 'statement'), readCents('points')];
  const text = referenceOf(parseAccount(findAccount(ben)));
  const write = (...days: number[]) =>
    writeFileSync(
      file,
      `Date;Amount;Purpose\n${days.map((day) => `2026-02-${day};17;${text}\n`).join('')}`,
    );
  write(10);
  await runPoints('topups', file, '--yes');
  write(12);
  const held = await runCommand([points], ['points', 'topups', file, '--dir', site.dir]);
  assert.deepEqual([held.code, readCents('points')], ['CONFLICT', before - 1700n]);
  const [waiting = assert.fail()] = await site.call('bank_unmatched', {});
  await site.call('bank_assign', { entries: [waiting.id], target: { kind: 'duplicate' } });
  write(13);
  await runPoints('topups', file, '--allow-similar');
  assert.equal(readCents('points'), before - 3400n);
});
