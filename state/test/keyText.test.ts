// The text of a key is built from memos that all worlds of a process share.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyText } from '../../core/src/bytes.js';
import { POSITIONS, REGISTERS } from '../src/schema.js';
import type { AnyTable } from '../src/table.js';

const [ann, bob] = [1, 2].map((byte) => new Uint8Array(20).fill(byte));
const position = { market: 'spot', period: 5n, account: ann };
const CASES = [
  [REGISTERS, { meter: ann, endMs: 5n }, { meter: bob }, { endMs: 2n ** 64n }],
  [POSITIONS, position, { market: 'other' }, { period: -1n }],
] as unknown as [AnyTable, object, object, object][];

test('a key that is out of range does not change the text of the next key', () => {
  for (const [table, first, other, outOfRange] of CASES) {
    table.keyText(first);
    const next = { ...first, ...other };
    assert.throws(() => table.keyText({ ...next, ...outOfRange }));
    assert.equal(table.keyText(next), keyText(table.keyBytes(next)), table.name);
  }
});
