// Squaring in the consoles of two real communities with a tie between them (ties 6.1). Issuing to
// a tie's account stands in for the purchases that would make it owe.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import type { Money, PeriodIndex, Price } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { Hash } from '../../core/src/hash.js';
import { parseAccount } from '../../core/src/ids.js';
import type { BodyOf, TxKind } from '../../core/src/tx.js';
import { DAY_MS } from '../../core/src/time.js';
import { givenBytes } from '../../rpc/src/client/given.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { squareTie } from '../src/bank/squaring.js';
import { configOf } from '../../client/src/marketConfig.js';
import { ROUTES } from '../src/console/routeTable.js';
import { writeCommunity } from '../src/register/community.js';
import { type Actor, submitTx } from '../../operator/src/signing/submit.js';
import { squareTie as squareByCommand } from '../../cli/src/ties/commands.js';
import { buildTieProposal } from '../../operator/src/ties/proposal.js';
import { type BankEntry, createIban, listTexts, writeCamt } from './bankAccount.js';
import { startTestConsole, type TestConsole } from './console.js';
import { NO_VALIDATOR, validatePain } from './validatePain.js';

const CENT = 100_000n;
const PERIOD_MS = 900_000n;
const [TOWN_IBAN, VILLAGE_IBAN] = [createIban(1), createIban(2)];

let town: TestConsole;
let village: TestConsole;
const started: TestConsole[] = [];

const send = <K extends TxKind>(site: TestConsole, kind: K, body: BodyOf<K>) =>
  site.useOffice(async (office) =>
    submitTx(await office.openCentre(), { kind, body }, { wait: true }),
  );

const TERMS = {
  units: { currency: 'EUR', priceDecimals: 4, periodMs: PERIOD_MS },
  exportW: 20_000n,
  importW: 10_000n,
  fee: 0n as Price,
  limit: (10_000n * CENT) as Money,
};

const readChainId = async (site: TestConsole): Promise<Hash> =>
  givenBytes<Hash>((await site.call('session', {})).chainId);

const readRegion = (site: TestConsole) =>
  site.useOffice(async ({ client }) => {
    while ((await client.call('node_status', {})).height.final === '0') await setTimeout(50);
    return { client, parameters: await client.call('chain_parameters', {}), market: 'spot' };
  });

async function openTie(site: TestConsole, peer: TestConsole): Promise<void> {
  const [own, other] = [await readRegion(site), await readRegion(peer)];
  const { body } = await buildTieProposal(own, other, { ...TERMS, tie: 'valley' });
  await send(site, 'tie', body);
}

async function startSite(iban: string): Promise<TestConsole> {
  const site = await startTestConsole({ market: 'call' });
  started.push(site);
  await site.useOffice(({ register }) => writeCommunity(register, { iban }));
  assert.equal((await site.call('session', {})).hasTies, false);
  return site;
}

before(async () => {
  town = await startSite(TOWN_IBAN);
  village = await startSite(VILLAGE_IBAN);
  await Promise.all([openTie(town, village), openTie(village, town)]);
});
after(() => Promise.all(started.map((site) => site.stop())));

const readTie = async (site: TestConsole, name = 'valley', market = 'spot') =>
  (await site.call('ties_list', {})).ties.find(
    (one) => one.name === name && one.market === market,
  ) ?? assert.fail(`no tie ${name}`);

function owe(account: string, units: bigint) {
  const body = { market: '', account: parseAccount(account), reference: new Uint8Array(0) };
  return send(town, 'issue', { ...body, amount: units as Money });
}

async function readStatement(site: TestConsole, iban: string, entry: BankEntry) {
  const { today: date } = await site.call('session', {});
  const upload = await site.upload('statement.xml', writeCamt([{ date, ...entry }], '053', iban));
  return (await site.call('bank_import', { upload })).counts;
}

/** Squares with a centre that fails in the given way. */
const interrupt = (account: string, breakActor: (actor: Actor) => Actor) =>
  town.useOffice((office) => {
    const openCentre = async () => breakActor(await office.openCentre());
    const work = squareTie({ ...office, openCentre }, account, async () => {});
    return assert.rejects(work, { code: 'OWN_FAULT' });
  });

function crash(): never {
  throw new ProtocolError('OWN_FAULT', 'the process ends here');
}

function crashAfterSubmit(actor: Actor): Actor {
  const call = async (method: string, params: never) => {
    const result = await actor.client.call(method as 'tx_submit', params);
    return method === 'tx_submit' ? crash() : result;
  };
  return { ...actor, client: { ...actor.client, call } as RpcClient };
}

const crashBefore = (kind: TxKind) => (actor: Actor) => ({
  ...actor,
  checkTx: async (tx: { readonly kind: TxKind }) => void (tx.kind === kind && crash()),
});

