// --feeder: files and their mistakes, the feeder that is made to be thin, the streets of a
// neighbourhood, and a directory that keeps what it was made with.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { withReversed } from '../src/demo/feederMeter.js';
import { generateProfiles } from '../src/demo/generate.js';
import { layoutOf } from '../src/demo/feederOption.js';
import { cutProfiles, PROFILE_MS, resample } from '../src/demo/profiles.js';
import { periodMsOf } from '../src/network/genesis.js';
import { type Layout, readLayout, streetsOf } from '../src/network/layout.js';
import { findNetwork, type LocalOptions, makeNetwork } from '../src/network/local.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-layout-'));
after(() => rmSync(dir, { recursive: true, force: true }));

const namesOf = (count: number) => Array.from({ length: count }, (_, i) => `home-${i + 1}`);
const line = (from: string, to: string) => ({ id: to, from, to, capacity: '2.5' });
const lines = [line('grid', 'a'), line('a', 'b')];

const day = generateProfiles({ seed: 1, homes: 20, days: 1 });
const noon = cutProfiles(day, { from: 24, periods: 4, periodMs: PROFILE_MS });
const sunny = (homes: number, market: string) =>
  resample({ ...noon, homes: noon.homes.slice(0, homes) }, periodMsOf(market));

function read(json: unknown): Layout {
  const file = join(dir, 'feeder.json');
  writeFileSync(file, typeof json === 'string' ? json : JSON.stringify(json));
  return readLayout(file, namesOf(5));
}

test('homes by name or number; the others are spread over the nodes below the root', () => {
  const layout = read({ lines, homes: { grid: ['home-2'], b: [1] }, plants: { b: '0.8' } });
  assert.deepEqual(layout.places, ['b', 'grid', 'a', 'a', 'b']);
  assert.deepEqual([layout.plantsW, layout.lines?.[0]?.capacityW], [{ b: 800 }, 2500n]);
  assert.equal(read({ nodes: ['grid', 'a', 'b'], lines }).places.length, 5);
  assert.equal(readLayout('examples/feeder/hill.json', namesOf(20)).places[1], 'hill');
});

test('a mistake in a file is named with its place', () => {
  const mistakes: [unknown, RegExp][] = [
    ['{', /:1: invalid JSON at column 2/],
    [[], /expected an object/],
    [{}, /lines: must have at least one line/],
    [{ lines: [null] }, /lines\[0\]: expected an object/],
    [{ lines, home: {} }, /home: unknown field/],
    [{ lines: [...lines, line('b', 'grid')] }, /json: lines: expected one root/],
    [{ lines: [{ ...line('grid', 'a'), capacity: '-1' }] }, /lines\[0\]\.capacity/],
    [{ lines, nodes: ['grid'] }, /nodes: must list each end/],
    [{ lines, homes: { c: [1] } }, /homes\.c: no line leads/],
    [{ lines, homes: { a: 1 } }, /homes\.a: expected a list/],
    [{ lines, homes: { a: ['H01'] } }, /no home "H01", only home-1 to home-5, or 1 to 5/],
    [{ lines, homes: { a: [6] } }, /no home 6/],
    [{ lines, homes: { a: [1], b: ['home-1'] } }, /home-1 is also at a/],
    [{ lines, plants: { a: 'much' } }, /plants\.a/],
  ];
  for (const [json, message] of mistakes)
    assert.throws(() => read(json), { code: 'FILE_FORMAT', message });
  const days = sunny(2, 'call');
  assert.throws(() => layoutOf({ feeder: 'thin' }, days), /--feeder: a call market does not check/);
  assert.throws(() => withReversed(days, 'H07'), /H07 is not one of H01 to H02/);
});

test('an OpenDSS script: rated power by phases, rows of lines as the thinnest', () => {
  const file = join(dir, 'street.dss');
  writeFileSync(
    file,
    `New Circuit.c BasekV=11 pu=1.0
    New Transformer.t Buses=[SourceBus s] Conns=[Delta Wye] kVs=[11 0.4] kVAs=[100 100]
    New Line.thick Bus1=s Bus2=j NormAmps=200
    New Line.thin Bus1=k Bus2=j NormAmps=100
    New Line.idle Bus1=j Bus2=nobody
    New Line.service Bus1=s.2 Bus2=h.2 Phases=1 NormAmps=50
    New Load.a Bus1=k kV=0.4 kW=1
    New Load.b Bus1=h.2 Phases=1 kV=0.23 kW=1`,
  );
  const { lines: found = [], places } = readLayout(file, namesOf(3));
  assert.deepEqual(found.map((one) => Object.values(one).join(' ')).sort(), [
    // 50 A x 230.9 V; 100 A x 3 x 230.9 V; 110 % of 100 kVA.
    'service s h 11547',
    'thin s k 69282',
    'transformer.t sourcebus s 110000',
  ]);
  assert.deepEqual(places, ['k', 'k', 'h']);
});

test('streets have a few homes at each node', () => {
  assert.equal(streetsOf(4), undefined);
  for (const homes of [5, 7, 20, 101, 1000]) {
    const { edges = [], places = [] } = streetsOf(homes) ?? {};
    const counts = [...new Set(edges.flat())].map((at) => places.filter((p) => p === at).length);
    assert.ok(Math.min(...counts) >= 2 && Math.max(...counts) <= 4, `${homes}: ${counts}`);
  }
});

function wantedOf(market: string, homes: number, feeder?: string): LocalOptions {
  const layout = layoutOf({ feeder, market }, sunny(homes, market));
  return { kind: 'dev', market, rate: undefined, validators: 1, homes, layout };
}

async function make(wanted: LocalOptions) {
  const own = mkdtempSync(join(dir, 'net-'));
  return makeNetwork(own, wanted, {
    ...{ names: namesOf(wanted.homes ?? 0), green: () => true, retail: '0.30', feedIn: '0.08' },
    ...{ currency: 'EUR', rate: 60, wallStartMs: 1000, chainStartMs: 3_600_000 },
  });
}

test('a network gets its feeder or its streets, and goes on with no other', async () => {
  for (const market of ['reputation', 'neighbourhood']) {
    const thin = await make(wantedOf(market, 20, 'thin'));
    const { params } = thin.genesis.markets[0] ?? {};
    assert.deepEqual([params?.security, thin.genesis.feeder.length], [true, 6]);
    assert.equal(params?.edges.length, market === 'neighbourhood' ? 6 : 0);
    assert.ok(findNetwork(thin.dir, wantedOf(market, 20, 'thin')));
    assert.ok(findNetwork(thin.dir, wantedOf(market, 20))?.plan.plantsW);
    const other = wantedOf(market, 20, 'examples/feeder/hill.json');
    assert.throws(() => findNetwork(thin.dir, other), /another feeder/);
  }
  assert.deepEqual(wantedOf('reputation', 1, 'thin').layout?.places, ['church']);
  const { genesis, plan } = await make(wantedOf('neighbourhood', 20));
  const { edges, security } = genesis.markets[0]?.params ?? {};
  assert.deepEqual([edges?.length, security, plan.plantsW], [6, false, undefined]);
  assert.ok(genesis.accounts.every(({ node }) => node !== ''));
});
