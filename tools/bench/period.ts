// What one home costs a node in one period: CPU, disk, memory, and counts of the work done.
//   npm run bench -- period [--homes 200] [--market call] [--layout tree|sheets] [--json]
//       [--periods 4 | --days N] [--warmup PERIODS] [--correction-days 1] [--max-idle-ms 15000]
//       [--gateways]
// The warm-up lasts until settled periods expire, unless --warmup shortens it. docs/performance.md
// says what each figure means. `tip` tells whether two programs made the same chain.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { toHex } from '../../core/src/bytes.js';
import { backendOf, installSha256 } from '../../core/src/hash.js';
import { MAX_ACCOUNTS_AT_GENESIS } from '../../core/src/limits.js';
import { DEFAULT_PERIOD_MS, hasParam } from '../../core/src/markets.js';
import { DEFAULT_CONSENSUS } from '../../core/src/params.js';
import { LAYOUTS } from '../../core/src/sheets.js';
import { DAY_MS } from '../../core/src/time.js';
import { openCrypto } from '../../node/src/crypto/backend.js';
import { nativeSha256 } from '../../node/src/crypto/sha256.js';
import type { BlockStore } from '../../node/src/store/store.js';
import { limitGarbage } from '../../community/src/setup/garbage.js';
import type { Executed } from '../../state/src/transition.js';
import {
  type BlockObserver,
  Community,
  cpuMs,
  openUnsynced,
  signatureUs,
} from './support/community.js';
import { parseChoice, parseCount } from './support/options.js';
import { DRIVEN_MECHANISMS } from './support/traders.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200' },
    market: { type: 'string', default: 'call' },
    layout: { type: 'string', default: 'sheets' },
    periods: { type: 'string', default: '4' },
    days: { type: 'string' },
    warmup: { type: 'string' },
    'correction-days': { type: 'string', default: '1' },
    'max-idle-ms': { type: 'string', default: `${DEFAULT_CONSENSUS.maxIdleMs}` },
    gateways: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
});
const homes = parseCount('homes', values.homes, [2, MAX_ACCOUNTS_AT_GENESIS]);
const mechanism = parseChoice('market', values.market, DRIVEN_MECHANISMS);
const layout = parseChoice('layout', values.layout, LAYOUTS);
const correctionDays = parseCount('correction-days', values['correction-days'], [1, 400]);
const { gateways } = values;
const maxIdleMs = parseCount('max-idle-ms', values['max-idle-ms'], [1000, 3_600_000]);
const periodsOfDay = DAY_MS / DEFAULT_PERIOD_MS[mechanism];
const periods =
  values.days === undefined
    ? parseCount('periods', values.periods, [1, 100_000])
    : parseCount('days', values.days, [1, 1000]) * periodsOfDay;
/** Trades begin within five periods, and expiry runs every quarter of an hour. */
const steadyAfter = correctionDays * periodsOfDay + 8;
const warmup = parseCount('warmup', values.warmup ?? `${steadyAfter}`, [2, 100_000]);

const PROGRESS_EVERY_MS = 5000;
/** The speed of a shared machine changes, so the unit is measured all through the run. */
const SIGNATURE_EVERY_CPU_MS = 2000;
const MIB = 1024 * 1024;

/** Adds up what the blocks cost. What happens between blocks is the benchmark's own work. */
class Tally implements BlockObserver {
  sums = Tally.#createSums();
  isInBlock = false;
  #startMs = 0;
  #decodedMs = 0;

  static #createSums() {
    const steps = new Map<string, { cpuMs: number; longestMs: number }>();
    return { steps, cpuMs: 0, longestMs: 0, blocks: 0, leaves: 0, lines: 0 };
  }

  /** Returns the sums so far and begins new ones. */
  takeSums() {
    const { sums } = this;
    this.sums = Tally.#createSums();
    return sums;
  }

  onStart(): void {
    this.isInBlock = true;
    this.#startMs = cpuMs();
  }

  onDecoded(): void {
    this.#decodedMs = cpuMs();
  }

  onStored(activity: string, { writes, receipts }: Executed): void {
    const [endMs, { sums }] = [cpuMs(), this];
    this.isInBlock = false;
    this.#addStep('decode', this.#decodedMs - this.#startMs);
    this.#addStep(activity, endMs - this.#decodedMs);
    sums.cpuMs += endMs - this.#startMs;
    sums.longestMs = Math.max(sums.longestMs, endMs - this.#startMs);
    sums.blocks += 1;
    sums.leaves += writes.length;
    for (const { lines } of receipts) sums.lines += lines.length;
  }

  #addStep(name: string, ms: number): void {
    const step = this.sums.steps.get(name) ?? { cpuMs: 0, longestMs: 0 };
    this.sums.steps.set(name, { cpuMs: step.cpuMs + ms, longestMs: Math.max(step.longestMs, ms) });
  }
}

