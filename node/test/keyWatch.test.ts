// consensus 8.3: what tells another process with the same key from an earlier life of this one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sha256, ZERO_HASH } from '../../core/src/hash.js';
import { utf8ToBytes } from '../../core/src/bytes.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { MemoryDevice } from './memoryDevice.js';
import { SETTLED_HEIGHTS, type Signed, TOLD_HEIGHTS } from '../src/signer/keyWatch.js';
import { createSigner, type Signer } from '../src/signer/signer.js';
import { SignState } from '../src/signer/signState.js';

const [A, B] = ['a block', 'another'].map((text) => sha256(utf8ToBytes(text)));
const NIL = new Uint8Array(0);

const at = (height: number, step: Signed['step'], blockHash = A ?? NIL, round = 0): Signed => ({
  ...{ height: BigInt(height), round, step, blockHash },
});

/** A folder whose process can be started again, and copied. */
class Folder {
  readonly signState = new MemoryDevice();
  readonly lock = new MemoryDevice();

  start(): Signer {
    const keyPair = nodeBackend().keyPair(new Uint8Array(32).fill(1));
    return createSigner({
      chainId: ZERO_HASH,
      keyPair,
      signStateDevice: this.signState,
      lockDevice: this.lock,
    });
  }
}

function sign(signer: Signer, ...all: readonly Signed[]): void {
  for (const one of all)
    signer.signVote(one, utf8ToBytes(`${one.height} ${one.round} ${one.step} ${one.blockHash}`));
}

const voted = (signer: Signer, from: number, to: number): void => {
  for (let h = from; h <= to; h++) sign(signer, at(h, 'prevote'), at(h, 'precommit'));
};

test('what this process or an earlier one of the folder signed is no reason to stop', () => {
  const folder = new Folder();
  const first = folder.start();
  first.found(0n);
  voted(first, 1, 5);
  sign(first, at(6, 'prevote', NIL));
  const second = folder.start();
  const old = [
    at(3, 'precommit'),
    at(5, 'prevote'),
    at(6, 'prevote', NIL),
    at(5, 'precommit', B, 9),
  ];
  for (const seen of old) assert.equal(second.watch.isForeign(seen), false);
  sign(second, at(6, 'precommit', NIL), at(7, 'prevote'));
  for (const seen of [...old, at(6, 'precommit', NIL), at(7, 'prevote')])
    assert.equal(second.watch.isForeign(seen), false);
  assert.equal(second.watch.tell(7n), 'none');
});

test('a vote that the folder has not signed, or not so, is of another process', () => {
  const folder = new Folder();
  const first = folder.start();
  first.found(0n);
  voted(first, 1, 5);
  const second = folder.start();
  for (const seen of [at(6, 'prevote'), at(5, 'precommit', A, 1), at(9, 'proposal')])
    assert.equal(second.watch.isForeign(seen), true);
  sign(second, at(6, 'prevote'), at(6, 'precommit', NIL), at(8, 'prevote'));
  for (const seen of [at(6, 'precommit'), at(7, 'prevote'), at(8, 'prevote', B)])
    assert.equal(second.watch.isForeign(seen), true, 'also below what it signed last');
});

test('with a lost sign-state nothing is concluded from what may have been signed before', () => {
  const signer = new Folder().start();
  assert.equal(signer.watch.isForeign(at(50, 'prevote')), false, 'nobody knows yet');
  signer.found(52n);
  assert.equal(signer.watch.isForeign(at(52, 'precommit')), false);
  assert.equal(signer.watch.isForeign(at(53, 'prevote')), true);
});

test('on a new chain, votes at height 1 may be those of a folder that was lost', () => {
  const folder = new Folder();
  folder.start().found(0n);
  const signer = folder.start();
  assert.equal(signer.watch.isForeign(at(1, 'prevote', A, 4)), false);
  assert.equal(signer.watch.isForeign(at(2, 'prevote')), true);
});

test('after the word of an operator the heights that were lost say nothing', () => {
  const folder = new Folder();
  new SignState(folder.signState).vouch(20n);
  const signer = folder.start();
  assert.equal(signer.watch.isForeign(at(21, 'prevote')), false);
  assert.equal(signer.watch.isForeign(at(23, 'prevote')), true);
});

test('of two the newer one stops: it sees what was signed before it began', () => {
  const folder = new Folder();
  const older = folder.start();
  older.found(0n);
  voted(older, 1, 2 * SETTLED_HEIGHTS);
  const newer = folder.start();
  voted(older, 2 * SETTLED_HEIGHTS + 1, 2 * SETTLED_HEIGHTS + 3);
  const seen = at(2 * SETTLED_HEIGHTS + 2, 'precommit');
  assert.equal(newer.watch.note(seen), true);
  assert.equal(newer.watch.tell(0n), 'newer');
  const strange = at(2 * SETTLED_HEIGHTS + 2, 'precommit', B);
  assert.equal(older.watch.isForeign(strange), true);
  assert.equal(older.watch.note(strange), false);
  assert.equal(older.watch.tell(strange.height + 1n), 'older');
  assert.equal(older.watch.tell(strange.height + TOLD_HEIGHTS + 1n), 'none', 'it fell silent');
});

test('own signatures that are no longer remembered are not taken for those of another', () => {
  const signer = new Folder().start();
  signer.found(0n);
  voted(signer, 1, 2000);
  for (const height of [1, 700, 1400, 2000])
    assert.equal(signer.watch.isForeign(at(height, 'precommit')), false);
  assert.equal(signer.watch.isForeign(at(1999, 'precommit', B)), true);
});
