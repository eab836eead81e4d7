// `busbar token` never hands out a token that can do more than read.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { createTokensText, provideReadToken, readTokens } from '../src/query/tokens.js';

test('a file of an earlier release gains one token that only reads, and keeps the others', () => {
  const path = join(createTempFolder('tokens'), 'tokens.json');
  const before = [
    { token: 'a'.repeat(48), scopes: ['read', 'trade', 'operate'] },
    { token: 'b'.repeat(48), scopes: ['read'], accounts: ['bb1home'] },
  ];
  writeFileSync(path, JSON.stringify(before));
  const { token, isNew } = provideReadToken(path);
  assert.ok(isNew);
  assert.deepEqual(readTokens(path), [...before, { token, scopes: ['read'] }]);
  assert.deepEqual(provideReadToken(path), { token, isNew: false });
  writeFileSync(path, createTokensText());
  assert.equal(provideReadToken(path).isNew, false, 'a new node needs no restart');
});
