// How long the chain keeps its blocks, and where the node's history begins
// (docs/spec/retention.md).
import type { RetentionPeriods } from '../../../core/src/retention.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { isPruned } from '../../../core/src/errors.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { explain } from '../../../messages/src/explanation.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { largest, least } from '../../../core/src/amount.js';
import { toldBy } from '../../../bills/src/statement/known.js';

export interface ChainHistory extends RetentionPeriods {
  /** Chain time before which the books have given up the blocks. */
  readonly invoicedMs: bigint;
  /** Chain time after the node's oldest block; 0 if it has all. */
  readonly startMs: bigint;
  /** The part of that which retention explains. For later blocks, another node has to be asked. */
  readonly expiredMs: bigint;
  /** Earlier blocks are older than the node's retention. */
  readonly dueMs: bigint;
  /** The height and chain time of the node's oldest block. */
  readonly firstHeight: bigint;
  readonly firstMs: bigint;
  readonly hold: ResultOf<'chain_retention'>['hold'] | undefined;
}

export async function fetchHistory(client: Caller): Promise<ChainHistory> {
  const found = await client.call('chain_retention', {});
  const [firstHeight, firstMs] = [BigInt(found.firstHeight), BigInt(found.firstTime)];
  const invoicedMs = BigInt(found.invoicedUntil);
  // A node that began from a snapshot cannot tell what came just before its oldest block.
  const startMs = firstHeight > 1n ? firstMs + 1n : 0n;
  return {
    centreDays: Number(found.centreDays),
    nodeDays: Number(found.nodeDays),
    invoicedMs,
    startMs,
    expiredMs: least(startMs, invoicedMs),
    dueMs: BigInt(found.due),
    firstHeight,
    firstMs,
    hold: found.hold,
  };
}

/** Moves the start of a search past the blocks that have expired. */
export const skipExpired = async (client: Caller, fromMs: bigint): Promise<bigint> =>
  largest(fromMs, (await fetchHistory(client)).expiredMs);

/** The first local day of which nothing has expired; 0 while no block has. */
export async function fetchFirstWholeDay(client: Caller, zone: string): Promise<number> {
  const { expiredMs } = await fetchHistory(client);
  if (expiredMs === 0n) return 0;
  const { aheadMs } = toldBy(await client.call('chain_parameters', {})).community;
  return findLocalDay(zone, Number(expiredMs) + Number(aheadMs)) + 1;
}

/** Replaces a node's refusal of expired blocks by one that says where its history begins. */
export async function explainExpired(client: Caller, zone: string, error: unknown): Promise<never> {
  const day = isPruned(error) ? await fetchFirstWholeDay(client, zone) : 0;
  if (day === 0) throw error;
  const why = explain('errors.retention.expired', { day: formatDay(day) });
  throw new ExplainedError('HISTORY_PRUNED', why);
}

/** Whether the chain lets households' data expire. */
export const hasRetention = async (client: Caller): Promise<boolean> =>
  (await fetchHistory(client)).nodeDays > 0;
