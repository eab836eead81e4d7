// `busbar meter list|compare|feeder`: silent meters, and those that count wrong, are named.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { MAX_FEEDER_FINDINGS } from '../../core/src/limits.js';
import * as fc from 'fast-check';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { PERIOD } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import { assertProperty } from '../../test/property.js';
import * as meter from '../src/commands/meter.js';
import {
  type Ends,
  FeederCheck,
  findingText,
  reportOf,
} from '../../community/src/meterChecks/feeder.js';
import { metersOf } from '../../community/src/meterChecks/meters.js';
import {
  type Counted,
  type Mistake,
  suspectsIn,
} from '../../community/src/meterChecks/suspects.js';
import { community, DAY, moveIn, NAMES, trade } from './community.js';

const FIVE_PERCENT = 50_000n;
type Listed = { readonly meters: readonly Readonly<Record<string, string>>[] };

test('a meter is silent from the first deadline that it misses', async (t) => {
  const { node, run } = await community(t, [meter]);
  run.deliver(1n, {});
  const silent = async () =>
    ((await node.json('meter', 'list', '--silent')) as Listed).meters.map(
      ({ home, missed }) => `${home} ${missed}`,
    );
  const end = 3n * PERIOD;
  const read = ['sun', 'shade', 'coal'].map((home) =>
    readingOf(run.chain, home, { end, imp: 0n, exp: 0n }),
  );
  run.block(end + 1000n, read);
  run.block(end + 599_999n);
  assert.deepEqual(await silent(), []);
  run.block(end + 600_000n);
  assert.deepEqual(await silent(), ['Roof 1']);
});

test("the grid company's file is read as it is saved, and differences are named", async (t) => {
  const { node, run } = await community(t, [meter]);
  trade(run);
  const file = node.file('company.csv');
  const compare = async (...lines: readonly string[]) => {
    writeFileSync(file, lines.join('\r\n'));
    return node.run(['meter', 'compare', file, ...DAY, '--dir', node.dir, '--json']);
  };
  const head = ['\uFEFFDezember', '', 'Zählernummer;Bezug (kWh);Einspeisung in Wh'];
  const right = ['0;1;170000', '1;180,4;0', '2;0;0', '3;20;', 'Summe;201;170000'];
  assert.equal((await compare(...head, ...right)).code, undefined);
  const { code, out } = await compare(
    'meter,import,export',
    '0,1,160',
    '1,180,0',
    '2,0,0',
    '9,1,1',
  );
  const told = JSON.parse(out) as Listed & { unknown: string[] };
  const others = told.meters.filter(({ result }) => result !== 'agrees');
  assert.deepEqual(
    [code, others.map(({ home, result }) => `${home} ${result}`), told.unknown],
    ['CHECK_FAILED', [`${NAMES[0]} differs`, `${NAMES[3]} not in the file`], ['000000000009']],
  );
  const partly = await compare(...head, '0;1;', ...right.slice(1));
  assert.match(partly.out, /"not in the file"/, 'an empty cell does not agree with 170 kWh');
  const refused: readonly (readonly [readonly string[], RegExp])[] = [
    [['meter,import', '1,1', '1,2'], /:3: meter 000000000001 appears twice/],
    [['meter,import', '1,180,4'], /:2: the row has more cells than the header/],
    [['meter;import', '1,2346E+11;1'], /:2: meter number/],
    [['meter;import', '1;1.234'], /:2: "1.234" is ambiguous/],
    [['a;b', '1;2'], /expected columns/],
  ];
  for (const [lines, says] of refused) assert.match((await compare(...lines)).message, says);
});

test('homes that had one meter one after the other count together', async (t) => {
  const { node, run } = await community(t, [meter]);
  trade(run);
  moveIn(run);
  const file = node.file('company.csv');
  writeFileSync(file, 'meter,import,export\n3,20,0');
  const { out } = await node.run(['meter', 'compare', file, ...DAY, '--dir', node.dir, '--json']);
  const both = (JSON.parse(out) as Listed).meters.filter(({ number }) => number === '000000000003');
  assert.deepEqual(
    both.map(({ result }) => result),
    ['agrees', 'agrees'],
  );
});

