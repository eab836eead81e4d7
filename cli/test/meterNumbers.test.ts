// Meter numbers as printed, from a list of members to the chain and back (meters-and-grid "Meter
// numbers").
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { publicKeyOf } from '../../core/src/ed25519.js';
import { INVITATION, type Invitation } from '../../core/src/joining.js';
import {
  computeMeterReference,
  hashMeterNumber,
  isSameNumber,
  parseMeterNumber,
} from '../../core/src/meterNumber.js';
import { makeKeys } from '../../home/src/folder/keys.js';
import { keepMeterNumber } from '../../home/src/folder/meterNumber.js';
import { askToJoin } from '../../home/src/join/request.js';
import { HomePort } from '../../node/src/homes/homePort.js';
import { addMember, listMembers } from '../../community/src/register/members.js';
import { useRegister } from '../../community/src/office/openRegister.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import type { Method } from '../../rpc/src/server/method.js';
import { METERS } from '../../state/src/schema.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as admit from '../src/commands/admit.js';
import * as invite from '../src/commands/invite.js';
import * as meter from '../src/commands/meter.js';
import { community, DAY, trade } from './community.js';
import { TestNode } from './testNode.js';

const GERMAN = '1 ABC 00 1234 5678';
const AUSTRIAN = 'AT0099990000000000000000000000001';

