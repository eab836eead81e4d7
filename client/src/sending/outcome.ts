// Decides what became of a transaction that was sent earlier, for commands, home, console and SDK.
import { CODES, type ErrorCode, ignorePruned } from '../../../core/src/errors.js';
import { isUnknownMethod } from '../../../rpc/src/client/http.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

/** Refusals that say nothing about a copy that was sent before. */
export const BUSY: ReadonlySet<string | undefined> = new Set([
  'NOT_READY',
  'MEMPOOL_FULL',
  'QUOTA',
]);

type Caller = Pick<RpcClient, 'call'>;

/** Undefined: the node does not keep the block. */
async function readBlockTime(client: Caller, height: bigint): Promise<bigint | undefined> {
  const params = { height: String(height) };
  try {
    const header = await client.call('chain_block', params).then(
      (block) => block.header,
      (error) => {
        if (!isUnknownMethod(error)) throw error;
        // The port for homes serves only headers. They show a snapshot's start, but no pruning.
        return client.call('chain_header', params);
      },
    );
    return BigInt(header.time);
  } catch (error) {
    return ignorePruned(error);
  }
}

/** Whether the node keeps all blocks from chain time `fromMs` on. */
export async function hasHistory(client: Caller, fromMs: bigint): Promise<boolean> {
  // Headers outlast their blocks, and the port for homes serves nothing else.
  const kept = await client.call('chain_retention', {});
  if (Number(kept.firstHeight) > 1 && Number(kept.firstTime) >= fromMs) return false;
  let high = BigInt((await client.call('node_status', {})).height.final);
  if (high === 0n || (await readBlockTime(client, 1n)) !== undefined) return true;
  for (let low = 2n; low <= high;) {
    const middle = (low + high) / 2n;
    const time = await readBlockTime(client, middle);
    if (time === undefined) low = middle + 1n;
    else if (time < fromMs) return true;
    else high = middle - 1n;
  }
  return false;
}

/** A code that a node has sent, which may be of a later release or missing. */
export const parseCode = (code: string | undefined): ErrorCode =>
  code !== undefined && Object.hasOwn(CODES, code) ? (code as ErrorCode) : 'RPC_FAULT';

export interface SentTx {
  /** Hex. */
  readonly id: string;
  /** The chain ms in which a block can take it. Without them, nothing is certainly unbooked. */
  readonly window?: { readonly validFrom: bigint; readonly validUntil: bigint } | undefined;
}

export type Outcome =
  | { readonly status: 'final'; readonly height: string | undefined }
  | {
      readonly status: 'refused';
      readonly code: ErrorCode;
      /** No block has it, or can take it any more. Otherwise only this node has given it up. */
      readonly isCertain: boolean;
    }
  | {
      readonly status: 'unknown';
      /** `unseen`: the node does not know it. `pruned`: it lacks the blocks of the window. */
      readonly why: 'pending' | 'unseen' | 'pruned';
    };

export async function fetchOutcome(node: Caller, { id, window }: SentTx): Promise<Outcome> {
  // The time comes first: what is in no block after that was in none before.
  const timeMs = window && BigInt((await node.call('node_status', {})).time);
  const { status, height, code } = await node.call('tx_get', { id });
  if (status === 'final') return { status, height };
  const refusal = status === 'rejected' ? parseCode(code) : undefined;
  if (window !== undefined && timeMs !== undefined && timeMs >= window.validUntil)
    return (await hasHistory(node, window.validFrom))
      ? { status: 'refused', code: refusal ?? 'EXPIRED', isCertain: true }
      : { status: 'unknown', why: 'pruned' };
  if (refusal !== undefined) return { status: 'refused', code: refusal, isCertain: false };
  return { status: 'unknown', why: status === 'unknown' ? 'unseen' : 'pending' };
}

/**
 * Asks every node about a transaction that a home has signed with the longest window. Undefined:
 * none of them knows for certain yet.
 */
export async function fetchIsBooked(
  askAll: (question: (node: Caller) => Promise<void>) => Promise<unknown>,
  {
    id,
    untilMs,
    windowMs,
  }: { readonly id: string; readonly untilMs: number; readonly windowMs: number },
): Promise<boolean | undefined> {
  const window = { validFrom: BigInt(untilMs - windowMs), validUntil: BigInt(untilMs) };
  let isBooked: boolean | undefined;
  await askAll(async (node) => {
    const outcome = await fetchOutcome(node, { id, window });
    if (outcome.status === 'final') isBooked = true;
    else if (outcome.status === 'refused' && outcome.isCertain) isBooked ??= false;
  });
  return isBooked;
}