const round = (value: number, digits = 2): number => Number(value.toFixed(digits));
const readRssMiB = (): number => Math.round(process.memoryUsage.rss() / MIB);

let reportedAt = performance.now();
function reportProgress(phase: string, done: number, all: number): void {
  if (performance.now() - reportedAt < PROGRESS_EVERY_MS) return;
  reportedAt = performance.now();
  console.error(`${phase}: period ${done} of ${all}, ${readRssMiB()} MiB`);
}

async function weighStore(store: BlockStore): Promise<number> {
  await store.compact(true);
  return store.rawSize();
}

/** Runs one more period without the native calls that compute many hashes at once. */
async function countHashes(community: Community, tally: Tally): Promise<number> {
  const { one } = nativeSha256();
  let hashes = 0;
  installSha256(
    backendOf((bytes) => {
      if (tally.isInBlock) hashes += 1;
      return one(bytes);
    }),
  );
  await community.period();
  return hashes;
}

async function runMeasuredPeriods(community: Community, tally: Tally) {
  const [signaturesUs, rssMiBByDay] = [[signatureUs()], [] as number[]];
  tally.takeSums();
  for (let done = 1; done <= periods; done++) {
    await community.period();
    if (done === periods || tally.sums.cpuMs > signaturesUs.length * SIGNATURE_EVERY_CPU_MS)
      signaturesUs.push(signatureUs());
    if (done % periodsOfDay === 0) rssMiBByDay.push(readRssMiB());
    reportProgress('measuring', done, periods);
  }
  const unitUs = signaturesUs.reduce((sum, us) => sum + us) / signaturesUs.length;
  const rssMiB = Math.round(process.resourceUsage().maxRSS / 1024);
  return { unitUs, rssMiB, rssMiBByDay, ...tally.takeSums() };
}

async function measure(store: BlockStore): Promise<object> {
  const tally = new Tally();
  // The time for disputes must fit into `correctionDays`.
  const disputes = hasParam(mechanism, 'disputeMs') && { disputeMs: DAY_MS / 2 };
  const params = { correctionDays, ...disputes };
  const choices = { mechanism, layout, consensus: { maxIdleMs }, params };
  const community = new Community(store, {
    ...choices,
    homes,
    gateways,
    idle: true,
    observer: tally,
  });
  for (let done = 1; done <= warmup; done++) {
    await community.period();
    // LevelDB drops overwritten values only when it merges tables, so it needs a first one.
    if (done === 1) await store.compact(true);
    reportProgress('warming up', done, warmup);
  }
  const bytesBefore = await weighStore(store);
  const run = await runMeasuredPeriods(community, tally);
  const bytes = (await weighStore(store)) - bytesBefore;
  const homePeriods = homes * periods;
  const toUs = (ms: number): number => (1000 * ms) / homePeriods;
  const steps = [...run.steps].map(([name, step]) => [
    name,
    { cpuUs: round(toUs(step.cpuMs), 1), longestMs: round(step.longestMs, 0) },
  ]);
  return {
    market: mechanism,
    layout,
    gateways,
    homes,
    periods,
    steady: warmup >= steadyAfter,
    cpuSignatures: round(toUs(run.cpuMs) / run.unitUs),
    cpuUs: round(toUs(run.cpuMs), 1),
    signatureUs: round(run.unitUs, 0),
    bytes: round(bytes / homePeriods, 0),
    longestBlockMs: round(run.longestMs, 0),
    rssMiB: run.rssMiB,
    rssMiBByDay: run.rssMiBByDay,
    leaves: round(run.leaves / homePeriods),
    lines: round(run.lines / homePeriods),
    hashes: round((await countHashes(community, tally)) / homes),
    blocksPerPeriod: round(run.blocks / periods),
    steps: Object.fromEntries(steps),
    tip: toHex(community.executor.at.parent.hash).slice(0, 16),
  };
}

limitGarbage(false);
openCrypto(console.error);
const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
process.once('exit', () => rmSync(dir, { recursive: true, force: true }));
process.once('SIGINT', () => process.exit(130));
const store = await openUnsynced(dir);
const figures = await measure(store).finally(() => store.close());
console.log(values.json ? JSON.stringify(figures) : figures);
