// A community of four machines loses its centre, moves the role by vote and gets back to four, on
// real processes (consensus 8.5n, 8.5o). Its first blocks expire before any neighbour joins.
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { findBill, verifyBill } from '../../bills/src/sharing/verify.js';
import { findDirection, formatRows } from '../../cli/test/sharingCommunity.js';
import { toHex } from '../../core/src/bytes.js';
import { loadOptions } from '../../node/src/config.js';
import { openClient } from '../../operator/src/connection/client.js';
import { ownGenesisOf } from '../../operator/src/connection/ownGenesis.js';
import { readKeyInfo } from '../../operator/src/keys/keyInfo.js';
import { noBrowser, openBrowser } from '../../test/browser.js';
import { until } from '../../test/support/until.js';
import { copyFolder } from '../../test/support/copyFolder.js';
import { formatLocalUrl } from '../src/office/open.js';
import { importData } from '../src/importing/importData.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { writeBills } from '../src/sharing/bills.js';
import { openBooks } from '../src/sharing/books.js';
import { closeRun } from '../src/sharing/close.js';
import { startTestConsole, TestConsole } from './console.js';
import { root, startBusbar } from './setupRun.js';
import { DAY_MS } from '../../core/src/time.js';
import { SharedClock } from '../../test/support/sharedClock.js';

const clock = new SharedClock();
const POINTS = ['P1', 'P2G'];
const PATIENCE_MS = 180_000;
const [HEIR, SECOND, THIRD, SPARE] = ['Oak', 'Elm', 'Ash', 'Yew'] as const;

let old: TestConsole;
let centre: TestConsole;
let proposal = '';
const bills: string[] = [];
const nodes = new Map<string, ReturnType<typeof startBusbar>>();
const findDir = (name: string): string => join(root, name);
const findConfig = (name: string): string => join(findDir(name), 'node.toml');
const connect = (name: string) => openClient({ config: findConfig(name) });
const waitUntil = (what: string, holds: () => Promise<unknown>) =>
  until(what, () => holds().catch(() => false), PATIENCE_MS);
const listMachines = async () => (await centre.call('neighbours_list', {})).machines;

async function run(dir: string, ...args: string[]): Promise<Record<string, string>> {
  const { out, err, status } = await startBusbar([...args, '--dir', dir, '--json']).ended;
  assert.equal(status, 0, `${args.join(' ')}: ${out}${err}`);
  return JSON.parse(out);
}

async function addMachine(name: string): Promise<void> {
  const { address } = await centre.call('neighbours_list', {});
  const { text } = await centre.call('neighbours_invite', { name, ...address });
  const place = ['--dir', findDir(name), '--port', '0', '--no-service'];
  const reach = ['--address', '127.0.0.1', '--host', '127.0.0.1'];
  nodes.set(name, startBusbar(['setup', '--join', text, ...place, ...reach]));
  await waitUntil(`${name} has all headers`, async () =>
    connect(name).call('chain_header', { height: '1' }),
  );
  await waitUntil(`${name} is online`, async () =>
    (await listMachines()).some((one) => one.name === name && one.isOnline),
  );
}

/** Closes a day on the present centre, and keeps its bills. */
const closeDay = (day: string): Promise<void> =>
  centre.useOffice(async ({ register, client, openCentre }) => {
    const [file, out] = [join(root, `${day}.csv`), join(root, day)];
    const rows = POINTS.map((point) => ({ day, point, kwh: { 12: '1' } }));
    writeFileSync(file, formatRows(rows, 3_600_000));
    assert.deepEqual(importData(register, [file]).refused, []);
    const closed = await closeRun(register, await openCentre(), { to: day, allowNoAddress: true });
    const written = await writeBills(await openBooks(register, client), { out, run: closed.run });
    bills.push(...written.bills.map((bill) => readFileSync(bill.file, 'utf8')));
  });

const findVotingUrl = (name: string): string =>
  `http://127.0.0.1:${loadOptions(findConfig(name)).votes?.port}/`;

/** `fetch` would not send another host than that of the address. */
const post = (url: string, headers: Record<string, string>, params: object = {}) =>
  new Promise<{ status: number | undefined; text: string }>((resolve, reject) => {
    const all = { 'content-type': 'application/json', ...headers };
    request(url, { method: 'POST', headers: all }, async (response) => {
      resolve({ status: response.statusCode, text: (await response.toArray()).join('') });
    })
      .on('error', reject)
      .end(JSON.stringify(params));
  });

