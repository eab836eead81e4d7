// Issues and redeems points in batches, each at most once. The chain does not enforce that: the
// audit trail is searched for the reference of each change before it is sent. What is final is
// posted to the ledger, if there is one.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { ChainMs, Money } from '../../../core/src/amount.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { sha256 } from '../../../core/src/hash.js';
import { parseAccount } from '../../../core/src/ids.js';
import { hasHistory } from '../../../client/src/sending/outcome.js';
import {
  type Actor,
  bytesOf,
  chainNow,
  finalTime,
  type NewTx,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import type { Register } from '../register/database.js';
import { type ChainChange, fetchChanges, postRecentChanges } from './pointLedger.js';
import { fetchFirstWholeDay } from '../register/history.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';

/** Who moves points. A command may have no register. */
export interface Teller {
  readonly actor: Actor;
  readonly register: Register | undefined;
  readonly options?: SubmitOptions;
}

export interface PointChange {
  readonly kind: 'issue' | 'redeem';
  readonly account: string;
  /** Base units. */
  readonly amount: bigint;
  /** Hex. */
  readonly reference: string;
}

export const formatKey = ({ kind, account, amount, reference }: PointChange): string =>
  [kind, account, amount, reference].join(' ');

export const formatChainKey = ({ type, account, amount, reference }: ChainChange): string =>
  [type, account, amount, reference].join(' ');

export interface Audit {
  /** Chain time of each issue and redemption, by `formatKey`. */
  readonly times: ReadonlyMap<string, bigint>;
  /** The span of chain time in which `times` is complete. */
  readonly fromMs: bigint;
  readonly untilMs: bigint;
}

export async function readAudit(client: RpcClient, fromMs: bigint): Promise<Audit> {
  const untilMs = await finalTime(client);
  const changes = await fetchChanges(client, fromMs);
  const times = new Map(changes.map((change) => [formatChainKey(change), BigInt(change.time)]));
  return { times, fromMs, untilMs };
}

/** Converts wall time in the past to chain time; 0 for a time before the chain began. */
export async function createClock(actor: Actor): Promise<(wallMs: number) => bigint> {
  const chainMs = await chainNow(actor);
  const nowMs = Date.now();
  return (wallMs) => {
    const ago = BigInt(Math.max(0, nowMs - wallMs)) * BigInt(actor.parameters.clock.rate);
    return chainMs > ago ? chainMs - ago : 0n;
  };
}

/**
 * A node that began from a snapshot has no audit trail before it, and would show issued payments
 * as new. Throws HISTORY_PRUNED unless the node keeps all blocks from `fromMs` on.
 */
export async function requireHistory(client: RpcClient, fromMs: bigint): Promise<void> {
  if (await hasHistory(client, fromMs)) return;
  const day = await fetchFirstWholeDay(client, 'UTC');
  const why =
    day === 0
      ? explain('errors.bank.historyPruned')
      : explain('errors.retention.oldPayments', { day: formatDay(day + 1) });
  throw new ExplainedError('HISTORY_PRUNED', why);
}

interface Batch {
  /** The audit trail in which the changes were not found. */
  readonly audit: Audit;
  /** Called when a change is final. */
  onFinal?(change: PointChange): void;
}

/** Changes that are sent together, and so share a block or two. */
const BATCH_SIZE = 25;
const SALT_BYTES = 8;

/** `fromMs`: the chain time up to which the audit trail is known to lack the change. */
export function createChangeTx(change: PointChange, fromMs: bigint): NewTx<PointChange['kind']> {
  const body = {
    market: '',
    account: parseAccount(change.account),
    amount: change.amount as Money,
    reference: bytesOf(change.reference),
  };
  const salt = sha256(utf8ToBytes(formatKey(change))).slice(0, SALT_BYTES);
  return { kind: change.kind, body, once: { salt, fromMs: fromMs as ChainMs } };
}

/**
 * Sends the changes that the chain still lacks. If the command is stopped and run again before a
 * change is final, it builds the same transaction, which the chain takes once. For that the
 * transaction is valid from the final time that was read before the audit trail.
 */
export async function submitChanges(
  { actor, register, options }: Teller,
  changes: readonly PointChange[],
  { audit, onFinal }: Batch,
): Promise<void> {
  const made = new Set<string>();
  let { untilMs } = audit;
  for (let i = 0; i < changes.length; i += BATCH_SIZE) {
    const recent = await readAudit(actor.client, untilMs);
    for (const key of recent.times.keys()) made.add(key);
    untilMs = recent.untilMs;
    const open = changes.slice(i, i + BATCH_SIZE).filter((one) => !made.has(formatKey(one)));
    const results = await Promise.allSettled(
      open.map(async (change) => {
        await submitTx(actor, createChangeTx(change, untilMs), { ...options, wait: true });
        onFinal?.(change);
      }),
    );
    await postRecentChanges(actor.client, register, untilMs);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
}
