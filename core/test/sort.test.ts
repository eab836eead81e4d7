import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compareBytes, u32be } from '../src/bytes.js';
import { sha256 } from '../src/hash.js';
import { rankBytes, sortByRank } from '../src/sort.js';

test('sorting by rank gives the order of a stable sort, also among equal ranks', () => {
  for (const length of [0, 1, 255, 256, 3000]) {
    // Few different bytes and lengths, so that ranks and whole keys repeat.
    const items = Array.from({ length }, (_, place) => {
      const key = sha256(u32be(place)).slice(0, place % 6);
      return { place, key: key.map((byte) => (byte % 3) * 127) };
    });
    const compare = (a: { key: Uint8Array }, b: { key: Uint8Array }) => compareBytes(a.key, b.key);
    const sorted = sortByRank(items, ({ key }) => rankBytes(key) * 256 + 255, compare);
    assert.deepEqual(sorted, [...items].sort(compare));
  }
});
