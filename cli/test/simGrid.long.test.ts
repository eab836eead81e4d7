// meters-and-grid "Co-simulation": `busbar sim grid` on the invented street, on small feeders, and
// on the IEEE feeder against test/vectors/feeder.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { EULV, NO_EULV, NO_OPENDSS, PYTHON, within } from '../../lab/test/engines.js';
import { register } from '../src/commands/sim.js';
import { standInEquipment } from '../../lab/src/cosim/day.js';
import { gridResult } from '../../lab/src/cosim/grid.js';
import type { MarketSide } from '../../lab/src/cosim/marketSide.js';
import { type Result, rowsOf, shownValue } from '../../lab/src/results/result.js';
import { runCommand } from './run.js';

const folder = mkdtempSync(join(tmpdir(), 'sim-grid-'));
test.after(() => rmSync(folder, { recursive: true }));
function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}
const out = join(folder, 'out');
const run = (...args: string[]) =>
  runCommand([{ register }], ['sim', 'grid', ...args, '--out', out]);

type Rows = readonly Record<string, number>[];
const rows = ({ tables }: Result, name: string): Rows =>
  rowsOf(tables.find((table) => table.name === name) ?? assert.fail(name)) as Rows;
const sum = (all: Rows, name: string): number => all.reduce((a, row) => a + (row[name] ?? 0), 0);

const STANDIN = join('test', 'vectors', 'feeder', 'cosim-standin.json');
const read = <T>(file: string): T => JSON.parse(readFileSync(file, 'utf8')) as T;
type Pairs = Record<string, readonly number[]>;

/** Columns of the steps by the names of the vectors, with their tolerances. */
const OF_STEPS = [
  ['p_sub_kw', 'sourceKw', 1e-3],
  ['q_sub_kvar', 'sourceKvar', 2e-3],
  ['v_min', 'minVolts', 1e-3],
  ['v_max', 'maxVolts', 1e-3],
  ['loss_kw', 'lossKw', 1e-3],
  ['pvur_max', 'pvur', 1e-3],
] as const;
const OF_DAYS = {
  scenarios: ['source_kwh', 'source_kvarh', 'peak_kva', 'loss_pct_of_demand', 'pvur_max_pct'],
  totals: ['demand_kwh', '', 'loss_kwh', 'customer_v_min', 'customer_v_max'],
  limits: ['under_216_2', 'over_253'],
};

/** The manual prints the paper's table as this result has it. */
function checkGuide({ tables }: Result): void {
  const guide = readFileSync('docs/research/grid.md', 'utf8').replaceAll('| +', '| ');
  const { columns, rows: all } = tables[0] ?? assert.fail();
  for (const row of all) {
    const line = `| ${columns.map((one, i) => shownValue(row[i] ?? null, one)).join(' | ')} |`;
    assert.ok(guide.replaceAll('3.40 ', '3.4 ').includes(line), line);
  }
}

test('the IEEE feeder with the stand-in day: steps and totals', { skip: NO_EULV }, async () => {
  const result = await gridResult({ feeder: EULV, day: STANDIN, retail: '0.8', feedIn: '0.2' });
  const steps = rows(result, 'steps');
  const golden = read<{
    series: ({
      step: number;
      time: string;
      case: number;
      price: number;
      traded_kw: number;
    } & Pairs)[];
    energies_kwh: Record<string, number>;
    traded_kwh: number;
    case2_steps: [number, number][];
  }>(STANDIN);
  const near = within(1e-3);
  for (const wanted of golden.series) {
    const step = steps[wanted.step] ?? assert.fail();
    const price = wanted.case === 1 ? null : wanted.price / 1000;
    assert.deepEqual(
      [step.time, step.price, step.tradedKw],
      [wanted.time, price, wanted.traded_kw],
    );
    for (const [theirs, ours, tolerance] of OF_STEPS)
      for (const i of [0, 1])
        within(tolerance)(step[`${ours}${i + 1}`], wanted[theirs]?.[i], `${wanted.time} ${ours}`);
  }
  for (const [theirs, ours] of Object.entries({ load: 'loadKw1', pv: 'pvKw1', ev: 'carKw1' }))
    near(sum(steps, ours) / 12, golden.energies_kwh[theirs], theirs);
  near(sum(steps, 'tradedKw') / 12, golden.traded_kwh, 'traded');
  const isGame = (step: number) => golden.case2_steps.some(([a, b]) => a <= step && step <= b);
  assert.ok(steps.every(({ price = 0 }, step) => isGame(step) || price <= 0.2));
  const { days } = read<{ days: Record<string, Record<string, number>> }>(
    join('test', 'vectors', 'feeder', 'opendss-eulv.json'),
  );
  for (const i of [1, 2])
    for (const [table, names] of Object.entries(OF_DAYS))
      for (const [row, name] of names.entries()) {
        const ours = rows(result, table)[row]?.[`scenario${i}`] ?? Number.NaN;
        const wanted = days[`cosim-scenario-${i}`]?.[name];
        if (name !== '') near(name === 'source_kwh' ? -ours : ours, wanted, `${name} ${i}`);
      }
  assert.ok(result.notes.some((note) => note.includes('at most 0.766 % of rated, at 17:05')));
  checkGuide(result);
});

