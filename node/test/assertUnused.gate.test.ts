// consensus 8.4: a chain of two or three validators stands still with one lost sign-state. `why`
// names the way out, the operator's word lets the node vote again, and health keeps saying so.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { type ErrorCode, ProtocolError } from '../../core/src/errors.js';
import { type Hash, ZERO_HASH } from '../../core/src/hash.js';
import type { PublicKey } from '../../core/src/ids.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { viewOf } from '../src/query/nodeView.js';
import type { NodeParts } from '../src/parts.js';
import { assertKeyUnused } from '../src/signer/assertUnused.js';
import { BlockCache } from '../src/engine/blocks.js';
import { Listener, resumeOf } from '../src/engine/listen.js';
import { MemoryDevice } from './memoryDevice.js';
import { SignState } from '../src/signer/signState.js';
import { createSigner, LOCK_FILE, openSigner, SIGN_STATE_FILE } from '../src/signer/signer.js';
import { person } from '../../state/test/harness.js';
import { Cluster, timers } from './cluster.js';

const lockedHash = new Uint8Array(32).fill(5) as Hash;

const refused = (code: ErrorCode) => (error: unknown) =>
  error instanceof ProtocolError && error.code === code;

const viewFor = (parts: NodeParts | undefined) => {
  assert.ok(parts);
  return viewOf(parts, { name: '', roles: [], version: '0', addressOf: () => '' });
};

for (const lost of ['', SIGN_STATE_FILE])
  test(`consensus 8.4: three validators, one without ${lost || 'its directory'}`, async () => {
    const cluster = new Cluster({ validators: 3 });
    const dir = join(cluster.dir, 'v1');
    try {
      await cluster.startAll();
      assert.ok(await cluster.reach(3n));
      await assert.rejects(assertKeyUnused(dir, 99n), refused('STORE_LOCKED'));
      await cluster.stop('v1');
      rmSync(join(dir, lost), { recursive: true });
      const view = viewFor(await cluster.start('v1'));
      const named = (): string | undefined =>
        /assert-unused --height (\d+)$/.exec(
          view.why().causes.find(({ code }) => code === 'SIGN_STATE')?.detail ?? '',
        )?.[1];
      assert.ok(await cluster.until(() => named() !== undefined));
      const tip = cluster.height('v2');
      assert.equal(named(), String(tip));
      await cluster.stop('v1');
      await assertKeyUnused(dir, tip);
      const again = viewFor(await cluster.start('v1'));
      assert.ok(await cluster.reach(tip + 3n));
      assert.deepEqual(again.degraded(), ['SIGN_STATE_ASSERTED']);
    } finally {
      await cluster.close();
    }
  });

test('consensus 8.4: on a word a key gives up the rounds that it may have signed', () => {
  const keyPair = nodeBackend().keyPair(new Uint8Array(32).fill(1));
  const signStateDevice = new MemoryDevice();
  new SignState(signStateDevice).vouch(7n);
  const signer = createSigner({
    chainId: ZERO_HASH,
    keyPair,
    signStateDevice,
    lockDevice: new MemoryDevice(),
  });
  const others = ['v1', 'v2', 'v3'].map((name) => person(name).key);
  const listener = new Listener({ timers, validators: () => others });
  const goesOn = () => resumeOf(signer, new BlockCache(), listener).signed;
  const given = { height: 8n, step: 'precommit', blockHash: new Uint8Array(0) };
  assert.deepEqual(goesOn(), [{ ...given, round: 1 }]);
  const rounds = [3, 4, 4_000_000_000];
  const tell = (i: number, height = 8n) =>
    listener.status(others[i] as PublicKey, { tipHeight: 7n, height, round: rounds[i] ?? 0 });
  tell(0);
  tell(1);
  tell(2, 9n);
  assert.deepEqual(goesOn(), [{ ...given, round: 5 }]);
  tell(2);
  assert.deepEqual(goesOn(), [{ ...given, round: 20 }], 'who lies does not send it away for good');
  signer.signVote({ ...given, round: 5, step: 'precommit' }, new Uint8Array(1));
  assert.deepEqual(goesOn(), [{ ...given, round: 5 }]);
});

test('consensus 8.4: on a word a node waits until it knows the rounds of others', async () => {
  const others = ['v1', 'v2', 'v3', 'v4'].map((name) => person(name).key);
  const [first, second] = others as [PublicKey, PublicKey];
  const atOnce = { after: (_: number, action: () => void) => (action(), () => undefined) };
  const listener = new Listener({ timers: atOnce, validators: () => others });
  let isOver = false;
  const end = listener.wait('rounds').then(() => {
    isOver = true;
  });
  // A pulse does not say where its node is.
  for (const key of others) listener.status(key, { tipHeight: 7n });
  listener.status(first, { tipHeight: 7n, height: 8n, round: 3 });
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(isOver, false);
  listener.status(second, { tipHeight: 7n, height: 8n, round: 2 });
  await end;
});

test('consensus 8.4: what an operator can assert', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-assert-'));
  const open = () => openSigner(dir, nodeBackend().keyPair(new Uint8Array(32).fill(1)), ZERO_HASH);
  const none = new Uint8Array(0);
  const place = (height: bigint, round = 0) =>
    ({ height, round, step: 'precommit', blockHash: none }) as const;
  try {
    // A height typed too high is taken back.
    await assertKeyUnused(dir, 1000n);
    await assertKeyUnused(dir, 7n);
    const first = open();
    assert.throws(() => first.signVote(place(7n), none), refused('DOUBLE_SIGN'));
    first.writeLock({ ...place(8n), proofBytes: none, blockBytes: none, blockHash: lockedHash });
    first.signVote(place(8n), none);
    first.close();
    await assert.rejects(assertKeyUnused(dir, 9n), refused('SIGN_STATE'));
    // The lock is lost, the signature is not: it is not given again.
    rmSync(join(dir, LOCK_FILE));
    await assertKeyUnused(dir, 7n);
    const second = open();
    assert.equal(second.stateAt(7n), 'good');
    assert.throws(() => second.signVote(place(8n), lockedHash), refused('DOUBLE_SIGN'));
    second.signVote(place(8n, 1), none);
    second.close();
  } finally {
    rmSync(dir, { recursive: true });
  }
});

test('consensus 3a.5: behind a hub that is no validator, its round counts', () => {
  const [hub, validator] = [person('centre').key, person('v1').key];
  const listener = new Listener({ timers, validators: () => [validator], isHub: () => true });
  listener.status(hub, { tipHeight: 7n, height: 8n, round: 3 });
  assert.equal(listener.unsignedAt(8n).round, 4);
});
