// With the shipped forecast and the parameters of `busbar setup`, every market with bids or
// contracts pays its households. `npm run bench -- markets` measures the same on real data.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TRADING_MECHANISMS } from '../../core/src/mechanisms.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { sumSplits } from '../src/demo/energySplit.js';
import { generateProfiles } from '../src/demo/generate.js';
import { resample } from '../src/demo/profiles.js';
import { outcomeOf } from '../src/experiments/outcome.js';
import { trade } from '../src/experiments/trade.js';
import { periodMsOf } from '../src/network/genesis.js';

const SEED = 1;
/** Credit is judged once a day, so the homes also trade after a verdict. */
const DAYS = 2;
const street = generateProfiles({ seed: SEED, homes: 4, days: DAYS, daysBefore: 2 });

for (const mechanism of TRADING_MECHANISMS.filter((one) => !hasTrait(one, 'sharesByMeter')))
  test(`${mechanism}: 98 % of the possible gain, and no home loses or is suspended`, async () => {
    const { gain, suspended, periods, counts } = outcomeOf(
      await trade({
        market: { mechanism, preset: 'setup', retail: '0.30', feedIn: '0.08' },
        profiles: resample(street, periodMsOf(mechanism)),
        taste: { seed: SEED, error: 0 },
        forecast: ownForecast,
      }),
    );
    assert.ok((gain.percent ?? 0) >= 98, `${gain.percent} %`);
    assert.deepEqual({ worseOff: gain.worseOff, suspended }, { worseOff: 0, suspended: 0 });
    assert.equal(counts.refused.SUSPECT, undefined);
    // Sharing alone would pass too, so contracts must have been delivered as well.
    const { byContract, shared } = sumSplits(periods.map(({ split }) => split));
    assert.ok(byContract.boughtWh > 0n && shared.boughtWh > 0n);
    assert.deepEqual([byContract.soldWh, shared.soldWh], [byContract.boughtWh, shared.boughtWh]);
  });
