// meters-and-grid "Network sizing": the shapes that the figures must have, that every run ends, and
// that the count of forks can be other than 0.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { MUTANTS } from '../../tools/sim/src/mutants.js';
import { advise, adviseMining } from '../src/sizing/model/advice.js';
import { mine, miningOf } from '../src/sizing/model/proofOfWork.js';
import { type Outcome, simulate } from '../src/sizing/model/run.js';
import { type Setting, settingOf } from '../src/sizing/model/setting.js';
import { Times } from '../src/sizing/model/times.js';

const run = (given: Partial<Setting>): Outcome => simulate(settingOf({ heights: 6, ...given }));
const PATIENT = { proposeTimeoutMs: 10_000, voteTimeoutMs: 10_000 };
const blockMs = ({ blockFinal }: Outcome): number => present(blockFinal, 'blocks').p50Ms;
const sent = ({ perBlock }: Outcome) => present(perBlock, 'blocks');

function assertNear(value: number, wanted: number, share: number): void {
  assert.ok(Math.abs(value - wanted) <= share * wanted, `${value} is not near ${wanted}`);
}

test('a run follows from its setting and seed alone', () => {
  const lossy = { validators: 7, lossPercent: 10 };
  assert.deepEqual(run(lossy), run(lossy));
  assert.notEqual(run(lossy).simulatedMs, run({ ...lossy, seed: 2 }).simulatedMs);
});

test('consensus 2: confirmed after two latencies, final after three, by a committee four', () => {
  for (const [committeePercent, delays] of [
    [100, 3],
    [20, 4],
  ] as const) {
    const at = (latencyMs: number) =>
      run({ validators: 16, committeePercent, latencyMs, ...PATIENT });
    const [near, far] = [at(100), at(1100)];
    assertNear(blockMs(far) - blockMs(near), delays * 1000, 0.1);
    assertNear(far.blockConfirmed?.p50Ms ?? 0, 2 * 1100, 0.1);
    assert.equal(far.rounds?.most, 1);
  }
});

test('a transaction waits for its block: half an interval in the median, a whole at worst', () => {
  const { txConfirmed, txFinal, txPerSecond } = run({ latencyMs: 0, txPerSecond: 100 });
  assertNear(txFinal?.p50Ms ?? 0, 550, 0.1);
  assertNear(txFinal?.p99Ms ?? 0, 1050, 0.1);
  assert.ok(present(txConfirmed, 'some').p50Ms < present(txFinal, 'some').p50Ms);
  assertNear(txPerSecond ?? 0, 100, 0.01);
});

test('messages are two votes from each to each, the block, and the certificates', () => {
  for (const [validators, members] of [
    [4, 0],
    [20, 4],
    [40, 8],
  ] as const) {
    const outcome = run({ validators, latencyMs: 10, txPerSecond: 0, maxIdleMs: 1000 });
    const peers = validators + 1;
    const certificates = members === 0 ? 1 : members + 2;
    const pulses = ((peers + 1) * outcome.simulatedMs) / 5000 / 6;
    assertNear(
      sent(outcome).all.frames,
      peers * (2 * validators + 2 + certificates + pulses),
      0.001,
    );
  }
});

test('the busiest node is the proposer: it sends each transaction to each peer', () => {
  const outcome = run({ validators: 10, latencyMs: 10, txPerSecond: 500 });
  const txs = (500 * outcome.simulatedMs) / 1000 / 6;
  // Its share of passing them on comes to one copy more.
  assertNear(sent(outcome).busiest.bytes, txs * 200 * 12, 0.1);
});

test('a thin uplink costs the time of the block on it, and too much load stays behind', () => {
  const at = (uplinkMbps: number) => run({ uplinkMbps, txPerSecond: 200, ...PATIENT });
  // Some 300 transactions to five peers are 2.5 Mbit.
  assertNear(blockMs(at(10)) - blockMs(at(10_000)), 270, 0.25);
  assert.ok(present(run({ txPerSecond: 5000 }).txPerSecond, 'it is done') < 2500);
});

test('loss costs time and never safety', () => {
  for (const seed of [1, 2, 3]) {
    const at = (lossPercent: number) => run({ validators: 7, lossPercent, seed });
    const [none, much] = [at(0), at(35)];
    assert.deepEqual([much.ending, much.forks, much.heights], ['done', 0, 6]);
    assert.ok(blockMs(much) > 2 * blockMs(none));
  }
});

test('consensus 3.6b: timeouts grow until they fit a latency of 3 s', () => {
  const { ending, forks, rounds } = run({ latencyMs: 3000, heights: 2 });
  assert.deepEqual([ending, forks], ['done', 0]);
  assert.ok(present(rounds, 'blocks').mean > 3);
});

