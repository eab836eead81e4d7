// Who an invitation is for: the keys that come first, in time, signed by both.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { JoinRequest } from '../../rpc/src/methods/invitationForm.js';
import { equalBytes } from '../../core/src/bytes.js';
import { sign } from '../../core/src/ed25519.js';
import type { ErrorCode } from '../../core/src/errors.js';
import { asHash } from '../../core/src/hash.js';
import { joinBytes } from '../../core/src/joining.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { person } from '../../state/test/harness.js';
import { HomePort } from '../src/homes/homePort.js';
import { Invitations } from '../src/homes/invitations.js';

const dataDir = mkdtempSync(join(tmpdir(), 'busbar-invitations-'));
after(() => rmSync(dataDir, { recursive: true }));
const chainId = asHash(new Uint8Array(32).fill(1));
let nowMs = 1_000_000;
const open = (): Invitations => new Invitations({ dataDir, chainId, now: () => nowMs });
const guest = person('one time').key;
const EVERYWHERE = '/ip4/0.0.0.0/tcp/9200';
const refuses = (code: ErrorCode) => ({ code });

function requestOf(home: string, change: Partial<JoinRequest> = {}): JoinRequest {
  const [owner, meter] = [person(home), person(`${home} meter`)];
  const fields = {
    ...{ home: owner.key, meter: meter.key, number: '000000000001', green: false },
    ...{ maxImportW: 17_000n, maxExportW: 0n, importWh: 5n, exportWh: 0n, readMs: 1n, ...change },
  };
  const bytes = joinBytes(chainId, { ...fields, invitation: guest } as never);
  const [homeSignature, meterSignature] = [sign(owner.seed, bytes), sign(meter.seed, bytes)];
  return { ...fields, homeSignature, meterSignature } as JoinRequest;
}

test('joining 3.3: the first keys have the invitation, over a restart too', () => {
  const [number] = open().invite([{ name: 'Ann', publicKey: guest, plan: {} }], 2_000_000n);
  assert.deepEqual(open().join(guest, requestOf('ann')), { number });
  const again = open();
  assert.deepEqual(again.join(guest, requestOf('ann', { importWh: 9n })), { number });
  assert.equal(again.list()[0]?.request?.importWh, 9n);
  assert.throws(() => again.join(guest, requestOf('eve')), refuses('INVITATION_USED'));
  nowMs = 3_000_000;
  assert.equal(again.refusalOf(guest), undefined, 'who asked in time may wait');
  again.settle(person('ann').key, () => false);
  assert.equal(again.list()[0]?.state, 'waiting', 'its meter is still to be bound');
  again.settle(person('ann').key, (meter) => equalBytes(meter, person('ann meter').key));
  assert.equal(open().refusalOf(guest), 'INVITATION_USED');
  assert.equal(open().list()[0]?.state, 'joined');
  assert.equal(open().list()[0]?.request, null);
  assert.ok(equalBytes(open().list()[0]?.home ?? guest, person('ann').key), 'whose name it is');
  assert.ok(again.withdraw(1));
  assert.equal(open().refusalOf(guest), 'NOT_ADMITTED');
});

test('joining 2.4: where homes reach a node that listens everywhere', () => {
  const genesis = { chainId } as Genesis;
  const addressOf = (more: { readonly address?: string; readonly peerAddress?: string }) => {
    const port = new HomePort({
      ...{ name: 'v1', dataDir, genesis, publicKey: guest, others: () => [], listen: EVERYWHERE },
      ...{ world: () => assert.fail(), address: more.address, peerAddress: more.peerAddress },
    });
    port.opened('/ip4/127.0.0.1/tcp/9200');
    return port.own().address;
  };
  const peerAddress = '/ip4/10.78.0.11/tcp/9000';
  assert.equal(addressOf({ peerAddress }), '/ip4/10.78.0.11/tcp/9200');
  assert.equal(
    addressOf({ peerAddress, address: '/dns4/a.example/tcp/1' }),
    '/dns4/a.example/tcp/1',
  );
  assert.throws(() => addressOf({}), refuses('CONFIG'));
});

test('joining 2.2: one that is over or withdrawn, and a request that nobody signed', () => {
  const port = open();
  const ask = () => port.invite([{ name: 'Ann', publicKey: guest, plan: {} }], 4_000_000n);
  assert.deepEqual(ask(), [2]);
  const forged = { ...requestOf('ann'), number: '000000000002' };
  assert.throws(() => port.join(guest, forged), refuses('BAD_SIGNATURE'));
  nowMs = 5_000_000;
  assert.equal(port.refusalOf(guest), 'INVITATION_OVER');
  assert.throws(ask, refuses('EXPIRED'));
  assert.ok(port.withdraw(2) && !port.withdraw(2));
  assert.throws(() => port.join(guest, requestOf('ann')), refuses('INVITATION_OVER'));
  writeFileSync(join(dataDir, 'invitations.json'), '{"format":1');
  assert.throws(open, refuses('STORE_DAMAGED'));
  const path = join(dataDir, 'invitations.json');
  rmSync(path);
  mkdirSync(path);
  assert.throws(open, refuses('CONFIG'), 'not as if there were none: it would be written anew');
  rmSync(path, { recursive: true });
});

test('joining 2.2: who has asked in time waits for as long as it takes', () => {
  const port = open();
  const ask = (name: string) =>
    port.invite([{ name, publicKey: person(name).key, plan: {} }], BigInt(nowMs) + 1000n);
  const [number] = ask('one time');
  port.join(guest, requestOf('ann'));
  nowMs += 100 * 86_400_000;
  ask('another');
  assert.deepEqual([port.list()[0]?.number, port.refusalOf(guest)], [number, undefined]);
  port.settle(person('ann').key, () => true);
  nowMs += 100 * 86_400_000;
  ask('a third');
  const names = open().list();
  assert.deepEqual(
    names.map(({ name, state }) => `${name} ${state}`),
    ['one time joined', 'a third open'],
    'who has joined is not invited again by a list of members',
  );
});
