// A community grows from one validator to four, three of which only dial out, on real processes.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { findDirection, formatRows } from '../../cli/test/sharingCommunity.js';
import { toHex } from '../../core/src/bytes.js';
import { publicKeyOf } from '../../core/src/ed25519.js';
import type { Hash } from '../../core/src/hash.js';
import { parseAccount } from '../../core/src/ids.js';
import { MACHINE_INVITATION } from '../../core/src/joining.js';
import { findState } from '../../node/src/backup/state.js';
import { MachineInvitations } from '../../node/src/machines/invitations.js';
import { MIN_SNAPSHOT_HEIGHT } from '../../node/src/snapshot/snapshotStart.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { findBill, verifyBill } from '../../bills/src/sharing/verify.js';
import { until } from '../../test/support/until.js';
import { backUpIfDue, listBackups } from '../src/backups/backUp.js';
import { addressOf, openClient } from '../../operator/src/connection/client.js';
import { ownGenesisOf } from '../../operator/src/connection/ownGenesis.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { loadOptions } from '../../node/src/config.js';
import { setAddress } from '../../launcher/src/setup/address.js';
import { joinCommunity, readInvitation, readJoined } from '../../launcher/src/setup/join.js';
import { openOffice } from '../src/office/open.js';
import { importData } from '../src/importing/importData.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { writeBills } from '../src/sharing/bills.js';
import { openBooks } from '../src/sharing/books.js';
import { closeRun } from '../src/sharing/close.js';
import { startTestConsole, type TestConsole } from './console.js';
import { startBusbar, startSetUp } from './setupRun.js';

const NAMES = ['Machine <b>&"=1+1', 'Machine B', 'Machine C'];
const POINTS = ['P1', 'P2G'];
const PATIENCE_MS = 180_000;

let site: TestConsole;
const nodes: ChildProcess[] = [];
/** The account of a machine that was removed. */
let removed = '';
const findPath = (name: string): string => join(site.dir, '..', name);
const listMachines = async () => (await site.call('neighbours_list', {})).machines;

before(async () => {
  site = await startTestConsole({ intervalMinutes: 60, consensus: { minBlockMs: 50 } });
});
after(async () => {
  for (const node of nodes) if (node.kill('SIGKILL')) await once(node, 'exit');
  await site.stop();
});

const waitUntil = (what: string, holds: () => Promise<boolean>) =>
  until(() => `${what}\n${site.log.slice(-2000)}`, holds, PATIENCE_MS);

async function invite(name: string): Promise<string> {
  const { address } = await site.call('neighbours_list', {});
  return (await site.call('neighbours_invite', { name, ...address })).text;
}

/** Resolves with stdout and stderr, also after a failure. */
const promote = (...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    const all = [PROGRAM, 'validator', 'promote', '--dir', site.dir, ...args];
    execFile(process.execPath, all, (_, stdout, stderr) => resolve(stdout + stderr));
  });

async function startNeighbour(name: string, index: number): Promise<void> {
  const place = ['--dir', findPath(`node${index}`), '--port', '0', '--no-service'];
  const args = [PROGRAM, 'setup', '--join', await invite(name), ...place];
  nodes.push(spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] }));
  await waitUntil(`${name} is online`, async () =>
    (await listMachines()).some((one) => one.name === name && one.height > 0n),
  );
}

/** Makes the chain long enough for a snapshot: a removed machine comes and goes. */
const addBlocks = () =>
  site.useOffice(async ({ client, openCentre }) => {
    const centre = await openCentre();
    const body = { market: '', account: parseAccount(removed) };
    const changes = [
      { kind: 'readmit', body },
      { kind: 'suspend', body: { reason: 'test', ...body } },
    ] as const;
    for (let blocks = 0n; blocks < MIN_SNAPSHOT_HEIGHT; blocks += 2n)
      for (const change of changes) {
        const { id } = await submitTx(centre, change, {});
        await until(
          'a block',
          async () => (await client.call('tx_get', { id })).status === 'final',
        );
      }
  });

