// A clearing of `call` or of an open book: matching decides everything at once, and then its trades
// and bidders are booked, in parts where they are many (consensus 5a.7).
import {
  addMoney,
  cost,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { AccountId } from '../../../core/src/ids.js';
import {
  addBatches,
  computeBatchWork,
  isDivided,
  splitItems,
  takeBatch,
} from '../boundary/batches.js';
import { done, type MarketStep, periodKey, type StepResult } from '../boundary/step.js';
import { type Bidder, CLEARING_BATCHES, type ClearingBatch } from '../boundary/tables.js';
import { payArrears } from '../ledger/arrears.js';
import {
  periodGroup,
  type PeriodKey,
  type PeriodRecord,
  PERIODS,
  type Trade,
  type TradeKey,
  TRADES,
} from '../schema.js';
import type { Entry } from '../table.js';
import { changePeriod } from '../tx/orders.js';
import type { World } from '../world.js';
import { saleLines } from './deals.js';

export interface Matching {
  /** The accounts that have orders, in ascending id. */
  readonly accounts: readonly AccountId[];
  readonly orders: number;
  /** In the order of matching. Their parties are the very objects of `accounts`. */
  readonly trades: readonly Trade[];
  readonly isVoid: boolean;
  /** What unrevealed bids forfeit, from version 8, by the very objects of `accounts`. */
  readonly forfeits?: ReadonlyMap<AccountId, Money>;
}

export interface Clearing {
  /** Moves no money. */
  match(step: MarketStep): Matching;
  /** Whether trades are booked before their bidders, and so show the balances from before. */
  readonly booksTradesFirst: boolean;
  /** Turns the orders of one account into its position. */
  bookBidder(step: MarketStep, bidder: Bidder, isVoid: boolean): void;
  /** Everything is booked; returns what changes in the record of the period. */
  finish(step: MarketStep, isVoid: boolean): Partial<PeriodRecord>;
}

const readPeriod = (step: MarketStep): PeriodRecord =>
  present(step.world.get(PERIODS, periodKey(step)), 'a period with orders has its record');

const forfeitsBond = ({ forfeit = NO_MONEY }: Bidder): boolean => forfeit > 0n;

interface Part {
  readonly batches: readonly ClearingBatch[];
  readonly isLast: boolean;
}

/** Unwinding cannot take a forfeit back, so the last part books them all (consensus 5a.7e). */
function takePart(step: MarketStep): Part | undefined {
  const batches: ClearingBatch[] = [];
  for (;;) {
    const next = takeBatch(step, CLEARING_BATCHES);
    if (next === undefined) return undefined;
    const { batch, isLast } = next;
    batches.push(batch);
    if (isLast || !batch.bidders.some(forfeitsBond)) return { batches, isLast };
  }
}

export function runClearing(step: MarketStep, clearing: Clearing): StepResult {
  const part = takePart(step);
  if (part !== undefined) {
    bookBatches(step, clearing, part);
    const items = part.batches.reduce(
      (sum, one) => sum + one.bidders.length + one.trades.length,
      0,
    );
    return { work: computeBatchWork(items), unfinished: !part.isLast };
  }
  const matching = clearing.match(step);
  const batches = createBatches(step, matching, clearing.booksTradesFirst);
  // The indices are taken at once: a parked period can still gain negotiated contracts.
  changePeriod(step.world, step.due, ({ trades }) => ({
    trades: trades + matching.trades.length,
    void: matching.isVoid,
  }));
  if (isDivided(step, matching.accounts.length)) {
    addBatches(step, CLEARING_BATCHES, batches);
    return { work: matching.orders, unfinished: true };
  }
  bookBatches(step, clearing, { batches, isLast: true });
  return done(matching.orders);
}

function sumTrades({ accounts, trades, forfeits }: Matching): readonly Bidder[] {
  const bidders = accounts.map((account) => ({ account, tradedWh: NO_ENERGY, amount: NO_MONEY }));
  const byAccount = new Map(bidders.map((bidder) => [bidder.account, bidder]));
  const add = (account: AccountId, { energyWh, price }: Trade): void => {
    const bidder = present(byAccount.get(account), 'a trade is between bidders');
    bidder.tradedWh = (bidder.tradedWh + energyWh) as WattHour;
    bidder.amount = addMoney(bidder.amount, cost(energyWh, price));
  };
  for (const trade of trades) {
    add(trade.seller, trade);
    add(trade.buyer, trade);
  }
  return bidders.map((bidder) => {
    const forfeit = forfeits?.get(bidder.account);
    return forfeit === undefined ? bidder : { forfeit, ...bidder };
  });
}

function createBatches(
  step: MarketStep,
  matching: Matching,
  tradesFirst: boolean,
): readonly ClearingBatch[] {
  const firstTrade = BigInt(readPeriod(step).trades);
  const tradeCount = BigInt(matching.trades.length);
  const numbered = matching.trades.map((trade, i) => ({ index: firstTrade + BigInt(i), trade }));
  const ofTrades = splitItems(step, numbered).map((trades) => ({
    firstTrade,
    tradeCount,
    bidders: [],
    trades,
  }));
  const split = (all: readonly Bidder[]): ClearingBatch[] =>
    splitItems(step, all).map((bidders) => ({ firstTrade, tradeCount, bidders, trades: [] }));
  const bidders = sumTrades(matching);
  const ofBidders = split(bidders.filter((bidder) => !forfeitsBond(bidder)));
  const first = tradesFirst ? [...ofTrades, ...ofBidders] : [...ofBidders, ...ofTrades];
  return [...first, ...split(bidders.filter(forfeitsBond))];
}

function bookBatches(step: MarketStep, clearing: Clearing, { batches, isLast }: Part): void {
  const { world, ledger } = step;
  const key = periodKey(step);
  const at = { ledger, key };
  const isVoid = readPeriod(step).void;
  for (const { bidders, trades } of batches) {
    for (const bidder of bidders) clearing.bookBidder(step, bidder, isVoid);
    // Readers rely on finding both events of a trade in one receipt.
    for (const { index, trade } of trades) {
      world.set(TRADES, { market: key.market, period: key.period, index }, trade);
      saleLines(at, trade);
    }
  }
  if (isLast) changePeriod(world, key, () => clearing.finish(step, isVoid));
  payArrears(ledger);
}

/** A period's trades for its readers: without those of a clearing that is only partly booked. */
export function listClearedTrades(world: World, key: PeriodKey): readonly Entry<TradeKey, Trade>[] {
  const trades = world.entries(TRADES, periodGroup(key));
  const [batch] = world.entries(CLEARING_BATCHES, periodGroup(key));
  if (batch === undefined) return trades;
  const { firstTrade, tradeCount } = batch.value;
  return trades.filter(
    ({ key: { index } }) => index < firstTrade || index >= firstTrade + tradeCount,
  );
}
