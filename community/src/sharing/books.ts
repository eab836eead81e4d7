// Reads and writes a community's books on the chain (market-sharing 3).
import { z } from 'zod';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { decode, encode, type Field } from '../../../core/src/codec/codec.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { MAX_LEAF_BYTES, MAX_TX_BYTES } from '../../../core/src/limits.js';
import {
  listIndexNames,
  type SharingTariff,
  sharingTariff,
} from '../../../core/src/sharingTariff.js';
import type { TxKind } from '../../../core/src/tx.js';
import type { IndexPart } from '../../../market/src/sharing/invoice.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Table } from '../../../state/src/table.js';
import { pagesOf } from '../../../operator/src/connection/allPages.js';
import { defineMeta, type Register } from '../register/database.js';
import { readSettings, type Settings } from '../register/settings.js';
import {
  type Actor,
  bytesOf,
  type NewTx,
  pause,
  NotAccepted,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import { throwUnknown } from '../../../client/src/sending/delivery.js';
import { fetchOutcome } from '../../../client/src/sending/outcome.js';
import type { Prices } from './invoices.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

/** A register and the market whose books it keeps. */
export interface Books {
  readonly register: Register;
  readonly client: RpcClient;
  readonly settings: Settings;
  readonly market: string;
}

/** The name under which the register remembers the id of its chain. */
export const CHAIN_META = defineMeta('chainId', z.string());

/** Throws NOT_READY before `sharing init`, and CONFLICT for a node of another chain. */
export async function openBooks(register: Register, client: RpcClient): Promise<Books> {
  const settings = readSettings(register);
  const { chainId } = await client.call('chain_parameters', {});
  if ((register.readMeta(CHAIN_META) ?? chainId) !== chainId)
    throw new ExplainedError(
      'CONFLICT',
      explain('errors.sharing.otherChain', { dir: register.dir }),
    );
  return { register, client, settings, market: settings.market };
}

export async function readLeaf<K, V>(
  { client }: Pick<Books, 'client'>,
  table: Table<K, V>,
  key: NoInfer<K>,
): Promise<V | undefined> {
  const asked = { kind: String(table.kind), key: toHex(table.keyBytes(key)) };
  const { value } = await client.call('proof_get', asked);
  if (value === null) return undefined;
  return decode(table.value, bytesOf(value), { maxBytes: MAX_LEAF_BYTES });
}

export const isSameValue = <V>(field: Field<V>, a: NoInfer<V>, b: NoInfer<V>): boolean =>
  equalBytes(encode(field, a), encode(field, b));

/** All versions, in the order of their numbers. */
export async function fetchTariffs({
  client,
  market,
}: Pick<Books, 'client' | 'market'>): Promise<SharingTariff[]> {
  const pages = await pagesOf((more) => client.call('sharing_books', { market, ...more }));
  return pages
    .flatMap(({ tariffs }) => tariffs)
    .map(({ bytes }) => decode(sharingTariff, bytesOf(bytes), { maxBytes: MAX_TX_BYTES }));
}

export interface PublishedPart extends IndexPart {
  /** Chain time. */
  readonly publishedMs: bigint;
  /** The chain time at which these prices replaced others. */
  readonly correctedMs: number | undefined;
}

/** Sorted by time. */
export async function fetchIndex(
  { client, market }: Books,
  name: string,
): Promise<PublishedPart[]> {
  const pages = await pagesOf((more) => client.call('sharing_index', { market, name, ...more }));
  return pages
    .flatMap(({ parts }) => parts)
    .map(({ startMs, stepMs, prices, publishedMs, isCorrection }) => ({
      name,
      startMs: Number(startMs),
      intervalMs: Number(stepMs),
      prices: prices.map(BigInt),
      publishedMs: BigInt(publishedMs),
      correctedMs: isCorrection ? Number(publishedMs) : undefined,
    }));
}

export async function fetchPrices(books: Books): Promise<Prices> {
  const tariffs = await fetchTariffs(books);
  const indexes: IndexPart[] = [];
  for (const name of new Set(tariffs.flatMap(listIndexNames)))
    indexes.push(...(await fetchIndex(books, name)));
  return { tariffs, indexes };
}

export interface Publication {
  readonly tx: NewTx<TxKind>;
  /** For messages. */
  readonly what: Explanation;
  /** Whether the chain has this content, whichever transaction brought it. */
  isPublished(): Promise<boolean>;
}

/** Transactions that wait for a block at one time. */
const MAX_PENDING = 64;
const MAX_SENDS = 5;
const POLL_MS = 100;
const FINAL_WITHIN_MS = 120_000;
/** Refusals that a later block may not repeat. */
const PASSING_CODES: ReadonlySet<string> = new Set(['EXPIRED', 'BLOCK_FULL']);

type Outcome = { readonly id: string } | { readonly code: ErrorCode };

async function send(actor: Actor, { tx }: Publication): Promise<Outcome> {
  try {
    return await submitTx(actor, tx, {});
  } catch (error) {
    if (error instanceof NotAccepted) return { code: error.code };
    throw error;
  }
}

/** Undefined once the transaction is final; otherwise the code of its refusal. */
async function awaitOutcome(actor: Actor, sent: Outcome): Promise<ErrorCode | undefined> {
  if ('code' in sent) return sent.code;
  for (const end = Date.now() + FINAL_WITHIN_MS; Date.now() < end; await pause(POLL_MS)) {
    const outcome = await fetchOutcome(actor.client, { id: sent.id }).catch((error) =>
      throwUnknown({ id: sent.id, isRepeatable: true }, error),
    );
    if (outcome.status === 'final') return undefined;
    if (outcome.status === 'refused') return outcome.code;
    // A node that restarted may have forgotten it. A publication can be repeated without harm.
    if (outcome.why === 'unseen') return 'EXPIRED';
  }
  const stalled = new ExplainedError('NOT_READY', explain('errors.sharing.chainStalled'));
  return throwUnknown({ id: sent.id, isRepeatable: true }, stalled);
}

async function confirm(actor: Actor, item: Publication, first: Outcome): Promise<void> {
  for (let [sent, sends] = [first, 1]; ; sends++) {
    const code = await awaitOutcome(actor, sent);
    // A transaction of an interrupted command may have brought the content first.
    if (await item.isPublished()) return;
    if (sends === MAX_SENDS || (code !== undefined && !PASSING_CODES.has(code))) {
      const why =
        code === undefined
          ? explain('errors.sharing.noEffect')
          : explainError(new ProtocolError(code, CODES[code].meaning));
      const refusal = explain('errors.sharing.refused', { what: item.what, why });
      throw new ExplainedError(code ?? 'CONFLICT', refusal);
    }
    await pause(POLL_MS * sends);
    sent = await send(actor, item);
  }
}

/** Sends what the chain lacks, many to a block, and returns when all of it is final. */
export async function publishAll(
  actor: Actor,
  items: Iterable<Publication> | AsyncIterable<Publication>,
): Promise<void> {
  const pending: [Publication, Outcome][] = [];
  for await (const item of items) {
    if (await item.isPublished()) continue;
    pending.push([item, await send(actor, item)]);
    for (const oldest of pending.splice(0, pending.length - MAX_PENDING))
      await confirm(actor, ...oldest);
  }
  for (const rest of pending) await confirm(actor, ...rest);
}