test('consensus 3.6g: timeouts that are too short cost rounds, and no storm of answers', () => {
  const { frames } = sent(run({ validators: 16, latencyMs: 2000, heights: 2 })).all;
  // Four rounds of 10 s, in which each tells each every second what it has said.
  assert.ok(frames < 200 * 18 * 17, `${frames}`);
});

test('a height that takes too many frames ends the run, without figures', () => {
  const setting = settingOf({ heights: 6 });
  const { ending, heights, perBlock } = simulate(setting, { mostFrames: 20 });
  assert.deepEqual([ending, heights, perBlock], ['flooded', 0, undefined]);
  assert.equal(simulate(setting, { mostFrames: 200 }).ending, 'done', 'each height by itself');
});

test('where nothing becomes final a bound ends the run', () => {
  const silent = run({ lossPercent: 100 });
  assert.deepEqual([silent.ending, silent.heights, silent.txFinal], ['stalled', 0, undefined]);
  assert.equal(run({ uplinkMbps: 0.01 }).ending, 'choked');
});

test('forks are counted: votes that count twice make one', () => {
  const { wrap } = present(
    MUTANTS.find(({ name }) => name === 'count-twice'),
    'it',
  ).quirks;
  const settings = Array.from({ length: 30 }, (_, i) =>
    settingOf({ seed: i + 1, lossPercent: 50, heights: 10 }),
  );
  const forked = settings.find((one) => simulate(one, { wrap: present(wrap, 'it') }).forks > 0);
  assert.equal(simulate(present(forked, 'a fork in 30 seeds')).forks, 0);
});

test('quantiles go by weight', () => {
  const times = new Times();
  assert.equal(times.quantiles, undefined);
  for (const [ms, weight] of [
    [900, 1],
    [10, 49],
    [30, 48],
    [20, 2],
  ] as const)
    times.add(ms, weight);
  assert.deepEqual(times.quantiles, { p50Ms: 20, p99Ms: 30 });
});

const { powNetwork } = JSON.parse(
  readFileSync('test/vectors/neighbourhood/neighbourhood.json', 'utf8'),
) as {
  powNetwork: {
    pow: { latency_s: number; forks: number; confirm: number }[];
    sizing: [nodes: number, latencyS: number, forkRate: number, confirmS: number, is: boolean][];
  };
};

test('proof of work: forks and confirmation rise with latency, as in the vectors', () => {
  let before = { forks: 0, meanMs: 0 };
  for (const row of powNetwork.pow) {
    const outcome = mine(miningOf({ latencyMs: 1000 * row.latency_s }));
    const { forks, forkRate, expectedForkRate, confirmed } = outcome;
    assert.ok(forks > before.forks && confirmed.meanMs > before.meanMs);
    // Forks are rare events: two counts differ by three standard deviations at most.
    assert.ok(Math.abs(forks - row.forks) <= 3 * Math.sqrt(forks + row.forks), `${forks}`);
    assertNear(confirmed.meanMs, 1000 * row.confirm, 0.07);
    if (row.latency_s >= 0.1 && row.latency_s <= 1) assertNear(forkRate, expectedForkRate, 0.15);
    before = { forks, meanMs: confirmed.meanMs };
  }
});

test('proof of work: the loop takes the steps of the vectors', () => {
  const steps = adviseMining(miningOf({ latencyMs: 2000 }), {
    forkRate: 0.02,
    confirmedMs: 29_000,
  });
  assert.deepEqual(
    steps.map(({ outcome: { mining }, isSatisfying }) => [mining.latencyMs / 1000, isSatisfying]),
    powNetwork.sizing.map((row) => [row[1], row[4]]),
  );
});

const ADVICE: readonly (readonly [string, Partial<Setting>, number, readonly string[]])[] = [
  ['grow', {}, 29_000, ['grow', 'grow']],
  ['keep', {}, 2500, []],
  ['longer timeouts', { latencyMs: 2000 }, 29_000, ['longer timeouts']],
  ['more bandwidth', { uplinkMbps: 2, txPerSecond: 200, ...PATIENT }, 4000, ['more bandwidth']],
  ['shrink', { validators: 8, latencyMs: 200 }, 2700, ['shrink']],
];
for (const [name, given, finalMs, changes] of ADVICE)
  test(`advice: ${name}`, () => {
    const setting = settingOf({ heights: 5, ...given });
    const { taken, advised } = advise(setting, { finalMs, mostValidators: 16 });
    assert.deepEqual(
      taken.slice(1).map(({ change }) => change),
      changes,
    );
    assert.ok(advised.isSatisfying);
    assert.deepEqual(advised.outcome, simulate(advised.outcome.setting));
  });

test('advice: ends where nothing helps', () => {
  const { advised } = advise(settingOf({ heights: 3 }), { finalMs: 100, mostValidators: 16 });
  assert.deepEqual([advised.change, advised.isSatisfying], ['as given', false]);
});
