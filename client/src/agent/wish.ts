// Whether a wish of the owner can still be met: the market has to take it, and what was said before
// has to be one that can be changed. What is refused changes nothing.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { CODES, type ErrorCode, type ErrorData, ProtocolError } from '../../../core/src/errors.js';
import { MY_MAX_CHANGES, MY_WISH_AHEAD_MS } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { describeBounds } from '../../../rpc/src/methods/orderBounds.js';
import { limitOf } from '../../../state/src/tx/locks.js';
import type { Bid } from './bid.js';
import type { OwnAccount } from './chain.js';
import { lockOf, refuseBid } from './decide.js';
import type { PeriodWork } from './periodWork.js';
import { changesUntilMs, habitOf } from './habits.js';
import type { Place } from './meeting.js';
import { BID, type Promised } from './promises.js';
import type { Wished } from './wishes.js';

export interface When {
  /** Chain ms. */
  readonly nowMs: number;
  /** That a change needs to reach the chain. */
  readonly leadMs: number;
}

export interface WishRefusal {
  readonly code: ErrorCode;
  readonly data?: ErrorData;
  /** Says more than the code's meaning. */
  readonly reason?: string;
}

/** Wall ms that a change needs to reach the chain. */
export const LEAD_MS = 2000;

export const createWishError = ({ code, data, reason }: WishRefusal): ProtocolError =>
  new ProtocolError(code, `nothing was changed: ${reason ?? CODES[code].meaning}`, data);

/** Throws WRONG_PERIOD. */
export function findPlace({ id, periodMs }: MarketConfig, startMs: bigint): Place {
  if (startMs % periodMs !== 0n)
    throw new ProtocolError('WRONG_PERIOD', 'start: no delivery period begins at that time');
  return { market: id, period: (startMs / periodMs) as PeriodIndex };
}

/** undefined: the agent decides. */
interface Change {
  readonly wished: Wished | undefined;
  readonly current: Wished | undefined;
}

export function refuseWish(
  work: PeriodWork,
  { wished, current }: Change,
  { nowMs, leadMs }: When,
): WishRefusal | undefined {
  const { market, period, startMs, home, promises } = work;
  const habit = habitOf(market);
  if (habit === undefined || habit.isOpenTo?.(home) === false) return { code: 'WRONG_MECHANISM' };
  if (wished?.bid !== undefined && home.isMovingOut?.() === true) return { code: 'MOVING_OUT' };
  const until = changesUntilMs(market, period) - leadMs;
  if (nowMs >= until) return { code: 'WRONG_PHASE', data: { until: String(until) } };
  if (startMs > nowMs + MY_WISH_AHEAD_MS)
    return { code: 'WRONG_PERIOD', data: { latest: String(nowMs + MY_WISH_AHEAD_MS) } };
  const promised = promises.find(market.id, period, BID);
  if (promised?.isOver === true) return { code: 'WRONG_PHASE', data: { until: String(until) } };
  const hasSaid = promised !== undefined && promised.energyWh > 0n;
  if (hasSaid && habit.isSaidOnce === true && wished?.bid !== undefined)
    return { code: 'DUPLICATE_ORDER' };
  // Returning an automatic bid to the agent withdraws nothing, and could be repeated for ever.
  const stands = current?.bid !== undefined || (hasSaid && wished !== undefined);
  const isWithdrawal = stands && wished?.bid === undefined;
  if (!isWithdrawal && (promised?.earlier?.length ?? 0) >= MY_MAX_CHANGES)
    return { code: 'QUOTA', data: { limit: MY_MAX_CHANGES } };
  return wished?.bid === undefined ? undefined : refuseSaid(work, wished.bid, promised);
}

const BARRED = { suspended: 'SUSPENDED', arrears: 'ARREARS', alarm: 'CHECK_FAILED' } as const;

function refuseSaid(
  work: PeriodWork,
  bid: NonNullable<Wished['bid']>,
  promised: Promised | undefined,
): WishRefusal | undefined {
  const { market, period, startMs, home, promises } = work;
  const account = home.account();
  if (account === undefined) return { code: 'NOT_READY' };
  if (account.barred !== undefined && account.barred !== 'mandate')
    return { code: BARRED[account.barred] };
  // Nobody is on both sides of a period, in whichever market.
  const others = [...promises.all].filter(
    (one) => one.startMs === startMs && !(one.market === market.id && one.name === BID),
  );
  if (others.some(({ side, energyWh }) => energyWh > 0n && side !== bid.side))
    return { code: 'WRONG_SIDE', data: { period: String(period) } };
  const code = refuseBid(work, bid, { account, freed: freedBy(work, promised, account) });
  if (code === undefined) return undefined;
  const { priceDecimals } = home.chain;
  const maxWh = limitOf(account, market, bid.side);
  const reason = describeBounds(code, { market, priceDecimals, maxWh, ...bid });
  return reason === undefined ? { code } : { code, reason };
}

/** What the bid holds that the new one takes the place of. */
function freedBy(
  { market }: PeriodWork,
  promised: Promised | undefined,
  account: OwnAccount,
): bigint {
  const isHeld = promised !== undefined && promised.energyWh > 0n;
  return isHeld ? lockOf(market, account, promised) : 0n;
}

/** Its owner wants it another way: what is said next takes its place. */
export const takenBack = (
  { side, energyWh, price, flexibleWh, order, ...bid }: Promised,
  traded: Bid['traded'],
): Promised => ({
  ...{ ...bid, side, price },
  energyWh: 0n,
  earlier: [
    ...(bid.earlier ?? []),
    { side, energyWh, price, order, traded, ...(flexibleWh !== undefined && { flexibleWh }) },
  ],
});

export const isTakenBack = ({ energyWh, isOver, earlier }: Promised): boolean =>
  energyWh === 0n && !isOver && earlier !== undefined;