test("the default street has the paper's PV, chargers, net export and signs at noon", async () => {
  const result = await gridResult();
  assert.match(result.notes.join(' '), /55 roofs with 180 kW .* 165 kW of chargers.* were tuned/);
  within(1)(rows(result, 'scenarios')[0]?.scenario1, 40.06, 'net export');
  checkGuide(result);
  const { sourceKw1, sourceKw2, sourceKvar1, sourceKvar2 } = rows(result, 'steps')[144] ?? {};
  assert.ok([sourceKw1, sourceKw2, sourceKvar1, sourceKvar2].every((one = 0) => one < 0));
  const unity = await gridResult({ from: 145, periods: 1, pvPowerFactor: 1 });
  assert.ok(sum(rows(unity, 'steps'), 'sourceKvar1') > 0, 'the sign comes from the inverters');
});

test('--street demo gives the figures of the former default street', async () => {
  const [kwh, kvarh] = rows(await gridResult({ street: 'demo' }), 'scenarios');
  within(1e-3)(kwh?.scenario1, -384.272, 'net export');
  within(1e-3)(kwh?.difference, 19.012, 'its change');
  within(1e-3)(kvarh?.scenario1, 324.506, 'reactive energy');
});

test('any number of roofs has the mean rating, within the range of the paper', () => {
  for (const homes of [2, 3, 11, 55, 400])
    for (let seed = 0; seed < 20; seed++) {
      const all = standInEquipment(homes, { seed, meanPvKw: 3.3 }).map((one) => one.pvRatingKw);
      assert.ok(all.every((kw) => kw >= 1.6 && kw <= 4));
      within(1e-6)(
        all.reduce((a, b) => a + b),
        3.3 * homes,
        `${homes} homes, seed ${seed}`,
      );
    }
});

const EVENING = ['--from', '195', '--periods', '24', '--seed', '3', '--json'];
interface Document {
  readonly tables: Record<string, Rows>;
  readonly files: readonly string[];
}

test('the street that it writes is the one that it ran, and sellers use less', async () => {
  const first = JSON.parse(
    (await run('--homes', '9', '--street', 'demo', ...EVENING)).out,
  ) as Document;
  for (const name of ['loads', 'active-power', 'reactive-power', 'voltage-difference'])
    assert.ok(first.files.includes(`${name}.svg`), name);
  assert.equal(readFileSync(join(out, 'customers.csv'), 'utf8').trim().split('\n').length, 217);
  const again = await run('--feeder', join(out, 'street.dss'), ...EVENING);
  assert.deepEqual((JSON.parse(again.out) as Document).tables, first.tables);
  const [kwh = 0, kvarh = 0] = first.tables.scenarios?.map(({ difference }) => difference) ?? [];
  assert.ok(kwh > 0.1, `${kwh} kWh more are exported`);
  within(0.02)(-kvarh / kwh, Math.tan(Math.acos(0.95)), 'the power factor of the loads');
});

test('P and Q of branches in each step fit the source and the sums of the day', async () => {
  const some = { homes: 6, from: 200, periods: 4 };
  const result = await gridResult({ ...some, branches: ['Line.Main2', 'all'] });
  const of = (table: string, name: string) =>
    rows(result, table).filter(({ branch }) => `${branch}` === name);
  const near = within(1e-4);
  for (const [i, { kwA2 = 0, kwB2 = 0, kwC2 = 0 }] of of(
    'branch-steps',
    'transformer.station',
  ).entries())
    near(kwA2 + kwB2 + kwC2, rows(result, 'steps')[i]?.sourceKw2, `step ${i}`);
  const line = of('branch-steps', 'line.main2');
  assert.equal(line.length, 4);
  near(sum(line, 'kvarB1') / 12, of('branches', 'line.main2')[0]?.kvarhB1, 'kvarh');
  await assert.rejects(gridResult({ ...some, branches: ['Main2'] }), { code: 'USAGE' });
  await assert.rejects(gridResult({ homes: 600, branches: ['all'] }), { code: 'TOO_LARGE' });
});

test('a street that was changed in its place is not written over', async () => {
  const short = ['--homes', '3', '--periods', '1'];
  assert.equal((await run(...short, '--street', 'demo')).message, '');
  for (const seed of ['1', '2']) assert.equal((await run(...short, '--seed', seed)).message, '');
  const file = join(out, 'street.dss');
  const changed = readFileSync(file, 'utf8').replace('XHL=4', 'XHL=6');
  writeFileSync(file, changed);
  const { code } = await run(...short);
  assert.deepEqual([code, readFileSync(file, 'utf8') === changed], ['USAGE', true]);
  rmSync(file);
});

