// Four validator processes take many homes through periods of `call` in real time, with real
// signatures and the market of `busbar setup`. Linux only; four periods take an hour and a half.
//   npm run bench -- realTime [--homes 20000] [--periods 4] [--layout sheets|tree] [--json]
//       [--speed 1] [--spread-seconds 60] [--watch-ms 500] [--dir DIR]
// Metrics are read every `--watch-ms`. A longer time saves CPU, but adds up neighbouring blocks.
// `--speed` runs the chain's clock faster, for a short trial. The homes send within the first
// `--spread-seconds` of each phase, in chain time. DIR is kept, with the logs of the nodes.
// Exits with 1 unless all transactions are final, all periods settled and all heights in one round.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { ProtocolError } from '../../core/src/errors.js';
import { MAX_ACCOUNTS_AT_GENESIS } from '../../core/src/limits.js';
import { LAYOUTS } from '../../core/src/sheets.js';
import { decodeCertificate } from '../../core/src/vote.js';
import type { EndpointFile } from '../../lab/src/network/files.js';
import { runNetwork } from '../../lab/src/network/network.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { withStore } from '../../node/src/store/stopped.js';
import { createClient } from '../../rpc/src/client/typedClient.js';
import { periodTimes } from '../../state/src/boundary/timing.js';
import { createHomeKeys, createHomesNetwork } from './load/homesNetwork.js';
import { NodeWatch } from './load/nodeWatch.js';
import { cpuUsOf, mean, memoryMibOf, post, timeSignatures } from './load/offer.js';
import { Filler } from './support/filler.js';
import { parseChoice, parseCount } from './support/options.js';
import { Traders } from './support/traders.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '20000' },
    periods: { type: 'string', default: '4' },
    layout: { type: 'string', default: 'sheets' },
    speed: { type: 'string', default: '1' },
    'spread-seconds': { type: 'string', default: '60' },
    'watch-ms': { type: 'string', default: '500' },
    dir: { type: 'string' },
    json: { type: 'boolean', default: false },
  },
});
const homeCount = parseCount('homes', values.homes, [2, MAX_ACCOUNTS_AT_GENESIS]);
const periods = parseCount('periods', values.periods, [1, 1000]);
const layout = parseChoice('layout', values.layout, LAYOUTS);
const speed = parseCount('speed', values.speed, [1, 60]);
const watchMs = parseCount('watch-ms', values['watch-ms'], [100, 60_000]);
const spreadMs = 1000 * parseCount('spread-seconds', values['spread-seconds'], [0, 100]);

/** For checking the keys of the genesis file and starting the nodes. */
const SETUP_MS = 30_000 + 8 * homeCount;
/** The nodes may be ready so much chain time after a period has begun. */
const LATE_START_MS = 30_000;
/** The shortest phase, chain ms: a transaction that is refused for so long is lost. */
const RETRY_FOR_MS = 120_000;
const RETRY_EVERY_MS = 500;
/** Real ms that the last settlement may take. */
const SETTLE_PATIENCE_MS = 120_000;
/** Homes send one by one, as far as this one client can keep up. */
const BATCH = Math.ceil(homeCount / 2000);

const dir = resolve(values.dir ?? mkdtempSync(join(tmpdir(), 'busbar-bench-')));
mkdirSync(dir, { recursive: true });
if (values.dir === undefined) process.once('exit', () => rmSync(dir, { recursive: true }));
openCrypto(console.error);
console.error(`Creating ${homeCount} homes; trading begins in ${Math.round(SETUP_MS / 1000)} s`);
const startMs = Date.now() + SETUP_MS;
const homes = Array.from({ length: homeCount }, createHomeKeys);
const network = await createHomesNetwork({ dir, homes, layout, speed, startMs });
const { genesis } = network;
const market = present(genesis.markets[0], 'a market');
if (homeCount > market.params.maxOrders) {
  console.error(`--homes: the default market of this layout takes ${market.params.maxOrders}`);
  process.exit(2);
}
const traders = new Traders(genesis, new Filler(), {
  sign: (index, isMeter, bytes) =>
    present(homes[index], 'a home')[isMeter ? 'meter' : 'owner'].sign(bytes),
});

