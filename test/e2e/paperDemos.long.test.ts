// `busbar demo --paper` on real nodes: each story agrees with the paper's own figures and with the
// run's bills, and each run fails once its mechanisms are switched off.
// The gate runs: /^00\d: /
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { launchDemo } from '../../lab/src/demo/launch.js';
import { createPaper } from '../../lab/src/demo/papers/all.js';
import type { Paper } from '../../lab/src/demo/papers/paper.js';
import type { Summary } from '../../lab/src/demo/summary.js';
import { SECOND_SEED } from '../seed.js';
import { joinLines, runDemoCommand } from '../support/demo.js';
import { createTempFolder } from '../support/tempFolder.js';

const SEED = SECOND_SEED % 1_000_000_000;
/** On a terminal, the link to a trade takes three of the 24 lines. */
const SCREEN = { lines: 21, columns: 80 };

/** Returns the story, and the report that draws it. */
async function runPaper(id: string) {
  const { stdout } = await runDemoCommand(['--paper', id, '--seed', String(SEED)]);
  const lines = stdout.trim().split('\n');
  const story = lines.filter((line) => !line.startsWith('Report'));
  assert.ok(lines.length <= SCREEN.lines, stdout);
  assert.ok(
    story.every(({ length }) => length <= SCREEN.columns),
    stdout,
  );
  assert.match(stdout, /^Checks +all \d+ passed$/m);
  assert.match(lines.at(-1) ?? '', new RegExp(`: busbar figures ${id}-tables$`));
  const report = readFileSync(/^Report +(.+)$/m.exec(stdout)?.[1] ?? '', 'utf8');
  const [opening = ''] = report.split('<details>');
  assert.match(opening, new RegExp(`Paper ${id}:.*<svg `, 's'));
  assert.doesNotMatch(report, /NaN|undefined/);
  return { story: joinLines(stdout), report };
}

test('000: the first auction is table 2, and CPS pays for its deviation of table 4', async () => {
  const { story } = await runPaper('000');
  const table2 =
    'PV to A 52 kWh at 0.528, ESS to A 56 kWh at 0.530, CPS to A 17 kWh at 0.530, ' +
    'CPS to B 121 kWh at 0.476, CPS to EV 16 kWh at 0.439';
  assert.ok(story.includes(table2), story);
  assert.match(story, /CPS asked 0\.410 and PV 0\.434, yet A first bought/);
  // 5 % of 154 kWh, at the retail price of 0.70.
  assert.match(story, /CPS metered 7\.7 kWh less than it had traded, and paid 5\.39 CNY/);
  // Six meters, at the start and after each of three periods.
  assert.match(story, /24 readings went from simulated DL\/T 645 meters/);
});

test('001: both rounds are table 2, and --json counts the events', async () => {
  const { stdout } = await runDemoCommand(['--paper', '001', '--seed', String(SEED), '--json']);
  const { paper, energy, periods, currency } = JSON.parse(stdout);
  const round1 =
    'S1 to B1 220 kWh at 0.470, S2 to B1 180 kWh at 0.490, S2 to B2 360 kWh at 0.480, ' +
    'S4 to B2 120 kWh at 0.480, S4 to B3 180 kWh at 0.470';
  assert.ok(paper.story['Round 1'].includes(round1), stdout);
  assert.match(paper.story['Round 2'], /S3 asked 0\.500 and B3 bid 0\.490.* 435 kWh at 0\.492/);
  assert.match(paper.story['At market'], /S5 to B5 100 kWh at 0\.470/);
  const { tradesInRound1, tradesInRound2, marketOrdersFilled } = paper.shown;
  assert.equal(tradesInRound1 + tradesInRound2, periods[0].trades + periods[1].trades);
  assert.deepEqual([marketOrdersFilled, currency], [periods.length, 'CNY']);
  assert.deepEqual(energy.settled.shared, { bought: '0', sold: '0' });
});

