// Under every released rules version and in both layouts, today's state machine makes the blocks
// that the releases made from the same transactions, and refuses the same ones.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { installFastCrypto } from '../../state/test/whole/fastCrypto.js';
import { findDifference, unpackHistories } from '../released/histories.js';
import { fileOf, releases } from '../released/stored.js';

installFastCrypto();
const stored = releases().flatMap((release) => {
  const file = fileOf(release, 'histories.json.br');
  const histories = existsSync(file) ? unpackHistories(readFileSync(file)) : [];
  return histories.map((history) => ({ release, history }));
});

test('the stored histories begin under every released version, and in both layouts', () => {
  const starts = stored.map(({ history }) => {
    const { format, layout = 'tree' } = history.genesis as { format: number; layout?: string };
    return `${format} ${layout}`;
  });
  const expected = ['1 tree', '2 tree', '3 tree', '4 tree', '5 tree', '6 sheets', '6 tree'];
  assert.deepEqual([...new Set(starts)].sort(), expected);
});

for (const { release, history } of stored)
  test(`history ${history.seed} of ${release} keeps its block hashes`, () => {
    assert.equal(findDifference(history), undefined);
  });
