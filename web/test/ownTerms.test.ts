// A key in the browser keeps its trading preferences on the chain (energy-sources 2).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Terms } from '../../client/src/agent/terms.js';
import { readOnce, testGenesis } from '../../state/test/harness.js';
import { OwnTerms } from '../src/keys/ownTerms.js';

const markets = [{ id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30' } }];
const [market] = readOnce(testGenesis(['ann'], { markets })).markets;

async function listSent(profile: object, changes: Partial<Terms>): Promise<readonly unknown[]> {
  const terms = new OwnTerms({ market, known: { profile } as never });
  const sent: unknown[] = [];
  terms.change(changes);
  await terms.send(async (kind, body) =>
    sent.push([kind, body.preference ?? body.buyUpTo ?? null]),
  );
  return sent;
}

test('"only green" keeps buying where the chain can ensure it, and not before', async () => {
  assert.deepEqual(await listSent({ source: 'other' }, { onlyGreen: true }), [
    ['greenPreference', 'only'],
    ['limits', '300'],
  ]);
  assert.deepEqual(await listSent({ source: null }, { onlyGreen: true }), [['limits', null]]);
  const required = { source: 'other', greenPreference: 'only' };
  assert.deepEqual(await listSent(required, { onlyGreen: false }), [
    ['greenPreference', 'any'],
    ['limits', '300'],
  ]);
});

test('settlement 12: a browser sets limits in an auction only with residual sharing', () => {
  const change = (residualSharing: boolean): Terms => {
    const params = { feedIn: '0.08', retail: '0.30', residualSharing };
    const auctions = [{ id: 'spot', mechanism: 'uniform', params }];
    const [auction] = readOnce(testGenesis(['ann'], { markets: auctions })).markets;
    const terms = new OwnTerms({ market: auction, known: { profile: {} } as never });
    terms.change({ sellFrom: 140n });
    return terms.read();
  };
  assert.equal(change(true).sellFrom, 140n);
  assert.throws(() => change(false), { code: 'NOT_SUPPORTED' });
});
