// Whether a header continues an older one (light-clients 3.9).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeHeader, headerHash } from '../../core/src/header.js';
import { inclusionPath, listRoot } from '../../core/src/merkle.js';
import { hashOf, headerWith } from '../../core/test/samples.js';
import { verifyDescent } from '../src/history.js';

const COUNT = 21;
const headers: Uint8Array[] = [];
const hashes: Uint8Array[] = [];
for (let height = 1n; height <= COUNT; height++) {
  const bytes = encodeHeader(headerWith({ height, historyRoot: listRoot(hashes) }));
  headers.push(bytes);
  hashes.push(headerHash(bytes));
}

function verify(height: number, history: readonly Uint8Array[], pathOf = history) {
  const header = headers[height - 1] ?? assert.fail();
  return verifyDescent(
    { height: BigInt(height), hash: headerHash(header) },
    { height: BigInt(history.length + 1), historyRoot: listRoot(history) },
    { header, path: inclusionPath(pathOf, height - 1) },
  );
}

test('light-clients 3.9: every header continues each one before it', () => {
  for (let count = 1; count <= COUNT; count++)
    for (let height = 1; height <= count; height++)
      assert.equal(verify(height, hashes.slice(0, count)), 'continued');
});

test('a history that keeps the trusted header, but replaces an older one, is a fork', () => {
  for (let height = 2; height <= COUNT; height++)
    for (let index = 0; index < height - 1; index++) {
      const other = hashes.with(index, hashOf('other'));
      assert.equal(verify(height, other), 'forked');
      assert.equal(verify(height, other, hashes), 'invalid');
    }
});
