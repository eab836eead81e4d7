// How much a home offers by its credit: what it will as often have as not while that is full, only
// what is sure once missing energy has cost some of it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testGenesis } from '../../state/test/harness.js';
import type { Guess } from '../src/agent/forecast.js';
import { ownStrategy, type Strategy } from '../src/agent/strategy.js';
import { Village } from './village.js';

const offered = (guess: Guess, credit: number | undefined): number => {
  const at = { mechanism: 'uniform' as const, startMs: 0, periodMs: 900_000, luck: 0.5 };
  const wish = ownStrategy({ ...at, guess, credit, feedIn: 0.08, retail: 0.3, tick: 0.001 });
  return wish === undefined ? 0 : wish.energyWh * (wish.side === 'sell' ? 1 : -1);
};

test('the more credit a home has lost, the less it promises, on both sides', () => {
  // An oven that is on now and then: the average is far from what is usual.
  const buyer = { low: -400, likely: -120, middle: -100, high: -80 };
  const seller = { low: 50, likely: 180, middle: 200, high: 240 };
  assert.equal(offered(buyer, undefined), -120, 'the average where there is no credit to lose');
  for (const guess of [buyer, seller]) {
    const by = [100, 97, 92, 85, 61].map((credit) => Math.abs(offered(guess, credit)));
    assert.deepEqual(
      by,
      [...by].sort((a, b) => b - a),
    );
    assert.equal(by.at(-1), Math.min(Math.abs(guess.low), Math.abs(guess.high)));
  }
  assert.ok(offered(buyer, 100) > -110, 'it would miss the average most of the time');
  assert.equal(offered({ low: -50, likely: 10, middle: 10, high: 60 }, 80), 0, 'nothing is sure');
});

test('a strategy is told the credit wherever missing energy costs some', async () => {
  const creditIn = async (mechanism: string, params: object) => {
    let told: number | undefined | 'nothing' = 'nothing';
    const strategy: Strategy = ({ credit }) => {
      told = credit;
      return undefined;
    };
    const account = () => ({ available: 0n, pMaxImportW: 1n, pMaxExportW: 1n, credit: 90 });
    const markets = [
      { id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.3', ...params } },
    ];
    const villager = { name: 'ann', netWh: 100, change: { strategy, account } };
    await new Village({ genesis: testGenesis(['ann'], { markets }) }, [villager]).step(1000);
    return told;
  };
  assert.equal(await creditIn('uniform', {}), 90);
  assert.equal(await creditIn('call', {}), undefined);
  assert.equal(await creditIn('call', { creditOnly: true }), 90);
});
