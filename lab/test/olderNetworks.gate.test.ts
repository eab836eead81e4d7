// `busbar dev --rules` makes a valid genesis file for each market that an older version has.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { CHAIN_MECHANISMS } from '../../core/src/markets.js';
import { NEWEST_VERSION, supports, VERSIONS } from '../../core/src/rules.js';
import { findNetwork, type LocalOptions, makeNetwork } from '../src/network/local.js';

const parent = mkdtempSync(join(tmpdir(), 'busbar-older-'));
after(() => rmSync(parent, { recursive: true, force: true }));

const FRESH = {
  names: ['home-1', 'home-2'],
  green: () => true,
  retail: '0.30',
  feedIn: '0.08',
  currency: 'EUR',
  rate: 1,
  wallStartMs: 0,
  chainStartMs: 0,
};

for (const rules of VERSIONS.slice(0, -1))
  test(`a local network can begin under version ${rules}`, async () => {
    for (const market of CHAIN_MECHANISMS) {
      const dir = join(parent, `${market}-${rules}`);
      const wanted: LocalOptions = { kind: 'dev', market, rules, rate: 1, validators: 1, homes: 2 };
      if (!supports(rules, market)) {
        await assert.rejects(makeNetwork(dir, wanted, FRESH), /requires format/);
        continue;
      }
      assert.equal((await makeNetwork(dir, wanted, FRESH)).genesis.format, rules);
      assert.throws(() => findNetwork(dir, { ...wanted, rules: NEWEST_VERSION }), {
        code: 'CONFIG',
      });
    }
  });

test('a demo has the layout sheets, a dev network on request, and neither changes it', async () => {
  const usual = { market: 'call', rate: 1, validators: 1, homes: 2 };
  for (const [kind, stateLayout, expected] of [
    ['demo', undefined, 'sheets'],
    ['dev', undefined, undefined],
    ['dev', 'sheets', 'sheets'],
  ] as const) {
    const dir = join(parent, `${kind}-${stateLayout}`);
    const { genesis } = await makeNetwork(dir, { ...usual, kind, stateLayout }, FRESH);
    assert.equal(genesis.layout, expected);
    assert.ok(findNetwork(dir, { ...usual, kind }));
    const other = { ...usual, kind, stateLayout: expected ? 'tree' : 'sheets' } as const;
    assert.throws(() => findNetwork(dir, other), /created with layout/);
  }
});