const readChainMs = (): number => Number(genesis.time) + (Date.now() - startMs) * speed;
const sleepUntil = (chainMs: number) => sleep(Math.max(0, (chainMs - readChainMs()) / speed));
/** Answers other than "accepted", by code. Each was followed by another attempt. */
const refusals: Record<string, number> = {};

/** Returns the transactions that the node did not accept. */
async function submit(node: EndpointFile, txs: readonly Uint8Array[]): Promise<Uint8Array[]> {
  const calls = txs.map((tx, id) => {
    const params = { bytes: Buffer.from(tx).toString('hex') };
    return { jsonrpc: '2.0', id, method: 'tx_submit', params };
  });
  const target = { url: node.rpc, headers: { authorization: `Bearer ${node.token}` } };
  const answers = await post(target, JSON.stringify(calls)).then(JSON.parse, () => ({}));
  return txs.filter((_, id) => {
    const { result, error } = Array.isArray(answers) ? answers.find((a) => a.id === id) : answers;
    if (result?.status === 'accepted' || result?.code === 'DUPLICATE_TX') return false;
    const code = result?.code ?? result?.status ?? error?.data?.code ?? 'no answer';
    refusals[code] = (refusals[code] ?? 0) + 1;
    return true;
  });
}

async function sendAll(nodes: readonly EndpointFile[], txs: readonly Uint8Array[], fromMs: number) {
  const sendBatch = async (first: number): Promise<void> => {
    const node = present(nodes[(first / BATCH) % nodes.length], 'a node');
    let left = await submit(node, txs.slice(first, first + BATCH));
    while (left.length > 0 && readChainMs() < fromMs + RETRY_FOR_MS)
      left = await sleep(RETRY_EVERY_MS).then(() => submit(node, left));
  };
  const batches: Promise<void>[] = [];
  for (let first = 0; first < txs.length; first += BATCH) {
    await sleepUntil(fromMs + (spreadMs * first) / txs.length);
    batches.push(sendBatch(first));
  }
  await Promise.all(batches);
}

/** A node's CPU time so far, and its height, after the transactions of each period. */
const marks: { readonly cpuUs: number; readonly height: number }[] = [];

/** The first trades are settled after the third mark, so only later periods have every step. */
function summariseFullPeriod(): object {
  const [from, to] = marks.slice(periods - 2);
  if (periods < 4 || from === undefined || to === undefined) return {};
  return {
    fullPeriod: { cpuSeconds: (to.cpuUs - from.cpuUs) / 1e6, blocks: to.height - from.height },
  };
}

/** Bids for the periods after `first`, and reads the meters until the last one has ended. */
async function trade(watches: readonly NodeWatch[], first: bigint): Promise<number> {
  const nodes = watches.map(({ node }) => node);
  const last = first + BigInt(periods);
  let sent = 0;
  for (let now = first; now <= last + 1n; now++) {
    const planned = traders
      .listActivities(now as PeriodIndex)
      // A countersignature needs the node's checkpoint, which is unknown when signing in advance.
      .filter(({ name }) => name !== 'countersign')
      .filter(({ name }) => (name === 'reading' ? now > first : now < last));
    // Everything is signed before its phase, so that signing does not delay the sending.
    const sending = planned.map(({ timeMs, createTxs }) => ({ timeMs, txs: createTxs?.() ?? [] }));
    await Promise.all(sending.map(({ timeMs, txs }) => sendAll(nodes, txs, Number(timeMs))));
    for (const { txs } of sending) sent += txs.length;
    const { height, finalTxs } = present(watches.at(-1), 'a node');
    const cpuUs = mean(nodes.map(({ pid }) => cpuUsOf(pid)));
    marks.push({ cpuUs, height });
    const longestMs = Math.round(Math.max(...watches.map((watch) => watch.longestBlockMs)));
    console.error(
      `period ${now - first + 1n} of ${periods + 2}: ${sent} sent, ${finalTxs} final ` +
        `at height ${height}; ${(cpuUs / 1e6).toFixed(1)} s of CPU a node; ` +
        `longest block ${longestMs} ms; refusals ${JSON.stringify(refusals)}`,
    );
  }
  return sent;
}

