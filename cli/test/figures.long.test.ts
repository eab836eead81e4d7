// `busbar figures`: the data of every figure, against what the paper prints and against the vectors
// of independent programs.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import Papa from 'papaparse';
import * as figures from '../src/commands/figures.js';
import { FIGURES } from '../../lab/src/figures/all.js';
import { compareCallTables } from '../../lab/src/figures/paperTables.js';
import { rowsOf, type Value } from '../../lab/src/results/result.js';
import { runCommand } from './run.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-figures-'));
const tried = new Set<string>();
test.after(() => rmSync(dir, { recursive: true, force: true }));

const vectors = (path: string) => JSON.parse(readFileSync(join('test', 'vectors', path), 'utf8'));
const run = (...args: string[]) => runCommand([figures], ['figures', ...args, '--out', dir]);

type Rows = readonly Record<string, number>[];

/** Makes a figure; gives its tables as its CSV files have them. */
async function make(id: string, ...set: string[]): Promise<(table: string) => Rows> {
  const { out, message } = await run(id, '--json', ...set.flatMap((one) => ['--set', one]));
  assert.equal(message, '');
  tried.add(id);
  const plots = (JSON.parse(out).figures[0].files as string[]).filter((one) => /svg$/.test(one));
  assert.ok(plots.length > 0);
  for (const plot of plots) {
    assert.doesNotMatch(readFileSync(join(dir, id, plot), 'utf8'), /NaN|undefined/);
    assert.ok(readFileSync(join(dir, 'index.html'), 'utf8').includes(`${id}/${plot}`));
  }
  return (table) => {
    const text = readFileSync(join(dir, id, `${table}.csv`), 'utf8').trim();
    return Papa.parse(text, { header: true, dynamicTyping: true }).data as Rows;
  };
}

const column = (rows: Rows, name: string): number[] => rows.map((row) => row[name] as number);
const rises = (all: readonly number[]) =>
  all.every((one, i) => i === 0 || one >= (all[i - 1] ?? 0));
function near(got: readonly number[], want: readonly number[], within: number): void {
  assert.equal(got.length, want.length);
  for (const [i, one] of got.entries())
    assert.ok(Math.abs(one - (want[i] ?? 0)) <= within, `${one} is not ${want[i]}`);
}

test('000-3: through table 4, and rising with the deviation on both sides', async () => {
  const table = await make('000-3');
  const { table4_consistent_154: consistent, table4_printed: printed } = vectors('call/call.json');
  const rates = (rows: { loss_rate_pct: string }[]) => rows.map((one) => +one.loss_rate_pct);
  assert.deepEqual(column(table('printed'), 'lossRatePercent'), rates(consistent));
  assert.deepEqual(column(table('printed'), 'printedPercent'), rates(printed));
  const all = column(table('loss-rate'), 'lossRatePercent');
  for (const user of [all.slice(0, 61), all.slice(61)])
    assert.ok(rises(user.slice(30)) && rises(user.slice(0, 31).reverse()));
  // Who keeps to what it traded gains the whole reward: 2 %, and 1.08 times that where it is green.
  assert.deepEqual([all[30], all[91]], [-2, -2.16]);
  const richer = await make('000-3', 'rewardFactor=0.05', 'users=B');
  assert.equal(richer('loss-rate')[30]?.lossRatePercent, -5);
});

test('002-5: the DSO chooses what brute force finds, and more money moves more', async () => {
  const moves = (await make('002-5'))('leader');
  assert.deepEqual(column(moves, 'subsidy'), column(moves, 'bruteForceSubsidy'));
  assert.deepEqual(column(moves, 'cleanKwh'), column(moves, 'bruteForceCleanKwh'));
  assert.ok(rises(column(moves, 'cleanKwh')) && new Set(column(moves, 'subsidy')).size > 2);
  assert.ok(moves.every(({ cost = 0, budget = 0 }) => cost <= budget));
});

test('001-4: the cash of each user, and the two changes that the paper prints', async () => {
  const table = await make('001-4');
  const cash = Object.values(vectors('two-round/two-round.json').expected_repeat.cash) as Rows;
  assert.deepEqual(column(table('incomes'), 'total'), column(cash, 'total').map(Number));
  assert.deepEqual(column(table('incomes'), 'gridOnly'), column(cash, 'base').map(Number));
  assert.deepEqual(column(table('printed'), 'changePercent').map(Math.trunc), [-12, 55]);
  assert.deepEqual(column(table('printed'), 'printedPercent'), [-12, 55]);
  assert.match((await run('001-4', '--set', 'retail=0.4')).out, /8 orders are left out/);
  const dearer = await make('001-4', 'retail=0.7', 'maxSteps=1');
  assert.equal(dearer('incomes').at(-1)?.gridOnly, 350);
});