const closeDay = (day: string, dir = site.dir) =>
  openOffice({ dir }, async ({ register, openCentre }) => {
    const rows = POINTS.map((point) => ({ day, point, kwh: { 12: '1' } }));
    writeFileSync(findPath(`${day}.csv`), formatRows(rows, 3_600_000));
    assert.deepEqual(importData(register, [findPath(`${day}.csv`)]).refused, []);
    await closeRun(register, await openCentre(), { to: day, allowNoAddress: true });
  });

/** Writes the bills of a run with new proofs, and returns their texts. */
const readBills = (run: number): Promise<string[]> =>
  site.useOffice(async ({ register, client }) => {
    const out = findPath(`bills-${(await client.call('node_status', {})).height.final}-${run}`);
    const { bills } = await writeBills(await openBooks(register, client), { out, run });
    return bills.map(({ file }) => readFileSync(file, 'utf8'));
  });

test('joining 5.2: an invitation admits one machine to its own chain, until it ends', async () => {
  const joinAs = (text: string, dir: string) =>
    joinCommunity(readInvitation(text), { dir: findPath(dir), rpcPort: 0 });
  // The node's first restore point would otherwise compete with those that this test makes.
  await until('a restore point', () => findState(join(site.dir, 'data'), 'saved')?.points[0]);
  const text = await invite('Guest');
  assert.throws(() => readInvitation(text.slice(0, -1)), { code: 'USAGE' });
  await site.useOffice(backUpIfDue);
  const other = { ...readInvitation(text), chainId: new Uint8Array(32) as Hash };
  await assert.rejects(joinAs(MACHINE_INVITATION.print(other), 'guest'), { code: 'WRONG_CHAIN' });
  await joinAs(text, 'guest');
  await assert.rejects(joinAs(text, 'second'), { code: 'INVITATION_USED' });

  const config = join(findPath('guest'), 'node.toml');
  const before = { ...loadOptions(config), name: '' };
  const given = { address: 'localhost', host: '127.0.0.1', anyPorts: true };
  const { ports } = await setAddress(config, given);
  assert.equal(loadOptions(config).homes.address, `/dns/localhost/tcp/${ports?.homes}`);
  assert.deepEqual(await setAddress(config, given), { isChanged: false, ports });
  await assert.rejects(setAddress(config, { address: 'localhost:9000' }), { code: 'USAGE' });
  await setAddress(config, { address: 'none' });
  assert.deepEqual({ ...loadOptions(config), name: '' }, before);
  const ofCentre = setAddress(join(site.dir, 'node.toml'), { address: 'none' });
  await assert.rejects(ofCentre, { code: 'USAGE' });

  assert.ok(await site.useOffice(backUpIfDue), 'a backup must know every neighbour');

  const late = await invite('Late');
  const joined = join(findPath('guest'), 'node.toml');
  assert.equal(readJoined(joined, readInvitation(text)).name, 'Test Community');
  assert.throws(() => readJoined(joined, readInvitation(late)), { code: 'CONFLICT' });
  const key = toHex(publicKeyOf(readInvitation(late).secret));
  new MachineInvitations(join(site.dir, 'data')).write(key, { label: 'machine-3', expiresMs: 1 });
  await assert.rejects(joinAs(late, 'second'), { code: 'INVITATION_OVER' });
  const withdrawn = await invite('Withdrawn');
  await site.call('neighbours_withdraw', { label: 'machine-4' });
  await assert.rejects(joinAs(withdrawn, 'second'), { code: 'RPC_UNREACHABLE' });
  const badHost = { name: 'Bad', host: 'https://energy.example', port: 9000 };
  await assert.rejects(site.call('neighbours_invite', badHost), { code: 'USAGE' });

  const [, guest, ...others] = await listMachines();
  assert.deepEqual(
    [guest?.name, guest?.role, guest?.isOnline, others],
    ['Guest', 'full', false, []],
  );
  removed = guest?.account ?? '';
  await site.call('neighbours_remove', { account: removed });
  assert.equal((await listMachines()).length, 1);
});

