// Under rules versions 1 to 5, today's state machine makes the blocks that release 0.6.0 made from
// the same transactions, and refuses the same ones.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { installFastCrypto } from '../../state/test/whole/fastCrypto.js';
import { findDifference, unpackHistories } from '../released/histories.js';

installFastCrypto();
const histories = unpackHistories(readFileSync('test/released/fbb737e/histories.json.br'));

test('the stored histories begin under every released version', () => {
  const formats = new Set(histories.map(({ genesis }) => (genesis as { format: number }).format));
  assert.deepEqual([...formats].sort(), [1, 2, 3, 4, 5]);
});

for (const history of histories)
  test(`history ${history.seed} of fbb737e keeps its ${history.hashes.length} block hashes`, () => {
    assert.equal(findDifference(history), undefined);
  });
