// Sends a transaction once and waits for its block, by the same code as the commands. The signed
// bytes are stored before they leave (docs/developers/programs.md, "Repeat safely").
import { toHex } from '../../../core/src/bytes.js';
import { BODIES, decodeTx, type TxKind } from '../../../core/src/tx.js';
import { deliverTx, resumeTx, type Submitted } from '../../../client/src/sending/delivery.js';
import { type Draft, signTx } from '../../../client/src/sending/transactions.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { hasCode, ProtocolError } from '../errors.js';
import { chooseKey, createUnknownOutcome, refuse } from '../requests.js';
import type { Receipt, WriteOptions } from '../types.js';
import { retry } from '../waiting.js';
import { addSignature, leaveUnsigned, type Session } from './session.js';

export type Unsigned = Pick<Draft<TxKind>, 'kind' | 'body'>;

interface Stored {
  /** The id that the transaction would have without salt and times. */
  readonly intent: string;
  readonly id: string;
  readonly bytes: string;
  readonly validFrom: string;
  readonly validUntil: string;
}

/** The account's orders, which need its money too. */
interface Bids {
  checkSpending(tx: Unsigned): Promise<void>;
  forgetBalance(): void;
}

const SALT_BYTES = 8;

export class Sender {
  readonly #session: Session;
  readonly #orders: Bids;
  /** By key: a second call waits for the first, and then finds its transaction. */
  readonly #running = new Map<string, Promise<unknown>>();

  constructor(session: Session, orders: Bids) {
    this.#session = session;
    this.#orders = orders;
  }

  async send(tx: Unsigned, options: WriteOptions): Promise<Receipt> {
    const key = chooseKey(options);
    const intent = this.#describe(tx);
    while (this.#running.has(key)) await this.#running.get(key)?.catch(() => undefined);
    const sending = this.#sendUntilKnown({ tx, intent, key }, options);
    this.#running.set(key, sending);
    try {
      return await sending;
    } finally {
      this.#running.delete(key);
      this.#orders.forgetBalance();
    }
  }

  #build(tx: Unsigned, more: Pick<Draft<TxKind>, 'validFrom' | 'validUntil' | 'salt'>) {
    const { chainId, account: sender, signer } = this.#session;
    const draft = { chainId, sender, kind: tx.kind, body: tx.body, ...more };
    return signTx(draft, { publicKey: signer.publicKey, sign: leaveUnsigned });
  }

  #describe(tx: Unsigned): string {
    if (!Object.hasOwn(BODIES, tx.kind)) refuse('kind', 'a kind of transaction');
    try {
      const blank = { validFrom: 0n, validUntil: 1n, salt: new Uint8Array(SALT_BYTES) };
      const { id, bytes } = this.#build(tx, blank);
      if (decodeTx(this.#session.chainId, bytes) !== undefined) return toHex(id);
    } catch {
      // The encoder takes a valid body for granted, and throws whatever it runs into.
    }
    return refuse('body', `the fields of ${tx.kind}, as in docs/reference/transactions.md`);
  }

  async #sendUntilKnown(job: Job, options: WriteOptions): Promise<Receipt> {
    const { call, store, timeoutMs } = this.#session;
    const giveUpMs = performance.now() + timeoutMs;
    const limited: RpcClient['call'] = async (method, params) => {
      if (performance.now() < giveUpMs) return call(method, params, options) as never;
      throw new ProtocolError('TIMEOUT', `the transaction was not sent within ${timeoutMs} ms`);
    };
    const client = { call: limited } as RpcClient;
    let isKnown = false;
    try {
      const patience = { signal: options.signal, giveUpMs };
      const { id, height = '0' } = await retry(() => this.#attempt(client, job), patience);
      isKnown = true;
      return { id, height };
    } catch (error) {
      if (hasCode(error, 'OUTCOME_UNKNOWN')) throw createUnknownOutcome(job.key, error);
      isKnown = error instanceof ProtocolError;
      throw error;
    } finally {
      // Nobody can name a random key again.
      if (isKnown && options.key === undefined) await store.delete(`tx.${job.key}`);
    }
  }

  async #attempt(client: RpcClient, { tx, intent, key }: Job): Promise<Submitted> {
    const { store, parameters } = this.#session;
    const name = `tx.${key}`;
    const text = await store.get(name);
    if (typeof text === 'string') {
      const earlier = JSON.parse(text) as Stored;
      if (earlier.intent !== intent) refuse('key', 'one that no other request has used');
      const done = await resumeTx(client, toDelivery(earlier), { wait: true, record: name });
      if (done !== undefined) return done;
    }
    await this.#orders.checkSpending(tx);
    const validFrom = BigInt((await client.call('node_status', {})).time);
    const validUntil = validFrom + BigInt(parameters.consensus.maxTxWindowMs ?? 0);
    const { id, bytes } = this.#build(tx, { validFrom, validUntil });
    const stored: Stored = {
      intent,
      id: toHex(id),
      bytes: await addSignature(this.#session, toHex(bytes)),
      validFrom: String(validFrom),
      validUntil: String(validUntil),
    };
    await store.set(name, JSON.stringify(stored));
    return deliverTx(client, toDelivery(stored), { wait: true });
  }
}

interface Job {
  readonly tx: Unsigned;
  readonly intent: string;
  readonly key: string;
}

const toDelivery = ({ id, bytes, validFrom, validUntil }: Stored) => ({
  id,
  bytes,
  validFrom: BigInt(validFrom),
  validUntil: BigInt(validUntil),
  isRepeatable: true,
});