test('consensus 8.5i: growing to four validators that dial out keeps every bill', async () => {
  await site.useOffice(({ register }) =>
    register.transact(() => {
      for (const [index, id] of POINTS.entries()) {
        const member = addMember(register, { name: `Member ${index + 1}` }).id;
        savePoint(register, { id, member, direction: findDirection(id) });
      }
    }),
  );
  await closeDay('2025-03-03');
  const earlier = await readBills(1);
  await addBlocks();
  assert.match(await promote('--yes'), /need 3 full nodes, not 0/);
  for (const [index, name] of NAMES.entries()) await startNeighbour(name, index);
  assert.match(await promote(), /Machine B \(machine-\d\).*nothing was changed/s);
  assert.match(await promote('--yes'), /now has four validators/);
  await waitUntil('four validate', async () => (await listMachines()).every((m) => m.isValidator));
  const [, first] = await listMachines();
  const removal = site.call('neighbours_remove', { account: first?.account ?? '' });
  await assert.rejects(removal, { code: 'NOT_ALLOWED' });

  const neighbour = openClient({ config: join(findPath('node0'), 'node.toml') });
  const findMissing = async () =>
    (await neighbour.call('node_why', {})).causes.find(({ code }) => code === 'missing')?.detail;
  await waitUntil('nobody is missing', async () => (await findMissing()) === undefined);
  await waitUntil(
    'the centre relays between the neighbours',
    async () => (await neighbour.call('node_peers', {})).peers.length === 3,
  );
  const { machines, summary, advice } = await site.call('neighbours_network', {});
  assert.deepEqual(
    machines.map(({ name, withoutIt }) => [name, withoutIt.blocks]),
    [['centre', false], ...NAMES.map((name) => [name, true])],
  );
  assert.deepEqual(
    [summary, ...advice].map(({ reason, values }) => [reason, values.names]),
    [
      ['errors.network.stopsBlocks', 'centre'],
      [
        'errors.network.needsAddress',
        NAMES.map((name, i) => `machine-${i + 5} (${name})`).join(', '),
      ],
    ],
  );
  // A node that never saw its promotion would take its sign-state for lost (consensus 8.3).
  const { height } = await site.useOffice(({ client }) => client.call('node_status', {}));
  const third = openClient({ config: join(findPath('node2'), 'node.toml') });
  await waitUntil(
    'the third has the blocks',
    async () => BigInt((await third.call('node_status', {})).height.final) >= BigInt(height.final),
  );
  nodes[2]?.kill('SIGKILL');
  await waitUntil('one is missing', async () => (await findMissing()) !== undefined);
  await closeDay('2025-03-04');

  const genesis = ownGenesisOf({ dir: site.dir }).statement;
  const bills = [...earlier, ...(await readBills(1)), ...(await readBills(2))];
  assert.equal(bills.length, 6);
  for (const text of bills)
    assert.deepEqual(verifyBill(findBill(text) ?? assert.fail(), genesis).faults, []);
});

