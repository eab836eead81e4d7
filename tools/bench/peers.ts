// Busbar beside CometBFT on this machine, in turn, with the same client at the same rates: four
// voting validators each and 1,000 accounts. CometBFT runs a minimal application, and one with an
// IAVL tree, receipts and an index. Needs Go and Linux; a round takes some ten minutes.
//   npm run bench -- peers [--rounds 2] [--seconds 8] [--warmup 50] [--six] [--bank]
//   npm run bench -- peers --peak [--against DIR]...
//   npm run bench -- peers --quick [--rate 1500]
// `--quick`: one short round at one rate. `--peak`: without the auction. `--against`: also another
// built checkout of Busbar. `--six`: also with centre and standby in processes of their own.
// `--bank`: also the bank application of the Cosmos SDK, without a network.
// docs/performance.md says what each figure means.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { printTable } from '../../operator/src/print.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import { startBusbar } from './load/busbar.js';
import {
  type AuctionMs,
  figuresText,
  type LoadedNetwork,
  type LoadFigures,
  mean,
  offerFor,
} from './load/offer.js';
import { measureBank } from './peers/bank.js';
import { startCometBft } from './peers/cometbft.js';
import { GO_TUNED, hasGo } from './peers/go.js';
import { parseCount } from './support/options.js';

const { values } = parseArgs({
  options: {
    rounds: { type: 'string' },
    seconds: { type: 'string', default: '8' },
    warmup: { type: 'string' },
    quick: { type: 'boolean', default: false },
    peak: { type: 'boolean', default: false },
    against: { type: 'string', multiple: true, default: [] },
    rate: { type: 'string', default: '1500' },
    bank: { type: 'boolean', default: false },
    six: { type: 'boolean', default: false },
  },
});
const accounts = 1000;
const seconds = parseCount('seconds', values.seconds, [1, 600]);
const rounds = parseCount('rounds', values.rounds ?? (values.quick ? '1' : '2'), [1, 100]);
const warmup = parseCount('warmup', values.warmup ?? (values.quick ? '20' : '50'), [1, 600]);
const quickRate = parseCount('rate', values.rate, [20, 100_000]);
const USUAL_RATE = 1000;
const BUSY_RATE = 2000;
const RATE_STEP = 500;
/** A rate is held where all become final, 99 of 100 within this. */
const HELD_MS = 1000;
/** A period takes 15 s. */
const AUCTION_CLOCK = 60;

interface Run {
  readonly usual: LoadFigures;
  readonly held: LoadFigures | undefined;
  readonly most: LoadFigures;
}

interface RunWithAuction extends Run {
  readonly auction: AuctionMs;
}

type Start = (dir: string, clockRate: number) => Promise<LoadedNetwork>;
const busbarOf =
  (processes: 4 | 6, program?: string): Start =>
  (dir, clockRate) =>
    startBusbar({ dir, accounts, processes, clockRate, program });
const YARDSTICKS: Readonly<Record<string, Start>> = {
  minimal: (dir) => startCometBft(dir, accounts, 'minimal'),
  IAVL: (dir) => startCometBft(dir, accounts, 'iavl'),
};
const SIDES: Readonly<Record<string, Start>> = {
  ...YARDSTICKS,
  ...Object.fromEntries(
    values.against.map((dir) => [basename(dir), busbarOf(4, resolve(dir, 'bin', 'busbar.js'))]),
  ),
  Busbar: busbarOf(4),
  ...(values.six && { 'Busbar, six': busbarOf(6) }),
};

const parent = mkdtempSync(join(tmpdir(), 'busbar-peers-'));
process.once('exit', () => rmSync(parent, { recursive: true, force: true }));
const newDir = (): string => mkdtempSync(join(parent, 'network-'));

/** Ever more is offered, until two rates in a row are not held. */
async function climb(network: LoadedNetwork): Promise<Run> {
  const tried = async (rate: number, time: number): Promise<LoadFigures> => {
    const figures = await offerFor(network, rate, time);
    console.error(`  ${figuresText(figures)}`);
    return figures;
  };
  const isHeld = ({ lost, p99Ms }: LoadFigures): boolean => lost === 0 && p99Ms <= HELD_MS;
  await offerFor(network, BUSY_RATE, warmup);
  const usual = await tried(USUAL_RATE, 2 * seconds);
  const all = [usual];
  for (
    let rate = USUAL_RATE + RATE_STEP;
    all.length < 2 || all.slice(-2).some(isHeld);
    rate += RATE_STEP
  )
    all.push(await tried(rate, seconds));
  const most = all.reduce((a, b) => (b.perSecond > a.perSecond ? b : a));
  return { usual, held: all.filter(isHeld).at(-1), most };
}

async function findPeak(start: Start): Promise<Run> {
  const loaded = await start(newDir(), 1);
  return climb(loaded).finally(() => loaded.stop());
}

async function runOf(start: Start): Promise<RunWithAuction> {
  const rates = await findPeak(start);
  const market = await start(newDir(), AUCTION_CLOCK);
  // The first one warms up.
  const auction = await market
    .auction()
    .then(() => market.auction())
    .finally(() => market.stop());
  return { ...rates, auction };
}

