// The steps of the first start through their HTTP API: mistakes, restarts, neighbours and restores.
// The tests build on each other.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { firstStart, type Steps } from '../../launcher/src/firstStart/firstStart.js';
import { keepBackup } from '../../community/test/wholeBackup.js';
import { editNodeFile } from '../../community/src/office/nodeFile.js';
import { OPERATOR } from '../../community/test/console.js';
import { INVITATION, MACHINE_INVITATION } from '../../core/src/joining.js';
import { writeMoveOut } from '../../home/src/folder/moveOut.js';
import { readSettings } from '../../home/src/folder/settings.js';
import { GENEROUS_MS, until } from '../support/until.js';
import { noOtherMachine as skip, TestLauncher } from './launcher.js';
import { tryEverydayTasks } from './newcomer.js';

type Progress = Exclude<Awaited<ReturnType<Steps['progress']['run']>>, { task: null }>;
type Status = NonNullable<Progress['status']>;

const root = mkdtempSync(join(tmpdir(), 'busbar-first-steps-'));
const [centre, home, spare, successor] = ['centre', 'home', 'spare', 'successor'].map(
  (name) => new TestLauncher(join(root, name)),
) as [TestLauncher, TestLauncher, TestLauncher, TestLauncher];

after(async () => {
  await Promise.all([centre, home, spare, successor].map((one) => one.stop('SIGKILL')));
  rmSync(root, { recursive: true, force: true });
});

const ANSWERS = {
  name: 'Oak Street',
  country: 'AT',
  zone: 'Europe/Vienna',
  market: 'metered',
  price: '0,18',
  retail: '0.30',
  feedIn: '0.08',
};
const NO_CHOICE = { task: null };
const SURE = { isSure: true };
const METER = { number: '4711', import: '1234.5', export: '0' };
const backupFile = join(root, 'old.backup');
let session = '';
let recoveryCode = '';
let recoveryFile = '';
let passphrase = '';

async function open(launcher: TestLauncher): Promise<void> {
  await launcher.start([], { BUSBAR_HOMES_WAIT_MS: String(GENEROUS_MS) });
  await launcher.signIn();
}

async function restart(launcher: TestLauncher): Promise<void> {
  await launcher.stop('SIGKILL');
  await launcher.start();
}

/** The last part of the reason for which a step was refused. */
const findReason = (answer: { explanation?: { reason: string } } | null | undefined) =>
  answer?.explanation?.reason.split('.').at(-1);

async function assertRefused(answer: Promise<object>, reason: string): Promise<void> {
  assert.equal(findReason(await answer), reason, JSON.stringify(await answer));
}

function waitFor(launcher: TestLauncher, isReached: (status: Status) => unknown): Promise<Status> {
  return until(
    () => `the progress of ${launcher.dir}:\n${launcher.log}`,
    async () => {
      const status: Status | undefined = (await launcher.call('progress'))?.status;
      if (status !== undefined && isReached(status)) return status;
      assert.equal(status?.failure, undefined, launcher.log);
      return undefined;
    },
  );
}

async function finish(launcher: TestLauncher, role: string): Promise<void> {
  await waitFor(launcher, ({ isDone }) => isDone);
  await assertRefused(launcher.call('takeBack'), 'otherStep');
  assert.deepEqual(await launcher.call('finish'), NO_CHOICE);
  const state = { needsCode: false, role, isRunning: true, isUnfinished: false };
  assert.deepEqual(await launcher.call('state'), state);
}

async function callConsole(name: string, body: object = {}, at = centre) {
  let reply = await at.request(`api/${name}`, { body, token: session });
  if (reply.json.code === 'PASSWORD_NEEDED') {
    await at.request('api/confirm', { body: { password: OPERATOR.password }, token: session });
    reply = await at.request(`api/${name}`, { body, token: session });
  }
  assert.equal(reply.status, 200, reply.text);
  return reply.json;
}