test('consensus 8.2j: a neighbour that began at a snapshot gives the old answers', async () => {
  const config = join(findPath('node0'), 'node.toml');
  const [neighbour, centre] = [openClient({ config }), openClient({ dir: site.dir })];
  await waitUntil(
    'it has its history',
    async () => (await neighbour.call('node_status', {})).snapshotSync === undefined,
  );
  const { url, token } = addressOf({ config });
  const metrics = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${token}` } });
  const synced = /^busbar_sync_blocks_total\S* (\d+)/m.exec(await metrics.text())?.[1];
  assert.ok(Number(synced) < MIN_SNAPSHOT_HEIGHT / 2n, `it has synced ${synced} blocks`);
  assert.deepEqual((await neighbour.call('node_status', {})).degraded, []);
  for (let block = 1; block < 15; block++) {
    const height = String(block);
    for (const method of ['chain_block', 'chain_validators'] as const) {
      const [own, expected] = [
        await neighbour.call(method, { height }),
        await centre.call(method, { height }),
      ];
      // Sync brings no committee certificates.
      const varying = { at: 0, committeeCertificate: null };
      assert.deepEqual({ ...own, ...varying }, { ...expected, ...varying });
    }
  }
  // The first run was closed before the snapshot, and the neighbour proves its bills.
  const { bills } = await site.useOffice(async ({ register }) =>
    writeBills(await openBooks(register, neighbour), { out: findPath('by-neighbour'), run: 1 }),
  );
  const genesis = ownGenesisOf({ dir: site.dir }).statement;
  assert.equal(bills.length, 2);
  for (const { file } of bills) {
    const bill = findBill(readFileSync(file, 'utf8')) ?? assert.fail();
    assert.deepEqual(verifyBill(bill, genesis).faults, []);
  }
});

test('the explorer finds the promotion, and shows who signed a block by name', async () => {
  const { rows } = await site.call('explorer_blocks', {});
  const findBlock = (kind: string) => {
    const { height } = rows.find(({ kinds }) => kinds.includes(kind)) ?? assert.fail(kind);
    return site.call('explorer_block', { height: String(height) });
  };
  const search = (text: string) => site.call('explorer_search', { text });
  const block = await findBlock('sharingRun');
  const signers = block.draw.filter(({ hasSigned }) => hasSigned).map(({ party }) => party.name);
  assert.deepEqual(signers.sort(), [NAMES[0], NAMES[1], 'centre']);
  assert.deepEqual(new Set(block.draw.map(({ weightPpm }) => weightPpm)), new Set([250_000]));
  const match = { kind: 'block', id: String(block.height), name: '' };
  assert.deepEqual(await search(block.hashes.block.toUpperCase()), [match]);
  assert.deepEqual((await search(`#${block.height}`))[0], match);

  const { id } = (await findBlock('promote')).transactions.at(-1) ?? assert.fail();
  assert.deepEqual(await search(id), [{ kind: 'transaction', id, name: '' }]);
  const { subjects } = await site.call('explorer_transaction', { id });
  assert.deepEqual(
    subjects.map(({ name }) => name),
    NAMES,
  );
  const [found] = await search('machine b');
  const { party } = await site.call('explorer_account', { account: found?.id ?? '' });
  assert.deepEqual([party.name, party.role], ['Machine B', 'full']);
  assert.deepEqual(
    (await search('member 2')).map(({ kind }) => kind),
    ['member'],
  );
  assert.deepEqual(await search('0'.repeat(64)), []);
  await assert.rejects(site.call('explorer_block', { height: '999999' }), { code: 'NOT_FOUND' });
});

test('a centre that is restored beside three validators goes on billing', async () => {
  const { folder, backups } = await site.useOffice(listBackups);
  const [file, dir] = [join(folder, backups[0]?.name ?? ''), findPath('restored')];
  await site.halt('SIGKILL');
  // Only the neighbours have the run of 4 March, and they answer after its close has begun.
  for (const node of nodes) node.kill('SIGSTOP');
  const third = startBusbar(['start', '--dir', findPath('node2')]);
  const centre = await startSetUp(['--restore', file, '--dir', dir, '--old-machine-off']);
  // It has not waited for neighbours, so the backup was made after the promotion.
  assert.doesNotMatch(centre.output.err, /Waiting up to/);
  assert.equal(centre.report.validators, 4);
  void setTimeout(2000).then(() => nodes.map((node) => node.kill('SIGCONT')));
  // The centre votes again after a few more blocks.
  let day = 4;
  const client = openClient({ dir });
  const closeNextDay = () =>
    closeDay(`2025-03-${String(day++).padStart(2, '0')}`, dir).catch(async (cause) => {
      const why = JSON.stringify(await client.call('node_why', {}).catch(String));
      const logs = [centre, third].map(({ output }) => (output.out + output.err).slice(-2000));
      throw new Error([why, ...logs].join('\n'), { cause });
    });
  do await closeNextDay();
  while ((await client.call('node_status', {})).degraded.includes('SIGN_STATE'));
  await third.stop('SIGKILL');
  await closeNextDay();
  await centre.stop('SIGKILL');
  assert.match(centre.output.err, /"level":"warn"/);
  assert.deepEqual(JSON.parse(centre.output.out), centre.report);
});
