// Separate processes of `busbar home` and `busbar grid run` trade in a `reputation` market
// (market-reputation 1.16). `npm run bench -- reputationDay` runs a whole day.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOUR_MS } from '../../core/src/time.js';
import { SharedClock } from '../support/sharedClock.js';
import { genesisOf } from './audit.js';
import { Phases } from './phases.js';
import { UnattendedMarket } from './unattended.js';

const clock = new SharedClock();

/** A new home would otherwise wait for its meter's first period. */
const forecast = (wh: number): Record<string, string> => ({
  'forecast.mjs': `export default () => ({ low: ${wh}, likely: ${wh}, high: ${wh} });`,
});

/** Whether both homes and the DSO have done their part in the period's present phase. */
async function isPhaseDone(market: UnattendedMarket, period: number): Promise<boolean> {
  const views = await Promise.all(
    market.homeAccounts.map((one) => market.fetchPeriod(period, one)),
  );
  return views.every(({ phase, phases, time, reputation }, home) => {
    const round = phases.find(({ name, end }) => name === phase && +time < +end)?.biddingRound;
    const seal = reputation?.seals.find(({ biddingRound }) => biddingRound === round);
    // The seller's quote of round 1 carries over.
    if (phase === 'declare') return seal !== undefined || (home === 0 && round !== '1');
    if (phase === 'reveal') return seal?.revealed !== false;
    return reputation?.contracts.every(({ state }) => state !== 'PROPOSED');
  });
}

test('quotes that miss in round 1 trade in round 2, with nobody typing', async (t) => {
  const market = new UnattendedMarket();
  t.after(() => market.close());
  // A buyer's first bid is nearly always below the most that it would pay: a tenth of the
  // tariffs' gap above the pool's price of 0.19. This seller insists on that price.
  const dear = { ...forecast(500), 'terms.json': '{ "sellFrom": "0.212" }' };
  const homes = [
    { roofKw: 8, files: dear },
    { roofKw: 0, files: forecast(-500) },
  ];
  await market.start({ homes, rate: 1, hour: 9 });
  const phases = new Phases(clock, genesisOf(market.dir), () => [market.client]);
  await phases.advanceTo(BigInt((market.firstPeriod + 1) * HOUR_MS));
  const period = market.firstPeriod + 2;
  const findContract = async () => (await market.fetchPeriod(period)).reputation?.contracts[0];
  await phases.advanceUntil(
    () => `an active contract\n${market.readLog(1)}${market.readLog(2)}`,
    async () => (await findContract())?.state === 'ACTIVE',
    () => isPhaseDone(market, period),
  );
  const { biddingRound, signed, energyWh } = (await findContract()) ?? assert.fail();
  assert.equal(biddingRound, '2');
  assert.deepEqual([signed, energyWh], [{ buyer: true, seller: true, grid: true }, '500']);
  assert.match(market.readLog(2), /in round 2, the home bids for 0\.5 kWh at 0\.2120 EUR/);
});
