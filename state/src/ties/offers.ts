// Offers on a tie, and what a contract asks of the party on its own chain (ties 4). An offer locks
// nothing: it is the household's consent to contracts within its quote.
import { NO_ENERGY, NO_MONEY, type Price } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { encodeQuote, type TieSide } from '../../../core/src/ties.js';
import { isPaused } from '../parking/hold.js';
import { ACCOUNTS, type OrderKey, PERIODS, POSITIONS } from '../schema.js';
import { type CheckContext, isSuspended, type TxRule } from '../tx/context.js';
import { limitOf } from '../tx/locks.js';
import { openPeriod } from '../tx/orders.js';
import { checkDebts, checkEnergy, checkEnrolled } from '../tx/standing.js';
import type { World } from '../world.js';
import { createVerifier } from './client.js';
import { findOpenEnd, type OpenEnd } from './ends.js';
import { TIE_KEYS, TIE_OFFERS, TIE_POSITIONS, type TieOffer, type TiePosition } from './tables.js';

export const tieOffer: TxRule<'tieOffer'> = (context, tx) => {
  const { world, timeMs, sender } = context;
  const { side, quote, signature, period } = tx.body;
  const end = findOpenEnd(context, tx.body);
  if (typeof end === 'string') return end;
  const { market, startMs, id: tie } = end;
  const { fee } = end.tie;
  if (quote.deadlineMs <= timeMs || quote.deadlineMs > startMs) return 'TIE_DEADLINE';
  const refusal =
    checkEnrolled(context, market, { period }) ??
    checkEnergy(sender, market, { side, energyWh: quote.energyWh }) ??
    checkDebts(context, tx.sender);
  if (refusal !== undefined) return refusal;
  if (quote.price + (side === 'buy' ? fee : 0n) > market.params.retail) return 'PRICE_BOUNDS';
  const position = world.get(TIE_POSITIONS, { market: market.id, period, account: tx.sender });
  if (position !== undefined && position.side !== side) return 'WRONG_SIDE';
  if (world.get(TIE_OFFERS, { startMs, tie, key: quote.key }) !== undefined)
    return 'DUPLICATE_ORDER';
  const message = encodeQuote({ ...end, tie: end.tie.tie, side }, quote);
  if (!createVerifier(context, tx)(quote.key, message, signature)) return 'BAD_SIGNATURE';
  return () => {
    const own = { startMs, tie, account: tx.sender };
    const old = world.get(TIE_KEYS, own);
    if (old !== undefined) world.delete(TIE_OFFERS, { startMs, tie, key: old.key });
    world.set(TIE_KEYS, own, { key: quote.key });
    const offer = { account: tx.sender, side, quote, signature, fee };
    world.set(TIE_OFFERS, { startMs, tie, key: quote.key }, offer);
  };
};

/** What an offer has left. A household's offers on several ties draw on the same energy. */
export function computeRestWh(offer: TieOffer, position: TiePosition | undefined): bigint {
  if (position === undefined) return offer.quote.energyWh;
  const restWh = offer.quote.energyWh - position.energyWh - position.pendingWh;
  return position.side === offer.side && restWh > 0n ? restWh : 0n;
}

export interface Party {
  readonly key: OrderKey;
  readonly offer: TieOffer;
  readonly position: TiePosition;
}

interface Wanted {
  readonly side: TieSide;
  readonly key: PublicKey;
  readonly energyWh: bigint;
}

/** The household behind a one-time key, if it may take a contract for that much. */
export function findParty(context: CheckContext, end: OpenEnd, wanted: Wanted): Party | ErrorCode {
  const { world, timeMs } = context;
  const { market, period, startMs } = end;
  const { side, energyWh } = wanted;
  if (isPaused(world, market.id)) return 'MARKET_PAUSED';
  const offer = world.get(TIE_OFFERS, { startMs, tie: end.id, key: wanted.key });
  if (offer === undefined || offer.side !== side) return 'NO_ORDER';
  const key = { market: market.id, period, account: offer.account };
  const position = world.get(TIE_POSITIONS, key) ?? createPosition(end, side);
  if (energyWh === 0n || energyWh > computeRestWh(offer, position)) return 'TIE_OFFER_USED';
  const owner = present(world.get(ACCOUNTS, offer.account), 'an offer has its account');
  if (isSuspended(owner, timeMs)) return 'SUSPENDED';
  const local = world.get(POSITIONS, key);
  const usedWh =
    position.energyWh + position.pendingWh + (local?.side === side ? local.tradedWh : 0n);
  if (usedWh + energyWh > limitOf(owner, market, side)) return 'QUANTITY_LIMIT';
  return checkDebts(context, offer.account) ?? { key, offer, position };
}

function createPosition({ market }: OpenEnd, side: TieSide): TiePosition {
  const [retail, feedIn] = [market.params.retail as Price, market.params.feedIn as Price];
  const nothing = { energyWh: NO_ENERGY, pendingWh: NO_ENERGY, amount: NO_MONEY, fees: NO_MONEY };
  return { side, ...nothing, lock: NO_MONEY, retail, feedIn, grid: undefined };
}

/** A period with a position is settled even if nobody bid or sent a reading. */
export function savePosition(
  world: World,
  { market, period }: OpenEnd,
  { key, position }: Pick<Party, 'key' | 'position'>,
): void {
  const at = { market: market.id, period };
  if (world.get(PERIODS, at) === undefined) world.set(PERIODS, at, openPeriod(world, market, at));
  world.set(TIE_POSITIONS, key, position);
}

export const isSameQuote = (a: TieOffer['quote'], b: TieOffer['quote']): boolean =>
  equalBytes(a.key, b.key) &&
  a.energyWh === b.energyWh &&
  a.price === b.price &&
  a.deadlineMs === b.deadlineMs;
