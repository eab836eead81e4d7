// Does anything grow faster than the homes do?
//   npm run bench -- growth [--homes 200,2000,20000] [--work 20000]
// Each community trades in a process of its own (community.ts). Of its third quarter of an hour,
// the first that settles trades: CPU ms of each step and of the longest block, which is what a
// validator has between two blocks, and what the disk takes. `tip` tells whether two programs made
// the same chain. --work is `maxBoundaryWork` of the genesis file.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { toHex } from '../../core/src/bytes.js';
import { installSha256 } from '../../core/src/hash.js';
import { nativeSha256 } from '../../node/src/crypto/sha256.js';
import {
  Community,
  openUnsynced,
  PERIODS_OF_DAY,
  signatureUs,
  type Step,
} from './support/community.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200,2000,20000' },
    work: { type: 'string', default: '20000' },
  },
});

async function measure(homes: number, dir: string): Promise<object> {
  const store = await openUnsynced(dir);
  const steps = new Map<Step, number[]>();
  const community = new Community(store, {
    ...{ homes, idle: true, consensus: { maxBoundaryWork: Number(values.work) } },
    onBlock: (step, ms) => steps.set(step, [...(steps.get(step) ?? []), ms]),
  });
  await community.period();
  await community.period();
  await store.compact(true);
  const before = store.rawSize();
  steps.clear();
  await community.period();
  await store.compact(true);
  const bytesOfHome = (store.rawSize() - before) / homes;
  await store.close();
  const sum = (all: readonly number[]): number => all.reduce((so, ms) => so + ms, 0);
  const told = (all: readonly number[]): string =>
    `${sum(all).toFixed(0)} ms in ${all.length}, longest ${Math.max(...all).toFixed(0)}`;
  return {
    homes,
    ...Object.fromEntries([...steps].map(([step, all]) => [step, told(all)])),
    usOfHome: Math.round((1000 * sum([...steps.values()].flat())) / homes),
    memoryMB: Math.round(process.resourceUsage().maxRSS / 1024),
    diskMBOfHomeAndYear: Math.round((bytesOfHome * PERIODS_OF_DAY * 365) / 1e6),
    signatureUs: signatureUs(),
    tip: toHex(community.executor.at.parent.hash).slice(0, 16),
  };
}

const sizes = values.homes.split(',');
if (sizes.length === 1) {
  installSha256(nativeSha256());
  const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
  console.log(await measure(Number(sizes[0]), dir).finally(() => rmSync(dir, { recursive: true })));
} else
  for (const homes of sizes) {
    const args = [fileURLToPath(import.meta.url), '--homes', homes, '--work', values.work];
    if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
  }
