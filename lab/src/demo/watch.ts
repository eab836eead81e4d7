// What the chain says, as one node tells it: the phase of the period that is traded, and every
// final block since the start. Another node is asked when this one fails or falls behind.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { fetchPeriod, type PeriodNews } from '../../../client/src/agent/news.js';
import type { RpcClient } from '../network/client.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import type { NodePool } from './pool.js';

export interface OpenedBid {
  readonly account: string;
  readonly period: bigint;
  readonly side: 'sell' | 'buy';
  readonly energyWh: bigint;
}

/** Of an auctioneer (market-neighbourhood 1.3.5). */
export interface PublishedResult {
  readonly account: string;
  readonly period: bigint;
  /** From what the chain has computed. */
  readonly differs: boolean;
}

export interface BlockNews {
  readonly height: bigint;
  readonly timeMs: bigint;
  readonly txIds: readonly string[];
  readonly systemTxs: number;
  readonly bids?: readonly OpenedBid[];
  readonly results?: readonly PublishedResult[];
}

interface WatchOptions {
  readonly pool: NodePool;
  readonly clock: ChainClock;
  readonly market: string;
  /** Where contracts are signed: the grid company, which sees them all. */
  readonly signer?: string | undefined;
  readonly onBlock: (block: BlockNews) => void;
  /** A stepped clock waits for every node, so none falls behind. */
  readonly isStepped?: boolean;
}

/** A node whose final state is older than this by the clock is behind, wall ms. */
const BEHIND_MS = 3500;

type Page = ResultOf<'chain_block'>;

const sentIn = ({ transactions }: Page, wanted: string) =>
  transactions
    .filter(({ kind }) => kind === wanted)
    .map(({ id, sender, body }) => {
      return { id, body, account: sender ?? '', period: BigInt(String(body.period)) };
    });

const bidsIn = (page: Page): readonly OpenedBid[] =>
  sentIn(page, 'revealBid').map(({ account, period, body }) => ({
    ...{ account, period, energyWh: BigInt(String(body.energyWh)) },
    side: body.side === 'sell' ? 'sell' : 'buy',
  }));

const resultsIn = (page: Page): readonly PublishedResult[] =>
  sentIn(page, 'auction').map(({ id, account, period }) => {
    const { lines = [] } = page.receipts.find((receipt) => receipt.id === id) ?? {};
    const differs = lines.some(({ fields }) => fields.code === 'AUCTION_DIFFERS');
    return { account, period, differs };
  });

/** A block with the ids of its transactions. */
async function fetchBlock(client: RpcClient, height: bigint): Promise<BlockNews> {
  const txIds: string[] = [];
  const bids: OpenedBid[] = [];
  const results: PublishedResult[] = [];
  let systemTxs = 0;
  let cursor: string | undefined;
  for (;;) {
    const page = await client.call('chain_block', {
      height: String(height),
      ...(cursor !== undefined && { cursor }),
    });
    for (const { id, kind } of page.transactions)
      if (kind === 'system') systemTxs++;
      else txIds.push(id);
    bids.push(...bidsIn(page));
    results.push(...resultsIn(page));
    cursor = page.cursor;
    if (cursor === undefined)
      return { height, timeMs: BigInt(page.header.time), txIds, systemTxs, bids, results };
  }
}

export class Watch {
  readonly #options: WatchOptions;
  #height: bigint | undefined;
  #busy = false;
  /** Time of the newest state that a node has told of, chain ms. */
  timeMs = 0n;

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  /** The newest height of which the block was told. */
  get height(): bigint {
    return this.#height ?? 0n;
  }

  /**
   * Asks once about a period; undefined where no answer came or the last call is under way.
   * `onFetched` gets the result before the new blocks are downloaded, which a reveal cannot await.
   */
  async poll(
    period: bigint,
    onFetched?: (news: PeriodNews) => void,
  ): Promise<PeriodNews | undefined> {
    if (this.#busy) return undefined;
    this.#busy = true;
    const { pool, clock, market, signer } = this.#options;
    const client = pool.reader();
    const leaveNode = (error: unknown): undefined => {
      if (!(error instanceof ProtocolError)) throw error;
      pool.failed(client);
      pool.nextReader();
    };
    try {
      const news = await fetchPeriod(client, { market, period, account: signer }).catch(leaveNode);
      if (news === undefined) return undefined;
      this.timeMs = news.timeMs;
      onFetched?.(news);
      const followed = await this.#follow(client, news.height).then(() => news, leaveNode);
      const isBehind = (clock.now() - Number(news.timeMs)) / clock.rate > BEHIND_MS;
      if (followed !== undefined && isBehind && !this.#options.isStepped) pool.nextReader();
      return followed;
    } finally {
      this.#busy = false;
    }
  }

  /** Tells every block up to a height, once and in order. */
  async #follow(client: RpcClient, tip: bigint): Promise<void> {
    this.#height ??= tip;
    while (this.#height < tip) {
      const block = await fetchBlock(client, this.#height + 1n);
      this.#height = block.height;
      this.#options.onBlock(block);
    }
  }
}
