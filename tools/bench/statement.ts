// What a household's statement of an archived month costs a running node. Each checkout runs as a
// process on its own copy of one signed chain, and this checkout's `busbar statement` asks both.
// `--dir` keeps the chain for the next run; making that of 100 homes takes three minutes.
//   npm run bench -- statement [--against DIR] [--dir DIR] [--homes 100] [--days 31] [--zone ZONE]
import { execFile } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual, parseArgs, promisify } from 'node:util';
import { localText } from '../../bills/src/statement/span.js';
import { present } from '../../core/src/assert.js';
import { fromHex } from '../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../core/src/ids.js';
import { DAY_MS } from '../../core/src/time.js';
import { rangeOf, SPACE, type Space } from '../../node/src/store/keys.js';
import { openLevel } from '../../node/src/store/level.js';
import { BlockStore } from '../../node/src/store/store.js';
import { STORE_DIR } from '../../node/src/store/storeDir.js';
import { type ChainNode, startChainNode } from './support/chainNode.js';
import { fatal, PERIODS_OF_DAY } from './support/community.js';
import { parseCount } from './support/options.js';
import { openSignedChain } from './support/signedChain.js';
import type { ProbeResult } from './support/stallProbe.js';

/** Blocks are archived after a week, and a bundle takes part of another day to fill. */
const RECENT_DAYS = 8;
/** A node that takes less of a core than this has finished what it does after a start. */
const QUIET_SHARE = 0.05;
const MS_PER_TICK = 10;

const { values } = parseArgs({
  options: {
    against: { type: 'string' },
    dir: { type: 'string' },
    homes: { type: 'string', default: '100' },
    days: { type: 'string', default: '31' },
    zone: { type: 'string', default: 'Europe/Berlin' },
  },
});
const homes = parseCount('homes', values.homes, [2, 20_000]);
const wantedDays = parseCount('days', values.days, [2, 62]);
const ownCheckout = fileURLToPath(new URL('../../..', import.meta.url));
const work = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
process.once('exit', () => rmSync(work, { recursive: true, force: true }));
const chainDir = resolve(values.dir ?? join(work, 'chain'));
const chain = await openSignedChain(chainDir, { homes, days: wantedDays + RECENT_DAYS });
const days = Math.max(1, Math.min(wantedDays, chain.days - RECENT_DAYS));

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

function readCpuMs({ pid }: ChainNode): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK;
}

/** `log` emits each line under its message. */
function startNode(dir: string, checkout: string, clockShiftMs: number) {
  const log = new EventEmitter();
  const preload = new URL('support/stallProbe.js', import.meta.url).href;
  const onLog = (line: { readonly msg?: unknown }): boolean => log.emit(String(line.msg), line);
  return { log, node: startChainNode(dir, { checkout, clockShiftMs, preload, onLog }) };
}

async function waitUntilQuiet(node: ChainNode): Promise<void> {
  await node.addresses;
  for (let before = -Infinity; readCpuMs(node) - before > 2000 * QUIET_SHARE; await sleep(2000))
    before = readCpuMs(node);
}

async function buildIndex(dir: string, clockShiftMs: number): Promise<void> {
  const { node, log } = startNode(dir, ownCheckout, clockShiftMs);
  const built = once(log, 'the bill index is complete');
  await node.addresses;
  const [startedMs, beforeMs] = [performance.now(), readCpuMs(node)];
  await built;
  const [elapsedMs, cpuMs] = [performance.now() - startedMs, readCpuMs(node) - beforeMs];
  await node.stop();
  const homePeriods = chain.homes * chain.days * PERIODS_OF_DAY;
  console.log(
    `the first build of the index: ${formatSeconds(elapsedMs)}, with ${formatSeconds(cpuMs)} of ` +
      `CPU (${((1000 * cpuMs) / homePeriods).toFixed(0)} µs a home-period, unpacking included)`,
  );
}