test('a reversed meter is named before its period is settled, a silent one too', async (t) => {
  const { node, run } = await community(t, [meter]);
  run.deliver(1n, {});
  const client = clientOf(node.view);
  const check = new FeederCheck(FIVE_PERCENT, 10n);
  const at = (periods: bigint, importWh: bigint) => ({
    ...{ atMs: Number(periods * PERIOD), importWh, exportWh: 0n },
  });
  const judge = async (ends: Ends) =>
    findingText(await check.judge(client, await metersOf(client), ends));
  const end = 3n * PERIOD;
  const shown = { sun: [0n, 300n], shade: [0n, 700n], roof: [1900n, 0n], coal: [1000n, 0n] };
  const [last, ...first] = Object.entries(shown).map(([home, [imp = 0n, exp = 0n]]) =>
    readingOf(run.chain, home, { end, imp, exp }),
  );
  run.block(end + 1000n, first);
  const ends: Ends = [at(2n, 0n), at(3n, 3350n)];
  assert.match(await judge(ends), /no reading from meter 000000000000 of =Sun$/);
  run.now(...(last ? [last] : []));
  assert.match(
    await judge(ends),
    /WRONG: the feeder drew 1.450 kWh more .* explained if meter 000000000001 of Shade[^,]* round$/,
  );
  assert.match(await judge([at(2n, 0n), at(3n, 1950n)]), /the meters agree/);

  // The node keeps the last word of each feeder for the page, and of only so many.
  const meters = await metersOf(client);
  const report = reportOf(await check.judge(client, meters, ends), { meters });
  for (let i = 0; i < MAX_FEEDER_FINDINGS; i++)
    await client.call('meter_report', { ...report, feeder: `other ${i}` });
  await client.call('meter_report', { ...report, fits: true });
  await client.call('meter_report', report);
  const { findings } = await client.call('meter_findings', {});
  assert.deepEqual([findings.length, findings.at(-1)], [MAX_FEEDER_FINDINGS, report]);
  assert.deepEqual(
    report.suspects.map(({ number, mistake }) => [number, mistake]),
    [['000000000001', 'reversed']],
  );
});

const MADE: Readonly<Record<Mistake, (netWh: bigint, sumWh: bigint) => bigint>> = {
  reversed: (netWh) => -netWh,
  'too high': (netWh) => netWh * 1000n,
  // The register is cut to whole Wh, not each period.
  'too low': (netWh, sumWh) => sumWh / 1000n - (sumWh - netWh) / 1000n,
};
const counted = (netWh: bigint): Counted => ({
  ...{ importWh: netWh > 0n ? netWh : 0n, exportWh: netWh < 0n ? -netWh : 0n, stepWh: 1n },
});

test('right meters are never doubted, and the wrong one is among those named', async () => {
  const loads = fc.array(fc.bigInt({ min: 50n, max: 900n }), { minLength: 8, maxLength: 8 });
  const home = fc.record({ loads, sign: fc.constantFrom(1n, -1n) });
  const mistakes = fc.constantFrom<Mistake>('reversed', 'too high', 'too low');
  const street = fc.array(home, { minLength: 1, maxLength: 12 });
  const losses = fc.bigInt({ min: 0n, max: 3n });
  await assertProperty(
    fc.property(street, mistakes, losses, (homes, mistake, percent) => {
      const periodsWith = (made: (typeof MADE)[Mistake]) =>
        Array.from({ length: 8 }, (_, p) => {
          const upTo = (of: (typeof homes)[0], from: number): bigint =>
            of.sign * of.loads.slice(from, p + 1).reduce((a, b) => a + b, 0n);
          const nets = homes.map((one) => upTo(one, p));
          const all = nets.reduce(
            (sum, net) => sum + net + ((net < 0n ? -net : net) * percent) / 100n,
            0n,
          );
          const shown = homes.map((one, i) =>
            i === 0 ? made(upTo(one, p), upTo(one, 0)) : upTo(one, p),
          );
          return {
            feeder: counted(all),
            homes: new Map(shown.map((net, i) => [`${i}`, counted(net)])),
          };
        });
      const right = periodsWith((netWh) => netWh);
      assert.equal(suspectsIn(right, FIVE_PERCENT), undefined);
      // A small home may hide in what the lines lose; a thousand times its energy does not.
      const found = suspectsIn(periodsWith(MADE[mistake]), FIVE_PERCENT);
      if (found === undefined) return void assert.notEqual(mistake, 'too high');
      assert.ok(found.some((one) => one.meter === '0' && one.mistake === mistake));
    }),
  );
});
