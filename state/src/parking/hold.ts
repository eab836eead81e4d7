// What waits while a period is parked: its steps, transactions that would meet it half processed,
// and new orders in a market with several parked periods (consensus 5b.4, 5b.5).
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { PAUSE_AT_PARKED_PERIODS } from '../../../core/src/limits.js';
import { findBiddingRound, isReveal, type Tx, type TxKind } from '../../../core/src/tx.js';
import { supports } from '../../../core/src/rules.js';
import { stepNumber } from '../boundary/step.js';
import { CLOSED, CORRECTIONS, periodGroup, type PeriodKey, PERIODS } from '../tables/periods.js';
import type { World } from '../world.js';
import { PARKED, type Parked } from './tables.js';
import type { Chain } from '../chain.js';

export const isParked = (world: Pick<World, 'get'>, { market, period }: PeriodKey): boolean =>
  world.get(PARKED, { market, period }) !== undefined;

/** The periods whose leaves must not expire yet. */
export interface Retention {
  readonly keepsPeriod: (key: PeriodKey) => boolean;
  /** Whether a time lies within such a period, its ends included. */
  readonly keepsTime: (timeMs: bigint) => boolean;
}

/** Keeps periods that are parked, still open after a long outage, or waiting for corrections. */
export function findRetention(world: World, chain: Chain): Retention {
  const waiting = supports(chain.version, 'parksSteps')
    ? [...world.entries(PARKED), ...world.entries(PERIODS), ...world.entries(CORRECTIONS)]
    : [];
  const groups = new Set(waiting.map(({ key }) => periodGroup(key)));
  const keepsPeriod = (key: PeriodKey): boolean => groups.has(periodGroup(key));
  const keepsTime = (timeMs: bigint): boolean =>
    chain.markets.some(({ id: market, periodMs }) =>
      // The first period of an enrolment can begin at a register of the period before.
      [timeMs - 1n, timeMs, timeMs + periodMs].some((ms) =>
        keepsPeriod({ market, period: (ms / periodMs) as PeriodIndex }),
      ),
    );
  return { keepsPeriod, keepsTime };
}

export const listParkedPeriods = (
  world: Pick<World, 'entries'>,
  market: string,
): readonly PeriodIndex[] =>
  world.entries(PARKED).flatMap(({ key }) => (key.market === market ? [key.period] : []));

/** Whether a market refuses new orders. */
export const isPaused = (world: Pick<World, 'entries'>, market: string): boolean =>
  listParkedPeriods(world, market).length >= PAUSE_AT_PARKED_PERIODS;

/** The steps that open a reveal window write nothing that a reveal needs, so bids can be opened. */
export const acceptsReveals = ({ firstStep }: Parked, biddingRound: number): boolean =>
  firstStep === stepNumber('closeOrders', biddingRound) ||
  firstStep === stepNumber('markReveal', biddingRound);

const NEW_ORDERS: ReadonlySet<TxKind> = new Set([
  'sealBid',
  'order',
  'marketOrder',
  'orderFor',
  'sealFor',
  'flex',
  'offer',
  'list',
  'listWithSource',
  'offerRight',
  'tieOffer',
]);

/** Kinds that name a period and do not depend on how far its steps have come. */
const INDEPENDENT: ReadonlySet<TxKind> = new Set([
  'forecast',
  'list',
  'listWithSource',
  'ballot',
  'review',
  'confirmListing',
  'terms',
  'closeMarket',
  'withdrawTerms',
  'tieRefund',
  'tieReceipt',
]);

/** Why parked periods keep a transaction out, or undefined. */
export function refuseForParking(world: World, tx: Tx): ErrorCode | undefined {
  const { kind, body } = tx;
  if (NEW_ORDERS.has(kind) && isPaused(world, body.market)) return 'MARKET_PAUSED';
  if (!('period' in body) || INDEPENDENT.has(kind)) return undefined;
  const key = { market: body.market, period: body.period as PeriodIndex };
  const parked = world.get(PARKED, key);
  if (parked === undefined) return undefined;
  if (parked.unwinding !== undefined) return 'PERIOD_PARKED';
  // Receipts, disputes and ratings of a settled period go on.
  if (world.get(CLOSED, key) !== undefined) return undefined;
  return isReveal(tx) && acceptsReveals(parked, findBiddingRound(tx)) ? undefined : 'PERIOD_PARKED';
}