async function printSizes(dir: string): Promise<void> {
  const kv = await openLevel(join(dir, 'data', STORE_DIR));
  const weigh = async (...spaces: Space[]): Promise<number> => {
    let bytes = 0;
    for (const space of spaces)
      for await (const page of kv.pages(rangeOf(space)))
        for (const [key, value] of page) bytes += key.length + value.length;
    return bytes / (chain.homes * chain.days * PERIODS_OF_DAY);
  };
  const archivedShare = Number(new BlockStore(kv, fatal).archive.end) / chain.height;
  const archive = (await weigh(SPACE.bundle)) / archivedShare;
  const totals = await weigh(SPACE.billExcerpt, SPACE.billPlaces, SPACE.billSegment);
  const trades = await weigh(SPACE.billTrades, SPACE.billAccount, SPACE.billAccountNumber);
  await kv.close();
  console.log(
    `bytes a home-period: ${totals.toFixed(1)} for totals and proofs, ${trades.toFixed(1)} for ` +
      `trades, ${archive.toFixed(0)} in the archive; the index is ` +
      `${((totals + trades) / archive).toFixed(2)} of the archive`,
  );
}

async function runStatement(dir: string, rpc: string): Promise<Record<string, unknown>> {
  const findDay = (day: number): string =>
    localText(values.zone, chain.startMs + day * DAY_MS).slice(0, 10);
  const account = printAccount(present(fromHex(chain.accounts[1] ?? ''), 'a home') as AccountId);
  const [{ token }] = JSON.parse(readFileSync(join(dir, 'tokens.json'), 'utf8'));
  const args = [
    ...[join(ownCheckout, 'bin', 'busbar.js'), 'statement', account, '--json', '--no-balance'],
    ...['--from', findDay(0), '--to', findDay(days - 1), '--zone', values.zone],
    ...['--rpc', rpc, '--token', token, '--genesis', join(dir, 'genesis.json')],
  ];
  const { stdout } = await promisify(execFile)(process.execPath, args, { maxBuffer: 2 ** 28 });
  // The proofs lead to the newest block, which differs between the nodes.
  const { proof: _, ...figures } = JSON.parse(stdout);
  return figures;
}

async function measure(checkout: string) {
  const dir = mkdtempSync(join(work, 'node-'));
  cpSync(join(chainDir, 'centre'), dir, { recursive: true });
  const clockShiftMs = chain.endMs - Date.now();
  if (checkout === ownCheckout) {
    await buildIndex(dir, clockShiftMs);
    await printSizes(dir);
  }
  const { node, log } = startNode(dir, checkout, clockShiftMs);
  const signalProbe = async (): Promise<ProbeResult> => {
    process.kill(node.pid, 'SIGUSR2');
    return (await once(log, 'probe'))[0];
  };
  await waitUntilQuiet(node);
  await signalProbe();
  const startedMs = performance.now();
  const figures = await runStatement(dir, (await node.addresses).rpc);
  const elapsedMs = performance.now() - startedMs;
  const { cpuMs, longestStallMs } = await signalProbe();
  await node.stop();
  console.log(
    `${checkout}: ${formatSeconds(cpuMs)} of the node's CPU, longest stall ` +
      `${longestStallMs.toFixed(0)} ms; the command took ${formatSeconds(elapsedMs)}`,
  );
  return { cpuMs, longestStallMs, figures };
}

console.log(`a statement of ${days} archived days, ${chain.homes} homes, in ${values.zone}`);
const own = await measure(ownCheckout);
if (values.against !== undefined) {
  const other = await measure(resolve(values.against));
  const isEqual = isDeepStrictEqual(own.figures, other.figures);
  console.log(
    `against the other checkout: CPU ${(own.cpuMs / other.cpuMs).toFixed(3)}, longest stall ` +
      `${(own.longestStallMs / other.longestStallMs).toFixed(3)}; ` +
      `the statements ${isEqual ? 'are equal' : 'differ'}`,
  );
  if (!isEqual) process.exitCode = 1;
}
