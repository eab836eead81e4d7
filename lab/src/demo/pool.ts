// The nodes an agent may ask. One is asked for news as long as it answers and is up to date; work
// is handed to all in turn. A node that fails is left alone for a moment.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Submitted } from '../../../client/src/agent/outbox.js';
import { clientOf, type NodeEndpoint, type RpcClient } from '../network/client.js';

const CALL_MS = 1500;
/** A stepped clock waits for a slow node, and a node that has ended refuses at once. */
const STEPPED_CALL_MS = 120_000;
/** A node that failed is not asked for so long, wall ms. */
const REST_MS = 1000;

interface Member {
  readonly client: RpcClient;
  restsUntil: number;
}

export class NodePool {
  readonly #members: readonly Member[];
  readonly #now: () => number;
  readonly #isStepped: boolean;
  #reader = 0;
  #turn = 0;

  /** `now`: monotonic ms. */
  constructor(
    endpoints: readonly NodeEndpoint[],
    options: {
      readonly now: () => number;
      readonly isStepped?: boolean;
      readonly open?: (endpoint: NodeEndpoint) => RpcClient;
    },
  ) {
    this.#isStepped = options.isStepped === true;
    const callMs = this.#isStepped ? STEPPED_CALL_MS : CALL_MS;
    const open = options.open ?? ((endpoint) => clientOf(endpoint, callMs));
    this.#members = endpoints.map((endpoint) => ({ client: open(endpoint), restsUntil: 0 }));
    this.#now = options.now;
  }

  /** All of them, also those that fail. */
  get clients(): readonly RpcClient[] {
    return this.#members.map(({ client }) => client);
  }

  /** The node that is asked for news. */
  reader(): RpcClient {
    return present(this.#members[this.#reader], 'the pool has a reader').client;
  }

  /** The reader failed or lags: the next one reads. */
  nextReader(): void {
    this.#reader = (this.#reader + 1) % this.#members.length;
  }

  /** Puts a question to the reader, and to the next nodes while none is reachable. */
  async ask<T>(question: (node: RpcClient) => Promise<T>): Promise<T> {
    for (let left = this.#members.length - 1; ; left--) {
      try {
        return await question(this.reader());
      } catch (error) {
        const isAway = error instanceof ProtocolError && error.code === 'RPC_UNREACHABLE';
        if (left === 0 || !isAway) throw error;
        this.nextReader();
      }
    }
  }

  /** The node whose turn it is; one that rests only where all do. */
  take(): RpcClient {
    for (let tried = 0; tried < this.#members.length; tried++) {
      const member = present(this.#members[this.#turn], 'a turn is a member');
      this.#turn = (this.#turn + 1) % this.#members.length;
      if (member.restsUntil <= this.#now()) return member.client;
    }
    return present(this.#members[this.#turn], 'a turn is a member').client;
  }

  /** Hands transactions (hex) to the node whose turn it is. Throws where it gives no answer. */
  async submit(bytes: readonly string[]): Promise<readonly (Submitted | undefined)[]> {
    // Through a single node, transactions reach the blocks in the same order in every run.
    const client = this.#isStepped ? this.reader() : this.take();
    const asked = bytes.map((one) => ({ bytes: one }));
    const answers = await client.batch('tx_submit', asked).catch((error: unknown) => {
      this.failed(client);
      if (this.#isStepped) this.nextReader();
      throw error;
    });
    return answers.map((one) =>
      one.ok ? one.result : { status: 'rejected', code: one.error.code },
    );
  }

  failed(client: RpcClient): void {
    const member = this.#members.find((one) => one.client === client);
    if (member !== undefined) member.restsUntil = this.#now() + REST_MS;
  }
}
