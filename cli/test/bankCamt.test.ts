// A prepaid market's bank account: the console's logic and `busbar points` issue and pay once.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { assignEntries, undoEntry } from '../../community/src/bank/decisions.js';
import { bookByHand, undoByHand } from '../../community/src/bank/manual.js';
import { listOpenItems } from '../../community/src/bank/openItems.js';
import {
  acceptPayoutRequests,
  countPayoutRequests,
  issueDueTopups,
  readChainFacts,
} from '../../community/src/bank/prepaid.js';
import { createPayoutFile } from '../../community/src/bank/sepa.js';
import { listUnmatched } from '../../community/src/bank/suggestions.js';
import { listBookings } from '../../community/src/bank/bookings.js';
import { summariseBank } from '../../community/src/bank/summary.js';
import { openClient } from '../../operator/src/connection/client.js';
import type { Office } from '../../community/src/register/office.js';
import { locateRegister } from '../../community/src/register/database.js';
import { openCentre } from '../../operator/src/signing/submit.js';
import { addPayer, BankAccount, listTexts, writeCamt } from '../../community/test/bankAccount.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as points from '../src/commands/points.js';
import { Desk } from './desk.js';

const skipBackup = async (): Promise<void> => undefined;

async function openMarket(t: TestContext) {
  const desk = await Desk.open(t, {
    genesis: testGenesis(['ann'], { money: { currency: 'EUR', priceDecimals: 3 } }),
    modules: [account, points],
    keys: ['ann', 'centre'],
  });
  const { node } = desk;
  const bank = new BankAccount(t);
  const options = { dir: node.dir, key: node.file('centre.json') };
  const office: Office = {
    config: '',
    publicUrl: '',
    register: bank.register,
    client: openClient(options),
    openCentre: () => openCentre(options),
  };
  bank.homes = (await readChainFacts(office.client)).homes;
  const readBalance = async (): Promise<number> =>
    Number((await node.json('account', 'show', node.idOf('ann'))).available) / 1e6;
  const before = await readBalance();
  const runCommand = async (content: string | Uint8Array): Promise<string[]> => {
    writeFileSync(node.file('statement'), content);
    const result = await desk.does('centre', 'points', 'topups', node.file('statement'), '--yes');
    const rows = [result.payments, result.skipped].flat() as { state: string }[];
    return rows.map(({ state }) => state);
  };
  return {
    desk,
    bank,
    office,
    runCommand,
    text: referenceOf(node.view.test.id(person('ann'))),
    member: addPayer(bank.register, 1, { account: node.idOf('ann') }),
    readGain: async (): Promise<number> => (await readBalance()) - before,
  };
}

test('a top-up is issued once by the console and the command, from camt and CSV', async (t) => {
  const { bank, office, runCommand, text, member, readGain } = await openMarket(t);
  const [first, second] = [1, 2].map((n) => ({ amount: '20.00', text, id: `BANK-0000000${n}` }));
  assert.ok(first && second);
  const row = `2025-05-19,${text},20.00\n`;
  assert.deepEqual(await runCommand(`Date,Text,Amount\n${row}`), ['issued']);
  assert.deepEqual(bank.read([first], '054'), { topups: 1 });
  assert.deepEqual(bank.read([second], '054'), { topups: 1 });
  assert.equal(await issueDueTopups(office), 1);
  assert.deepEqual(await runCommand(`Date,Text,Amount\n${row}${row}`), [
    'issued before',
    'issued before',
  ]);

  bank.read([{ amount: '20.00', name: 'Member 1', id: 'BANK-00000003' }]);
  const [entry] = listUnmatched(bank.register);
  assert.deepEqual(entry?.suggestions[0]?.target, { kind: 'topup', member: member.id });
  assignEntries(bank.register, [entry.id], { kind: 'topup', member: member.id });
  assert.equal(await issueDueTopups(office), 1);
  assert.throws(() => undoEntry(bank.register, entry.id), { code: 'CONFLICT' });
  // This is the register after a kill between the chain's answer and its own write.
  bank.register.run("UPDATE bank_entries SET state = 'due'");
  assert.equal(await issueDueTopups(office), 0);
  assert.equal(summariseBank(bank.register).toIssue.count, 0);
  assert.equal(await readGain(), 60);

  const third = { ...first, id: 'BANK-00000004' };
  const others = [
    { ...third, status: 'PDNG' },
    { ...third, amount: '-20.00' },
  ];
  const zip = zipSync({
    'a.xml': strToU8(writeCamt([third], '054')),
    'b.xml': strToU8(writeCamt([first, second, third, ...others])),
  });
  const states = ['issued before', 'issued before', 'issued', 'outgoing', 'not booked'];
  assert.deepEqual(await runCommand(zip), states);
  assert.deepEqual(bank.readFile(zip), { topups: 1, known: 3, unmatched: 1, notBooked: 1 });
  assert.equal(await issueDueTopups(office), 0);
  assert.equal(await readGain(), 80);
});

