// The bills of a home that does not follow the chain for itself, as those of the demo: they are
// asked for when somebody looks, of a node that is believed. `busbar home` has its own, proved.
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { askLeaves } from '../../../rpc/src/client/given.js';
import { proven } from '../verify/proven.js';
import { largest } from '../../../core/src/amount.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader } from '../../../core/src/header.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { ChainClock } from '../agent/clock.js';
import { MemoryKeep } from '../agent/keep.js';
import {
  Bill,
  type Billed,
  billedIn,
  findNewestDue,
  findParked,
  MOST,
  mayChange,
  PATIENCE_MS,
} from '../trading/bill.js';

export interface AskedBillsOptions {
  readonly chain: Chain;
  readonly account: AccountId;
  readonly market: MarketConfig;
  readonly clock: ChainClock;
  /** Start of the chain's clock, chain ms. */
  readonly startMs: number;
  /** A node that may be asked for leaves of that account. */
  readonly node: () => Pick<RpcClient, 'call'>;
}

export class AskedBills {
  readonly #options: AskedBillsOptions;
  readonly #bill = new Bill(new MemoryKeep());
  #learning: Promise<void> | undefined;
  /** Each period is asked for at least once, however long nobody has looked. */
  #oldestOpen: bigint;

  constructor(options: AskedBillsOptions) {
    this.#options = options;
    this.#oldestOpen = BigInt(options.startMs) / options.market.periodMs;
  }

  readonly between = async (fromMs: number, toMs: number): Promise<readonly Billed[]> => {
    this.#learning ??= this.#learn().finally(() => {
      this.#learning = undefined;
    });
    await this.#learning;
    return this.#bill.between(fromMs, toMs);
  };

  /** What nobody answers now is asked for at the next look. */
  async #learn(): Promise<void> {
    const { market, clock } = this.#options;
    const [nowMs, { periodMs }] = [clock.now(), market];
    const due: bigint[] = [];
    for (let period = findNewestDue(market, nowMs); period >= this.#oldestOpen; period--)
      if (mayChange(this.#bill.find(Number(period * periodMs)))) due.push(period);
    try {
      for (let i = 0; i < due.length; i += MOST)
        for (const { period, billed } of await this.#ask(due.slice(i, i + MOST)))
          this.#bill.take(period, billed);
      const givenUp = BigInt(Math.floor(nowMs - PATIENCE_MS)) / periodMs;
      this.#oldestOpen = largest(this.#oldestOpen, givenUp);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  async #ask(due: readonly bigint[]) {
    const { chain, account, market, node } = this.#options;
    const { call } = node();
    const { height } = await call('node_status', {});
    const { headerBytes = '' } = await call('chain_header', { height: height.final, raw: true });
    const header = decodeHeader(fromHex(headerBytes) ?? new Uint8Array());
    if (header === undefined) throw new ProtocolError('RPC_FAULT', 'a node sent no block header');
    return proven(
      (leaves) =>
        due.flatMap((period) => {
          if (findParked(leaves, market.id, [period]).length > 0) return [];
          const billed = billedIn(leaves, marketOf(chain, market.id, period) ?? market, {
            period,
            account,
          });
          return billed === undefined ? [] : [{ period, billed }];
        }),
      { chain, header },
      (keys, height) => askLeaves({ name: 'a node', call }, height, keys),
    );
  }
}
