// sealBid and cancel in a market of call: one live sealed bid per account, market and period. A
// later valid one replaces it; cancelling returns the bond while the declaration is open
// (settlement 2.2, 2.5, market-call 3, 4).
import { NO_MONEY, type Price } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { ORDERS } from '../../schema.js';
import { moveBond, returnBond } from '../../tx/locks.js';
import { countLive, refusePhase } from '../../tx/orders.js';
import {
  checkDebts,
  checkEnergy,
  checkEnrolled,
  checkFunds,
  checkRoom,
} from '../../tx/standing.js';
import type { MarketRule } from '../mechanism.js';
import { computeBond } from '../bonds.js';

export const seal: MarketRule<'sealBid'> = (context, market, { id, body, sender }) => {
  const { world, timeMs } = context;
  const { biddingRound, period, side, energyWh, hash } = body;
  if (context.sender.role !== 'prosumer') return 'NOT_ALLOWED';
  if (biddingRound !== 1 || side === undefined || energyWh === undefined) return 'BAD_ENCODING';
  const key = { market: body.market, period, account: sender };
  const old = world.get(ORDERS, key);
  const bond = computeBond(market, context.sender, { side, energyWh });
  const refusal =
    refusePhase(market, { period, timeMs }, 'declare') ??
    checkEnrolled(context, market, body) ??
    checkEnergy(context.sender, market, { side, energyWh }) ??
    checkRoom(world, market, { key, isNew: old === undefined }) ??
    checkDebts(context, sender) ??
    checkFunds(world, sender, { freed: old?.bond, lock: bond });
  if (refusal !== undefined) return refusal;
  return ({ ledger, place }) => {
    moveBond(ledger, sender, { from: old?.bond ?? NO_MONEY, to: bond });
    const sealed = { revealed: false, price: 0n as Price, lock: NO_MONEY };
    world.set(ORDERS, key, { id, hash, side, energyWh, place, bond, ...sealed });
    if (old === undefined) countLive(world, market, { key, change: 1 });
  };
};

export const cancel: MarketRule<'cancel'> = ({ world, timeMs }, market, { body, sender }) => {
  const key = { market: body.market, period: body.period, account: sender };
  const phase = refusePhase(market, { period: body.period, timeMs }, 'declare');
  if (phase !== undefined) return phase;
  const order = world.get(ORDERS, key);
  if (order === undefined || !equalBytes(order.id, body.order)) return 'NO_ORDER';
  return ({ ledger }) => {
    returnBond(ledger, sender, order.bond);
    world.delete(ORDERS, key);
    countLive(world, market, { key, change: -1 });
  };
};