test('every step refuses a stranger, another installation’s token and a revoked one', {
  skip,
}, async () => {
  await Promise.all([centre, home, spare].map(open));
  const { code } = await centre.call('newCode');
  const { token: revoked } = await centre.call('claim', { code });
  const { browsers } = await centre.call('browsers', {}, { token: revoked });
  await centre.call('signOut', { id: browsers.find((one: { isThis: boolean }) => one.isThis).id });
  for (const name of Object.keys(firstStart.steps))
    for (const token of ['', home.token, revoked])
      assert.equal((await centre.call(name, {}, { token })).code, 'RPC_TOKEN', name);
});

test('unsound answers leave nothing, and sound ones can be taken back', { skip }, async () => {
  const cases = [
    [{ name: ' ' }, 'answer'],
    [{ price: '18' }, 'answer'],
    [{ price: '0.4' }, 'priceOutside'],
    [{ feedIn: '0.4' }, 'feedInAbove'],
    [{ homesHost: 'https://oak.example' }, 'badHost'],
    [{ backups: join(root, 'absent') }, 'backupFolder'],
  ] as const;
  for (const [change, reason] of cases) {
    await assertRefused(centre.call('found', { ...ANSWERS, ...change }), reason);
    assert.deepEqual(await centre.call('progress'), NO_CHOICE);
  }
  const folder = join(centre.dir, 'community');
  mkdirSync(folder);
  writeFileSync(join(folder, 'keep'), '');
  await assertRefused(centre.call('found', ANSWERS), 'folderInUse');
  rmSync(join(folder, 'keep'));
  assert.equal((await centre.call('found', { ...ANSWERS, country: 'CH' })).review.currency, 'CHF');
  await assertRefused(centre.call('found', ANSWERS), 'otherStep');
  assert.deepEqual(await centre.call('takeBack'), NO_CHOICE);
  assert.ok(!existsSync(folder));
  const sealed = await centre.call('found', { ...ANSWERS, market: 'call', price: undefined });
  assert.equal(sealed.review.market, 'call');
  await centre.call('takeBack');
});

test('a community starts once its answers are confirmed, also after a restart', {
  skip,
}, async () => {
  const { review } = await centre.call('found', { ...ANSWERS, homesHost: 'localhost' });
  assert.match(review.homesAddress, /^localhost:\d+$/);
  recoveryCode = review.recoveryCode;
  await restart(centre);
  assert.deepEqual((await centre.call('progress')).review, review);
  assert.equal((await centre.call('state')).isRunning, false);
  await centre.call('confirmFounding');
  await finish(centre, 'community');
  await assertRefused(centre.call('takeBack'), 'alreadySetUp');
  const code = /signUp=(.+)/.exec((await centre.call('enter')).url)?.[1];
  session = (await callConsole('signUp', { ...OPERATOR, code })).token;
  assert.ok((await callConsole('backups_list')).backups.length > 0);
});

const invite = (given: object = {}) =>
  callConsole('members_invite', { name: 'Number 1', maxImport: '17', ...given });

test('invitations carry the address that the operator last gave', { skip }, async () => {
  const { address } = await callConsole('members_invitations');
  assert.equal(address.host, 'localhost');
  await invite({ address: { host: '127.0.0.1', port: address.port } });
  const { nodes } = INVITATION.read((await invite()).text) ?? assert.fail();
  assert.equal(nodes[0]?.address, `/ip4/127.0.0.1/tcp/${address.port}`);
});

test('a wrong, expired or withdrawn invitation says what to do', { skip }, async () => {
  const inspect = (invitation: string) => home.call('inspectInvitation', { invitation });
  const { text, file, number } = await invite();
  const community = { name: ANSWERS.name, storesReadings: true };
  assert.deepEqual(await inspect(file), { name: 'Number 1', community });
  await assertRefused(inspect(text.slice(0, -1)), 'noInvitation');
  const expired = { ...(INVITATION.read(text) ?? assert.fail()), expiresMs: 1n };
  await assertRefused(inspect(INVITATION.print(expired)), 'invitationExpired');
  await assertRefused(spare.call('joinAsNeighbour', { invitation: file }), 'otherKind');
  await assertRefused(home.call('join', { invitation: file, ...METER, number: '?' }), 'badNumber');
  await home.call('join', { invitation: file, ...METER });
  await waitFor(home, ({ digits }) => digits);
  await callConsole('members_withdrawInvitation', { number: Number(number) });
  const { failure } = await waitFor(home, (status) => status.failure);
  assert.equal(findReason(failure), 'invitationOver');
  assert.deepEqual(await home.call('takeBack'), NO_CHOICE);
  await assertRefused(inspect(file), 'invitationOver');
});

