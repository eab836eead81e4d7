// A running network of Busbar under load: each account sends transfers to the next.
import { openSocket } from '../../../operator/src/connection/socket.js';
import type { NodeAddress } from '../../../operator/src/connection/client.js';
import type { ChainMs, Money } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { toHex, u64be } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, accountIdOf, type KeyPair, printAccount } from '../../../core/src/ids.js';
import { type BodyOf, buildTx, type TxKind } from '../../../core/src/tx.js';
import { type FollowOptions, followEvents } from '../../../rpc/src/client/follow.js';
import type { LoadedNetwork, Submission } from './offer.js';

export interface RunningNetwork {
  readonly chainId: Hash;
  readonly pids: readonly number[];
  /** The last one proposes nothing. */
  readonly validators: readonly NodeAddress[];
  readonly keys: readonly KeyPair[];
  /** Chain time less real time. */
  readonly clockOffsetMs: number;
  stop(): Promise<unknown>;
}

export interface LoadAccount {
  readonly key: KeyPair;
  readonly id: AccountId;
}

/** Where nothing has become final for so long, the rest was refused. */
const SILENCE_MS = 10_000;
const WINDOW_MS = 3_000_000n;

export class BusbarUnderLoad implements LoadedNetwork {
  readonly pids;
  readonly targets;
  readonly homes: readonly LoadAccount[];
  readonly #network: RunningNetwork;
  readonly #unsubscribers: (() => void)[] = [];
  #events = 0;
  #finalAt = new Map<string, number>();
  #lastFinalMs = 0;
  #salt = BigInt(Date.now()) * 1_000_000n;

  constructor(network: RunningNetwork) {
    const { chainId, validators, keys } = network;
    this.#network = network;
    this.pids = network.pids;
    this.targets = validators.map(({ url, token }) => ({
      url,
      headers: { authorization: `Bearer ${token}` },
    }));
    this.homes = keys.map((key) => ({ key, id: accountIdOf(chainId, key.publicKey) }));
    this.#follow(validators.length - 1, 'blocks', ({ data }) => {
      const ids = data.transactions as readonly string[];
      if (ids.length > 0) this.#lastFinalMs = performance.now();
      for (const id of ids) this.#finalAt.set(id, this.#lastFinalMs);
    });
  }

  #follow(index: number, topic: string, onEvent: FollowOptions['onEvent']): void {
    const { validators } = this.#network;
    const node = present(validators[index % validators.length], 'a validator');
    const options = { topics: [topic], onEvent };
    this.#unsubscribers.push(followEvents({ connect: () => openSocket(node), ...options }));
  }

  subscribeAccounts(): void {
    for (const [index, { id }] of this.homes.entries())
      this.#follow(index, `account:${printAccount(id)}`, () => this.#events++);
  }

  countEvents(): number {
    return this.#events;
  }

  async stop(): Promise<void> {
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
    await this.#network.stop();
  }

  #home(i: number): LoadAccount {
    return present(this.homes[i % this.homes.length], 'a home');
  }

  signAs<K extends TxKind>({ key, id: sender }: LoadAccount, kind: K, body: BodyOf<K>): Submission {
    const validFrom = BigInt(Date.now() + this.#network.clockOffsetMs) as ChainMs;
    const validUntil = (validFrom + WINDOW_MS) as ChainMs;
    const draft = { kind, sender, validFrom, validUntil, salt: u64be(this.#salt++), body };
    const { id, bytes } = buildTx(this.#network.chainId, draft, key.sign);
    const params = { bytes: Buffer.from(bytes).toString('hex') };
    return {
      id: toHex(id),
      call: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tx_submit', params }),
    };
  }

  async sign(count: number): Promise<readonly Submission[]> {
    const [amount, memo] = [1n as Money, new Uint8Array(0)];
    return Array.from({ length: count }, (_, i) =>
      this.signAs(this.#home(i), 'transfer', {
        market: '',
        to: this.#home(i + 1).id,
        amount,
        memo,
      }),
    );
  }

  async isIdle(txs: readonly Submission[]): Promise<boolean> {
    if (this.#finalAt.size > 0 && performance.now() - this.#lastFinalMs > SILENCE_MS) return true;
    return this.#finalAt.size >= txs.length && txs.every(({ id }) => this.#finalAt.has(id));
  }

  async takeFinalTimes(): Promise<ReadonlyMap<string, number>> {
    const taken = this.#finalAt;
    this.#finalAt = new Map();
    return taken;
  }
}
