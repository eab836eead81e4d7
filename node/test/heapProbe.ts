// Allocates under `governHeap` in a process of its own, and prints the young generation's sizes.
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { getHeapSpaceStatistics } from 'node:v8';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { until } from '../../test/support/until.js';
import { governHeap, holdYoungGeneration, listHeapArguments } from '../src/process/heap.js';

/** Both semi-spaces. */
const measureYoungMiB = (): number =>
  (getHeapSpaceStatistics().find((one) => one.space_name === 'new_space')?.space_size ?? 0) /
  2 ** 20;

/** About 20 MiB, of which enough survives for V8 to want more room. */
function allocate(): number {
  const kept = new Array(50_000);
  for (let i = 0; i < 200_000; i++) kept[i % kept.length] = { i, pair: [i, i] };
  return measureYoungMiB();
}

async function probeSmall(): Promise<object> {
  governHeap(() => false, 10);
  await once(new Worker('', { eval: true }), 'exit');
  const light = allocate();
  let busy = 0;
  for (let round = 0; round < 100 && busy < 16; round++) {
    busy = allocate();
    await setTimeout(10);
  }
  await until('a small young generation', () => measureYoungMiB() <= 8, 60_000);
  return { light, busy };
}

async function probeLarge(): Promise<object> {
  governHeap(() => true);
  const main = Math.max(...Array.from({ length: 10 }, allocate));
  const resourceLimits = { maxYoungGenerationSizeMb: 8 };
  const [worker] = await once(new Worker(new URL(import.meta.url), { resourceLimits }), 'message');
  return { main, worker, flags: listHeapArguments(2 ** 33) };
}

if (isMainThread) {
  holdYoungGeneration();
  console.log(JSON.stringify(await (process.argv[2] === 'large' ? probeLarge() : probeSmall())));
} else parentPort?.postMessage(Math.max(allocate(), allocate()));
