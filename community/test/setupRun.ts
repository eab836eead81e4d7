// Runs `busbar setup` in a process of its own, with a temporary home and no terminal.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import type { SetUpReport } from '../../cli/src/setup/report.js';

export const root = mkdtempSync(join(tmpdir(), 'busbar-setup-'));
const children: ChildProcess[] = [];

async function stop(child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> {
  if (child.kill(signal)) await once(child, 'exit');
  return child.exitCode;
}

after(async () => {
  await Promise.all(children.map((child) => stop(child, 'SIGKILL')));
  rmSync(root, { recursive: true, force: true });
});

export function startBusbar(args: readonly string[], home = root) {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('BUSBAR_'));
  const env = { ...Object.fromEntries(inherited), HOME: home };
  const child = spawn(process.execPath, [PROGRAM, ...args], { env });
  children.push(child);
  const output = { out: '', err: '' };
  child.stdout.on('data', (text) => {
    output.out += text;
  });
  child.stderr.on('data', (text) => {
    output.err += text;
  });
  const ended = once(child, 'close').then(() => ({ ...output, status: child.exitCode }));
  return { child, output, ended, stop: (signal: NodeJS.Signals) => stop(child, signal) };
}

/** Resolves once the community runs. */
export async function startSetUp(args: readonly string[], home = root) {
  const run = startBusbar(['setup', '--no-service', '--json', ...args], home);
  await Promise.race([once(run.child.stdout, 'data'), run.ended]);
  const report = JSON.parse(run.output.out) as SetUpReport;
  assert.ok(!('error' in report), run.output.err);
  return { ...run, report };
}