test('whatever moves or redirects money needs the password', () => {
  for (const name of ['ties_saveCentre', 'ties_square', 'ties_bookPayment'] as const)
    assert.equal(ROUTES[name].needsPassword, true, name);
});

test('a tie near its limit needs attention, and squaring says what it lacks', async () => {
  const { account } = await readTie(town);
  assert.equal((await town.call('session', {})).hasTies, true);
  const flow = await town.call('ties_flow', { account, fromMs: 0, toMs: DAY_MS });
  assert.deepEqual(flow, { periodMs: 900_000, exportW: 20_000, importW: 10_000, flows: [] });
  await assert.rejects(town.call('ties_square', { account }), { code: 'NOT_FOUND' });
  await assert.rejects(town.call('ties_square', { account: 'other' }), { code: 'UNKNOWN_TIE' });
  await owe(account, 9012n * CENT + 7n);
  const attention = await town.call('attention', {});
  assert.deepEqual(attention.find(({ kind }) => kind === 'ties')?.names, ['valley']);
  await assert.rejects(town.call('ties_square', { account }), { code: 'NOT_READY' });
  const centre = { account, name: 'Village Energy', iban: VILLAGE_IBAN };
  await assert.rejects(town.call('ties_saveCentre', { ...centre, iban: 'AT00' }), {
    code: 'USAGE',
  });
  await town.call('ties_saveCentre', centre);
});

test('ties 6.1: an interrupted squaring is redeemed, paid and issued once', async (t) => {
  const { account } = await readTie(town);
  await interrupt(account, crashAfterSubmit);
  while ((await readTie(town)).balance !== 7n) await setTimeout(50);
  await owe(account, 9500n * CENT);
  assert.equal((await readTie(town)).isInterrupted, true);
  const { item } = await town.call('ties_square', { account });
  const { balance, isInterrupted, payouts } = await readTie(town);
  assert.deepEqual([balance, isInterrupted], [9500n * CENT + 7n, false]);
  assert.deepEqual(
    payouts.map(({ number, cents }) => [number, cents]),
    [[item, -9012n]],
  );
  const { payable, toPayOut } = await town.call('bank_summary', {});
  assert.deepEqual([payable.cents, toPayOut.cents], [0n, 9012n]);

  const { id } = await town.call('bank_file_create', { kind: 'payout', item });
  const again = town.call('bank_file_create', { kind: 'payout', item });
  await assert.rejects(again, { code: 'NOT_FOUND' });
  const xml = String(await town.download('bank_file_download', { id }));
  await t.test('the bank file passes the official schema', { skip: NO_VALIDATOR }, () =>
    assert.equal(validatePain('pain.001.001.09', xml), '90.12 90.12 90.12'),
  );
  assert.deepEqual(listTexts(xml, 'IBAN'), [TOWN_IBAN, VILLAGE_IBAN]);
  const [[text = ''], [endToEndId = '']] = [listTexts(xml, 'Ustrd'), listTexts(xml, 'EndToEndId')];
  assert.equal(text, (await readTie(village)).reference);

  const entry = { id: 'A1', text, endToEndId };
  assert.equal((await readStatement(town, TOWN_IBAN, { ...entry, amount: '-90.12' })).booked, 1);
  assert.deepEqual((await readTie(town)).payouts, []);
  for (const issued of [1, 0]) {
    await readStatement(village, VILLAGE_IBAN, { ...entry, amount: '90.12' });
    assert.equal(await village.call('bank_topups_issue', {}), issued);
  }
  assert.equal((await readTie(village)).balance, 9012n * CENT);
  const span = { from: '2020-01-01', to: '2200-01-01', format: 'csv', language: 'en' } as const;
  const [paid, received] = await Promise.all(
    [town, village].map((site) => site.download('bank_journal', span)),
  );
  assert.match(String(paid), /Payment of a tie’s balance.*Village Energy.*-90\.12/);
  assert.match(String(received), /Payment of a tie’s balance.*,90\.12/);

  const refund = { id: 'A2', text, endToEndId, amount: '90.12', returnCode: 'AC04' };
  assert.equal((await readStatement(town, TOWN_IBAN, refund)).returned, 1);
  assert.equal((await readTie(town)).payouts[0]?.state, 'returned');
});

