// Gives a benchmark's process the heap settings that the node of a checkout has.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';

export interface NodeKind {
  readonly checkout: string;
  readonly hasConsole: boolean;
  readonly homes: number;
}

type Heap = typeof import('../../../node/src/process/heap.js');
type FormerHeap = { holdYoungGeneration(): void; limitGarbage(hasConsole: boolean): void };

const MODULES = [
  'node/src/process/heap.js',
  'community/src/setup/garbage.js',
  'operator/src/setup/garbage.js',
];

function loadHeapModule({ checkout }: NodeKind): Promise<Heap | FormerHeap> {
  const path = MODULES.map((module) => join(checkout, 'dist', module)).find(existsSync);
  if (path !== undefined) return import(pathToFileURL(path).href);
  console.error(`${checkout} is not a built checkout of release 0.7.0 or later.`);
  process.exit(2);
}

/** Lists the arguments of Node.js with which the node would run. */
export async function listNodeArguments(node: NodeKind): Promise<string[]> {
  const heap = await loadHeapModule(node);
  const isLarge = 'governHeap' in heap && node.homes >= heap.LARGE_COMMUNITY_HOMES;
  return [...(isLarge ? heap.listHeapArguments() : []), ...process.execArgv];
}

/** As `busbar start` does, it holds the young generation while `loadCode` runs. */
export async function applyNodeHeap<T>(node: NodeKind, loadCode: () => Promise<T>): Promise<T> {
  const heap = await loadHeapModule(node);
  heap.holdYoungGeneration();
  const code = await loadCode();
  if ('governHeap' in heap) heap.governHeap(() => node.homes >= heap.LARGE_COMMUNITY_HOMES);
  else heap.limitGarbage(node.hasConsole);
  // Up to release 0.8.0, the start of the console's thread lets the young generation grow.
  if (node.hasConsole) await once(new Worker('', { eval: true }), 'exit');
  return code;
}
