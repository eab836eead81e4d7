// meter_readings and meter_gaps follow a meter through all markets that it has been in.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WattHour } from '../../../core/src/amount.js';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { createMarket, MINUTE, toMs } from '../../../state/test/movingStreet.js';
import { readingOf } from '../../../state/test/trade.js';
import { strayCorrection } from '../../../state/src/tx/offered.js';
import { asksOf } from './asks.js';

test('periods and gaps are reported for each market that the meter was in', () => {
  const markets = [createMarket('spot', 5), createMarket('seven', 7), createMarket('quarter', 15)];
  const view = new FakeView(testGenesis(['ann'], { markets }));
  const { test: chain } = view;
  const enrol = (market: string) => chain.tx(person('ann'), 'enrol', { market, node: '' });
  const sent = new Map([
    [6, () => enrol('seven')],
    [16, () => enrol('quarter')],
    [45, () => readingOf(chain, 'ann', { end: toMs(45), imp: 450n, exp: 0n })],
  ]);
  for (let minute = 1; minute <= 47; minute += 0.5) {
    const draft = sent.get(minute);
    view.block(toMs(minute), draft === undefined ? [] : [draft()]);
  }
  const account = chain.id(person('ann'));
  const asks = asksOf(view);
  const { periods } = asks.meter_readings({ meter: printAccount(account) });
  assert.deepEqual(
    periods.map(({ market, endMs, importWh }) => `${market} ${endMs / MINUTE}: ${importWh}`),
    ['spot 5: 50', 'spot 10: 50', 'seven 21: 110', 'seven 28: 70', 'quarter 45: 170'],
  );
  const { gaps } = asks.meter_gaps({ account, cursor: undefined });
  assert.deepEqual(
    gaps.map(({ market, now }) => `${market}: ${now.importWh}`),
    ['spot: 100', 'seven: 180', 'quarter: 170'],
  );
  const correction = chain.tx(person('centre'), 'correct', {
    market: 'spot',
    meter: chain.id(person('ann meter')),
    endMs: toMs(5),
    reason: 'misread',
    importWh: 40n as WattHour,
    exportWh: 0n as WattHour,
  });
  assert.equal(strayCorrection(chain.world(), correction), undefined);
});
