// Bidding with the shipped forecast and the market of `busbar setup`, through the file of
// `sim market`. `npm run bench -- markets` measures the same on real data.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { ownForecast } from '../../client/src/agent/forecast.js';
import { equip, parseDeviceChanges } from '../src/demo/equip.js';
import { generateProfiles } from '../src/demo/generate.js';
import { comparisonOf, type NamedOutcome } from '../src/experiments/comparison.js';
import { readExperiment } from '../src/experiments/experiment.js';
import { tradeRuns } from '../src/experiments/runs.js';
import { trade } from '../src/experiments/trade.js';
import { Working } from '../src/results/working.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-bidding-'));
after(() => rmSync(dir, { recursive: true }));

async function run(...runs: (readonly [market: string, settings: string])[]) {
  const file = join(dir, 'experiment.toml');
  const tables = runs.map(
    ([market, rest], i) =>
      `[[run]]\nname = "${i}"\npreset = "setup"\nmarket = "${market}"\n${rest}`,
  );
  writeFileSync(file, ['data.homes = 6', ...tables].join('\n'));
  const { outcomes } = await tradeRuns(await readExperiment(file), new Working());
  return outcomes as readonly [NamedOutcome, ...NamedOutcome[]];
}

const sumCosts = ({ homes }: NamedOutcome): bigint => sumOf(homes.map(({ cost }) => cost));

test('an auction sells energy that costs more than the sharing price', async () => {
  const generator = 'generators = 1\ndevices.generator.costPerKwh = "0.22"';
  const [metered, call] = await run(['metered', generator], ['call', generator]);
  assert.ok(call !== undefined);
  assert.ok(100n * sumCosts(call) < 97n * sumCosts(metered), `${sumCosts(call)}`);
  const owner = call.homes.findIndex(({ fuel }) => fuel > 0n);
  assert.ok((call.homes[owner]?.cost ?? 0n) < (metered.homes[owner]?.cost ?? 0n));
  assert.ok(call.peaks.withMarket.importW <= call.peaks.withoutMarket.importW);
});

test('a threefold bid loses on its first day, at full credit', async () => {
  const cheat = (home: string) => ['uniform', `cheat = { home = "${home}", factor = 3 }`] as const;
  const runs = await run(['uniform', ''], cheat('exporter'), cheat('importer'));
  for (const cheated of runs.slice(1)) {
    const findCost = ({ homes }: NamedOutcome) =>
      homes.find(({ name }) => name === cheated.cheat)?.cost ?? 0n;
    assert.ok(findCost(cheated) > findCost(runs[0]), cheated.cheat);
  }
  const { tables } = comparisonOf(runs, { title: '', notes: [] });
  assert.equal(tables.find(({ name }) => name === 'cheats')?.rows.length, 6);
});

test('lost reveals and outages cost little, unless bonds follow the connection', async () => {
  const faults = 'lostReveals = 0.02\noutages = 3';
  const [now, before] = await run(
    ['call', faults],
    ['call', `${faults}\nparams.bondByBid = false`],
  );
  assert.ok((now.gain.percent ?? 0) > 95, `${now.gain.percent}`);
  assert.equal(now.gain.worseOff, 0);
  assert.ok((before?.gain.percent ?? 0) < 0);
});

test('with foresight, cars and heat pumps make no new peak', async () => {
  const cars = 'cars = 3\ndevices.car = { pluggedFrom = "18:00", readyBy = "06:00", mostKw = 11 }';
  const known = 'forecast = "known"';
  for (const { peaks, name } of await run(
    ['metered', `${known}\n${cars}`],
    ['metered', `${known}\nheatPumps = 4`],
  ))
    assert.ok(peaks.withMarket.importW < peaks.withoutMarket.importW, name);
});

test('a battery keeps its charge for a night that it cannot forecast yet', async () => {
  const plain = generateProfiles({ seed: 1, homes: 4, days: 1 });
  const changes = parseDeviceChanges([['battery.sellToNeighbours', 'true']]);
  const { homes } = await trade({
    market: { mechanism: 'metered', preset: 'setup', retail: '0.30', feedIn: '0.08' },
    profiles: equip(plain, { batteries: 1, cars: 0 }, changes),
    taste: { seed: 1, error: 0 },
    forecast: ownForecast,
  });
  const night = homes.all.flatMap(({ devices }) => devices?.periods.slice(64, 92) ?? []);
  assert.equal(night.length, 28);
  assert.equal(sumOf(night.map(({ importWh }) => importWh)), 0n);
});

test('a wrong cheat, device or term is named before any run', async () => {
  for (const [settings, message] of [
    ['cheat = { home = "H99", factor = 3 }', /no home H99/],
    ['cheat = { home = "H01" }', /factor or withholds/],
    ['batteries = 1\ndevices.battery.size = 3', /devices\.battery.*size/],
    ['devices.generator.mostKw = 3', /devices\.generator: no home has one/],
    ['generators = 1\ndevices.generator.costPerKwh = "low"', /run 0: devices\.generator\.cost/],
    ['lostReveals = 0.1', /uniform has no reveals/],
    ['cheat = { home = "H01", withholds = "all" }', /uniform has no reveals/],
    ['terms.sellAt = "0.2"', /unknown field sellAt/],
  ] as const)
    await assert.rejects(run(['uniform', settings]), { code: 'FILE_FORMAT', message });
});
