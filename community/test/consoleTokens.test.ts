// Decision 0018: of all who use the console, only an operator has the token that is never limited.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { drawOwnTokens } from '../../node/src/query/ownTokens.js';
import { readTokens } from '../../node/src/query/tokens.js';
import { createOperatorContext, openConsoleOffice } from '../src/console/server/perform.js';

test("members and scripts do not get the operator's token, and no file grants its like", (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-tokens-'));
  const [config, file] = [join(dir, 'node.toml'), join(dir, 'tokens.json')];
  writeFileSync(
    config,
    'name = "centre"\nrole = "centre"\ngenesis = "genesis.json"\ndataDir = "data"\n',
  );
  const tokens = drawOwnTokens();
  const office = openConsoleOffice({ config, seed: new Uint8Array(32).fill(1), tokens });
  t.after(() => {
    office.register.close();
    rmSync(dir, { recursive: true });
  });
  const findToken = (isScript: boolean): string =>
    createOperatorContext(office, { operator: 'treasurer', isScript }).client.endpoint.token;
  assert.deepEqual(
    [office.client.endpoint.token, findToken(true), findToken(false)],
    [tokens.guests, tokens.guests, tokens.operator],
  );
  writeFileSync(file, JSON.stringify([{ token: tokens.guests, scopes: [], isExempt: true }]));
  assert.throws(() => readTokens(file), { code: 'CONFIG', message: /isExempt/ });
});
