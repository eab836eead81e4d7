// `busbar token` hands out a token that opens the metrics, and nothing else.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { METHODS } from '../../rpc/src/methods/table.js';
import { fixture, headersOf } from '../../rpc/test/server/fixture.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { createTokensText, provideMetricsToken, readTokens } from '../src/query/tokens.js';

test('a file of an earlier release gains one token for the metrics, and keeps the others', () => {
  const path = join(createTempFolder('tokens'), 'tokens.json');
  const before = [
    { token: 'a'.repeat(48), scopes: ['read', 'trade', 'operate'] },
    { token: 'b'.repeat(48), scopes: ['read'], accounts: ['bb1home'] },
    { token: 'c'.repeat(48), scopes: ['read'] },
  ];
  writeFileSync(path, JSON.stringify(before));
  const { token, isNew } = provideMetricsToken(path);
  assert.ok(isNew);
  assert.deepEqual(readTokens(path), [...before, { token, scopes: ['metrics'] }]);
  assert.deepEqual(provideMetricsToken(path), { token, isNew: false });
});

test("a new node's token for the metrics calls no method", async (t) => {
  const path = join(createTempFolder('tokens'), 'tokens.json');
  writeFileSync(path, createTokensText());
  const { token, isNew } = provideMetricsToken(path);
  assert.equal(isNew, false, 'a new node needs no restart');
  const { server, ask } = await fixture({ tokens: readTokens(path) });
  t.after(() => server.close());
  const metrics = await server.app.inject({ url: '/metrics', headers: headersOf(token) });
  assert.equal(metrics.statusCode, 200);
  for (const name of Object.keys(METHODS))
    assert.match((await ask(name, {}, token)).error?.message ?? '', /lacks the scope/, name);
});
