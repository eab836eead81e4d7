// Two programs of homes in a bilateral market: they find each other, sign, and have a contract that
// is delivered, without anybody's doing. They want green energy alone, and the seller is green.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { printAccount } from '../../core/src/ids.js';
import { LISTINGS } from '../../state/src/markets/bilateral/tables.js';
import { TRADES } from '../../state/src/schema.js';
import { person } from '../../state/test/harness.js';
import { homePaths } from '../src/folder/paths.js';
import { changeTerms } from '../src/folder/terms.js';
import { Community } from './community.js';

test('market-bilateral L2: two homes agree on a contract over real links', async (t) => {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [{ id: 'spot', mechanism: 'bilateral', params }];
  const community = await Community.open({
    ...{ homes: ['ann', 'bob'], rate: 'step', change: { markets } },
    hasRealIo: true,
    nodes: { v1: undefined, v2: undefined },
  });
  t.after(() => community.close());
  const { view } = community;
  /** The committee is one validator, and lets everything pass. */
  const review = async (): Promise<void> => {
    for (const { key, value } of view.world().entries(LISTINGS)) {
      if (value.state !== 'LISTED' || value.ballots.length > 0) continue;
      const { market, period } = value;
      const ballot = { market, period, phase: 'A' as const, bits: 1, readings: undefined };
      const tx = view.test.tx(person('v1'), 'ballot', { ...ballot, contract: key.id });
      await view.submitTx(tx.bytes);
    }
  };
  const start = async (name: string, wh: number) => {
    const made = wh > 0 ? { uses: 0, makes: wh / 1000 } : { uses: -wh / 1000, makes: 0 };
    const dir = community.folder(name, made);
    // A home that has counted for an hour cannot tell yet what it needs three periods on.
    const told = `export default () => ({ low: ${wh}, likely: ${wh}, high: ${wh} });`;
    writeFileSync(homePaths(dir).forecast, told);
    changeTerms(dir, { onlyGreen: true });
    return community.start(dir);
  };
  const ann = await start('ann', 500);
  const bob = await start('bob', -400);
  const trade = await community.advanceUntil('a contract', async () => {
    await review();
    return view.world().entries(TRADES)[0]?.value;
  });
  assert.deepEqual(
    [printAccount(trade.seller), printAccount(trade.buyer)],
    [ann.account, bob.account],
  );
});
