// consensus 6.1a: the lock is the record of its precommit, whatever a power cut does to the entry.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { u32be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import { NIL, PRECOMMIT, PREVOTE, voteBytes } from '../../core/src/vote.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { MemoryDevice } from './memoryDevice.js';
import { createSigner, type Signer, type SignPlace } from '../src/signer/signer.js';
import { SignState } from '../src/signer/signState.js';

const keyPair = nodeBackend().keyPair(new Uint8Array(32).fill(1));
const [chainId, blockHash] = [sha256(u32be(1)), sha256(u32be(2))];

/** Two files on one disk, whose power goes at a sync and spoils every write that waits for one. */
class TearingDisk {
  syncs = 0;
  cutAt = Number.POSITIVE_INFINITY;
  readonly #waiting = new Map<MemoryDevice, number[]>();
  readonly signStateDevice = this.#device();
  readonly lockDevice = this.#device();

  #device(): MemoryDevice {
    const device = new MemoryDevice();
    const [write, sync] = [device.write.bind(device), device.sync.bind(device)];
    device.write = (at, bytes) => {
      this.#waiting.set(device, [...(this.#waiting.get(device) ?? []), at]);
      write(at, bytes);
    };
    device.sync = () => {
      if (++this.syncs === this.cutAt) device.failNext = 'sync';
      sync();
      this.#waiting.delete(device);
    };
    return device;
  }

  tear(): void {
    for (const [device, places] of this.#waiting)
      for (const at of new Set(places)) device.rot(at + 20);
  }

  open(): Signer {
    const { signStateDevice, lockDevice } = this;
    return createSigner({ keyPair, chainId, signStateDevice, lockDevice });
  }
}

const vote = (signer: Signer, place: SignPlace): Uint8Array =>
  signer.signVote(
    place,
    voteBytes(chainId, { ...place, step: place.step === 'prevote' ? PREVOTE : PRECOMMIT }),
  );
const lock = (signer: Signer, height: bigint, round: number): void =>
  signer.writeLock({ height, round, blockHash, blockBytes: NIL, proofBytes: NIL });

/** `sent` gets each vote whose signature has left. */
function play(signer: Signer, rounds: readonly [bigint, number][], sent: SignPlace[] = []): void {
  for (const [height, round] of rounds)
    for (const step of ['prevote', 'precommit'] as const) {
      if (step === 'precommit') lock(signer, height, round);
      vote(signer, { height, round, step, blockHash });
      sent.push({ height, round, step, blockHash });
    }
}

function founded() {
  const disk = new TearingDisk();
  const signer = disk.open();
  signer.found(0n);
  disk.syncs = 0;
  return { disk, signer };
}

test('the votes of a block take two syncs', () => {
  const { disk, signer } = founded();
  play(
    signer,
    [1n, 2n, 3n].map((height) => [height, 0]),
  );
  assert.equal(disk.syncs, 6);
  // As a program of an earlier release reads it, after a kill.
  assert.deepEqual(new SignState(disk.signStateDevice).recent, signer.recent);
});

test('the power goes at each sync: the last vote can be repeated, and none contradicted', () => {
  for (let cutAt = 1; cutAt <= 12; cutAt++) {
    const { disk, signer } = founded();
    const sent: SignPlace[] = [];
    disk.cutAt = cutAt;
    const rounds: [bigint, number][] = [
      [1n, 0],
      [2n, 0],
      [2n, 1],
      [2n, 2],
      [3n, 0],
    ];
    assert.throws(() => play(signer, rounds, sent), { code: 'STORE_WRITE' });
    disk.tear();
    const again = disk.open();
    assert.equal(again.stateAt(0n), 'good', `cut ${cutAt}`);
    for (const place of sent)
      assert.throws(() => vote(again, { ...place, blockHash: NIL }), { code: 'DOUBLE_SIGN' });
    for (const place of sent.slice(-1)) vote(again, place);
  }
});

test('an earlier release, killed after its lock, went on with nil: that precommit stands', () => {
  const { disk, signer } = founded();
  const place = { height: 1n, round: 0, blockHash };
  vote(signer, { ...place, step: 'prevote' });
  lock(signer, 1n, 0);
  vote(signer, { ...place, step: 'precommit', blockHash: NIL });
  disk.tear();
  assert.throws(() => vote(disk.open(), { ...place, step: 'precommit' }), { code: 'DOUBLE_SIGN' });
});

test('a lock does not stand in for a sign-state that is gone', () => {
  const { disk, signer } = founded();
  play(signer, [[1n, 0]]);
  const files = { signStateDevice: new MemoryDevice(), lockDevice: disk.lockDevice };
  assert.equal(createSigner({ keyPair, chainId, ...files }).stateAt(0n), 'missing');
});