test('a household corrects its meter, and goes on waiting after a restart', { skip }, async () => {
  const { file: invitation } = await invite();
  await home.call('join', { invitation, ...METER, number: '1' });
  const { digits } = await waitFor(home, (status) => status.digits);
  await home.call('takeBack');
  await home.call('join', { invitation, ...METER });
  await restart(home);
  assert.equal((await waitFor(home, (status) => status.digits)).digits, digits);
  const [request] = (await callConsole('members_invitations')).requests;
  assert.deepEqual([request.digits, request.meter], [digits, '000000004711']);
  await callConsole('members_admit', { number: request.number, digits });
  await waitFor(home, ({ isDone }) => isDone);
  ({ text: recoveryFile, passphrase } = await home.call('recoveryFile'));
  await finish(home, 'home');
  await assertRefused(spare.call('inspectInvitation', { invitation }), 'invitationUsed');
});

test('a neighbour keeps its key when it starts over, and joins', { skip }, async () => {
  // A restore replaces only an IP address.
  editNodeFile(join(centre.dir, 'community', 'node.toml'), ({ homes = {} }) => {
    homes.address = homes.listen ?? '';
  });
  await keepBackup(join(centre.dir, 'community'), backupFile);
  const { port } = (await callConsole('neighbours_list')).address;
  const { text } = await callConsole('neighbours_invite', {
    name: 'Shed',
    host: '127.0.0.1',
    port,
  });
  const mute = createServer((socket) => socket.destroy()).unref();
  await once(mute.listen(0, '127.0.0.1'), 'listening');
  const read = MACHINE_INVITATION.read(text) ?? assert.fail();
  const address = `/ip4/127.0.0.1/tcp/${(mute.address() as AddressInfo).port}`;
  const invitation = MACHINE_INVITATION.print({ ...read, centre: { ...read.centre, address } });
  await spare.call('joinAsNeighbour', { invitation });
  await waitFor(spare, (status) => status.failure);
  const readKey = () => readFileSync(join(spare.dir, 'community', 'keys', 'node.json'), 'utf8');
  const key = readKey();
  assert.deepEqual(await spare.call('takeBack'), NO_CHOICE);
  assert.ok(!existsSync(join(spare.dir, 'community')), 'other choices find the folder free');
  await spare.call('joinAsNeighbour', { invitation: `busbar setup --join ${text}` });
  await finish(spare, 'neighbour');
  assert.equal(readKey(), key);
  assert.match((await spare.call('enter')).url, /votes/);
});

test('a newcomer does the everyday tasks in a terminal', { skip }, () =>
  tryEverydayTasks({ centre, home, neighbour: spare }).finally(() => spare.stop()),
);

test('a home that has moved out is set aside, and restored from its file', { skip }, async () => {
  await assertRefused(home.call('setAside', SURE), 'cannotSetAside');
  writeMoveOut(join(home.dir, 'home'), { state: 'finished', wasPaused: false, reading: null });
  assert.deepEqual(await home.call('setAside', SURE), NO_CHOICE);
  assert.ok(existsSync(join(home.dir, 'home.set-aside-1', 'home.json')));
  const restore = (given: object) =>
    home.call('restoreHome', { recoveryFile, passphrase, isOldMachineOff: true, ...given });
  await assertRefused(restore({ isOldMachineOff: false }), 'oldMachine');
  await assertRefused(restore({ recoveryFile: recoveryFile.slice(0, 400) }), 'noRecoveryFile');
  await assertRefused(restore({ passphrase: undefined }), 'passphrase');
  await restore({});
  await finish(home, 'home');
  assert.equal(readSettings(join(home.dir, 'home')).name, 'Number 1');
});