async function voteByRequest(name: string, id: string): Promise<void> {
  const { url = '' } = await run(findDir(name), 'console', '--no-open');
  const api = `${findVotingUrl(name)}api/`;
  const { text } = await post(`${api}signUp`, {}, { code: url.split('=')[1] });
  const authorization = `Bearer ${JSON.parse(text).token}`;
  const cast = await post(`${api}votes_cast`, { authorization }, { id, isFor: true });
  assert.equal(cast.status, 200, cast.text);
}

before(async () => {
  const consensus = {
    minBlockMs: 50,
    proposeTimeoutMs: 1000,
    centreRetentionDays: 1,
    nodeRetentionDays: 1,
  };
  old = await startTestConsole({ intervalMinutes: 60, consensus });
  centre = old;
  await old.useOffice(({ register }) =>
    register.transact(() => {
      for (const [index, id] of POINTS.entries()) {
        const member = addMember(register, { name: `Member ${index + 1}` }).id;
        savePoint(register, { id, member, direction: findDirection(id) });
      }
    }),
  );
  await closeDay('2025-03-03');
  for (const _ of [1, 2]) {
    const laterMs = Date.now() + 1.5 * DAY_MS;
    clock.jumpTo(laterMs);
    // A transaction is dated by the newest block, so one from before the jump would expire.
    await waitUntil('a block of the new time', async () => {
      const { time } = await openClient({ dir: old.dir }).call('node_status', {});
      return Number(time) >= laterMs;
    });
    await run(old.dir, 'retention', 'invoiced', '2999-01-01', '--wait');
  }
  await waitUntil('expiry', async () => (await run(old.dir, 'retention')).firstHeight !== '1');
  await old.signUp();
  for (const name of [HEIR, SECOND, THIRD]) await addMachine(name);
  await run(old.dir, 'validator', 'promote', '--yes');
  for (const name of nodes.keys())
    await waitUntil(`${name} validates and reaches the others`, async () => {
      const { roles, peers } = await connect(name).call('node_status', {});
      return roles.includes('validator') && peers === '3';
    });
});
after(async () => {
  await centre.halt('SIGKILL');
  await old.stop();
});

test('a validator loses its store, and starts from a snapshot', async () => {
  await nodes.get(SECOND)?.stop('SIGKILL');
  rmSync(join(findDir(SECOND), 'data', 'store'), { recursive: true });
  nodes.set(SECOND, startBusbar(['start', '--dir', findDir(SECOND)]));
  await waitUntil('it has all headers', () =>
    connect(SECOND).call('chain_header', { height: '1' }),
  );
  // Every block after the centre's loss needs its vote.
  await waitUntil('it votes again', async () => {
    await run(old.dir, 'retention', 'invoiced', '2999-01-01', '--wait');
    const { degraded, peers } = await connect(SECOND).call('node_status', {});
    return degraded.length === 0 && peers === '3';
  });
});

test('a neighbour asks for the role of a centre that is off, and asks only once', async () => {
  await old.halt('SIGKILL');
  const first = await run(findDir(HEIR), 'validator', 'take-over', '--yes');
  assert.deepEqual([first.status, first.missing], ['open', 2]);
  assert.deepEqual(await run(findDir(HEIR), 'validator', 'take-over'), first);
  proposal = first.id ?? '';
});

test('the voting page takes a link once, and refuses other hosts, sites and tokens', async () => {
  const { url = '' } = await run(findDir(SECOND), 'console', '--no-open');
  const [api, code] = [`${findVotingUrl(SECOND)}api/`, url.split('=')[1]];
  const foreign: Record<string, string>[] = [
    { host: 'energy.example' },
    { origin: 'http://energy.example' },
  ];
  for (const headers of foreign)
    assert.equal((await post(`${api}signUp`, headers, { code })).status, 403);
  assert.equal((await post(`${api}signUp`, {}, { code: 'wrong' })).status, 404);
  const { token } = JSON.parse((await post(`${api}signUp`, {}, { code })).text);
  assert.equal((await post(`${api}signUp`, {}, { code })).status, 404);
  const [vote, authorization] = [{ id: proposal, isFor: true }, `Bearer ${token}`];
  assert.equal((await post(`${api}votes_cast`, {}, vote)).status, 401);
  assert.equal((await post(`${api}members_list`, { authorization })).status, 404);
  assert.equal((await post(`${api}votes_cast`, { authorization }, vote)).status, 200);
});

