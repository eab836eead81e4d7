// The first half of unwinding a period: open orders and unpaid contracts end, and all locks return
// (consensus 5b.7). This file writes the markets' tables itself and calls none of their rules,
// because one of those has just failed. A market with a new table of locks needs a function here.
import { addMoney, type Money, NO_ENERGY, NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { isPartlyJudged, unwindsUndivided } from '../boundary/batches.js';
import { type MarketStep, periodKey, STEPS } from '../boundary/step.js';
import { CLEARING_BATCHES, POOL_BATCHES, RESULT_BATCHES } from '../boundary/tables.js';
import { ARRIVALS, TALLIES, TALLY_ROWS } from '../confirmation/tables.js';
import { available, locked } from '../ledger/ledger.js';
import {
  LISTED,
  LISTINGS,
  CONTRACTS as NEGOTIATED,
  REVIEWED_TERMS,
  RIGHTS,
  rightGroup,
} from '../markets/bilateral/tables.js';
import { SHARES } from '../markets/metered/tables.js';
import { FLEXES, REQUESTS, TERMS } from '../markets/neighbourhood/tables.js';
import { BIDDINGS, CONTRACTS, QUOTES, SEALS, sealGroup } from '../markets/reputation/tables.js';
import {
  BOOK,
  CORRECTIONS,
  DELIVERIES,
  METERS,
  ORDERS,
  periodGroup,
  PERIODS,
  POSITIONS,
  REFERENCES,
  SETTLEMENTS,
  SETTLING,
  type TradeKey,
  TRADES,
} from '../schema.js';
import { listUnpaidShares } from '../settlement/poolShares.js';
import type { Table } from '../table.js';
import { type Changes, note } from '../totals/totals.js';
import type { Paid } from './paid.js';
import type { Parked } from './tables.js';
import { VERIFIER_DUTIES } from '../verification/dutyTables.js';
import { endDisputes } from '../verification/disputes.js';

/** One small change of the state. What one part of the step has done, the next no longer finds. */
type Action = () => void;

export function* listReleases(step: MarketStep, parked: Parked, paid: Paid): Iterable<Action> {
  yield* endOrders(step);
  yield* endListings(step);
  yield* endTrades(step, paid);
  yield* storePendingDeliveries(step);
  yield* endSignedContracts(step);
  yield* unlockPositions(step);
  yield* dropRecords(step);
  const isClearing = parked.step === STEPS.clear || parked.step === STEPS.adjust;
  if (!unwindsUndivided(step)) return;
  if (isClearing) yield* voidClearing(step);
  if (isClearing || parked.step === STEPS.settle) yield* dropTally(step);
}

function unlock({ ledger }: MarketStep, account: AccountId, amount: bigint): void {
  const [from, to] = [locked(account), available(account)];
  ledger.post({ type: 'unlock', from, to, amount: amount as Money });
}

function* endLocking<K extends { readonly account: AccountId }, V>(
  step: MarketStep,
  table: Table<K, V>,
  computeLock: (value: V) => bigint,
): Iterable<Action> {
  for (const { key, value } of step.world.entries(table, periodGroup(step.due)))
    yield () => {
      unlock(step, key.account, computeLock(value));
      step.world.delete(table, key);
    };
}

function* endOrders(step: MarketStep): Iterable<Action> {
  yield* endLocking(step, ORDERS, ({ bond, lock }) => addMoney(bond, lock));
  yield* endLocking(step, REQUESTS, ({ bond, lock }) => addMoney(bond, lock));
  yield* endLocking(step, QUOTES, ({ bond, lock }) => addMoney(bond, lock));
  yield* endLocking(step, FLEXES, ({ lock }) => lock);
  yield* endLocking(step, BOOK, ({ orders }) => orders.reduce((sum, { lock }) => sum + lock, 0n));
}

function* endListings(step: MarketStep): Iterable<Action> {
  const { world, market, due } = step;
  for (const { key, value } of world.entries(LISTINGS, `${due.period * market.periodMs}`)) {
    if (value.market !== market.id || !['LISTED', 'APPROVED'].includes(value.state)) continue;
    yield () => {
      unlock(step, value.seller, value.sellerLock);
      unlock(step, value.buyer, value.buyerLock);
      const noLocks = { sellerLock: NO_MONEY, buyerLock: NO_MONEY };
      world.set(LISTINGS, key, { ...value, ...noLocks, state: 'EXPIRED' });
      for (const account of [value.seller, value.buyer]) {
        const listings = (world.get(LISTED, account)?.listings ?? 0) - 1;
        if (listings > 0) world.set(LISTED, account, { listings });
        else world.delete(LISTED, account);
      }
    };
  }
}

/** Takes energy that was counted as delivered out of the totals of both parties. */
function uncount(
  step: MarketStep,
  { seller, buyer }: { readonly seller: AccountId; readonly buyer: AccountId },
  energyWh: bigint,
): void {
  const { world, ledger, due } = step;
  const takeBack = (account: AccountId, changes: Changes): void => {
    if (equalBytes(account, step.chain.system.pool)) return;
    const key = { account, ...periodKey(step) };
    // A divided settlement counts a home's energy when it stores the home's record.
    if (world.get(SETTLEMENTS, key) !== undefined || !isPartlyJudged(world, due))
      note(ledger, key, changes);
  };
  takeBack(seller, { soldWh: -energyWh });
  takeBack(buyer, { boughtWh: -energyWh });
}

/** Unpaid pairs end. Shares of the pool balance only together, so they all end or all stand. */
function* endShares(step: MarketStep, isPairPaid: Paid['isPairPaid']): Iterable<Action> {
  const { world, market } = step;
  const shares = world.entries(SHARES, periodGroup(step.due));
  const unpaid = shares.filter(({ key }) => !isPairPaid(key.index));
  if (market.params.poolCounterparty && unpaid.length < shares.length) {
    for (const _ of unpaid) yield () => payNextShare(step);
    return;
  }
  for (const { key, value } of unpaid)
    yield () => {
      // Residual sharing enters the totals only with the settlement record.
      if (!market.params.residualSharing) uncount(step, value, value.energyWh);
      world.delete(SHARES, key);
    };
}

function payNextShare(step: MarketStep): void {
  const key = periodKey(step);
  const progress = present(step.world.get(SETTLING, key), 'a settlement has begun to pay');
  const { pay, next } = present(listUnpaidShares(step, progress.trade)[0], 'an unpaid share');
  pay();
  step.world.set(SETTLING, key, { ...progress, trade: next });
}

function* endTrades(step: MarketStep, { isTradePaid, isPairPaid }: Paid): Iterable<Action> {
  const { world } = step;
  const group = periodGroup(step.due);
  for (const { key, value } of world.entries(TERMS, group))
    if (value.state !== 'CANCELLED' && !isTradePaid(value.number, value.buyer))
      yield () => world.set(TERMS, key, { ...value, state: 'CANCELLED' });
  yield* endShares(step, isPairPaid);
  for (const { key, value } of world.entries(TRADES, group))
    if (!isTradePaid(key.index, value.buyer))
      yield () => {
        uncount(step, value, world.get(DELIVERIES, key)?.deliveredWh ?? 0n);
        for (const right of world.entries(RIGHTS, rightGroup(key))) world.delete(RIGHTS, right.key);
        world.delete(NEGOTIATED, key);
        world.delete(DELIVERIES, key);
        world.delete(TRADES, key);
      };
}

/** The remaining trades were paid; in a `call`, their deliveries may still be in batches. */
function* storePendingDeliveries(step: MarketStep): Iterable<Action> {
  const { world } = step;
  for (const { value } of world.entries(RESULT_BATCHES, periodGroup(step.due)))
    for (const { index, delivery } of value.deliveries) {
      const key: TradeKey = { ...periodKey(step), index };
      if (world.get(TRADES, key) !== undefined && world.get(DELIVERIES, key) === undefined)
        yield () => world.set(DELIVERIES, key, delivery);
    }
}

/** Contracts of `reputation` are paid with their receipt; penalties that were paid before stand. */
function* endSignedContracts(step: MarketStep): Iterable<Action> {
  const { world } = step;
  for (const { key, value } of world.entries(CONTRACTS, periodGroup(step.due))) {
    const isDelivered = value.state === 'DELIVERED' || value.state === 'DISPUTED';
    if (!isDelivered && value.state !== 'PROPOSED' && value.state !== 'ACTIVE') continue;
    yield () => {
      unlock(step, value.buyer, value.lock);
      unlock(step, value.seller, value.sellerLock);
      const nothing = { lock: NO_MONEY, sellerLock: NO_MONEY, deliveredWh: NO_ENERGY };
      const state = isDelivered ? 'REFUNDED' : 'CANCELLED';
      world.set(CONTRACTS, key, { ...value, ...nothing, state });
      const at: TradeKey = { ...periodKey(step), index: value.number };
      const delivery = world.get(DELIVERIES, at);
      if (delivery === undefined) return;
      uncount(step, value, delivery.deliveredWh);
      const unpaid = { deliveredWh: NO_ENERGY, energyMoney: NO_MONEY, wheeling: NO_MONEY };
      if (isDelivered) world.set(DELIVERIES, at, { ...delivery, ...unpaid });
      else world.delete(DELIVERIES, at);
    };
  }
}

function* unlockPositions(step: MarketStep): Iterable<Action> {
  const { world } = step;
  for (const { key, value } of world.entries(POSITIONS, periodGroup(step.due)))
    if (value.lock > 0n)
      yield () => {
        unlock(step, key.account, value.lock);
        world.set(POSITIONS, key, { ...value, lock: NO_MONEY });
      };
}

function* dropGroup<K, V>(
  { world }: MarketStep,
  table: Table<K, V>,
  group: string,
): Iterable<Action> {
  for (const { key } of world.entries(table, group)) yield () => world.delete(table, key);
}

/** Removes all that shows how far a failed clearing had come (consensus 5a.7e). */
function* voidClearing(step: MarketStep): Iterable<Action> {
  const { world } = step;
  const key = periodKey(step);
  yield* dropGroup(step, POSITIONS, periodGroup(key));
  const record = world.get(PERIODS, key);
  if (record?.void === false) yield () => world.set(PERIODS, key, { ...record, void: true });
}

/** Homes find a tally only by its number, which the last part of the settlement gives it. */
function* dropTally(step: MarketStep): Iterable<Action> {
  const key = periodKey(step);
  const tally = step.world.get(TALLIES, key);
  if (tally?.number !== undefined) return;
  yield* dropGroup(step, TALLY_ROWS, periodGroup(key));
  yield* dropGroup(step, ARRIVALS, periodGroup(key));
  if (step.world.get(REVIEWED_TERMS, key) !== undefined)
    yield () => step.world.delete(REVIEWED_TERMS, key);
  if (tally !== undefined) yield () => step.world.delete(TALLIES, key);
}

function* dropRecords(step: MarketStep): Iterable<Action> {
  const { world, market, due } = step;
  yield* dropGroup(step, CLEARING_BATCHES, periodGroup(due));
  yield* dropGroup(step, POOL_BATCHES, periodGroup(due));
  yield* dropGroup(step, REFERENCES, periodGroup(due));
  yield* dropGroup(step, BIDDINGS, periodGroup(due));
  yield* dropGroup(step, VERIFIER_DUTIES, periodGroup(due));
  for (let biddingRound = 1; biddingRound <= market.params.biddingRounds; biddingRound++)
    yield* dropGroup(step, SEALS, sealGroup({ ...periodKey(step), biddingRound }));
  // The bills that follow read the newest registers, which is all that a correction would do.
  for (const { key } of world.entries(CORRECTIONS))
    if (key.market === due.market && key.period === due.period)
      yield () => {
        const meter = world.get(METERS, key.meter);
        if (meter !== undefined) endDisputes(step, periodKey(step), meter.participant);
        world.delete(CORRECTIONS, key);
      };
}
