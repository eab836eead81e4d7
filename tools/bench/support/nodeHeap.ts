// Gives a benchmark's process the heap settings that the node of a checkout has.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

export interface NodeKind {
  readonly checkout: string;
  readonly hasConsole: boolean;
  readonly homes: number;
}

/** As `busbar start` does, it holds the young generation while `loadCode` runs. */
export async function applyNodeHeap<T>(node: NodeKind, loadCode: () => Promise<T>): Promise<T> {
  const path = ['community', 'operator']
    .map((folder) => join(node.checkout, 'dist', folder, 'src/setup/garbage.js'))
    .find(existsSync);
  const garbage = await import(pathToFileURL(path ?? node.checkout).href);
  garbage.holdYoungGeneration();
  const code = await loadCode();
  garbage.limitGarbage(node.hasConsole);
  return code;
}