test('003-4: contracts level off, and within the bound nobody holds a bid', async () => {
  for (const set of [[], ['graph=path', 'users=2,30', 'rule=average']]) {
    const table = await make('003-4', ...set);
    for (const { users = 0, rounds = 0, bound = 0, contracts = 0 } of table('streets')) {
      const own = table('rounds').filter((row) => row.users === users);
      assert.ok(rounds <= bound && contracts <= users * bound && (users === 2 || contracts > 0));
      assert.deepEqual([own[0]?.open, own.at(-1)?.open], [users, 0]);
      assert.ok(rises(column(own, 'contracts')) && rises(column(own, 'open').reverse()));
    }
  }
});

const SMALL = ['validators=4', 'heights=4', 'blocks=600'];

test('003-5, 003-6: forks and confirmation rise with latency; Busbar has no fork', async () => {
  const set = [...SMALL, 'latenciesMs=50,500,2000'];
  const forks = (await make('003-5', ...set))('forks');
  assert.deepEqual(column(forks, 'busbarForks'), [0, 0, 0]);
  const rates = column(forks, 'forkPercent');
  assert.ok(rises(rates) && (rates[0] ?? 9) < 2 && (rates[2] ?? 0) > 15, String(rates));
  const times = (await make('003-6', ...set))('confirmation');
  for (const name of ['confirmedMeanS', 'busbarFinalP50S'])
    assert.ok(rises(column(times, name)) && (times[0]?.[name] ?? 0) > 0, name);
});

test('003-7: the loop of proof of work ends with the first latency that satisfies', async () => {
  const table = await make('003-7', ...SMALL, 'mostValidators=4');
  const steps = table('sizing-proof-of-work');
  const last = steps.length - 1;
  assert.deepEqual(
    column(steps, 'latencyMs'),
    steps.map((_, i) => 2000 / 2 ** i),
  );
  assert.deepEqual(
    column(steps, 'forkPercent').map((one) => one <= 2),
    steps.map((_, i) => i === last),
  );
});

test('003-8 to 003-11: trading takes load off the feeder, and most in the evening', async () => {
  const loads = (await make('003-8', 'homes=12'))('loads');
  assert.deepEqual([loads.length, Object.keys(loads[0] ?? {}).length], [288, 6]);
  const less = async (id: string, name: string, row: number): Promise<number> => {
    const table = await make(id, 'homes=12');
    const steps = table(name).map(
      (one) => (one['without trading'] ?? 0) - (one['with trading'] ?? 0),
    );
    assert.ok(steps.every((one) => one >= -1e-6));
    const energy = steps.reduce((sum, one) => sum + one / 12, 0);
    near([energy], [Math.abs(table('scenarios')[row]?.difference ?? 0)], 1e-3);
    return energy;
  };
  const [kWh, kvarh] = [
    await less('003-9', 'active-power', 0),
    await less('003-10', 'reactive-power', 1),
  ];
  near([kvarh / kWh], [Math.tan(Math.acos(0.95))], 0.02);
  const volts = (await make('003-11', 'homes=12'))('voltage-difference');
  const highest = column(volts, 'highest of all customers');
  const hour = volts[highest.indexOf(Math.max(...highest))]?.hour ?? 0;
  assert.ok(hour >= 16 && hour <= 20 && Math.max(...highest) < 1, String(hour));
});

const credit = vectors('dpoa/dpoa-credit.json');
const ratio = (value: number): number => value / 1e12;

test('004-1: both sweeps are those of the vectors', async () => {
  const table = await make('004-1');
  for (const name of ['k2', 'g'])
    for (const [i, of] of [92, 98].entries()) {
      const want = Object.values(credit.figure1Sweeps[name]) as number[][];
      near(
        column(table(name), `credit=${of}`),
        want.map((one) => ratio(one[i] ?? 0)),
        1e-6,
      );
    }
});

test('004-A3: the reward rises to k1 by formula 6', async () => {
  const rows = (await make('004-A3', 'k1=2.5', 'upTo=40'))('reward');
  const formula = (n: number): number => (n === 0 ? 0 : 2.5 / (1 + Math.exp(-n / 2)) ** 2);
  near(column(rows, 'k1=2.5'), column(rows, 'n').map(formula), 1e-6);
  assert.equal(rows.at(-1)?.['k1=2.5'], 2.5);
});

test('004-A5: every price of the vectors, times the price of the contract', async () => {
  const rows = (await make('004-A5', 'from=0', 'n=0,1,5,10,64', 'price=2'))('penalty');
  for (const [place, want] of Object.entries(credit.priceRatio1e12ByCreditAndN)) {
    const [of = 0, n] = place.split(',').map(Number);
    near([rows[of]?.[`n=${n}`] ?? -1], [2 * ratio(want as number)], 1e-6);
  }
});

