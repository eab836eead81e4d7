// Sends a signed transaction and finds out what became of it. It is final, or refused with a code,
// or its outcome is unknown. The chain takes the same bytes only once, so resending is always safe.
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { ExplainedError, explainCode, explainError } from '../../../messages/src/explainedError.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { BUSY, fetchOutcome, parseCode } from './outcome.js';

export interface Delivery {
  /** Hex. */
  readonly id: string;
  /** Hex. */
  readonly bytes: string;
  readonly validFrom: bigint;
  readonly validUntil: bigint;
  /** Whether repeating the command cannot book it a second time. */
  readonly isRepeatable: boolean;
}

export interface Submitted {
  readonly id: string;
  readonly status: string;
  readonly height?: string;
  /** An earlier attempt had signed this transaction, and no new one was made. */
  readonly repeated?: true;
}

interface Doubt extends Pick<Delivery, 'id' | 'isRepeatable'> {
  /** An error code or the name of a signal. */
  readonly cause: string;
  readonly why: Explanation;
}

/** The transaction may have reached a node, so it may be booked now or later. */
export class UnknownOutcome extends ExplainedError {
  constructor({ id, isRepeatable, cause, why }: Doubt) {
    const explanation = isRepeatable
      ? explain('errors.chain.outcomeUnknown', { id, why })
      : explain('errors.chain.outcomeUnrecorded', { id, why });
    super('OUTCOME_UNKNOWN', explanation, { id, cause, repeatable: isRepeatable });
  }
}

/** The node refused the transaction at once, so it is in no mempool and no block. */
export class NotAccepted extends ExplainedError {}

/** Browsers run this file too, in the SDK. */
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const TRIES = 5;
const AGAIN_MS = 200;
const WAIT_MS = 60_000;
/** Refusals of a call before the node has looked at its transaction. */
const UNREAD: ReadonlySet<string> = new Set([
  'RPC_TOKEN',
  'RPC_LIMIT',
  'NOT_READY',
  'MEMPOOL_FULL',
]);

const meaningOf = (code: ErrorCode): string =>
  code === 'EXPIRED' ? 'it expired before it entered a block; send it again' : CODES[code].meaning;

export function createRefusal(
  given: string | undefined,
  stage: 'unsent' | 'submitted' | 'pending',
): ExplainedError {
  const code = parseCode(given);
  const meaning = explainCode(code, code === given ? meaningOf(code) : 'the node rejected it');
  const why = explain('errors.chain.rejected', { stage, meaning });
  return stage === 'submitted' ? new NotAccepted(code, why) : new ExplainedError(code, why);
}

/** For a failure after the transaction was sent. A bug of ours keeps its own report. */
export function throwUnknown(
  { id, isRepeatable }: Pick<Delivery, 'id' | 'isRepeatable'>,
  error: unknown,
): never {
  if (!(error instanceof ProtocolError) || error.code === 'OWN_FAULT') throw error;
  throw new UnknownOutcome({ id, isRepeatable, cause: error.code, why: explainError(error) });
}

function throwTimeout(tx: Delivery): never {
  const why = explain('errors.chain.notFinal', { id: tx.id });
  return throwUnknown(tx, new ExplainedError('NOT_READY', why));
}

/** Returns `accepted`, or `unknown` if the node could not store it or pass it on. */
async function handIn(client: RpcClient, tx: Delivery, wasSent: boolean): Promise<string> {
  for (let i = 0; i < TRIES; i++) {
    const isFirst = i === 0 && !wasSent;
    const { status, code } = await client.call('tx_submit', { bytes: tx.bytes }).catch((error) => {
      if (isFirst && error instanceof ProtocolError && UNREAD.has(error.code)) throw error;
      return throwUnknown(tx, error);
    });
    if (status === 'accepted' || (!isFirst && code === 'DUPLICATE_TX')) return 'accepted';
    if (status === 'rejected') {
      if (isFirst) throw createRefusal(code, 'submitted');
      if (BUSY.has(code)) throwUnknown(tx, createRefusal(code, 'submitted'));
      throw createRefusal(code, 'pending');
    }
    await sleep(AGAIN_MS);
  }
  return 'unknown';
}

async function awaitFinal(client: RpcClient, tx: Delivery): Promise<Submitted> {
  const { id } = tx;
  for (const end = performance.now() + WAIT_MS; performance.now() < end; await sleep(AGAIN_MS)) {
    const found = await fetchOutcome(client, { id }).catch((error) => throwUnknown(tx, error));
    if (found.status === 'final') return { id, status: 'final', height: found.height };
    if (found.status === 'refused') throw createRefusal(found.code, 'pending');
  }
  return throwTimeout(tx);
}

interface Sending {
  readonly wait: boolean;
  /** An earlier attempt may have sent it. */
  readonly wasSent?: boolean;
}

/** Throws NotAccepted, UnknownOutcome, or the code with which a node gave it up. */
export async function deliverTx(
  client: RpcClient,
  tx: Delivery,
  { wait, wasSent = false }: Sending,
): Promise<Submitted> {
  const status = await handIn(client, tx, wasSent);
  if (wait) return awaitFinal(client, tx);
  return status === 'accepted' ? { id: tx.id, status } : throwTimeout(tx);
}

/** `open`: it can still enter a block. `closing`: the node's clock has passed its end. */
async function findFate(client: RpcClient, tx: Delivery, record: string) {
  const { id } = tx;
  const outcome = await fetchOutcome(client, { id, window: tx });
  if (outcome.status === 'final') return { id, ...outcome };
  if (outcome.status === 'refused' && outcome.isCertain) return 'expired';
  if (outcome.status === 'unknown' && outcome.why === 'pruned')
    throw new ExplainedError('HISTORY_PRUNED', explain('errors.chain.fatePruned', { record }));
  const { code } = await client.call('tx_submit', { bytes: tx.bytes });
  // One that is in a block without effect can never be booked.
  if (code === 'DUPLICATE_TX' && (await fetchOutcome(client, { id })).status === 'refused')
    return 'expired';
  return code === 'EXPIRED' ? 'closing' : 'open';
}

/**
 * Finishes the transaction of a failed attempt, whose record is the file `record`. Undefined: it
 * has expired unbooked, so a new one may take its place. Throws as `deliverTx`.
 */
export async function resumeTx(
  client: RpcClient,
  tx: Delivery,
  { wait, record }: { readonly wait: boolean; readonly record: string },
): Promise<Submitted | undefined> {
  for (const end = performance.now() + WAIT_MS; performance.now() < end; await sleep(AGAIN_MS)) {
    const fate = await findFate(client, tx, record).catch((error) => throwUnknown(tx, error));
    if (fate === 'expired') return undefined;
    if (fate === 'open') return deliverTx(client, tx, { wait, wasSent: true });
    if (fate !== 'closing') return fate;
  }
  return throwTimeout(tx);
}
