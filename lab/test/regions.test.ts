// The checks of the demo of two regions fail where the chains' books disagree, and name the case.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createScenario, mapPair } from '../src/demo/regions/scenario.js';
import { listMissed, summariseRegions } from '../src/demo/regions/summary.js';
import type { Summary } from '../src/demo/summary.js';

const [NOON, MIDNIGHT] = [25, 73];
const CAPACITY_WH = 2500n;

interface Books {
  readonly from?: number;
  readonly exportWh?: bigint;
  readonly importWh?: bigint;
  readonly townBalance?: bigint;
  readonly townSaving?: bigint;
  readonly isSettled?: boolean;
}

function summarise(books: Books) {
  const { from = NOON, exportWh = CAPACITY_WH, importWh = exportWh, isSettled = true } = books;
  const { townBalance = 200n * importWh, townSaving = 100n * importWh } = books;
  const { regions, tie } = createScenario({ seed: 1, from, periods: 1, forecastError: 0.05 });
  const runs = mapPair(regions, (region, side) => {
    const summary = {
      priceDecimals: 3,
      currency: 'EUR',
      periods: [{ period: 1n, startMs: region.profiles.startMs }],
      homes: [{ bill: 0n, gridOnly: 0n }],
      savedByTies: side === 0 ? exportWh : townSaving,
      foresightError: 0.05,
      checks: [{ name: 'settled', ok: side === 0 || isSettled, detail: 'period 1' }],
    } as unknown as Summary;
    const flow = side === 0 ? { exportWh, importWh: 0n } : { exportWh: 0n, importWh };
    const balance = side === 0 ? -200n * exportWh : townBalance;
    const end = { capacityWh: CAPACITY_WH, flows: [flow], balance, fee: 20n };
    return { ...region, chainId: region.name, summary, end };
  });
  return summariseRegions(runs, { tie, taste: { seed: 1, error: 0.05 } });
}

const listFailures = (books: Books): string =>
  summarise(books)
    .checks.flatMap(({ name, ok, detail }) => (ok ? [] : [`${name}: ${detail}`]))
    .join('\n');

test('books that agree pass, and only the whole capacity is full', () => {
  assert.equal(listFailures({}), '');
  assert.equal(summarise({}).periods[0]?.isFull, true);
  assert.equal(summarise({ exportWh: CAPACITY_WH - 1n }).periods[0]?.isFull, false);
});

test('each check names its failing case (ties 8.2)', () => {
  assert.match(listFailures({ townSaving: 0n }), /^both regions pay less.*town 0.00 EUR instead/);
  assert.match(
    listFailures({ townBalance: 1n }),
    /^the tie's balances.*village -0.5 EUR, town 0.0+1 EUR$/,
  );
  assert.match(listFailures({ importWh: 2499n }), /12:00 UTC: village exported 2.500 .* 2.499/);
  assert.match(listFailures({ exportWh: 2501n }), /^export equals import.*at most 2.500 kWh$/);
  assert.equal(listFailures({ isSettled: false }), 'town: settled: period 1');
});

test('an unused tie fails at noon, but not at night', () => {
  assert.match(listFailures({ exportWh: 0n }), /leave out --rate, or lower it$/);
  assert.equal(listMissed(summarise({ exportWh: 0n })).length, 1);
  assert.equal(listFailures({ exportWh: 0n, from: MIDNIGHT }), '');
});

test('at noon the regions have more to trade than the tie carries', () => {
  assert.ok((summarise({}).periods[0]?.wantedWh ?? 0n) > CAPACITY_WH);
});
