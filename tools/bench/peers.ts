// Compares four validators of `busbar setup` with four of CometBFT. All networks start first and
// then take short turns while the others are paused, so that drift of the machine hits all alike.
// Needs Go and Linux. docs/performance.md says what each figure means.
//   npm run bench -- peers [--peak] [--steady] [--small] [--turns 5] [--seconds 10]
//       [--warmup TURNS] [--against DIR]... [--bank]
// Without a case, all three run. `--against` adds a built checkout of release 0.8.0 or later.
// `--bank` also times the bank application of the Cosmos SDK, without a network.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { present } from '../../core/src/assert.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { printTable } from '../../platform/src/print.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import { type LoadedNetwork, mean } from './load/offer.js';
import { startSetupNetwork } from './load/setupNetwork.js';
import { measureBank } from './peers/bank.js';
import { CASES, type Case, type Figures, type Turn } from './peers/cases.js';
import { startCometBft } from './peers/cometbft.js';
import { hasGo } from './peers/go.js';
import { parseCount } from './support/options.js';

const { values } = parseArgs({
  options: {
    peak: { type: 'boolean' },
    steady: { type: 'boolean' },
    small: { type: 'boolean' },
    turns: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '10' },
    warmup: { type: 'string' },
    against: { type: 'string', multiple: true, default: [] },
    bank: { type: 'boolean', default: false },
  },
});
const turns = parseCount('turns', values.turns, [1, 100]);
const seconds = parseCount('seconds', values.seconds, [2, 60]);
const warmup =
  values.warmup === undefined ? undefined : parseCount('warmup', values.warmup, [0, 500]);
/** After a pause, overdue timers fire and subscribers reconnect. */
const WAKE_MS = 1500;

interface Side {
  readonly name: string;
  readonly network: LoadedNetwork;
  readonly takeTurn: Turn;
  readonly results: Figures[];
}

const parent = mkdtempSync(join(tmpdir(), 'busbar-peers-'));
process.setMaxListeners(0).once('exit', () => rmSync(parent, { recursive: true, force: true }));
// A paused node would outlast a signal to this process.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
const createDir = (): string => mkdtempSync(join(parent, 'network-'));
const formatNumber = (value: number): string => value.toFixed(value < 100 ? 1 : 0);

function signalNodes({ pids }: LoadedNetwork, signal: 'SIGSTOP' | 'SIGCONT'): void {
  for (const pid of pids) process.kill(pid, signal);
}

/** This build comes last. */
async function startSides({ accounts, yardsticks, prepare }: Case): Promise<Side[]> {
  const sides: Side[] = [];
  const add = async (name: string, start: (dir: string) => Promise<LoadedNetwork>) => {
    console.error(`Starting ${name}`);
    const network = await start(createDir());
    sides.push({ name, network, takeTurn: prepare(network), results: [] });
    signalNodes(network, 'SIGSTOP');
  };
  for (const [name, options] of Object.entries(yardsticks))
    await add(name, (dir) => startCometBft(dir, accounts, options));
  for (const build of values.against)
    await add(basename(build), (dir) =>
      startSetupNetwork(dir, accounts, resolve(build, 'bin', 'busbar.js')),
    );
  await add('Busbar', (dir) => startSetupNetwork(dir, accounts, PROGRAM));
  return sides;
}

function printComparison(title: string, sides: readonly Side[]): void {
  const own = present(sides.at(-1), 'this build');
  const list = ({ results }: Side, row: string): number[] => results.map((one) => one[row] ?? 0);
  const formatRatio = (side: Side, row: string): string => {
    const [ours, theirs] = [list(own, row), list(side, row)];
    const ratios = ours.map((value, turn) => value / (theirs[turn] ?? 0));
    const range = [Math.min(...ratios), Math.max(...ratios)].map((ratio) => ratio.toFixed(2));
    return `${(mean(ours) / mean(theirs)).toFixed(2)} (${range.join('-')})`;
  };
  const createColumn = (name: string, of: (row: string) => string) => ({
    title: name,
    of,
    right: true,
  });
  printTable(`${title}: means, and ratios with their range`, Object.keys(own.results[0] ?? {}), [
    { title: '', of: (row) => row },
    ...sides.map((side) => createColumn(side.name, (row) => formatNumber(mean(list(side, row))))),
    ...sides
      .slice(0, -1)
      .map((side) => createColumn(`/ ${side.name}`, (row) => formatRatio(side, row))),
  ]);
}

async function warmUpTogether({ warmUp }: Case, sides: readonly Side[]): Promise<void> {
  if (warmUp === undefined || warmup === 0) return;
  console.error('Warming up all systems together, for several minutes');
  for (const { network } of sides) signalNodes(network, 'SIGCONT');
  await sleep(WAKE_MS);
  await Promise.all(sides.map(({ network }) => warmUp(network)));
  for (const { network } of sides) signalNodes(network, 'SIGSTOP');
}

async function runCase(chosen: Case): Promise<void> {
  const sides = await startSides(chosen);
  await warmUpTogether(chosen, sides);
  for (let turn = 1 - (warmup ?? chosen.warmupTurns); turn <= turns; turn++)
    for (const { name, network, takeTurn, results } of sides) {
      signalNodes(network, 'SIGCONT');
      await sleep(WAKE_MS);
      const figures = await takeTurn(seconds);
      signalNodes(network, 'SIGSTOP');
      if (turn > 0) results.push(figures);
      const texts = Object.entries(figures).map(([row, value]) => `${row}: ${formatNumber(value)}`);
      console.error(
        `${turn > 0 ? `Turn ${turn} of ${turns}` : 'Warm-up'}, ${name}: ${texts.join('; ')}`,
      );
    }
  await Promise.all(sides.map(({ network }) => network.stop()));
  printComparison(chosen.title, sides);
}

if (!hasGo()) {
  console.error(
    'CometBFT needs Go: install it, or measure Busbar alone with the benchmark network.',
  );
  process.exit(1);
}
console.log(`Node.js ${process.version}, signatures by ${fastestBackend().name}`);
const isAnyNamed = Object.keys(CASES).some((name) => name in values);
for (const [name, one] of Object.entries(CASES))
  if (name in values || !isAnyNamed) await runCase(one);
if (values.bank) {
  console.error('Cosmos SDK: building and running');
  const { checking, executing } = await measureBank(createDir(), 1000);
  console.log(
    `Cosmos SDK, bank application alone, signatures a transfer: ${executing.toFixed(1)} to ` +
      `execute and store, ${checking.toFixed(1)} more to check it for the mempool`,
  );
}
