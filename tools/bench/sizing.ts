// The model of `busbar sim network` beside a real network of `busbar dev`: four validators and two
// centres on this machine, which get transfers one by one. Traffic is that of the nodes' metrics.
//   npm run bench -- sizing [--rate 10] [--seconds 30]
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { EndpointFile } from '../../lab/src/network/files.js';
import { QUICK_BLOCKS } from '../../lab/src/network/differences.js';
import { present } from '../../core/src/assert.js';
import { simulate } from '../../lab/src/sizing/model/run.js';
import { SETTING_BOUNDS, settingOf } from '../../lab/src/sizing/model/setting.js';
import { Times } from '../../lab/src/sizing/model/times.js';
import { startDevNetwork } from './load/devNetwork.js';
import { type LoadedNetwork, post } from './load/offer.js';

const { values } = parseArgs({
  options: { rate: { type: 'string', default: '10' }, seconds: { type: 'string', default: '30' } },
});
const [rate, seconds] = [Number(values.rate), Number(values.seconds)];
const WARM_SECONDS = 10;

/** Of each node. */
async function counted(nodes: readonly EndpointFile[]) {
  const of = async ({ rpc, token }: EndpointFile) => {
    const headers = { authorization: `Bearer ${token}` };
    const lines = (await (await fetch(new URL('/metrics', rpc), { headers })).text()).split('\n');
    const value = (start: string): number =>
      Number(lines.find((line) => line.startsWith(`busbar_${start}`))?.split(' ')[1]);
    return {
      height: value('height{'),
      frames: value('net_frames_total{direction="out"'),
      bytes: value('net_bytes_total{direction="out"'),
    };
  };
  return Promise.all(nodes.map(of));
}

/** How long each took from its sending until a validator told that it is final. */
async function offer(network: LoadedNetwork, forSeconds: number): Promise<Times> {
  const txs = await network.sign(rate * forSeconds);
  const started = performance.now();
  const dueOf = (i: number): number => started + (1000 * i) / rate;
  const sent: Promise<string>[] = [];
  for (const [i, { call }] of txs.entries()) {
    await sleep(Math.max(0, dueOf(i) - performance.now()));
    sent.push(post(present(network.targets[i % network.targets.length], 'a node'), call));
  }
  await Promise.all(sent);
  while (!(await network.isIdle(txs))) await sleep(20);
  const finalAt = await network.takeFinalTimes();
  const times = new Times();
  for (const [i, { id }] of txs.entries()) times.add(present(finalAt.get(id), 'it') - dueOf(i), 1);
  return times;
}

const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const network = await startDevNetwork({ dir, accounts: 20, processes: 6 });
try {
  const nodes: EndpointFile[] = JSON.parse(readFileSync(join(dir, 'endpoints.json'), 'utf8'));
  await offer(network, WARM_SECONDS);
  const before = await counted(nodes);
  const real = present((await offer(network, seconds)).quantiles, 'transfers');
  const after = await counted(nodes);
  const grown = (name: keyof (typeof after)[number]): number[] =>
    after.map((node, i) => node[name] - present(before[i], 'the same node')[name]);
  const heights = Math.max(...grown('height'));
  const all = (name: 'frames' | 'bytes'): number => grown(name).reduce((a, b) => a + b) / heights;
  const model = simulate(
    settingOf({
      ...{ ...QUICK_BLOCKS, latencyMs: 0, txPerSecond: rate },
      heights: Math.min(heights, SETTING_BOUNDS.heights.max),
      uplinkMbps: SETTING_BOUNDS.uplinkMbps.max,
    }),
  );
  const cost = present(model.perBlock, 'blocks');
  const row = (real: number, model = Number.NaN) => ({
    ...{ real: Math.round(real), model: Math.round(model) },
    ratio: Number((model / real).toFixed(2)),
  });
  console.table({
    'ms between blocks': row((1000 * seconds) / heights, model.simulatedMs / model.heights),
    'messages a block': row(all('frames'), cost.all.frames),
    'bytes a block': row(all('bytes'), cost.all.bytes),
    'of the busiest node': row(Math.max(...grown('bytes')) / heights, cost.busiest.bytes),
    'final p50, ms': row(real.p50Ms, model.txFinal?.p50Ms),
    'final p99, ms': row(real.p99Ms, model.txFinal?.p99Ms),
  });
} finally {
  await network.stop();
  rmSync(dir, { recursive: true, force: true });
}
