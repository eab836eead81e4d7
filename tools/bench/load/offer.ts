// Offers signed transactions to a network at a fixed rate, and measures what becomes of them. The
// same for every kind of chain. A transaction counts from the time it was due, not from when a
// busy node got round to taking it. Reads /proc: Linux only.
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { sodiumBackend } from '../../../platform/src/crypto/backend.js';

export interface Submission {
  readonly id: string;
  /** One call of JSON-RPC. */
  readonly call: string;
}

export interface RpcTarget {
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface LoadedNetwork {
  readonly pids: readonly number[];
  /** They get the batches in turn. */
  readonly targets: readonly RpcTarget[];
  /** So many new ones, by all accounts in turn. */
  sign(count: number): Promise<readonly Submission[]>;
  /** Whether none of them is on its way any more. */
  isIdle(txs: readonly Submission[]): Promise<boolean>;
  /** When a subscriber heard that each was final, of those since the last call. */
  takeFinalTimes(): Promise<ReadonlyMap<string, number>>;
  /** Opens a WebSocket for each account, which follows that account's events. */
  subscribeAccounts(): void;
  /** How many events those subscribers have received. */
  countEvents(): number;
  stop(): Promise<void>;
}

export interface LoadFigures {
  readonly rate: number;
  /** Refused, or never final. */
  readonly lost: number;
  /** From the first that was due to the last that was final. */
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly txsPerBlock: number;
  /** For a transaction and process. */
  readonly cpuUs: number;
  /** Resident, mean of the processes. */
  readonly memoryMib: number;
  /** One verification by libsodium meanwhile: a machine is not always as fast. */
  readonly signatureUs: number;
}

const BATCH = 20;
const DRAIN_MS = 60_000;
const agent = new Agent({ keepAlive: true, maxSockets: 8, timeout: 2000 });
export const sodium = present(sodiumBackend(), 'libsodium loads');

/** Not `fetch`, which would take a fifth of the machine that the nodes run on. */
export const post = ({ url, headers }: RpcTarget, body: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const all = { 'content-type': 'application/json', ...headers };
    request(url, { method: 'POST', agent, headers: all }, (answer) => {
      const parts: Buffer[] = [];
      answer.on('data', (part: Buffer) => parts.push(part)).on('error', reject);
      answer.on('end', () => resolve(Buffer.concat(parts).toString()));
    })
      .on('error', reject)
      .end(body);
  });

export function cpuUsOf(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10_000;
}

/** Resident memory: now, or at its peak with `VmHWM`. */
export function memoryMibOf(pid: number, field: 'VmRSS' | 'VmHWM' = 'VmRSS'): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  return Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) / 1024;
}

export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

const quantile = (values: readonly number[], q: number): number =>
  Float64Array.from(values).sort()[Math.min(values.length - 1, Math.floor(values.length * q))] ??
  Number.NaN;

/** Times a signature now and then, until what it returns is called for their median. */
export function timeSignatures(): () => number {
  const { publicKey, sign } = sodium.keyPair(new Uint8Array(32).fill(1));
  const message = new Uint8Array(200);
  const signature = sign(message);
  const tookUs: number[] = [];
  const timer = setInterval(() => {
    const started = performance.now();
    sodium.verify(publicKey, message, signature);
    tookUs.push((performance.now() - started) * 1000);
  }, 50).unref();
  return () => {
    clearInterval(timer);
    return quantile(tookUs, 0.5);
  };
}

/** Up to a batch a second, transactions are sent one by one. */
export async function offerFor(
  network: LoadedNetwork,
  rate: number,
  seconds: number,
): Promise<LoadFigures> {
  const txs = await network.sign(rate * seconds);
  const batch = rate <= BATCH ? 1 : BATCH;
  const { pids, targets } = network;
  await network.takeFinalTimes();
  const cpuBefore = mean(pids.map(cpuUsOf));
  const signatureUs = timeSignatures();
  const started = performance.now();
  const dueOf = (i: number): number => started + ((i - (i % batch)) * 1000) / rate;
  const sent: Promise<unknown>[] = [];
  for (let i = 0; i < txs.length; i += batch) {
    const waitMs = dueOf(i) - performance.now();
    if (waitMs > 0) await sleep(waitMs);
    const calls = txs.slice(i, i + batch).map(({ call }) => call);
    const target = targets[sent.length % targets.length] as RpcTarget;
    // What does not arrive is counted as lost.
    sent.push(post(target, `[${calls.join()}]`).catch(() => undefined));
  }
  await Promise.all(sent);
  const memoryMib = mean(pids.map((pid) => memoryMibOf(pid)));
  const endMs = performance.now() + DRAIN_MS;
  do await sleep(100);
  while (!(await network.isIdle(txs)) && performance.now() < endMs);
  const used = { cpuUs: mean(pids.map(cpuUsOf)) - cpuBefore, signatureUs: signatureUs() };
  // For the news of the last block.
  await sleep(300);
  const finalAt = await network.takeFinalTimes();
  const tookMs: number[] = [];
  let lastMs = started;
  for (const [i, { id }] of txs.entries()) {
    const at = finalAt.get(id);
    if (at === undefined) continue;
    tookMs.push(at - dueOf(i));
    lastMs = Math.max(lastMs, at);
  }
  return {
    rate,
    lost: txs.length - tookMs.length,
    perSecond: (tookMs.length * 1000) / (lastMs - started),
    p50Ms: quantile(tookMs, 0.5),
    p99Ms: quantile(tookMs, 0.99),
    txsPerBlock: finalAt.size / new Set(finalAt.values()).size,
    cpuUs: used.cpuUs / tookMs.length,
    memoryMib,
    signatureUs: used.signatureUs,
  };
}

export function figuresText(figures: LoadFigures): string {
  const of = (name: keyof LoadFigures): number => Math.round(figures[name]);
  return (
    `${of('rate')} tx/s offered: ${of('perSecond')} final, ${of('lost')} lost; ` +
    `p50 ${of('p50Ms')} ms, p99 ${of('p99Ms')} ms; ${of('cpuUs')} us a transaction and process ` +
    `(a signature takes ${of('signatureUs')}); ${of('memoryMib')} MiB`
  );
}