test('a payment that was booked by hand is not issued again from the statement', async () => {
  const { account, reference, balance } = await readTie(village);
  const payment = { account, cents: 250n, day: (await village.call('session', {})).today };
  await village.call('ties_bookPayment', payment);
  await assert.rejects(village.call('ties_bookPayment', payment), { code: 'CONFLICT' });
  const large = village.call('ties_bookPayment', { ...payment, cents: 20_000n });
  await assert.rejects(large, { code: 'TIE_LIMIT' });
  const entry = { id: 'B1', amount: '2.50', text: reference, date: payment.day };
  assert.equal((await readStatement(village, VILLAGE_IBAN, entry)).topups, 1);
  assert.equal(await village.call('bank_topups_issue', {}), 0);
  assert.equal((await readTie(village)).balance, balance + 250n * CENT);
});

test('a payment that the command has booked is not issued again by the console', async () => {
  const { account, reference, balance } = await readTie(village);
  const day = (await village.call('session', {})).today;
  await squareByCommand('valley', { dir: village.dir, received: '1.25', day, force: true });
  const byHand = village.call('ties_bookPayment', { account, cents: 125n, day });
  await assert.rejects(byHand, { code: 'CONFLICT' });
  const entry = { id: 'B2', amount: '1.25', text: reference, date: day };
  assert.equal((await readStatement(village, VILLAGE_IBAN, entry)).topups, 1);
  assert.equal(await village.call('bank_topups_issue', {}), 0);
  assert.equal((await readTie(village)).balance, balance + 125n * CENT);
});

test('equal payments of one day are told apart by their numbers', async () => {
  const { account, reference, balance } = await readTie(village);
  const day = (await village.call('session', {})).today;
  const square = (number: number) =>
    squareByCommand('valley', { dir: village.dir, received: '0.75', day, force: true, number });
  await assert.rejects(square(2), { code: 'USAGE', data: { next: 1 } });
  await square(1);
  await assert.rejects(square(1), { code: 'CONFLICT', message: /add --number 2$/ });
  await village.call('ties_bookPayment', { account, cents: 75n, day, number: 2 });
  await assert.rejects(square(2), { code: 'CONFLICT', data: { next: 3 } });
  const entries = ['C1', 'C2', 'C3'].map((id) => ({
    id,
    amount: '0.75',
    text: reference,
    date: day,
  }));
  const upload = await village.upload('statement.xml', writeCamt(entries, '053', VILLAGE_IBAN));
  await village.call('bank_import', { upload });
  assert.equal(await village.call('bank_topups_issue', {}), 1);
  assert.equal((await readTie(village)).balance, balance + 225n * CENT);
});

test('a squaring that redeemed nothing gives way once the balance has fallen', async () => {
  const { account } = await readTie(town);
  await interrupt(account, crashBefore('redeem'));
  const body = { market: '', account: parseAccount(account), reference: new Uint8Array(0) };
  await send(town, 'redeem', { ...body, amount: (9000n * CENT) as Money });
  const { item } = await town.call('ties_square', { account });
  const { balance, payouts } = await readTie(town);
  assert.deepEqual([balance, payouts.find(({ number }) => number === item)?.cents], [7n, -500n]);
  await town.call('bank_settle', { number: item ?? '', kind: 'cash', cents: 500n });
  const [booking] = await town.call('bank_bookings', { search: item ?? '' });
  await town.call('bank_undo', { id: booking?.id ?? '' });
  // A transfer that the operator made by hand quotes only the other end's reference.
  const entry = { id: 'A3', amount: '-5.00', text: (await readTie(village)).reference };
  assert.equal((await readStatement(town, TOWN_IBAN, entry)).booked, 1);
  assert.ok((await readTie(town)).payouts.every(({ number }) => number !== item));
});

test('a tie within one chain is squared without the bank, also after a crash', async () => {
  const { markets } = await town.useOffice(({ client }) => client.call('chain_parameters', {}));
  const config = { ...configOf(markets[0] ?? assert.fail()), id: 'hill' };
  const period = (BigInt(Date.now()) / PERIOD_MS + 4n) as PeriodIndex;
  await send(town, 'terms', { market: 'hill', period, config });
  const terms = { ...TERMS, tie: 'lane', peerChain: await readChainId(town) };
  await send(town, 'tie', { ...terms, market: 'spot', peerMarket: 'hill', checkpoint: undefined });
  const { account } = await readTie(town, 'lane');
  await owe(account, 300n * CENT);
  await assert.rejects(town.call('ties_square', { account }), { code: 'UNKNOWN_TIE' });
  await send(town, 'tie', { ...terms, market: 'hill', peerMarket: 'spot', checkpoint: undefined });
  await interrupt(account, crashBefore('issue'));
  assert.equal((await town.call('ties_square', { account })).item, undefined);
  const ends = [await readTie(town, 'lane'), await readTie(town, 'lane', 'hill')];
  assert.deepEqual(
    ends.map(({ balance, payouts }) => [balance, payouts.length]),
    [
      [0n, 0],
      [300n * CENT, 0],
    ],
  );
});
