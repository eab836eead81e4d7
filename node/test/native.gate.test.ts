// The native module against libsodium and the pure code: with new keys and with known ones.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { bls12_381 } from '@noble/curves/bls12-381.js';
import * as fc from 'fast-check';
import { present } from '../../core/src/assert.js';
import { beaconKeyOf, installBls, verifyBeacon } from '../../core/src/beaconKey.js';
import { concatBytes, toHex, u32be } from '../../core/src/bytes.js';
import { sha256, sha256Spans } from '../../core/src/hash.js';
import { computeListRoots, listRoot } from '../../core/src/merkle.js';
import { gridCases, twelveCases } from '../../test/compliance/ed25519Cases.js';
import { assertProperty } from '../../test/property.js';
import {
  fastestBackend,
  moduleBackend,
  sodiumBackend,
  verdictsOf,
} from '../../platform/src/crypto/backend.js';
import { nativeBls } from '../src/crypto/bls.js';
import { nativeModule } from '../../platform/src/crypto/native.js';
import { nativeSha256 } from '../../platform/src/crypto/sha256.js';
import { packItems, type VerifyItem } from '../../platform/src/crypto/verifyJob.js';

/** Where CI has Rust, a module that does not build or load is a failure. */
const isExpected = process.env.CI === 'true' && spawnSync('cargo', ['-V']).status === 0;
const withModule = { skip: !isExpected && nativeModule() === undefined && 'no native module' };
const native = () => present(nativeModule(), 'the module loads');
const sodium = present(sodiumBackend(), 'libsodium');
const times = (count: number, item: VerifyItem): VerifyItem[] => new Array(count).fill(item);

/** By the module alone: no second library makes up for it. */
function verify(items: readonly VerifyItem[]): boolean[] {
  const verdicts = Buffer.alloc(items.length);
  native().verify(packItems(items), verdicts);
  return [...verdicts].map((verdict) => verdict === 1);
}

function signedBy(home: number): VerifyItem {
  const { publicKey, sign } = sodium.keyPair(sha256(u32be(home)));
  return { publicKey, message: u32be(home), signature: sign(u32be(home)) };
}

