// What a demo's home shows of the hours before the run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MemoryKeep } from '../../client/src/agent/keep.js';
import { MeterPast } from '../../client/src/agent/past.js';
import { sumDay } from '../../client/src/my/dayBook.js';
import { ProtocolError } from '../../core/src/errors.js';
import { FakeView } from '../../node/test/fakeView.js';
import { testGenesis } from '../../state/test/harness.js';
import { generateProfiles } from '../src/demo/generate.js';
import { Keepers } from '../src/demo/keepers.js';
import { cutProfiles, PROFILE_MS } from '../src/demo/profiles.js';

const [FROM, PERIODS] = [24, 4];

test('a demo that begins at noon shows roof and meter for the same hours', async () => {
  const day = generateProfiles({ seed: 1, homes: 2, days: 1 });
  const profiles = cutProfiles(day, { from: FROM, periods: PERIODS, periodMs: PROFILE_MS });
  const index = day.homes.findIndex(({ hasPv }) => hasPv);
  const whole = day.homes[index] ?? assert.fail('no roof');
  const past = new MeterPast(new MemoryKeep());
  let [importWh, exportWh] = [0n, 0n];
  for (let i = 0; i <= FROM + PERIODS; i++) {
    past.add({ endMs: day.startMs + i * PROFILE_MS, importWh, exportWh });
    importWh += whole.importWh[i] ?? 0n;
    exportWh += whole.exportWh[i] ?? 0n;
  }
  const { genesis } = new FakeView(testGenesis(['ann']));
  const endMs = profiles.startMs + PERIODS * PROFILE_MS;
  const registersAt = () => ({ importWh, exportWh });
  const home = { wallet: { name: 'ann' }, profile: profiles.homes[index], past, registersAt };
  const call = () => Promise.reject(new ProtocolError('RPC_UNREACHABLE', 'there is no node'));
  const keepers = new Keepers({
    genesis: { ...genesis, chainStartMs: BigInt(profiles.startMs) },
    profiles,
    market: genesis.markets[0],
    clock: { now: () => endMs, rate: 1 },
    homes: () => [home],
    pool: { reader: () => ({ call }) },
  } as never);
  const span = { from: BigInt(day.startMs), to: BigInt(endMs) };
  const { periods = [] } = (await keepers.of('ann')?.my_periods(span)) ?? {};
  const { madeWh, givenWh, usedWh } = sumDay(day.startMs, periods) ?? assert.fail('no periods');
  assert.ok(Number(givenWh.unsettled) > 0);
  assert.equal(Number(madeWh), Number(givenWh.unsettled) + Number(usedWh.roof));
});