const inSignatures = (us: number, { signatureUs }: LoadFigures): number => us / signatureUs;
const ROWS: Readonly<Record<string, (run: Run) => number>> = {
  'held, tx/s': ({ held }) => held?.rate ?? 0,
  'most, tx/s': ({ most }) => most.perSecond,
  'p50 at 1,000/s, ms': ({ usual }) => usual.p50Ms,
  'p99 at 1,000/s, ms': ({ usual }) => usual.p99Ms,
  'CPU a transaction and process at 1,000/s, us': ({ usual }) => usual.cpuUs,
  'CPU a transaction and process at the most, us': ({ most }) => most.cpuUs,
  'memory of a process at 1,000/s, MiB': ({ usual }) => usual.memoryMib,
  'memory of a process at the most, MiB': ({ most }) => most.memoryMib,
  'one signature meanwhile, us': ({ most }) => most.signatureUs,
  'held, in the time of 1,000 signatures': ({ held }) =>
    held ? (held.rate * held.signatureUs) / 1000 : 0,
  'most, in the time of 1,000 signatures': ({ most }) => (most.perSecond * most.signatureUs) / 1000,
  'p50, in signatures': ({ usual }) => inSignatures(usual.p50Ms * 1000, usual),
  'p99, in signatures': ({ usual }) => inSignatures(usual.p99Ms * 1000, usual),
  'CPU at the most, in signatures': ({ most }) => inSignatures(most.cpuUs, most),
};
const AUCTION_ROWS: Readonly<Record<string, (run: RunWithAuction) => number>> = {
  '1,000 bids sealed, ms': ({ auction }) => auction.seal,
  '1,000 bids opened, ms': ({ auction }) => auction.reveal,
  '1,000 bids cleared, ms': ({ auction }) => auction.clear,
};

async function runOneRate(start: Start): Promise<LoadFigures> {
  const network = await start(newDir(), 1);
  try {
    await offerFor(network, quickRate, warmup);
    return await offerFor(network, quickRate, seconds);
  } finally {
    await network.stop();
  }
}

const QUICK_ROWS: Readonly<Record<string, (figures: LoadFigures) => number>> = {
  'final, tx/s': ({ perSecond }) => perSecond,
  lost: ({ lost }) => lost,
  'p50, ms': ({ p50Ms }) => p50Ms,
  'memory of a process, MiB': ({ memoryMib }) => memoryMib,
  'one signature meanwhile, us': ({ signatureUs }) => signatureUs,
  'CPU a transaction and process, in signatures': (figures) => inSignatures(figures.cpuUs, figures),
};

/** Runs the sides in turn and prints a table. */
async function compareSides<T>(
  measure: (start: Start) => Promise<T>,
  rows: Readonly<Record<string, (run: T) => number>>,
): Promise<void> {
  const runs: Record<string, T[]> = {};
  for (let round = 1; round <= rounds; round++)
    for (const [name, start] of Object.entries(SIDES)) {
      console.error(`${name}, round ${round}: starting and warming up`);
      runs[name] = [...(runs[name] ?? []), await measure(start)];
    }
  type Row = [string, (run: T) => number];
  const listFigures = (side: string, [, of]: Row): number[] => runs[side]?.map(of) ?? [];
  const showFigures = (side: string) => (row: Row) =>
    listFigures(side, row)
      .map((n) => n.toFixed(n < 10 ? 2 : 0))
      .join(', ');
  const showRatio = (side: string, yardstick: string) => (row: Row) => {
    const ratio = mean(listFigures(side, row)) / mean(listFigures(yardstick, row));
    return Number.isFinite(ratio) ? ratio.toFixed(2) : '-';
  };
  const columns = Object.keys(SIDES).flatMap((side) => [
    { title: side, of: showFigures(side), right: true },
    ...Object.keys(side in YARDSTICKS ? {} : YARDSTICKS).map((yardstick) => ({
      title: `/ ${yardstick}`,
      of: showRatio(side, yardstick),
      right: true,
    })),
  ]);
  const settings = `GOGC=${GO_TUNED.GOGC}, GOMAXPROCS=${GO_TUNED.GOMAXPROCS}`;
  const engine = `Node.js ${process.version}, signatures by ${fastestBackend().name}`;
  printTable(`Each round, and the ratio of means (${settings}; ${engine})`, Object.entries(rows), [
    { title: '', of: ([title]) => title },
    ...columns,
  ]);
}

if (!hasGo()) {
  console.error(
    'The others are written in Go: install it, or measure Busbar alone with network.js.',
  );
  process.exit(1);
}
if (values.quick) await compareSides(runOneRate, QUICK_ROWS);
else if (values.peak) await compareSides(findPeak, ROWS);
else await compareSides(runOf, { ...ROWS, ...AUCTION_ROWS });
if (values.bank) {
  console.error('Cosmos SDK: building and running');
  const { checking, executing } = await measureBank(newDir(), accounts);
  console.log(
    `Cosmos SDK, bank application alone, signatures a transfer: ${executing.toFixed(1)} to ` +
      `execute and store, ${checking.toFixed(1)} more to check it for the mempool`,
  );
}