function flipped(bytes: Uint8Array, bit: number): Uint8Array {
  return bytes.map((byte, i) => (i === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
}

test('the verdicts of libsodium on the grid, with new and known keys', withModule, () => {
  const cases = [...twelveCases(), ...gridCases(900, 'tables')];
  const want = verdictsOf(sodium, cases);
  assert.deepEqual(verify(cases), want);
  const good = cases.filter((_, i) => want[i]);
  assert.ok(good.some(({ name }) => name === 'torsion in A'));
  assert.equal(native().knownKeys(), new Set(good.map(({ publicKey }) => toHex(publicKey))).size);
  assert.deepEqual(verify(cases), want);
});

test('with a known key, no flipped bit passes or harms its neighbours', withModule, () => {
  const item = signedBy(0);
  verify([item]);
  for (const part of ['signature', 'message', 'publicKey'] as const)
    for (let bit = 0; bit < item[part].length * 8; bit++) {
      const spoilt = { ...item, [part]: flipped(item[part], bit) };
      assert.deepEqual(verify([item, spoilt, item]), [true, false, true], `${part} ${bit}`);
    }
});

test('a key is remembered once, and not for a forgery', withModule, () => {
  const before = native().knownKeys();
  verify([{ ...signedBy(1), message: u32be(0) }]);
  assert.equal(native().knownKeys(), before);
  const homes = Array.from({ length: 2000 }, (_, i) => signedBy(i + 1));
  for (let turn = 0; turn < 2; turn++)
    assert.ok(verify([...times(2, signedBy(1)), ...homes]).every(Boolean));
  assert.equal(native().knownKeys(), before + homes.length);
});

test('a module that refuses good signatures does not part a node from others', withModule, () => {
  const mistaken = moduleBackend({ ...native(), verify: (_, verdicts) => void verdicts.fill(0) });
  const items = [signedBy(1), { ...signedBy(1), message: u32be(0) }];
  assert.deepEqual(verdictsOf(present(mistaken, 'a backend'), items), [true, false]);
});

test('roots of lists are those of the pure code', withModule, async () => {
  const rootOf = present(nativeSha256().listRoot, 'made by the module');
  const lists = fc.array(fc.uint8Array({ maxLength: 200 }), { maxLength: 130, size: 'max' });
  await assertProperty(
    fc.property(lists, (items) => assert.deepEqual(rootOf(items), listRoot(items))),
    { examples: [[[]], [[new Uint8Array(0)]]] },
  );
});

test('roots of many lists in one call are those of the pure code', withModule, async () => {
  const rootsOf = present(nativeSha256().listRoots, 'made by the module');
  const lists = fc.array(fc.array(fc.uint8Array({ maxLength: 200 })));
  await assertProperty(
    fc.property(lists, (all) => {
      const hashes = Uint8Array.from({ length: 32 * all.flat().length }, (_, i) => i % 251);
      for (const prefixes of [undefined, { hashes, length: 16 }])
        assert.equal(toHex(rootsOf(all, prefixes)), toHex(computeListRoots(all, prefixes)));
    }),
    { examples: [[[]], [[[], [new Uint8Array(0)]]], [[[new Uint8Array(1 << 20)], []]]] },
  );
});

test('hashes of spans in one call are those of the pure code', withModule, async () => {
  const spans = present(nativeSha256().spans, 'made by the module');
  await assertProperty(
    fc.property(fc.array(fc.uint8Array({ maxLength: 3 }), { minLength: 1 }), (rows) => {
      const bytes = concatBytes(Uint8Array.of(1), ...rows);
      let end = 1;
      const ends = Uint32Array.from(rows, ({ length }) => (end += length));
      const [ours, pure] = [new Uint8Array(32 * rows.length), new Uint8Array(32 * rows.length)];
      spans(bytes, ends, ours);
      sha256Spans(bytes, ends, pure);
      assert.deepEqual(ours, pure);
    }),
  );
  const out = new Uint8Array(64);
  for (const ends of [[3], [2, 1], [0, 1, 2]])
    assert.throws(() => spans(new Uint8Array(2), Uint32Array.from(ends), out), /do not fit/);
});

/** The point written in other ways, and points that are none or of another group. */
function* otherForms(point: Uint8Array): Generator<Uint8Array> {
  for (let bit = 0; bit < 16; bit++) yield flipped(point, bit);
  for (let flags = 0; flags < 8; flags++) yield point.map((_, i) => (i === 0 ? flags << 5 : 0));
  for (let shift = 0n; shift < point.length * 8; shift += 384n) {
    const beyond = BigInt(`0x${toHex(point)}`) + (bls12_381.fields.Fp.ORDER << shift);
    yield Buffer.from(beyond.toString(16), 'hex');
  }
}

test('values of heralds: the bytes and the verdicts of the pure code', withModule, () => {
  const results = () =>
    Array.from({ length: 5 }, (_, i) => {
      const [{ publicKey, sign }, message] = [beaconKeyOf(sha256(u32be(i))), u32be(i)];
      const value = sign(message);
      const [keys, values] = [[...otherForms(publicKey)], [...otherForms(value)]];
      const wrong = [
        verifyBeacon(publicKey, u32be(i + 1), value),
        ...values.map((other) => verifyBeacon(publicKey, message, other)),
        ...keys.map((other) => verifyBeacon(other, message, value)),
        // Infinity on both sides solves the equation.
        verifyBeacon(keys[22] as Uint8Array, message, values[22] as Uint8Array),
      ];
      assert.ok(verifyBeacon(publicKey, message, value));
      assert.equal(wrong.indexOf(true), -1);
      return toHex(value);
    });
  const pure = results();
  installBls(present(nativeBls(), 'of the module'));
  assert.deepEqual(results(), pure);
});

test('arguments that do not fit are an error, not a crash', withModule, () => {
  const out = new Uint8Array(32);
  assert.throws(() => native().verify(new Uint8Array(99), out), /do not fit/);
  assert.throws(() => native().verify(new Uint8Array(100), new Uint8Array(0)), /do not fit/);
  assert.throws(() => native().listRoot(u32be(0xffff_ffff), out), /do not fit/);
  assert.throws(() => native().listRoots?.(u32be(0xffff_ffff), out), /do not fit/);
  assert.throws(() => native().sha256(out, new Uint8Array(31)), /do not fit/);
});

test('BUSBAR_NATIVE=off leaves the work to libsodium', () => {
  process.env.BUSBAR_NATIVE = 'off';
  assert.equal(fastestBackend().name, 'sodium');
  assert.equal(nativeSha256().listRoot, undefined);
  delete process.env.BUSBAR_NATIVE;
});