/** Waits for the last settlement, and counts the periods in which all homes took part. */
async function countSettled({ rpc: url, token }: EndpointFile, first: bigint): Promise<number> {
  const client = createClient({ url, token });
  // One period of many homes uses up a client's share of the node's time for some seconds.
  async function readPeriod(period: bigint) {
    for (;;) {
      try {
        return await client.call('market_period', { market: market.id, period: `${period}` });
      } catch (error) {
        if (!(error instanceof ProtocolError) || error.code !== 'RPC_LIMIT') throw error;
        await sleep(1000);
      }
    }
  }
  const last = (first + BigInt(periods)) as PeriodIndex;
  await sleepUntil(Number(periodTimes(market, last).settle));
  const untilMs = Date.now() + SETTLE_PATIENCE_MS;
  while ((await readPeriod(last)).phase !== 'settled' && Date.now() < untilMs) await sleep(1000);
  let settled = 0;
  for (let period = first + 1n; period <= last; period++) {
    const { phase, counts, clearing } = await readPeriod(period);
    const hasAll = [counts.revealed, counts.readings].every((n) => Number(n) === homeCount);
    if (phase === 'settled' && hasAll && Number(clearing?.energyWh) > 0) settled += 1;
    else console.error(`period ${period}: ${phase}, ${JSON.stringify(counts)}`);
  }
  return settled;
}

async function measure(nodes: readonly EndpointFile[]) {
  const lateMs = Math.max(0, readChainMs() - LATE_START_MS - Number(genesis.time));
  const first = traders.firstPeriod + BigInt(Math.ceil(lateMs / Number(market.periodMs)));
  if (lateMs > 0) console.error('The nodes started late: waiting for the next period');
  const watches = nodes.map((node) => new NodeWatch(node));
  const [ending, stopTiming] = [new AbortController(), timeSignatures()];
  const readCpuUs = (): number => mean(nodes.map(({ pid }) => cpuUsOf(pid)));
  const cpuBeforeUs = readCpuUs();
  const run = async () => {
    const sent = await trade(watches, first);
    return { sent, settledPeriods: await countSettled(present(nodes[0], 'a node'), first) };
  };
  const [outcome] = await Promise.all([
    run().finally(() => ending.abort()),
    ...watches.map((watch) => watch.watch(ending.signal, watchMs)),
  ]);
  return {
    ...outcome,
    final: Math.min(...watches.map(({ finalTxs }) => finalTxs)),
    refusals,
    heights: Math.min(...watches.map(({ height }) => height)),
    longestBlockMs: Math.round(Math.max(...watches.map((watch) => watch.longestBlockMs))),
    rssMiB: nodes.map(({ pid }) => Math.round(memoryMibOf(pid, 'VmHWM'))),
    cpuSecondsPerNode: Math.round((readCpuUs() - cpuBeforeUs) / 1e6),
    ...summariseFullPeriod(),
    signatureUs: Math.round(stopTiming()),
  };
}

const listSecondRounds = ({ dataDir }: EndpointFile): Promise<readonly number[]> =>
  withStore(dataDir, async (store) => {
    const heights = Array.from({ length: Number(store.tip()?.height ?? 0n) }, (_, i) => i + 1);
    return heights.filter((height) => {
      const bytes = present(store.certificate(BigInt(height)), 'a certificate');
      return decodeCertificate(bytes)?.round !== 0;
    });
  });

const running = await runNetwork(network, {
  restart: false,
  logLevel: 'info',
  readyMs: 10 * SETUP_MS,
  note: console.error,
});
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => void running.stop().then(() => process.exit(1)));
const figures = await running.ready.then(measure).finally(() => running.stop());
const secondRoundHeights = await listSecondRounds(present((await running.ready)[0], 'a node'));
const passed =
  figures.final === figures.sent &&
  figures.settledPeriods === periods &&
  secondRoundHeights.length === 0;
const report = { passed, homes: homeCount, layout, speed, ...figures, secondRoundHeights };
console.log(values.json ? JSON.stringify(report) : report);
process.exitCode = passed ? 0 : 1;