async function startNode(t: TestContext, format = 6): Promise<TestNode> {
  const genesis = testGenesis(['ann'], { format });
  const node = await TestNode.start({ genesis, modules: [admit, invite, meter], keys: ['centre'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  node.view.homes = new HomePort({
    name: 'v1',
    dataDir: node.dir,
    genesis: node.view.genesis,
    publicKey: person('v1').key,
    listen: '',
    address: '/ip4/127.0.0.1/tcp/9200',
    peerAddress: undefined,
    others: () => [],
    world: () => node.view.world(),
  });
  return node;
}

const sign = (node: TestNode) => ['--key', node.file('centre.json')];
const listStored = (node: TestNode) =>
  node.view
    .world()
    .entries(METERS)
    .map(({ value }) => value.number);

/** Invites a household, whose home then asks to join with the number. */
async function askWithNumber(node: TestNode, list: string, number: string) {
  writeFileSync(node.file('list.csv'), `name;max import;meter number\n${list}\n`);
  const made = await node.json('invite', '--csv', node.file('list.csv'), '--out', node.dir);
  const [{ text }] = made.invitations as [{ readonly text: string }];
  const invitation = INVITATION.read(text) as Invitation;
  const guest = (node.view.homes as HomePort).guestMethods(toHex(publicKeyOf(invitation.secret)));
  const callAny = async (method: string, params: unknown) => {
    const { call, params: form } = guest[method] as Method;
    return toJson(call({} as never, form.parse(params) as never));
  };
  const keys = makeKeys();
  const house = { number, maxImportW: 0n, maxExportW: 0n, green: false };
  const asking = { invitation, keys, house: { ...house, ...keepMeterNumber(node.dir, number) } };
  const reading = { importWh: 0n, exportWh: 0n, readMs: Date.now() };
  await askToJoin({ name: 'v1', callAny }, asking, reading);
  return asking;
}

test('a number stays as printed, and its spellings are one number', () => {
  assert.equal(parseMeterNumber(` ${GERMAN} `), GERMAN);
  assert.equal(parseMeterNumber("'47-11"), '000000004711');
  for (const text of ['', 'abc', '5,414E+17', '5.414E17', '4711.0', '=1+1', '~0123456789a'])
    assert.equal(parseMeterNumber(text), undefined, text);
  assert.equal(parseMeterNumber('1'.repeat(65)), undefined);
  assert.ok(isSameNumber(GERMAN, '1abc0012345678'));
  assert.ok(isSameNumber('01234567890123', '1234567890123'));
  assert.ok(!isSameNumber('E0012', 'E012'));
});

test('an invited meter is bound by a hash that its home and the register can open', async (t) => {
  const node = await startNode(t);
  await useRegister(node.dir, (one) => addMember(one, { name: 'member 1' }), { create: true });
  const { house, keys } = await askWithNumber(node, 'Member 1;17;1abc0012345678', GERMAN);
  const { account } = await node.json('admit', '--request', '1', ...sign(node));
  const hash = hashMeterNumber(node.view.chain.chainId, GERMAN, house.salt as Uint8Array);
  assert.deepEqual(listStored(node).sort(), ['000000000000', computeMeterReference(hash)]);
  const accounts = (await useRegister(node.dir, listMembers)).map((one) => one.account);
  assert.deepEqual(accounts, [account], 'the imported member gets the account');
  const meters = (await node.json('meter', 'list')).meters as Record<string, string>[];
  assert.ok(meters.some(({ home, number }) => home === 'member 1' && number === GERMAN));
  assert.equal((await node.json('meter', 'show', '1ABC0012345678')).participant, account);
  assert.equal(await node.refused('meter', 'show', '1ABC0012345679'), 'NOT_FOUND');
  (node.view.homes as HomePort).arrived(publicKeyOf(keys.owner));
  assert.doesNotMatch(readFileSync(node.file('invitations.json'), 'utf8'), /1234 ?5678|salt/);

  await askWithNumber(node, 'Member 2;17;', '1abc-0012345678');
  assert.equal(await node.refused('admit', '--request', '2', ...sign(node)), 'METER_BOUND');
  const exchange = ['--old-import', '0', '--old-export', '0', '--import', '0', '--export', '0'];
  const replace = ['meter', 'replace', String(account), ...exchange, ...sign(node)];
  node.view.block(7_200_000n);
  const twice = await node.refused(...replace, '--number', '0', '--hash-number');
  assert.equal(twice, 'METER_BOUND', 'the number is bound in plain');
  const { number, replaces } = await node.json(...replace, '--number', AUSTRIAN);
  assert.deepEqual([number, replaces], [AUSTRIAN, GERMAN]);
  await node.json('admit', '--request', '2', ...sign(node));
});

test('12 digits are read back from the chain as before', async (t) => {
  const node = await startNode(t);
  await askWithNumber(node, 'Member 1;17;4711', '000000004711');
  await node.json('admit', '--request', '1', ...sign(node));
  assert.ok(listStored(node).includes('000000004711'));
  assert.equal((await useRegister(node.dir, listMembers))[0]?.name, 'Member 1');
});

test('a chain of version 5 refuses letters and points to the upgrade', async (t) => {
  const node = await startNode(t, 5);
  await assert.rejects(askWithNumber(node, 'Member 1;17;', GERMAN), /busbar upgrade/);
  writeFileSync(node.file('list.csv'), `name;meter\nMember 2;${GERMAN}\n`);
  const bind = ['meter', 'bind', node.idOf('ann'), '--number', GERMAN, ...sign(node)];
  for (const args of [bind, ['invite', '--csv', node.file('list.csv')]])
    assert.match((await node.run([...args, '--dir', node.dir])).message, /version 6.*upgrade/);
});

test("the books show the printed number, and the grid company's file has it", async (t) => {
  const { node, run } = await community(t, [meter]);
  trade(run);
  node.view.block(node.view.tip().timeMs + 1000n);
  const { participant } = await node.json('meter', 'show', '1');
  const old = ['--old-import', '180', '--old-export', '0'];
  const next = ['--number', GERMAN, '--import', '0', '--export', '0'];
  await node.json('meter', 'replace', String(participant), ...old, ...next, ...sign(node));
  writeFileSync(node.file('company.csv'), 'Zählpunkt;Bezug\n1ABC0012345678;180\n');
  const compare = ['meter', 'compare', node.file('company.csv'), ...DAY];
  const { meters, unknown } = JSON.parse(
    (await node.run([...compare, '--dir', node.dir, '--json'])).out,
  );
  const { number, result } = meters.at(-1);
  assert.deepEqual([number, result, unknown], [GERMAN, 'agrees', []]);
});