test('002: a new rank changes a choice, and all four steps relieve the line', async () => {
  const { story, report } = await runPaper('002');
  assert.match(story, /its lower rank let it trade with [12] of [23] possible partners/);
  const [, curtailed] =
    /\(1\) .*\(2\) .*\(3\) .*\(4\) .* curtailed (\d+)[.\d]* kWh/.exec(story) ?? [];
  assert.match(report, new RegExp(`<dt>curtailed</dt><dd>${curtailed}\\.\\d+ kWh`));
});

test('003: two auctioneers agree with the chain, and trade lowers the peak', async () => {
  const { story } = await runPaper('003');
  assert.match(story, /N3 matched [\d.]+ kWh, N2 matched [\d.]+ kWh/);
  const [agreed, paid] = /worth ([\d.]+) CNY.* paid ([\d.]+) CNY/.exec(story)?.slice(1) ?? [];
  assert.ok(Number(paid) > 0 && Number(paid) <= Number(agreed), story);
  const [withTrade, without] = [...story.matchAll(/([\d.]+) kW at 2\d\d\.\d to/g)];
  assert.ok(Number(withTrade?.[1]) < Number(without?.[1]), story);
});

test('004: credit falls by the Fibonacci numbers, and the defaulter is drawn no more', async () => {
  const { story } = await runPaper('004');
  // The twelve contracts of tables 2 and 3, in each of four periods.
  assert.match(story, /Agents negotiated 48 contracts, and validators reviewed 48/);
  assert.match(
    story,
    /supplier 2 and consumer e paid .* supplier 6 found a new partner, consumer f/,
  );
  assert.match(
    story,
    /fell to 99, 98, 96, 93\. .* drawn for [1-9]\d* of \d+ blocks .* for 0 of [1-9]/,
  );
});

/** Switches mechanisms off, and names the counts that must then be 0. */
const BROKEN: Record<string, [change: (paper: Paper) => Partial<Paper>, missing: string[]]> = {
  '000': [
    ({ cast }) => ({
      green: [],
      modules: { reward: false },
      cast: { ...cast, carryRegisters: undefined },
    }),
    ['greenTradesBeforeCheaper', 'rewardsPaid', 'dlt645Readings'],
  ],
  '001': [
    () => ({ params: { beta: '0.001' }, begin: () => () => undefined }),
    ['tradesInRound2', 'marketOrdersFilled'],
  ],
  '002': [
    ({ params, profiles, layout = assert.fail() }) => ({
      layout: {
        ...layout,
        lines: layout.lines?.map((line) => ({ ...line, capacityW: 10n ** 8n })) ?? [],
      },
      modules: { points: false },
      green: [],
      params: { ...params, ratingMs: 86_400_000 },
      profiles: { ...profiles, periods: 4 },
    }),
    [
      'choicesChangedByReputation',
      'congestionFeesSet',
      'choicesUnderCongestion',
      'pairsRejected',
      'contractsCurtailed',
      'pointGrants',
      'certificatesIssued',
    ],
  ],
  '003': [
    ({ cast }) => ({ cast: { ...cast, strategyOf: () => () => undefined } }),
    [
      'auctioneersAgreeing',
      'resultsAgreed',
      'escrowPayments',
      'peakLoweredWatts',
      'voltagesChanged',
    ],
  ],
  '004': [
    () => ({ modules: { credit: false, penalty: false }, begin: () => () => undefined }),
    ['penalties', 'newPartners', 'creditLost', 'blocksWithoutDefaulter', 'disputesDecided'],
  ],
};

for (const [id, [change, missing]] of Object.entries(BROKEN))
  test(`${id} fails with its mechanisms switched off`, async () => {
    const whole = createPaper(id, 1);
    const paper = { ...whole, ...change(whole) };
    let summary: Summary | undefined;
    const ignore = (): void => undefined;
    await launchDemo({
      paper,
      profiles: paper.profiles,
      options: { validators: 1, ...paper.options, seed: 1, oneProcess: true, restart: true },
      dir: createTempFolder('paper'),
      progress: { show: ignore, say: ignore, end: ignore },
      stop: new AbortController().signal,
      goesOn: false,
      onSummary(result) {
        summary = result;
      },
    });
    const { ok, detail } = summary?.checks.at(-1) ?? assert.fail('no summary');
    assert.deepEqual([ok, detail], [false, `no ${missing.join(', ')}`]);
  });
