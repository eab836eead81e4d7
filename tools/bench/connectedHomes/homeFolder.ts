// Writes the folder of a home that has joined, with the code of the build that will run it.
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { HomeNode } from '../../../client/src/nodes.js';
import { DEFAULT_PERIOD_MS } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';

export interface HomePlan {
  readonly dir: string;
  readonly index: number;
  /** In hex. */
  readonly seeds: { readonly owner: string; readonly meter: string };
  readonly genesisFile: string;
  readonly chainId: string;
  readonly node: HomeNode;
}

/** Of every second home; the others have no PV. */
const ROOF_KW = 3;

export const importFrom = <T>(build: string, file: string): Promise<T> =>
  import(pathToFileURL(join(build, 'dist', file)).href);

/** Release 0.9.0 asks at each look for the bills of the last day that it has not saved. */
function formatEmptyBills(): string {
  const periodMs = DEFAULT_PERIOD_MS.call;
  const newestMs = Date.now() - (Date.now() % periodMs);
  const formatLine = (_: unknown, age: number): string =>
    `${JSON.stringify([`bill/${newestMs - age * periodMs}`, '0 0 0 0 0 0 0'])}\n`;
  return Array.from({ length: DAY_MS / periodMs + 1 }, formatLine).join('');
}

export async function writeHomeFolder(build: string, plan: HomePlan): Promise<void> {
  const { dir, index, seeds, genesisFile, chainId, node } = plan;
  const load = <T>(name: string): Promise<T> => importFrom(build, `home/src/folder/${name}.js`);
  const { writeKeys } = await load<typeof import('../../../home/src/folder/keys.js')>('keys');
  const { homePaths } = await load<typeof import('../../../home/src/folder/paths.js')>('paths');
  const { writeSettings } =
    await load<typeof import('../../../home/src/folder/settings.js')>('settings');
  const decode = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'));
  writeKeys(dir, { owner: decode(seeds.owner), meter: decode(seeds.meter) }, undefined);
  const meter = { kind: 'simulated', seed: index + 1, roofKw: index % 2 ? 0 : ROOF_KW } as const;
  writeSettings(dir, { format: 1, name: `home ${index}`, port: 0, chainId, nodes: [node], meter });
  const { genesis, kept } = homePaths(dir);
  copyFileSync(genesisFile, genesis);
  mkdirSync(dirname(kept), { recursive: true });
  writeFileSync(kept, formatEmptyBills());
}