test('a restore from a folder can be taken back while it waits for a neighbour', {
  skip,
}, async () => {
  await open(successor);
  const restore = (given: object) =>
    successor.call('restoreCommunity', { isOldMachineOff: true, ...given });
  const path = join(centre.dir, 'community', 'backups');
  await assertRefused(restore({ path, isOldMachineOff: false }), 'oldMachine');
  await assertRefused(restore({ path, recoveryCode: recoveryCode.slice(1) }), 'recoveryCode');
  await assertRefused(restore({ path, erasures: 'none' }), 'noErasures');
  await assertRefused(restore({ path: join(root, 'absent') }), 'noBackup');
  // The backup knows better than this answer.
  await restore({ path, hadNeighbours: false });
  const { failure } = await waitFor(successor, (status) => status.failure);
  assert.equal(findReason(failure), 'stillRuns');
  await centre.stop();
  await successor.call('tryAgain');
  const { notes } = await waitFor(successor, ({ stages }) => stages.includes('neighbours'));
  assert.ok(notes.some(({ reason }) => reason === 'errors.firstStart.copyNotAsked'));
  assert.ok(notes.some(({ reason }) => reason === 'errors.firstStart.hasNeighbours'));
  assert.deepEqual(await successor.call('takeBack'), NO_CHOICE);
  assert.ok(!existsSync(join(successor.dir, 'community')));
});

test('an old backup is uploaded, and restored once its loss is accepted', { skip }, async () => {
  renameSync(centre.dir, `${centre.dir}.lost`);
  const restore = async (bytes: Uint8Array) => {
    await successor.call('uploadBackup', bytes);
    const headers = { host: 'pi.local:9500' };
    await successor.call('restoreCommunity', { isOldMachineOff: true, recoveryCode }, { headers });
    return (await waitFor(successor, (status) => status.failure)).failure;
  };
  assert.equal(findReason(await restore(Buffer.from('no backup'))), 'badBackup');
  await successor.call('takeBack');
  assert.equal((await restore(readFileSync(backupFile)))?.remedy, 'without-neighbours');
  await successor.call('tryAgain', { withoutNeighbours: true });
  const { failure } = await waitFor(successor, (status) => status.failure);
  assert.equal(failure?.remedy, 'accept-loss');
  assert.ok(!existsSync(join(successor.dir, 'uploads')));
  await successor.call('tryAgain', { acceptsLoss: true });
  const { notes } = await waitFor(successor, ({ isDone }) => isDone);
  assert.deepEqual(
    notes.map((explanation) => findReason({ explanation })),
    ['eraseAgain', 'homesHost', 'noCopy'],
  );
  await finish(successor, 'community');
  session = (await callConsole('signIn', OPERATOR, successor)).token;
  assert.match(JSON.stringify(await callConsole('members_list', {}, successor)), /Number 1/);
  assert.equal((await callConsole('members_invitations', {}, successor)).address.host, 'pi.local');
});

test('a community that cannot start is set aside, put back, and restored', { skip }, async () => {
  await assertRefused(successor.call('setAside', SURE), 'cannotSetAside');
  await successor.stop();
  writeFileSync(join(successor.dir, 'community', 'keys', 'node.json'), 'damaged');
  await successor.start([], { BUSBAR_HOMES_WAIT_MS: '1' });
  // It is refused during each of the launcher's own attempts to start.
  const setAside = () =>
    until('the folder', async () => (await successor.call('setAside', SURE)).task === null);
  await setAside();
  await successor.call('putBack', SURE);
  assert.equal((await successor.call('state')).role, 'community');
  await setAside();
  const { folder, backups: path } = (await successor.call('state')).setAside;
  await successor.call('restoreCommunity', { path, isOldMachineOff: true });
  const { failure } = await waitFor(successor, (status) => status.isDone || status.failure);
  // The home may have seen a block that the backup lacks.
  if (failure?.remedy === 'accept-loss') await successor.call('tryAgain', { acceptsLoss: true });
  await finish(successor, 'community');
  await assertRefused(successor.call('putBack', SURE), 'alreadySetUp');
  assert.ok(existsSync(join(folder, 'node.toml')));
});
