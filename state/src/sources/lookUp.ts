// An account's source and green preference for a delivery period (energy-sources 1-3).
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import {
  deriveSource,
  type EnergySource,
  type GreenPreference,
  isEnergySource,
  isGreenSource,
} from '../../../core/src/sources.js';
import type { Side } from '../../../core/src/tx.js';
import { BUYER_ROLES, type GreenRole } from '../../../market/src/green.js';
import { ACCOUNTS } from '../schema.js';
import type { World } from '../world.js';
import { GREEN_CHOICES, SOURCES } from './tables.js';

export interface History<T> {
  readonly before: T;
  readonly changes: readonly { readonly atMs: bigint; readonly value: T }[];
}

/** A delivery period, and the state in which it is looked up. */
export interface InPeriod {
  readonly world: World;
  readonly market: Pick<MarketConfig, 'periodMs'>;
  readonly period: bigint;
}

export const selectPeriod = (
  step: Omit<InPeriod, 'period'> & { readonly due: { readonly period: bigint } },
): InPeriod => ({ world: step.world, market: step.market, period: step.due.period });

/** A change holds for the periods that begin after its block. */
function findInHistory<T>({ before, changes }: History<T>, { market, period }: InPeriod): T {
  const startMs = period * market.periodMs;
  const change = changes.filter(({ atMs }) => atMs < startMs).at(-1);
  return change === undefined ? before : change.value;
}

export function findSource(at: InPeriod, account: AccountId): EnergySource {
  const history = at.world.get(SOURCES, account);
  if (history !== undefined) return findInHistory(history, at);
  return deriveSource(at.world.get(ACCOUNTS, account)?.green === true);
}

export const makesGreen = (at: InPeriod, account: AccountId): boolean =>
  isGreenSource(findSource(at, account));

/** Returns undefined if the account had not stated one. */
export function findPreference(at: InPeriod, account: AccountId): GreenPreference | undefined {
  const history = at.world.get(GREEN_CHOICES, account);
  return history && findInHistory(history, at);
}

export function findGreenRole(at: InPeriod, account: AccountId, side: Side): GreenRole | undefined {
  if (side === 'sell') return makesGreen(at, account) ? 'sells' : undefined;
  return BUYER_ROLES[findPreference(at, account) ?? 'any'];
}

/**
 * The class of the call auction (market-call 6). A buyer that has stated no preference is in the
 * class of its own generation, as before rules version 6.
 */
export function isInGreenClass(at: InPeriod, account: AccountId, side: Side): boolean {
  const preference = side === 'buy' ? findPreference(at, account) : undefined;
  return preference === undefined ? makesGreen(at, account) : preference !== 'any';
}

/**
 * Whether the accuracy reward has the green factor (energy-sources 2). A buyer has to be in the
 * green class from `matchingMs` on: a later preference could not influence what it bought.
 */
export function earnsGreenFactor(
  at: InPeriod,
  account: AccountId,
  { side, matchingMs }: { readonly side: Side; readonly matchingMs: bigint },
): boolean {
  const history = side === 'buy' ? at.world.get(GREEN_CHOICES, account) : undefined;
  if (history === undefined) return makesGreen(at, account);
  const changes = history.changes.filter(({ atMs }) => atMs < at.period * at.market.periodMs);
  const earlier = changes.filter(({ atMs }) => atMs < matchingMs).length;
  return [history.before, ...changes.map(({ value }) => value)]
    .slice(earlier)
    .every((one) => (one === undefined ? makesGreen(at, account) : one !== 'any'));
}

/** Whether the buyer requires green energy that the seller does not have. */
export const refusesSeller = (
  at: InPeriod,
  { seller, buyer }: { readonly seller: AccountId; readonly buyer: AccountId },
): boolean => findPreference(at, buyer) === 'only' && !makesGreen(at, seller);

/** Whether a sell order's type names another source than the one that the centre vouched for. */
export const claimsOtherSource = (at: InPeriod, seller: AccountId, type: string): boolean =>
  isEnergySource(type) &&
  at.world.get(SOURCES, seller) !== undefined &&
  findSource(at, seller) !== type;
