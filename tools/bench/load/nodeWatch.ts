// Reads the metrics of a running node, and keeps what a benchmark reports of it.
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import type { EndpointFile } from '../../../lab/src/network/files.js';

const SPANS = ['busbar_build_seconds', 'busbar_execute_seconds', 'busbar_disk_write_seconds'];

/** Returns undefined if the node refuses, because its clients have used up their share of time. */
export async function fetchMetrics(url: string, token?: string): Promise<string | undefined> {
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetch(new URL('/metrics', url), { headers });
  const text = await response.text();
  return response.ok ? text : undefined;
}

export class NodeWatch {
  readonly node: EndpointFile;
  height = 0;
  finalTxs = 0;
  /** Most elapsed time spent on building, executing and writing blocks between two readings. */
  longestBlockMs = 0;
  #busyMs: number | undefined;

  constructor(node: EndpointFile) {
    this.node = node;
  }

  /** Rejects if the node stops answering. */
  async watch(signal: AbortSignal, everyMs: number): Promise<void> {
    while (!signal.aborted) await Promise.all([this.#read(), sleep(everyMs)]);
  }

  async #read(): Promise<void> {
    const text = await fetchMetrics(this.node.rpc, this.node.token);
    if (text === undefined) return;
    const findValue = (name: string): number =>
      Number(present(new RegExp(`^${name}(?:\\{.*\\})? (\\S+)$`, 'm').exec(text)?.[1], name));
    const busyMs = SPANS.reduce((sum, span) => sum + 1000 * findValue(`${span}_sum`), 0);
    this.longestBlockMs = Math.max(this.longestBlockMs, busyMs - (this.#busyMs ?? busyMs));
    this.#busyMs = busyMs;
    this.height = findValue('busbar_height');
    this.finalTxs = findValue('busbar_txs_total');
  }
}
