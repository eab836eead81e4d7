// market_transactions: what was sent for a delivery period, oldest first. The state forgets a bid
// when it is cleared, and no event has its price, so this reads the blocks.
import { z } from 'zod';
import { largest, least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { decodeBlock } from '../../../core/src/block.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { findTradingStart, listTradingMarkets } from '../../../state/src/boundary/timing.js';
import { account, count, cursor, integer, list, marketId, paged, text } from './forms.js';
import { refused } from './hide.js';
import { findKnownBefore, newestBefore, readReceipts } from './lines.js';
import { method } from './method.js';
import { findPeriodEnd } from './periodLines.js';
import { atTip, blockBytesOf, findEventTime, knownMarket, scanBlocks } from './read.js';
import { showTx, type TransactionView, transaction, transactionFor } from './show.js';
import type { NodeView } from './view.js';

/** One call reads at most so many blocks and transactions; its cursor goes on from there. */
const MAX_BLOCKS = 2000n;
const MAX_READ = 10_000;

const sent = transaction.extend({
  height: integer('block height'),
  time: integer('block time, chain ms'),
  receipt: count("index of its receipt in the block, as in an event's `place`"),
  code: text('OK, or the code that says why it had no effect'),
});
type Sent = z.output<typeof sent>;

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period'),
  account: account('only those that this account sent, or that were sent for it').optional(),
  from: integer('from this block time on, chain ms; default: a day before delivery').optional(),
  to: integer('before this block time, chain ms').optional(),
  cursor: cursor.optional(),
});
type Question = z.output<typeof question>;

export const periodTransactionMethods = {
  market_transactions: method({
    scope: 'read',
    household: true,
    summary: 'Lists the bids and other transactions for one delivery period, oldest first.',
    params: question,
    result: paged({ transactions: list(sent) }),
    run: readPage,
    forHomes(answer, sight, { account: owner }) {
      if (owner === undefined || !sight.meter(printAccount(owner)))
        throw refused("other accounts' transactions");
      const transactions = answer.transactions.map(({ height, time, receipt, code, ...tx }) => ({
        height,
        time,
        receipt,
        code,
        ...transactionFor(tx, sight),
      }));
      return { ...answer, transactions };
    },
    hidden: 'Without `operate`, a token must name one of its own accounts.',
  }),
};

/** Spares the decoding of other accounts' transactions. */
function mentions(bytes: Uint8Array, id: AccountId): boolean {
  const first = id[0] as number;
  for (let at = bytes.indexOf(first); at >= 0; at = bytes.indexOf(first, at + 1))
    if (bytes[at + 1] === id[1] && equalBytes(bytes.subarray(at, at + id.length), id)) return true;
  return false;
}

/** An offer or a listing covers several periods. */
function coversPeriod({ body }: TransactionView, period: bigint): boolean {
  const first = body.period ?? body.firstPeriod;
  if (typeof first !== 'bigint') return false;
  const last = body.lastPeriod ?? first + BigInt(Number(body.count ?? 1)) - 1n;
  return first <= period && period <= (last as bigint);
}

const isParty = ({ sender, body }: TransactionView, name: string): boolean =>
  [sender, body.account, body.seller, body.buyer].includes(name);

function createPicker(view: NodeView, { market, period, account: owner }: Question) {
  const markets = listTradingMarkets(view.chain.markets, market).map(({ id }): unknown => id);
  const name = owner && printAccount(owner);
  return (bytes: Uint8Array): TransactionView | undefined => {
    if (owner !== undefined && !mentions(bytes, owner)) return undefined;
    const tx = showTx(view.chain.chainId, bytes);
    const isWanted = markets.includes(tx.body.market) && coversPeriod(tx, period);
    return isWanted && (name === undefined || isParty(tx, name)) ? tx : undefined;
  };
}

function addPlaces(view: NodeView, height: bigint, txs: readonly TransactionView[]): Sent[] {
  if (txs.length === 0) return [];
  const [receipts, time] = [readReceipts(view, height), findEventTime(view, height)];
  return txs.map((tx) => {
    const receipt = receipts.findIndex(({ id }) => equalBytes(id, tx.id));
    const { code } = present(receipts[receipt], 'a transaction of a block has a receipt');
    return { height, time, receipt, code, ...tx };
  });
}

/** Throws HISTORY_PRUNED. */
function readPage(view: NodeView, asked: Question) {
  const [market, period] = [knownMarket(view, asked.market), asked.period as PeriodIndex];
  const endMs = findPeriodEnd(market, period);
  const last = newestBefore(view, least(asked.to ?? endMs, endMs));
  // A listing may be a month older, and reading all blocks since then would take minutes.
  const { from = period * market.periodMs - CHAIN_DAY_MS } = asked;
  const startMs = largest(from, findTradingStart(view.chain.markets, market, period));
  const first = findKnownBefore(view, startMs) + 1n;
  const [given = 0n, skipped = 0n] = asked.cursor?.split(':').map(BigInt) ?? [];
  let [height, index] = given < first ? [first, 0] : [given, Number(skipped)];
  const [stop, pick, at] = [height + MAX_BLOCKS, createPicker(view, asked), atTip(view)];
  const transactions: Sent[] = [];
  let read = 0;
  return scanBlocks(view, () => {
    if (height > last) return { transactions, at };
    if (height >= stop || read >= MAX_READ || transactions.length === RPC_PAGE)
      return { transactions, cursor: `${height}:${index}`, at };
    const { txs } = present(decodeBlock(blockBytesOf(view, height)), 'a stored block decodes');
    const picked: TransactionView[] = [];
    let next = index;
    for (; next < txs.length && transactions.length + picked.length < RPC_PAGE; next++) {
      const tx = pick(txs[next] as Uint8Array);
      if (tx !== undefined) picked.push(tx);
    }
    // Reading the archive may abandon this step, so nothing changes before this line.
    transactions.push(...addPlaces(view, height, picked));
    read += Math.max(0, next - index);
    [height, index] = next < txs.length ? [height, next] : [height + 1n, 0];
    return undefined;
  });
}
