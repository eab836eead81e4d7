// A new neighbour joins a `metered` community: a centre and a node without blocks run as real
// processes on a signed chain (chain.ts). It measures the time until the new node follows,
// and its time, CPU and bytes written until it has every block. `--against` runs another built
// checkout too, without `snapshotSync`. `--start blocks` leaves `snapshotSync` off here.
// It reads /proc, and the temporary folder must be on a disk.
//   npm run bench -- neighbour [--against DIR] [--dir CHAIN] [--homes 100] [--days 31]
//       [--start snapshot|blocks]
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type ChainNode, nameCentre, startChainNode } from './support/chainNode.js';
import { parseChoice, parseCount } from './support/options.js';
import { openSignedChain } from './support/signedChain.js';

const { values } = parseArgs({
  options: {
    against: { type: 'string' },
    dir: { type: 'string' },
    homes: { type: 'string', default: '100' },
    days: { type: 'string', default: '31' },
    start: { type: 'string', default: 'snapshot' },
  },
});
const homes = parseCount('homes', values.homes, [2, 20_000]);
const days = parseCount('days', values.days, [1, 4000]);
const start = parseChoice('start', values.start, ['snapshot', 'blocks']);
const POLL_MS = 250;
/** Catching up is disturbed by a poll, which makes it write its batch. */
const SLOW_POLL_MS = 2000;
const TICKS_PER_SECOND = 100;

const root = mkdtempSync(join(tmpdir(), 'busbar-neighbour-'));
process.once('exit', () => rmSync(root, { recursive: true, force: true }));
const source = values.dir ?? join(root, 'chain');
const chain = await openSignedChain(source, { homes, days });

function readCpuSeconds({ pid }: ChainNode): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
}

const readWrittenMB = ({ pid }: ChainNode): number =>
  Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1]) / 1e6;

interface Status {
  readonly height: { readonly final: string };
  readonly syncing: boolean;
  readonly snapshotSync?: { readonly code?: string };
}

/** A node that starts from a snapshot closes its port for a moment. */
async function waitFor(node: ChainNode, holds: (status: Status) => boolean): Promise<void> {
  await node.addresses;
  for (;;) {
    const status = await node.call<Status>('node_status').catch(() => undefined);
    process.kill(node.pid, 0);
    if (status !== undefined && holds(status)) return;
    const height = Number(status?.height.final ?? 0);
    await sleep(height > 0 && height < 0.9 * chain.height ? SLOW_POLL_MS : POLL_MS);
  }
}

async function measure(checkout: string, settings: string) {
  const dir = join(root, 'run');
  cpSync(source, dir, { recursive: true });
  const options = { checkout, clockShiftMs: chain.endMs + 1000 - Date.now() };
  const centre = startChainNode(join(dir, 'centre'), options);
  const config = join(dir, 'neighbour', 'node.toml');
  writeFileSync(config, settings + readFileSync(config, 'utf8'));
  nameCentre(join(dir, 'neighbour'), chain.centre, (await centre.addresses).p2p);
  const [startedMs, centreBefore] = [performance.now(), readCpuSeconds(centre)];
  const neighbour = startChainNode(join(dir, 'neighbour'), options);
  const read = () => ({
    seconds: (performance.now() - startedMs) / 1000,
    cpuSeconds: readCpuSeconds(neighbour),
    centreCpuSeconds: readCpuSeconds(centre) - centreBefore,
    writtenMB: readWrittenMB(neighbour),
  });
  await waitFor(neighbour, (now) => !now.syncing && Number(now.height.final) >= chain.height);
  const follows = read();
  await waitFor(neighbour, (now) => now.snapshotSync === undefined);
  await neighbour.call('chain_block', { height: '1' });
  const whole = read();
  await Promise.all([neighbour.stop(), centre.stop()]);
  rmSync(dir, { recursive: true });
  console.log(checkout);
  for (const [name, at] of Object.entries({ follows, 'has every block': whole }))
    console.log(
      `  ${name} after ${at.seconds.toFixed(1)} s: ${at.cpuSeconds.toFixed(1)} s of CPU and ` +
        `${at.centreCpuSeconds.toFixed(1)} s at the centre, ${at.writtenMB.toFixed(0)} MB written`,
    );
  return { follows, whole };
}

console.log(`${chain.homes} homes, ${chain.days} days, ${chain.height} blocks`);
const other = values.against === undefined ? undefined : await measure(resolve(values.against), '');
const own = await measure(
  resolve(fileURLToPath(new URL('../../..', import.meta.url))),
  start === 'snapshot' ? 'snapshotSync = true\n' : '',
);
if (other !== undefined) {
  const divide = (at: keyof typeof own, what: keyof typeof own.whole): string =>
    (own[at][what] / other[at][what]).toFixed(3);
  console.log(
    `ratios: time until it follows ${divide('follows', 'seconds')}; until it has ` +
      `every block, time ${divide('whole', 'seconds')}, CPU ${divide('whole', 'cpuSeconds')}, ` +
      `bytes written ${divide('whole', 'writtenMB')}`,
  );
}
