// What the homes of a demo know of their market's ties: which are open, and what came of each
// home's offer. One node is asked for all of them.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { OpenTie } from '../../../client/src/agent/chain.js';
import type { HomeTies } from '../../../client/src/agent/home.js';
import { listOpenTies } from '../../../client/src/agent/ties.js';
import type { Secret, WalletOptions } from '../../../client/src/agent/wallet.js';
import type { CryptoBackend } from '../../../platform/src/crypto/backend.js';
import type { KeyPair } from '../../../core/src/ids.js';
import type { RpcClient } from '../network/client.js';
import { deriveSecrets } from '../network/keys.js';
import type { Homes } from './homes.js';

interface Times {
  readonly nowMs: number;
  /** Of the newest final state that the node has shown, chain ms. */
  readonly timeMs: bigint;
}

export class TieWatch implements HomeTies {
  readonly #market: string;
  readonly #backend: Pick<CryptoBackend, 'keyPair'>;
  readonly #drawSecret: () => Secret;
  #open: readonly OpenTie[] = [];
  /** The coming period when the ties were last listed. */
  #listedFor: bigint | undefined;

  constructor(market: string, { chainId, backend }: WalletOptions) {
    this.#market = market;
    this.#backend = backend;
    this.#drawSecret = deriveSecrets(toHex(chainId));
  }

  listOpen(): readonly OpenTie[] {
    return this.#open;
  }

  createKeys(): KeyPair {
    return this.#backend.keyPair(this.#drawSecret().seed);
  }

  /** A node that does not answer is asked again at the next look. */
  async look(client: RpcClient, homes: Homes, times: Times): Promise<void> {
    try {
      const coming = homes.comingPeriod(times.nowMs);
      if (coming !== this.#listedFor || this.#open.length === 0)
        this.#open = listOpenTies(await client.call('tie_list', {}), this.#market);
      this.#listedFor = coming;
      await this.#showPositions(client, homes, times);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  async #showPositions(client: RpcClient, homes: Homes, { nowMs, timeMs }: Times): Promise<void> {
    const awaited = homes.all.flatMap(({ agent, wallet: { account } }) =>
      agent.listAwaitedOffers(nowMs).map((period) => ({ agent, account, period })),
    );
    if (awaited.length === 0) return;
    const market = this.#market;
    const asked = awaited.map(({ account, period }) => ({ market, account, period: `${period}` }));
    const answers = await client.batch('tie_position', asked);
    for (const [i, { agent, period }] of awaited.entries()) {
      const answer = answers[i];
      if (answer?.ok !== true) continue;
      const { position: found } = answer.result;
      const position = found && {
        energyWh: BigInt(found.energyWh),
        pendingWh: BigInt(found.pendingWh),
        amount: BigInt(found.amount),
        fees: BigInt(found.fees),
      };
      agent.seeTies({ period, timeMs, position: position ?? undefined }, nowMs);
    }
  }
}
