// The page reads canonical bytes as nodes do: the small reader gives what msgpackr gives.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { Unpackr as Full } from 'msgpackr';
import { encodeWire, type Wire } from '../../core/src/codec/codec.js';
import { assertProperty } from '../../test/property.js';
import { Unpackr } from '../src/belief/unpack.js';

const scalar: fc.Arbitrary<Wire> = fc.oneof(
  fc.integer({ min: -0x8000_0000, max: 0xffff_ffff }),
  fc.constantFrom(0, 127, 128, 255, 256, 65_535, 65_536, -1, -32, -33, -128, -129, -32_769),
  fc.bigInt({ min: -(1n << 63n), max: (1n << 64n) - 1n }),
  fc.constantFrom(true, false, null),
  fc.uint8Array({ maxLength: 300, size: 'max' }),
  fc.string({ unit: 'binary-ascii', maxLength: 300, size: 'max' }),
);
const wire = fc.letrec<{ node: Wire }>((tie) => ({
  node: fc.oneof({ maxDepth: 4 }, scalar, fc.array(tie('node'), { maxLength: 20, size: 'max' })),
})).node;

const full = new Full({ useRecords: false, int64AsType: 'bigint', copyBuffers: true });

test('whatever can be written is read as nodes read it', async () => {
  const [copying, viewing] = [new Unpackr({ copyBuffers: true }), new Unpackr({})];
  const long = [new Uint8Array(70_000).fill(7), Array.from({ length: 70_000 }, () => null)];
  await assertProperty(
    fc.property(wire, (value) => {
      const bytes = encodeWire(value);
      const known = full.unpack(bytes);
      assert.deepEqual(copying.unpack(bytes), known);
      assert.deepEqual(viewing.unpack(bytes), known);
    }),
    { numRuns: 500, examples: [[long]] },
  );
});

test('what is copied keeps its value when the memory that it was read from is used again', () => {
  const bytes = encodeWire([Uint8Array.of(1, 2, 3)]);
  const [copied, seen] = [{ copyBuffers: true }, {}].map((how) => new Unpackr(how).unpack(bytes));
  bytes.fill(9);
  assert.deepEqual(copied, [Uint8Array.of(1, 2, 3)]);
  assert.deepEqual(seen, [Uint8Array.of(9, 9, 9)]);
});
