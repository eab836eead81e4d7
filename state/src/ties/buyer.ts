// The buyer's half of a contract: the lock, and its commit or refund on a proof (ties 5.1, 5.3).
import {
  addMoney,
  type ChainMs,
  type Money,
  subMoney,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { MAX_OPEN_TIE_CONTRACTS } from '../../../core/src/limits.js';
import {
  computeAmount,
  computeContractId,
  encodeQuote,
  findDeadline,
  type TieContract,
} from '../../../core/src/ties.js';
import type { TxOf } from '../../../core/src/tx.js';
import { mostWh } from '../boundary/timing.js';
import { available, locked } from '../ledger/ledger.js';
import type { KeyOf } from '../table.js';
import type { ApplyContext, CheckContext, TxRule, Writes } from '../tx/context.js';
import { releaseLock } from '../tx/locks.js';
import { checkFunds, freeOf } from '../tx/standing.js';
import { createVerifier, verifyClaim } from './client.js';
import { bookPurchase, dropIfUnused } from './correction.js';
import { addFlow, findEnd, findOpenEnd, listUnits, type OpenEnd, readFlow } from './ends.js';
import { emitTieEvent } from './events.js';
import { findParty, savePosition } from './offers.js';
import { TIE_BUYERS, TIE_CLIENTS, TIE_LOCKS, TIE_POSITIONS, TIE_SALES, TIES } from './tables.js';

function checkImport(
  { world, chain, timeMs }: CheckContext,
  { id, tie, market, startMs }: OpenEnd,
  contract: TieContract,
): ErrorCode | undefined {
  // Until a vote brings a new checkpoint, no proof could end the lock.
  const trusted = world.get(TIE_CLIENTS, id)?.headers.at(-1);
  if (trusted !== undefined && timeMs - trusted.time >= chain.consensus.trustingPeriodMs)
    return 'TRUST_EXPIRED';
  if (timeMs >= findDeadline(contract)) return 'TIE_DEADLINE';
  if (contract.sell.price > contract.buy.price) return 'PRICE_BOUNDS';
  if (contract.energyWh > contract.sell.energyWh) return 'TIE_OFFER_USED';
  const { importWh, pendingWh } = readFlow(world, { tie: id, startMs });
  if (importWh + pendingWh + contract.energyWh > mostWh(tie.importW, market.periodMs))
    return 'TIE_CAPACITY';
  if (freeOf(world, id) + tie.lockedMoney + computeAmount(contract) > tie.limit) return 'TIE_LIMIT';
  return tie.openLocks >= MAX_OPEN_TIE_CONTRACTS ? 'OPEN_LIMIT' : undefined;
}

export const tieLock: TxRule<'tieLock'> = (context, tx) => {
  const { world, chain } = context;
  const { period, energyWh, sell } = tx.body;
  // A lock for an invented seller holds a buyer's money until the deadline.
  if (['prosumer', 'meter'].includes(context.sender.role)) return 'NOT_ALLOWED';
  const end = findOpenEnd(context, tx.body);
  if (typeof end === 'string') return end;
  const party = findParty(context, end, { side: 'buy', key: tx.body.buyerKey, energyWh });
  if (typeof party === 'string') return party;
  const { id, tie, own, peer, startMs } = end;
  const contract: TieContract = {
    tie: tie.tie,
    sellerChain: peer.chainId,
    sellerMarket: peer.market,
    buyerChain: own.chainId,
    buyerMarket: own.market,
    sequence: tie.sequence,
    units: listUnits(chain, end.market),
    period,
    energyWh,
    sell,
    buy: party.offer.quote,
  };
  const { account } = party.key;
  const [amount, fee] = [computeAmount(contract), energyWh * party.offer.fee];
  const lock = (amount + fee) as Money;
  const refusal = checkImport(context, end, contract) ?? checkFunds(world, account, { lock });
  if (refusal !== undefined) return refusal;
  const message = encodeQuote({ tie: tie.tie, own: peer, peer: own, period, side: 'sell' }, sell);
  if (!createVerifier(context, tx)(sell.key, message, tx.body.signature)) return 'BAD_SIGNATURE';
  return ({ ledger }) => {
    const key = { tie: id, contract: computeContractId(contract) };
    ledger.post({ type: 'lock', from: available(account), to: locked(account), amount: lock });
    world.set(TIE_LOCKS, key, contract);
    world.set(TIE_BUYERS, key, { account, lock });
    world.set(TIES, id, {
      ...tie,
      sequence: tie.sequence + 1n,
      lockedMoney: addMoney(tie.lockedMoney, amount),
      openLocks: tie.openLocks + 1,
    });
    addFlow(world, { tie: id, startMs }, { pendingWh: energyWh });
    const pendingWh = (party.position.pendingWh + energyWh) as WattHour;
    savePosition(world, end, { key: party.key, position: { ...party.position, pendingWh } });
    emitTieEvent(ledger, party.key, { event: 'locked', id: key.contract, contract, fee });
  };
};

interface Lock {
  readonly key: KeyOf<typeof TIE_LOCKS>;
  readonly contract: TieContract;
}

/** Removes the records of a lock, and adds the energy that was bought; moves no money. */
function closeLock({ world }: ApplyContext, { key, contract }: Lock, boughtWh: bigint) {
  const { account, lock } = present(world.get(TIE_BUYERS, key), 'a lock has its buyer');
  const tie = present(world.get(TIES, key.tie), 'a tie is never removed');
  const { period, energyWh } = contract;
  const amount = computeAmount(contract);
  world.delete(TIE_LOCKS, key);
  world.delete(TIE_BUYERS, key);
  world.set(TIES, key.tie, {
    ...tie,
    lockedMoney: subMoney(tie.lockedMoney, amount),
    openLocks: tie.openLocks - 1,
    importedWh: (tie.importedWh + boughtWh) as WattHour,
  });
  const startMs = (period * contract.units.periodMs) as ChainMs;
  addFlow(world, { tie: key.tie, startMs }, { pendingWh: -energyWh, importWh: boughtWh });
  const buyer = { market: contract.buyerMarket, period, account };
  const position = present(world.get(TIE_POSITIONS, buyer), 'a lock keeps its position');
  const pendingWh = (position.pendingWh - energyWh) as WattHour;
  world.set(TIE_POSITIONS, buyer, { ...position, pendingWh });
  return { buyer, amount, fee: subMoney(lock, amount) };
}

export function refundLock(
  context: ApplyContext,
  lock: Lock,
  event: 'refunded' | 'writtenOff',
): void {
  const { buyer, amount, fee } = closeLock(context, lock, 0n);
  releaseLock(context.ledger, buyer.account, addMoney(amount, fee));
  emitTieEvent(context.ledger, buyer, { event, id: lock.key.contract, ...lock, fee });
  dropIfUnused(context.world, buyer);
}

function commitLock(context: ApplyContext, lock: Lock): void {
  const { ledger, chain } = context;
  const { energyWh } = lock.contract;
  const { buyer, amount, fee } = closeLock(context, lock, energyWh);
  const from = locked(buyer.account);
  ledger.post({ type: 'energy', from, to: available(lock.key.tie), amount });
  ledger.post({ type: 'wheeling', from, to: available(chain.system.grid), amount: fee });
  emitTieEvent(ledger, buyer, { event: 'bought', id: lock.key.contract, ...lock, fee });
  bookPurchase(context, buyer, { tie: lock.contract.tie, energyWh, amount, fee });
  dropIfUnused(context.world, buyer);
}

/** Only the seller's chain decides a lock; this chain's own clock never does. */
function decideLock(
  context: CheckContext,
  tx: TxOf<'tieCommit'> | TxOf<'tieRefund'>,
): ErrorCode | Writes {
  const { contract: id, proof, period } = tx.body;
  const end = findEnd(context, tx.body);
  if (end === undefined) return 'UNKNOWN_TIE';
  const key = { tie: end.id, contract: id };
  const contract = context.world.get(TIE_LOCKS, key);
  if (contract === undefined || contract.period !== period) return 'NOT_FOUND';
  const isAccepted = tx.kind === 'tieCommit';
  const claim = isAccepted
    ? { contract, fromMs: 0n }
    : { contract: undefined, fromMs: findDeadline(contract) };
  const saveHeader = verifyClaim(context, tx, { end, table: TIE_SALES, id, proof, ...claim });
  if (typeof saveHeader === 'string') return saveHeader;
  return (at) => {
    saveHeader();
    if (isAccepted) commitLock(at, { key, contract });
    else refundLock(at, { key, contract }, 'refunded');
  };
}

export const tieCommit: TxRule<'tieCommit'> = decideLock;
export const tieRefund: TxRule<'tieRefund'> = decideLock;
