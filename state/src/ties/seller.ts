// The seller's half of a contract: the acceptance, which decides it, and the receipt after which
// the acceptance is forgotten (ties 5.2, 5.4).
import { addMoney, largest, type Money, type WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { MAX_OPEN_TIE_CONTRACTS } from '../../../core/src/limits.js';
import {
  computeAmount,
  computeContractId,
  findDeadline,
  type TieContract,
} from '../../../core/src/ties.js';
import { mostWh } from '../boundary/timing.js';
import { available, locked } from '../ledger/ledger.js';
import { noteTie } from '../totals/totals.js';
import type { CheckContext, TxRule } from '../tx/context.js';
import { checkFunds, freeOf } from '../tx/standing.js';
import { verifyClaim } from './client.js';
import {
  addFlow,
  findEnd,
  findOpenEnd,
  hasSameUnits,
  listUnits,
  type OpenEnd,
  readFlow,
} from './ends.js';
import { emitTieEvent } from './events.js';
import { findParty, isSameQuote, savePosition } from './offers.js';
import { TIE_LOCKS, TIE_SALES, TIES } from './tables.js';

/** The other chain may lie, so nothing in the contract is taken for granted. */
function checkExport(
  { world, chain, timeMs }: CheckContext,
  { id, tie, own, peer, market, period, startMs }: OpenEnd,
  contract: TieContract,
): ErrorCode | undefined {
  const namesThisTie =
    equalBytes(contract.sellerChain, own.chainId) &&
    equalBytes(contract.buyerChain, peer.chainId) &&
    contract.sellerMarket === own.market &&
    contract.buyerMarket === peer.market &&
    contract.period === period;
  if (!namesThisTie || !hasSameUnits(contract.units, listUnits(chain, market)))
    return 'TIE_MISMATCH';
  if (timeMs >= findDeadline(contract)) return 'TIE_DEADLINE';
  if (contract.sell.price > contract.buy.price) return 'PRICE_BOUNDS';
  const { exportWh } = readFlow(world, { tie: id, startMs });
  if (exportWh + contract.energyWh > mostWh(tie.exportW, market.periodMs)) return 'TIE_CAPACITY';
  if (freeOf(world, id) - computeAmount(contract) < -tie.limit) return 'TIE_LIMIT';
  return tie.openSales >= MAX_OPEN_TIE_CONTRACTS ? 'OPEN_LIMIT' : undefined;
}

export const tieAccept: TxRule<'tieAccept'> = (context, tx) => {
  const { world } = context;
  const { contract, proof } = tx.body;
  const { energyWh, sell } = contract;
  const end = findOpenEnd(context, { ...tx.body, tie: contract.tie });
  if (typeof end === 'string') return end;
  const id = computeContractId(contract);
  const key = { tie: end.id, contract: id };
  if (world.get(TIE_SALES, key) !== undefined) return 'DUPLICATE_ORDER';
  const refusal = checkExport(context, end, contract);
  if (refusal !== undefined) return refusal;
  const party = findParty(context, end, { side: 'sell', key: sell.key, energyWh });
  if (typeof party === 'string') return party;
  if (!isSameQuote(party.offer.quote, sell)) return 'NO_ORDER';
  const { position } = party;
  const { account } = party.key;
  const amount = computeAmount(contract);
  // With the proceeds, the collateral buys all of the energy at retail.
  const collateral = largest(energyWh * position.retail - amount, 0n) as Money;
  const shortage = checkFunds(world, account, { lock: collateral });
  if (shortage !== undefined) return shortage;
  const claim = { end, table: TIE_LOCKS, id, contract, fromMs: 0n, proof };
  const saveHeader = verifyClaim(context, tx, claim);
  if (typeof saveHeader === 'string') return saveHeader;
  return ({ ledger }) => {
    const { tie, startMs } = end;
    saveHeader();
    const to = locked(account);
    ledger.post({ type: 'lock', from: available(account), to, amount: collateral });
    ledger.post({ type: 'energy', from: available(end.id), to, amount });
    world.set(TIE_SALES, key, contract);
    const exportedWh = (tie.exportedWh + energyWh) as WattHour;
    world.set(TIES, end.id, { ...tie, openSales: tie.openSales + 1, exportedWh });
    addFlow(world, { tie: end.id, startMs }, { exportWh: energyWh });
    savePosition(world, end, {
      key: party.key,
      position: {
        ...position,
        energyWh: (position.energyWh + energyWh) as WattHour,
        amount: addMoney(position.amount, amount),
        lock: addMoney(position.lock, addMoney(amount, collateral)),
      },
    });
    noteTie(ledger, party.key, { tie: tie.tie, amounts: { soldWh: energyWh, soldMoney: amount } });
    emitTieEvent(ledger, party.key, { event: 'sold', id, contract, fee: 0n });
  };
};

/**
 * Forgetting an acceptance too early would make its absence a lie, or let its lock be accepted
 * again. So the lock must be gone, and the deadline must have passed on both chains.
 */
export const tieReceipt: TxRule<'tieReceipt'> = (context, tx) => {
  const { world, timeMs } = context;
  const { contract: id, proof, period } = tx.body;
  const end = findEnd(context, tx.body);
  if (end === undefined) return 'UNKNOWN_TIE';
  const key = { tie: end.id, contract: id };
  const contract = world.get(TIE_SALES, key);
  if (contract === undefined || contract.period !== period) return 'NOT_FOUND';
  const fromMs = findDeadline(contract);
  if (timeMs < fromMs) return 'TIE_UNDECIDED';
  const claim = { end, table: TIE_LOCKS, id, contract: undefined, fromMs, proof };
  const saveHeader = verifyClaim(context, tx, claim);
  if (typeof saveHeader === 'string') return saveHeader;
  return () => {
    saveHeader();
    world.delete(TIE_SALES, key);
    world.set(TIES, end.id, { ...end.tie, openSales: end.tie.openSales - 1 });
  };
};
