// Processes of a real network are killed with -9 while homes pay and trade: the chain goes on,
// whoever was killed comes back, nothing final is lost, no height has two hashes. Times are told,
// not judged: limits here are generous (devNetwork.ts); tools/bench/kills.ts measures.
// The gate runs: /^the centre is killed/
// The gate runs: /^nothing final/
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { SECOND_SEED } from '../seed.js';
import { until } from '../support/until.js';
import { Chronicle } from './chronicle.js';
import { agreedAt, chainIdOf } from './desk.js';
import { DevNetwork, reporting } from './devNetwork.js';
import { WINDOW_MS } from './hand.js';
import { killAll, killOne } from './kill.js';
import { Traffic } from './traffic.js';

const RATE = 60;
const net = new DevNetwork({ rate: RATE, homes: 8 });
const checked = reporting(net);
const chronicle = new Chronicle(net);
let traffic: Traffic;
/** Wall ms for which the chain made no block after all nodes were killed. */
let outageMs = 0;

before(async () => {
  await net.up();
  traffic = new Traffic(net, await chainIdOf(net.client('centre')));
  await net.reach(2n);
  chronicle.begin();
  traffic.begin();
});

after(() => net.close());

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

/** Freezes the next process of a node as it starts, until the others have made two more blocks. */
async function delayReturn(name: string, others: readonly string[]): Promise<void> {
  await net.restarted(name, net.node(name).pid);
  const { pid } = net.node(name);
  process.kill(pid, 'SIGSTOP');
  try {
    await net.reach((await net.tip(others)) + 2n, others);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
}

test(
  'the centre is killed while homes trade: the standby proposes, the centre comes back',
  checked(async (t) => {
    const { consensus } = await net.client('standby').call('chain_parameters', {});
    assert.equal(consensus.fallbackProposers, true);
    const others = net.names.filter((name) => name !== 'centre');
    const [, report] = await Promise.all([delayReturn('centre', others), killOne(net, 'centre')]);
    t.diagnostic(`next block ${seconds(report.nextBlockMs)}, back ${seconds(report.backMs)}`);
    assert.ok(report.meanwhile > 0n, 'the chain went on without the centre');
    await net.reach(report.atHeight + report.meanwhile, others);
    const blocks = [];
    for (let h = report.atHeight + 1n; h <= report.atHeight + report.meanwhile; h++)
      blocks.push(await net.client('standby').call('chain_header', { height: `${h}` }));
    assert.ok(
      blocks.some(({ round }) => round !== '0'),
      'a later round had another proposer',
    );
  }),
);

test(
  'a validator is killed three times at moments of any kind and comes back each time',
  checked(async (t) => {
    const prng = createPrng(SECOND_SEED);
    for (let i = 0; i < 3; i++) {
      await sleep(prng.below(1500));
      const report = await killOne(net, 'validator-2');
      t.diagnostic(`kill ${i + 1}: back ${seconds(report.backMs)} after its start`);
      await net.reach(report.atHeight + report.meanwhile + 1n);
    }
  }),
);

test(
  'all six are killed at once and go on',
  checked(async (t) => {
    const report = await killAll(net);
    outageMs = report.firstBlockMs;
    t.diagnostic(`next block ${seconds(report.firstBlockMs)} after the last start`);
    t.diagnostic(`everywhere ${seconds(report.everywhereMs)} after the last start`);
    await net.reach(report.atHeight + 3n);
  }),
);

test(
  'nothing final was lost and no height has two hashes',
  checked(async (t) => {
    await until('many heights were seen', () => chronicle.size > 10);
    await traffic.end();
    await chronicle.end();
    await chronicle.compare();
    const height = await net.tip();
    await net.reach(height);
    await agreedAt(net, height);
    const counts = await traffic.audit('validator-1');
    t.diagnostic(JSON.stringify(counts));
    assert.ok(counts.final > 0);
    // On a slow machine, the outage can outlast a transfer that was accepted shortly before it.
    const isOutlasted = outageMs * RATE > Number(WINDOW_MS) / 2;
    const expired = isOutlasted ? (counts.codes.EXPIRED ?? 0) : 0;
    assert.ok((counts.lostKinds.transfer ?? 0) <= expired, 'every accepted transfer is final');
  }),
);
