// A benchmark in phases, each in a process of its own, with the time and memory that it took.
// --dir DIR is kept, and --phase NAME runs one phase again on it.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { installSha256 } from '../../../core/src/hash.js';
import { nativeSha256 } from '../../../platform/src/crypto/sha256.js';
import {
  governHeap,
  LARGE_COMMUNITY_HOMES,
  listHeapArguments,
} from '../../../node/src/process/heap.js';
import { cpuMs, signatureUs } from './community.js';

export const PHASE_OPTIONS = { dir: { type: 'string' }, phase: { type: 'string' } } as const;

interface PhaseValues {
  readonly dir?: string | undefined;
  readonly phase?: string | undefined;
  readonly homes: string;
}

/** What a phase gives is printed. */
export async function runPhases(
  { dir: kept, phase, homes }: PhaseValues,
  phases: Readonly<Record<string, (dir: string) => Promise<object>>>,
): Promise<void> {
  const dir = kept ?? mkdtempSync(join(tmpdir(), 'busbar-bench-'));
  const isLarge = Number(homes) >= LARGE_COMMUNITY_HOMES;
  if (phase !== undefined) {
    installSha256(nativeSha256());
    governHeap(() => isLarge);
    const found = await present(phases[phase], 'a phase of that name')(dir);
    const [seconds, cpuSeconds] = [performance.now(), cpuMs()].map(
      (ms) => Math.round(ms / 100) / 10,
    );
    const MB = Math.round(process.resourceUsage().maxRSS / 1024);
    const cost = { phase, seconds, cpuSeconds, MB, signatureUs: signatureUs() };
    console.log(JSON.stringify({ ...cost, ...found }));
  } else
    for (const name of Object.keys(phases)) {
      const args = [
        ...(isLarge ? listHeapArguments() : []),
        ...process.argv.slice(1),
        '--phase',
        name,
        '--dir',
        dir,
      ];
      if (spawnSync(process.execPath, args, { stdio: 'inherit' }).status !== 0)
        process.exitCode = 1;
    }
  if (kept === undefined) rmSync(dir, { recursive: true });
}
