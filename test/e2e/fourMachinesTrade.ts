// Takes the community of fourMachines.ts through its periods by moving the shared clock.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PeriodIndex } from '../../core/src/amount.js';
import { periodTimes, windowOf } from '../../state/src/boundary/timing.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import type { SharedClock } from '../support/sharedClock.js';
import type { FourMachines, Host } from './fourMachines.js';
import { Phases } from './phases.js';

/** Moves the clock from boundary to boundary, and waits for the `running` nodes. */
export function createStepper(
  community: FourMachines,
  clock: SharedClock,
  running: readonly Host[],
) {
  const { dir, client } = running[0] ?? assert.fail();
  const genesis = readGenesis(JSON.parse(readFileSync(join(dir, 'genesis.json'), 'utf8')));
  const market = genesis.markets[0] ?? assert.fail();
  const phases = new Phases(clock, genesis, () => running.map((host) => host.client));
  // The homes bid in every period, and one that misses a reveal sits out the next periods.
  const step = async (limitMs?: bigint): Promise<void> => {
    const period = (phases.nowMs / market.periodMs + 1n) as PeriodIndex;
    const { startMs, endMs } = windowOf(market, period, 'reveal') ?? assert.fail();
    if (phases.nowMs >= startMs + (endMs - startMs) / 4n && phases.nowMs < endMs)
      for (const { account } of community.homes) {
        const query = { account, market: market.id, period: String(period) };
        await community.waitUntil(
          `the reveal of ${account} for period ${period}`,
          async () => (await client.call('market_period', query)).order?.state !== 'sealed',
        );
      }
    await phases.step(limitMs);
  };
  const advanceTo = async (timeMs: bigint): Promise<void> => {
    do await step(timeMs);
    while (phases.nowMs < timeMs);
  };
  return { client, market, nowMs: phases.nowMs, step, advanceTo };
}

/**
 * Takes one period from bids to settlement. The clock jumps to each phase, and leaves it once both
 * homes have done their part; they get less real time for that than the phase has.
 */
export async function tradeOnce(
  community: FourMachines,
  clock: SharedClock,
  running: readonly Host[],
): Promise<void> {
  const { client, market, nowMs, advanceTo } = createStepper(community, clock, running);
  const period = (nowMs / market.periodMs + 2n) as PeriodIndex;
  const times = periodTimes(market, period);
  const reveal = windowOf(market, period, 'reveal') ?? assert.fail();
  const expectFromBoth = async (what: string, holds: (account: string) => Promise<boolean>) => {
    for (const { account } of community.homes)
      await community.waitUntil(`${what} of ${account} for period ${period}`, () => holds(account));
  };
  const readOrder = async (account: string) => {
    const query = { account, market: market.id, period: String(period) };
    return (await client.call('market_period', query)).order;
  };
  const readMeter = (meter: string, endMs: bigint = times.deliveryEnd) => {
    const [from, to] = [String(endMs), String(endMs + 1n)];
    return client.call('meter_readings', { meter, from, to });
  };
  await advanceTo((times.opens + reveal.startMs) / 2n);
  await expectFromBoth('a sealed bid', async (one) => (await readOrder(one))?.state === 'sealed');
  // Waiting starts at `markReveal` and `markReading`: a jump past either would make it late.
  await advanceTo(reveal.startMs + (reveal.endMs - reveal.startMs) / 4n);
  await expectFromBoth('a reveal', async (one) => (await readOrder(one))?.state === 'revealed');
  await advanceTo(times.deliveryStart);
  for (const { account } of community.homes)
    assert.ok(Number((await readOrder(account))?.tradedWh) > 0, 'the homes have traded');
  await advanceTo(times.markReading - market.periodMs);
  await expectFromBoth(
    'a reading at the start',
    async (one) => (await readMeter(one, times.deliveryStart)).readings.length > 0,
  );
  await advanceTo(times.markReading);
  await expectFromBoth('a reading', async (one) => (await readMeter(one)).readings.length > 0);
  await advanceTo(times.settle);
  await expectFromBoth(
    'a settlement by the meter',
    async (one) => (await readMeter(one)).periods[0]?.quality === 'metered',
  );
}
