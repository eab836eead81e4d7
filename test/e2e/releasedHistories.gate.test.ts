// Under every released rules version and in both layouts, today's state machine makes the blocks
// that the releases made from the same transactions, and refuses the same ones.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { installBls } from '../../core/src/beaconKey.js';
import { supports, VERSIONS } from '../../core/src/rules.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { nativeBls } from '../../node/src/crypto/bls.js';
import { findDifference, unpackHistories } from '../released/histories.js';
import { fileOf, releases } from '../released/stored.js';

openCrypto(() => undefined);
installBls(nativeBls());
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
  const expected = VERSIONS.slice(0, -1).flatMap((version) => [
    ...(supports(version, 'hasSheets') ? [`${version} sheets`] : []),
    `${version} tree`,
  ]);
  assert.deepEqual([...new Set(starts)].sort(), expected);
});

for (const { release, history } of stored)
  test(`history ${history.seed} of ${release} keeps its block hashes`, () => {
    assert.equal(findDifference(history), undefined);
  });