test('a neighbour reads the proposal in German, approves it, and finds the vote', {
  skip: noBrowser,
}, async (t) => {
  const browser = await openBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'de' });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto((await run(findDir(THIRD), 'console', '--no-open')).url ?? '');
  await page.getByText('machine-2 übernimmt die Rolle der Zentrale von centre').waitFor();
  await page.getByRole('button', { name: 'Zustimmen' }).click();
  await page.getByText('Es ist kein Antrag offen.').waitFor();
  await page.getByRole('link', { name: 'Explorer' }).click();
  const row = page.getByRole('row', { name: 'Stimme zu einem Antrag' }).first();
  const height = (await row.getByRole('link').innerText()).replace(/\D/g, '');
  await row.getByRole('link').click();
  const draw = page.getByRole('region', { name: 'Wer diesen Block geprüft hat' });
  await draw.waitFor();
  const block = await connect(THIRD).call('chain_block', { height });
  assert.ok(block.transactions.some(({ kind }) => kind === 'approve'));
  const signed = await draw.locator('td:last-child', { hasText: 'Ja' }).count();
  assert.equal(signed, block.commitCertificate?.signatures.length);
});

test('the new centre holds the grid key and bills the next day', async () => {
  if (noBrowser) await voteByRequest(THIRD, proposal);
  await waitUntil('the heir knows that it is the centre', async () =>
    (await connect(HEIR).call('node_why', {})).causes.some(({ detail }) =>
      /take-over/.test(detail),
    ),
  );
  const done = await run(findDir(HEIR), 'validator', 'take-over');
  assert.deepEqual(done, { status: 'centre', needsRestart: true });
  await nodes.get(HEIR)?.stop('SIGTERM');
  copyFolder(join(old.dir, 'register'), join(findDir(HEIR), 'register'));
  centre = new TestConsole(findDir(HEIR), formatLocalUrl(loadOptions(findConfig(HEIR))));
  await centre.start();
  const publicKey = toHex(readKeyInfo(join(centre.dir, 'keys', 'grid.json')).publicKey);
  const { account } = await connect(HEIR).call('account_find', { publicKey });
  const grid = await connect(HEIR).call('account_get', { account: account ?? '' });
  assert.deepEqual(grid.roles, ['grid']);
  await closeDay('2025-03-04');
});

test('the old centre returns, says that the role has moved, and sends nothing', async () => {
  await old.start();
  const causes = async () => (await openClient({ dir: old.dir }).call('node_why', {})).causes;
  await waitUntil('the old centre has caught up', async () =>
    (await causes()).some(
      ({ code, detail }) => code === 'CENTRE_MOVED' && /machine-2/.test(detail),
    ),
  );
  assert.equal((await old.call('session', {})).movedTo, 'machine-2');
  const refused = { code: 'CENTRE_MOVED' };
  await assert.rejects(old.call('billing_close', {}), refused);
  await assert.rejects(old.call('mail_send', { run: 1 }), refused);
  await assert.rejects(old.call('bank_file_download', { id: 1 }), refused);
  await old.call('tokens_revoke', { name: 'script' });
  await old.halt('SIGKILL');
  assert.match(old.log, /CENTRE_MOVED/);
});

test('the three get back to four on the day of promotion, and every bill verifies', async () => {
  await addMachine(SPARE);
  const { id = '' } = await run(
    centre.dir,
    'validator',
    'replace',
    'centre',
    SPARE,
    '--yes',
    '--wait',
  );
  for (const name of [SECOND, THIRD]) {
    await waitUntil(`${name} has the proposal`, async () => {
      return (await connect(name).call('chain_changes', { open: true })).changes.length > 0;
    });
    await run(findDir(name), 'approve', id, '--yes', '--wait');
  }
  await waitUntil('the new machine validates', async () =>
    (await connect(SPARE).call('node_status', {})).roles.includes('validator'),
  );
  const { validators } = await connect(SPARE).call('chain_validators', {});
  const labels = [2, 3, 4, 5].map((number) => `machine-${number}`);
  assert.deepEqual(validators.map(({ name }) => name).sort(), labels);
  await nodes.get(THIRD)?.stop('SIGKILL');
  await closeDay('2025-03-05');

  const genesis = ownGenesisOf({ dir: old.dir }).statement;
  assert.equal(bills.length, 6);
  for (const text of bills)
    assert.deepEqual(verifyBill(findBill(text) ?? assert.fail(), genesis).faults, []);
  const leave = ['validator', 'leave', THIRD, '--reason', 'off', '--dir', centre.dir];
  assert.match((await startBusbar(leave).ended).err, /SET_SMALL/, 'the name was understood');
});