type TableRow = Readonly<Record<string, Value>>;

/** Lists "printed computed" of the cells that are marked, and of those whose values differ. */
function listCells(rows: readonly TableRow[]): { marked: string[]; differing: string[] } {
  const cells = rows.flatMap((row) =>
    Object.keys(row)
      .flatMap((key) => /^(.+)Printed$/.exec(key)?.[1] ?? [])
      .map((name) => ({
        pair: [row[`${name}Printed`], row[`${name}Computed`]],
        isMarked: String(row.misprints).split(' ').includes(name),
      })),
  );
  assert.ok(cells.length > 0);
  const format = (some: typeof cells): string[] => some.map(({ pair }) => pair.join(' ')).sort();
  return {
    marked: format(cells.filter(({ isMarked }) => isMarked)),
    differing: format(cells.filter(({ pair }) => pair[0] !== pair[1])),
  };
}

function readMisprints(paper: string): string[] {
  const sections = readFileSync('docs/reference/misprints.md', 'utf8').split('## papers/');
  const section = sections.find((text) => text.startsWith(paper)) ?? '';
  const normalise = (text = ''): string =>
    text.length === 40 ? text.slice(0, 8) : String(Number(text) || text);
  return [...section.matchAll(/^\| `(.+)` \| (.+) \| .+ \| (.+) \|$/gm)]
    .map(([, , printed, computed]) => `${normalise(printed)} ${normalise(computed)}`)
    .sort();
}

for (const paper of ['000', '001', '002', '004'])
  test(`${paper}-tables: the known misprints are marked, and all other cells agree`, async () => {
    const id = `${paper}-tables`;
    tried.add(id);
    const { tables } = JSON.parse((await run(id, '--json')).out).figures[0];
    const { marked, differing } = listCells(Object.values<TableRow[]>(tables).flat());
    assert.deepEqual(marked, readMisprints(paper));
    assert.deepEqual(differing, marked);
    const { out } = await run(id);
    assert.equal(out.match(/\S\* +\//g)?.length ?? 0, marked.length);
    for (const line of out.split('\n')) assert.ok(line.length <= 100 || line.includes(dir), line);
  });

test('000-tables: a changed computation shows, and is not called a misprint', () => {
  const golden = vectors('call/call.json');
  golden.parameters.b = '0.03';
  const { marked, differing } = listCells(compareCallTables(golden).tables.flatMap(rowsOf));
  assert.ok(differing.includes('0.641 0.962') && !marked.includes('0.641 0.962'));
});

test('003-tables: one misprint, and the values stay apart in the CSV file', async () => {
  tried.add('003-tables');
  const { out } = await run('003-tables');
  assert.match(out, /not expected to be equal/);
  assert.deepEqual(out.match(/\S+\* \/ +\S+/g), ['8.665* /  3.343']);
  const csv = readFileSync(join(dir, '003-tables', 'table2.csv'), 'utf8');
  assert.match(csv, /measure,scenario1Printed,scenario1Computed,.*,misprints/);
  assert.match(csv, /PVUR %,8.866,3.343,8.665,3.343,-0.001,0,scenario2/);
  assert.match(readFileSync(join(dir, '003-tables', 'index.html'), 'utf8'), /8\.665\* \//);
  assert.match((await run()).out, /^003-tables {2}tables of/m);
});

test('what is no figure, no parameter or no value of it is refused with what is', async () => {
  const cases: readonly (readonly [args: string[], says: RegExp])[] = [
    [['005'], /005: expected "all", or one or more of 000-3/],
    [['--set', 'k1=1'], /name a figure/],
    [['004-1', '--set', 'k1'], /name=value/],
    [['004-1', '--set', 'beta=1'], /beta: expected one of credit, n/],
    [['004-1', '--set', 'credit=92;98'], /whole numbers from 0 to 100, separated by commas/],
    [['004-1', '--set', 'k1=50'], /must be at most 99/],
    [['000-3', '--set', 'users=Z'], /Z: expected an account of the file/],
  ];
  for (const [args, says] of cases) {
    const { code, message } = await run(...args);
    assert.equal(code, 'USAGE');
    assert.match(message, says);
  }
});

test('the list has every figure, and each was tried above', async () => {
  const listed = JSON.parse((await run('--json')).out).figures.map(({ id }: never) => id);
  assert.deepEqual(
    listed,
    FIGURES.map(({ id }) => id),
  );
  assert.deepEqual([...tried].sort(), [...listed].sort());
});
