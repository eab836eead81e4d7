// Whether a machine bears the many validators that it runs: told once, soon after their start.
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import type { RpcClient } from './client.js';

const POLL_MS = 1000;
/** Blocks in which the nodes find each other: any machine may need more than a round there. */
const FIRST_BLOCKS = 3;
/** Blocks that are judged. */
const BLOCKS = 10;
/** For either, wall ms; an idle chain takes a third of that. */
const LIMIT_MS = 60_000;

export interface CrowdOptions {
  readonly validators: number;
  /** Of any of its nodes. */
  readonly client: RpcClient;
  readonly stop: AbortSignal;
  /** Default LIMIT_MS. */
  readonly limitMs?: number;
  /** Default POLL_MS. */
  readonly pollMs?: number;
}

/** Words for people; undefined where the machine keeps up, or is told to stop. */
export async function slownessOf(options: CrowdOptions): Promise<string | undefined> {
  const { validators, client, stop } = options;
  const from = await reach(options, (await heightOf(client)) + FIRST_BLOCKS);
  const to = await reach(options, from + BLOCKS);
  if (stop.aborted) return undefined;
  const made = to - from;
  let late = 0;
  for (let height = from + 1; height <= to; height++) {
    const header = await orNothing(client.call('chain_header', { height: `${height}` }));
    if (header?.round !== '0') late++;
  }
  if (made >= BLOCKS && 2 * late < made) return undefined;
  return (
    `This machine is too slow for ${validators} validators: ${made} blocks in a minute, ` +
    `${late} of them after more than one round. Try a new directory with ` +
    `--validators ${Math.ceil(validators / 2)}.`
  );
}

/** The height that is final once it is that one, or when time is up. */
async function reach(options: CrowdOptions, wanted: number): Promise<number> {
  const { client, stop, limitMs = LIMIT_MS, pollMs = POLL_MS } = options;
  const end = performance.now() + limitMs;
  let height = await heightOf(client);
  while (height < wanted && performance.now() < end && !stop.aborted) {
    await sleep(pollMs, undefined, { signal: stop }).catch(() => undefined);
    height = await heightOf(client);
  }
  return height;
}

/** 0 where the node has no time to answer. */
const heightOf = async (client: RpcClient): Promise<number> =>
  Number((await orNothing(client.call('node_status', {})))?.height.final ?? 0);

async function orNothing<T>(asked: Promise<T>): Promise<T | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
