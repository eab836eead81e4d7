// The resident memory of idle communities, which run side by side. It needs Linux.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { assert } from '../../../core/src/assert.js';
import { until } from '../../../test/support/until.js';
import { createCommunity, listPoints } from './setUp.js';

const OWN = resolve(fileURLToPath(new URL('../../../../', import.meta.url)));
/** By then V8 has collected the garbage of the start, and the backup's thread has ended. */
const IDLE_MS = 100_000;
const START_MS = 120_000;
export const MS_PER_TICK = 10;

export function readMiB(pid: number | undefined, field: 'VmRSS' | 'VmHWM'): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return Math.round(Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1]) / 1024);
}

export function readCpuMs(pid: number | undefined): number {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15);
  return (Number(user) + Number(system)) * MS_PER_TICK;
}

async function measureIdleMiB(build: string, args: readonly string[]): Promise<number> {
  const node = spawn(process.execPath, [join(build, 'bin/busbar.js'), ...args]);
  const exit = once(node, 'exit');
  let log = '';
  for (const stream of [node.stdout, node.stderr])
    stream.on('data', (text) => {
      log += text;
    });
  try {
    await until(
      () => `a console:\n${log}`,
      () => /"url":.*console/.test(log),
      START_MS,
    );
    await setTimeout(IDLE_MS);
    assert(node.exitCode === null, `the node has stopped:\n${log}`);
    return readMiB(node.pid, 'VmRSS');
  } finally {
    node.kill();
    await exit;
  }
}

/** Release 0.7.0 has no `busbar run`, so both commands are compared with its `busbar start`. */
export async function compareIdleMemory(against: string, members: number): Promise<object[]> {
  const root = mkdtempSync(join(tmpdir(), 'busbar-idle-'));
  const runs = [
    { build: resolve(against), command: 'start', options: [] },
    { build: OWN, command: 'start', options: [] },
    { build: OWN, command: 'run', options: ['--port', '0', '--host', '127.0.0.1'] },
  ].map((run, index) => ({ dir: join(root, `${index}`), ...run }));
  try {
    for (const { build, dir } of runs) await createCommunity(build, dir, listPoints(members));
    const sizes = await Promise.all(
      runs.map(({ build, command, dir, options }) =>
        measureIdleMiB(build, [command, '--dir', dir, ...options]),
      ),
    );
    return runs.map(({ build, command }, index) => {
      const [idleMiB = 0, otherMiB = 0] = [sizes[index], sizes[0]];
      return { build, command, members, idleMiB, ratio: Number((idleMiB / otherMiB).toFixed(2)) };
    });
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