test('the program as it ships, with OpenDSS: one document', { skip: NO_OPENDSS }, async () => {
  const args = ['sim', 'grid', '--homes', '9', ...EVENING, '--out', out, '--engine', 'opendss'];
  const ran = spawnSync(process.execPath, ['bin/busbar.js', ...args, '--python', PYTHON]);
  assert.equal(ran.status, 0, `${ran.stderr}`);
  const ours = rows(await gridResult({ homes: 9, seed: 3, from: 195, periods: 24 }), 'scenarios');
  for (const [i, row] of (JSON.parse(`${ran.stdout}`) as Document).tables.scenarios?.entries() ??
    [])
    within(1e-3)(row.scenario2, ours[i]?.scenario2, `${row.measure}`);
});

const feeder = write(
  'thin.dss',
  `New Circuit.C basekv=(0.23 3 sqrt *) z1=[0 0]
New Line.Thin SourceBus A r1=.5 x1=0 r0=.5 x0=0 c1=0 c0=0 normamps=25
New Load.Near bus1=A.1 phases=1 kv=.23 kw=4.4 pf=1
New Line.Gate A B enabled=no
New Load.Far bus1=B.1 phases=1 kv=.23 kw=2`,
);

test('a market side with a battery: overload, under-voltage, and no supply apart', async () => {
  const charges: MarketSide = async ({ homes }) => ({
    homes: homes.map((home) => ({ ...home, batteryKw: [0, 4] })),
    ...{ tradedKw: [0, 0], price: [null, null], notes: ['A battery charges.'] },
  });
  const result = await gridResult({ feeder, periods: 2, cars: 0 }, charges);
  const counts = rows(result, 'limits').map(({ scenario1, scenario2 }) => [scenario1, scenario2]);
  assert.deepEqual(counts.flat(), [0, 1, 0, 0, 0, 1]);
  within(1e-5)(rows(result, 'overloads')[0]?.maxAmps2, 40, '8.4 kW at 210 V');
  within(1e-5)(rows(result, 'totals')[3]?.scenario2, 210, 'the lowest voltage');
  const far = rows(result, 'customers')[1];
  assert.deepEqual([far?.customer, far?.lowVolts1, far?.loadKw1], ['far', 0, 0]);
  assert.match(result.notes.join(' '), /without supply: 1 \(far\).*A battery charges/);
});

test('a car that is not full at midnight charges on in the morning', async () => {
  const day = write('day.json', '{"pv_rating_kw":[0,0],"ev_kwh":[0.6,9],"ev_first_step":[287,0]}');
  const steps = rows(await gridResult({ feeder, day, periods: 3 }), 'steps');
  for (const [i, kw] of [3, 1.2, 0].entries()) within(1e-9)(steps[i]?.carKw1, kw, `step ${i}`);
});

test('more roofs are those of fewer and some more', () => {
  const roofs = (pv: number) => standInEquipment(20, { seed: 1, pv }).map((one) => one.pvRatingKw);
  const [few, more] = [roofs(5), roofs(12)];
  assert.equal(few.filter((kw) => kw >= 1.6 && kw <= 4).length, 5);
  assert.ok(few.every((kw, i) => kw === 0 || kw === more[i]));
});

test('options and files that do not fit are refused by name', async () => {
  const late = write('late.json', '{"pv_rating_kw":[0,0],"ev_kwh":[1,1],"ev_first_step":[0,288]}');
  const cases: readonly (readonly [string[], string, RegExp])[] = [
    [['--from', '280', '--periods', '10'], 'USAGE', /the day has only 9/],
    [['--pv', '3'], 'USAGE', /--pv 3: the feeder has 2 customers/],
    [['--feed-in', '0.4'], 'USAGE', /below --retail/],
    [['--retail', '0,3'], 'AMOUNT_GRAMMAR', /decimal point/],
    [['--python', 'python3'], 'USAGE', /--engine opendss/],
    [['--pv-power-factor', '0.5'], 'USAGE', /from 0.8 to 1/],
    [['--street', 'demo'], 'usage', /cannot be used with/],
    [['--homes', '5'], 'usage', /cannot be used with/],
    [['--day', STANDIN], 'FILE_FORMAT', /pv_rating_kw: expected a list of 2/],
    [['--day', late], 'FILE_FORMAT', /ev_first_step\[1\]: expected a whole number from 0 to 287/],
    [['--day', feeder], 'FILE_FORMAT', /:1: invalid JSON at column 1/],
    [['--feeder', write('bare.dss', 'New Circuit.C')], 'FILE_FORMAT', /no Load is connected/],
  ];
  for (const [args, code, words] of cases) {
    const ran = await run('--feeder', feeder, ...args);
    assert.equal(ran.code, code, args.join(' '));
    assert.match(ran.message, words);
  }
});