test('a requested payout is redeemed once, and is owed until the bank has paid it', async (t) => {
  const { desk, bank, office } = await openMarket(t);
  const request = (amount: string) =>
    desk.does('ann', 'points', 'transfer', desk.node.idOf('centre'), amount, '--memo', 'payout');
  await request('3');
  await desk.does('centre', 'points', 'payouts');
  await request('12.5');
  assert.deepEqual(await countPayoutRequests(office), { count: 1, cents: 1250n });
  await acceptPayoutRequests(office, skipBackup);
  bank.register.run('UPDATE bank_payouts SET isRedeemed = 0');
  await acceptPayoutRequests(office, skipBackup);
  assert.equal((await countPayoutRequests(office)).count, 0);
  assert.deepEqual((await desk.does('centre', 'points', 'payouts')).payouts, []);
  const { xml } = createPayoutFile(bank.register);
  assert.deepEqual(listTexts(xml, 'InstdAmt'), ['12.50']);
  const text = listTexts(xml, 'Ustrd')[0] as string;
  assert.deepEqual(bank.read([{ amount: '-12.50', text }]), { booked: 1 });
  assert.deepEqual(listOpenItems(bank.register), []);
  assert.deepEqual(bank.read([{ amount: '12.50', text, date: '2025-05-21' }]), { returned: 1 });
  assert.equal(summariseBank(bank.register).toPayOut.cents, 1250n);
});

test('a payout that the console began is left to it, and can be paid without a file', async (t) => {
  const { desk, bank, office } = await openMarket(t);
  await desk.does('ann', 'points', 'transfer', desk.node.idOf('centre'), '3', '--memo', 'payout');
  const { register } = bank;
  await assert.rejects(acceptPayoutRequests(office, () => Promise.reject(new Error('killed'))));
  const { folder, database } = locateRegister(desk.node.dir);
  mkdirSync(folder);
  register.run('VACUUM INTO ?', database);
  assert.deepEqual((await desk.does('centre', 'points', 'payouts')).payouts, []);
  await acceptPayoutRequests(office, skipBackup);
  const number = listOpenItems(register)[0]?.number ?? '';
  assert.deepEqual(bank.read([{ amount: '-3.00', text: number }]), { booked: 1 });
  assert.deepEqual(listOpenItems(register), []);
  undoEntry(register, 1);
  assert.throws(() => bookByHand(register, { number, kind: 'cash', cents: 1n }), { code: 'USAGE' });
  bookByHand(register, { number, kind: 'cash', cents: 300n });
  assert.deepEqual(listOpenItems(register), []);
  undoByHand(register, String(listBookings(register, number)[0]?.id));
  assert.equal(listOpenItems(register)[0]?.hindrance, 'unassigned', 'the entry may have paid it');
  assignEntries(register, [1], { kind: 'ignore' });
  assert.equal(summariseBank(register).toPayOut.cents, 300n);
});

test('a statement may come through a pipe', {
  skip: process.platform === 'win32' && 'only Linux and macOS have named pipes as files',
}, async (t) => {
  const { desk, text, readGain } = await openMarket(t);
  const [file, pipe] = [desk.node.file('statement'), desk.node.file('pipe')];
  writeFileSync(file, `Date,Text,Amount\n2025-05-19,${text},20.00\n`);
  execFileSync('mkfifo', [pipe]);
  const writer = spawn('cp', [file, pipe]);
  t.after(() => writer.kill());
  await desk.does('centre', 'points', 'topups', pipe, '--yes');
  assert.equal(await readGain(), 20);
});
