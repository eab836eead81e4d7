// What the program of a home takes of its computer: memory after an hour's worth of trading, and
// CPU while the chain's clock is that of life. Linux alone: it reads /proc.
// npm run bench -- homeCost [--seconds 60]
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { PROGRAM } from '../../operator/src/installation.js';
import { HOUR_MS } from '../../core/src/time.js';
import { Community } from '../../home/test/community.js';

const { values } = parseArgs({ options: { seconds: { type: 'string', default: '60' } } });
const MS = 1000 * Number(values.seconds);
const MOST_MB = 96;
const MOST_PERCENT = 1;
/** Of /proc/PID/stat: ticks of user and system. */
const TICKS_PER_S = 100;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

function cpuMs({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return ((Number(fields[11]) + Number(fields[12])) * 1000) / TICKS_PER_S;
}

const memoryMb = ({ pid }: ChildProcess): number =>
  Number(/VmRSS:\s+([0-9]+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

/** Runs a home beside a chain of that rate for MS, and then asks what it took. */
async function during<T>(rate: number, ask: (home: ChildProcess) => Promise<T>): Promise<T> {
  const community = await Community.open({ homes: ['ann'], rate, nodes: { v1: undefined } });
  const dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  const home = spawn(process.execPath, [PROGRAM, 'home', 'start', '--dir', dir], {
    stdio: 'ignore',
  });
  try {
    return await ask(home);
  } finally {
    home.kill('SIGTERM');
    await new Promise((resolve) => home.once('exit', resolve));
    await community.close();
  }
}

const memory = await during(HOUR_MS / MS, async (home) => {
  await sleep(MS);
  return memoryMb(home);
});
console.log(`memory after an hour of trading: ${memory.toFixed(0)} MB, at most ${MOST_MB}`);
const share = await during(1, async (home) => {
  await sleep(MS / 4);
  const before = cpuMs(home);
  await sleep(MS);
  return (100 * (cpuMs(home) - before)) / MS;
});
console.log(`CPU when idle: ${share.toFixed(2)} % of a core, at most ${MOST_PERCENT}`);
process.exitCode = memory <= MOST_MB && share <= MOST_PERCENT ? 0 : 1;
