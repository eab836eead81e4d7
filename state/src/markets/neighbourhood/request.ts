// sealBid and revealBid in a neighbourhood market (market-neighbourhood 1.1, settlement 2.2): the
// hash with its bond, then bond back and lock taken in one step.
import { NO_ENERGY, NO_MONEY, type Price } from '../../../../core/src/amount.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { OrderKey } from '../../schema.js';
import type { CheckContext } from '../../tx/context.js';
import { moveBond, openBond } from '../../tx/locks.js';
import { countLive, countRevealed, openedBy, refusePhase } from '../../tx/orders.js';
import {
  checkDebts,
  checkEnergy,
  checkEnrolled,
  checkFunds,
  checkLock,
  checkPriceIn,
  checkRoom,
  freeOf,
} from '../../tx/standing.js';
import { NO_ROUNDS, type TermsRule } from '../../tx/terms.js';
import type { MarketRule } from '../mechanism.js';
import { checkNode } from '../reputation/network.js';
import { isSuspectNow, spend, tokensOf } from './conduct.js';
import { lockOf } from './contracts.js';
import { REQUESTS } from './tables.js';
import { computeBond, fitsDeclaration, readDeclaration } from '../bonds.js';

/** Who may take part: a prosumer whose meter is enrolled for the period. */
export const checkHome = (
  context: CheckContext,
  market: MarketConfig,
  at: Pick<OrderKey, 'period'>,
): ErrorCode | undefined =>
  context.sender.role === 'prosumer' ? checkEnrolled(context, market, at) : 'NOT_ALLOWED';

/** What stands against a new bid of an account besides its own fields. */
export function checkStanding(
  context: CheckContext,
  market: MarketConfig,
  { key, isNew }: { readonly key: OrderKey; readonly isNew: boolean },
): ErrorCode | undefined {
  const { world } = context;
  if (isSuspectNow(world, market, key)) return 'SUSPECT';
  return checkRoom(world, market, { key, isNew }) ?? checkDebts(context, key.account);
}

export const seal: MarketRule<'sealBid'> = (context, market, { id, body, sender }) => {
  const { world, timeMs } = context;
  if (body.biddingRound !== 1) return 'BAD_ENCODING';
  const declared = readDeclaration(market, body);
  if (typeof declared === 'string') return declared;
  const key = { market: body.market, period: body.period, account: sender };
  const old = world.get(REQUESTS, key);
  const refusal =
    refusePhase(market, { period: body.period, timeMs }, 'declare') ??
    checkHome(context, market, body) ??
    checkNode(context, market, body.period) ??
    checkStanding(context, market, { key, isNew: old === undefined });
  if (refusal !== undefined) return refusal;
  if (tokensOf(world, market, { ...key, timeMs }) === 0) return 'NO_TOKEN';
  const bond = computeBond(market, context.sender, declared);
  const unfunded = checkFunds(world, sender, { freed: old?.bond, lock: bond });
  if (unfunded !== undefined) return unfunded;
  return ({ ledger, place }) => {
    moveBond(ledger, sender, { from: old?.bond ?? NO_MONEY, to: bond });
    world.set(REQUESTS, key, {
      id,
      hash: body.hash,
      place,
      bond,
      revealed: false,
      side: undefined,
      energyWh: NO_ENERGY,
      price: 0n as Price,
      lock: NO_MONEY,
      activate: false,
      ...(declared && { declared }),
    });
    spend(world, market, { ...key, timeMs });
    if (old === undefined) countLive(world, market, { key, change: 1 });
  };
};

export const terms: TermsRule = (market, bid, { connection, free }) =>
  checkEnergy(connection, market, bid) ??
  checkPriceIn(market, bid.price) ??
  checkLock(free, lockOf(market, bid));

export const reveal: MarketRule<'revealBid'> = (context, market, tx) => {
  const { body, sender } = tx;
  const { world } = context;
  const key = { market: body.market, period: body.period, account: sender };
  const request = openedBy(context, market, { tx, bid: world.get(REQUESTS, key) });
  if (typeof request === 'string') return request;
  if (!fitsDeclaration(body, request.declared)) return 'COMMITMENT_MISMATCH';
  const free = freeOf(world, sender) + request.bond;
  const refusal = terms(market, body, { connection: context.sender, free, ...NO_ROUNDS });
  if (refusal !== undefined) return refusal;
  return ({ ledger }) => {
    const lock = lockOf(market, body);
    openBond(ledger, sender, { bond: request.bond, lock });
    const { side, energyWh, price, activate } = body;
    const opened = { side, energyWh, price, activate, bond: NO_MONEY, revealed: true, lock };
    world.set(REQUESTS, key, { ...request, ...opened });
    countRevealed(world, key);
  };
};
