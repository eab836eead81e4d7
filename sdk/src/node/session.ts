// What the parts of a connection to a node share.
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { decodeTx } from '../../../core/src/tx.js';
import { present } from '../../../core/src/assert.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { changesUntilMs, habitOf } from '../../../client/src/agent/habits.js';
import type { Caller } from '../../../client/src/agent/news.js';
import { LEAD_MS } from '../../../client/src/agent/wish.js';
import { bytesOf } from '../../../client/src/sending/transactions.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Units } from '../amounts.js';
import { ProtocolError } from '../errors.js';
import type { NodeReader } from './types.js';
import type { Signer, Store } from '../types.js';

export interface Session {
  readonly call: NodeReader['call'];
  readonly parameters: ResultOf<'chain_parameters'>;
  readonly chainId: Hash;
  readonly clock: ChainClock;
  readonly units: Units;
  readonly timeoutMs: number;
  readonly signer: Signer;
  readonly account: AccountId;
  /** Its names are already those of this chain and account. */
  readonly store: Store;
}

/** Only a stepped clock needs this. */
export async function refreshClock({
  clock,
  call,
}: Pick<Session, 'clock' | 'call'>): Promise<void> {
  await clock.refresh?.({ call } as Caller);
}

export const computeLeadMs = (clock: ChainClock): number => LEAD_MS * clock.rate;

/** The first period that takes an order, and its deadline; in other markets, the next period. */
export function findNextPeriod(
  market: MarketConfig,
  clock: ChainClock,
): { readonly period: bigint; readonly deadlineMs: number | undefined } {
  const nowMs = clock.now();
  for (let period = BigInt(Math.floor(nowMs)) / market.periodMs + 1n; ; period++) {
    if (habitOf(market) === undefined) return { period, deadlineMs: undefined };
    const deadlineMs = changesUntilMs(market, period) - computeLeadMs(clock);
    if (deadlineMs > nowMs) return { period, deadlineMs };
  }
}

export async function signBytes(signer: Signer, message: Uint8Array): Promise<Uint8Array> {
  // The message is a view of a shared buffer, and a signer may pass on `message.buffer`.
  const signature = await signer.sign(message.slice());
  if (signature instanceof Uint8Array && signature.length === SIGNATURE_BYTES) return signature;
  throw new ProtocolError(
    'BAD_SIGNATURE',
    `signer.sign must return a Uint8Array of ${SIGNATURE_BYTES} bytes`,
  );
}

/** For the code that builds transactions, which cannot wait for a signer. */
export const leaveUnsigned = (): Uint8Array => new Uint8Array(SIGNATURE_BYTES);

/** Fills in the signature, which ends a transaction's bytes and is no part of its id. */
export async function addSignature({ chainId, signer }: Session, hex: string): Promise<string> {
  const bytes = bytesOf(hex);
  const { signedBytes } = present(decodeTx(chainId, bytes), 'a built transaction decodes');
  bytes.set(await signBytes(signer, signedBytes), bytes.length - SIGNATURE_BYTES);
  return toHex(bytes);
}

/** Runs tasks one after the other. */
export class Queue {
  #last: Promise<unknown> = Promise.resolve();

  run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#last.then(task);
    this.#last = result.catch(() => undefined);
    return result;
  }
}
