// Looks up an end of a tie, and says whether it takes contracts (ties 1, 2).
import type { ChainMs, PeriodIndex, WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports, VERSIONS } from '../../../core/src/rules.js';
import { computeTieAccount, type TieEnd, type TieUnits } from '../../../core/src/ties.js';
import { tradingPeriod } from '../boundary/timing.js';
import { type Chain, marketOf } from '../chain.js';
import { findPeriodVersion } from '../versions/versions.js';
import type { World } from '../world.js';
import { type Tie, TIE_CLIENTS, TIE_FLOWS, type TieFlow, TIES } from './tables.js';

interface TieState {
  readonly world: Pick<World, 'get'>;
  readonly chain: Chain;
}

export interface End {
  /** The tie's account. */
  readonly id: AccountId;
  readonly tie: Tie;
  readonly own: TieEnd;
  readonly peer: TieEnd;
}

export function findEnd(
  { world, chain }: TieState,
  { market, tie: name }: { readonly market: string; readonly tie: string },
): End | undefined {
  const own = { chainId: chain.chainId, market };
  const id = computeTieAccount(own, name);
  const tie = world.get(TIES, id);
  return tie && { id, tie, own, peer: { chainId: tie.peerChain, market: tie.peerMarket } };
}

/** Both ends are markets of this chain. */
export const isLocal = ({ own, peer }: Pick<End, 'own' | 'peer'>): boolean =>
  equalBytes(own.chainId, peer.chainId);

/** Ties need prepaid money and bids. */
export const takesTies = ({ mechanism }: Pick<MarketConfig, 'mechanism'>): boolean =>
  !hasTrait(mechanism, 'sharesByMeter') && !hasTrait(mechanism, 'publishesBooks');

/** The rules fix these, so that nodes of different releases agree on what they verify. */
export const listKnownVersions = (chain: Pick<Chain, 'version'>): readonly number[] =>
  VERSIONS.filter((version) => version <= chain.version);

export type TieStatus = 'open' | 'closed' | 'paused' | 'frozen';

export function findStatus({ world, chain }: TieState, end: Pick<End, 'id' | 'tie'>): TieStatus {
  const client = world.get(TIE_CLIENTS, end.id);
  if (client?.frozenAt !== undefined) return 'frozen';
  if (end.tie.isClosed) return 'closed';
  const isKnown = client === undefined || listKnownVersions(chain).includes(client.peerVersion);
  return isKnown ? 'open' : 'paused';
}

const REFUSALS = { closed: 'TIE_CLOSED', paused: 'TIE_PAUSED', frozen: 'TIE_FROZEN' } as const;

export interface OpenEnd extends End {
  /** With the parameters of the delivery period. */
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  readonly startMs: ChainMs;
}

/**
 * The end, if it takes offers and contracts for the period. That is only the next one, once the
 * market has taken orders for it: then no meter can leave and no parameter can change any more.
 */
export function findOpenEnd(
  state: TieState & { readonly timeMs: ChainMs },
  at: { readonly market: string; readonly tie: string; readonly period: PeriodIndex },
): OpenEnd | ErrorCode {
  const { chain, timeMs } = state;
  const { period } = at;
  const end = findEnd(state, at);
  if (end === undefined) return 'UNKNOWN_TIE';
  const status = findStatus(state, end);
  if (status !== 'open') return REFUSALS[status];
  const market = marketOf(chain, at.market, period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  if (period !== timeMs / market.periodMs + 1n) return 'WRONG_PERIOD';
  if (!supports(findPeriodVersion(chain, market, period), 'tie')) return 'WRONG_PERIOD';
  if (period > tradingPeriod(market, timeMs)) return 'WRONG_PHASE';
  return { ...end, market, period, startMs: (period * market.periodMs) as ChainMs };
}

export const listUnits = ({ currency, priceDecimals }: Chain, market: MarketConfig): TieUnits => ({
  currency,
  priceDecimals,
  periodMs: market.periodMs,
});

export const hasSameUnits = (a: TieUnits, b: TieUnits): boolean =>
  a.currency === b.currency && a.priceDecimals === b.priceDecimals && a.periodMs === b.periodMs;

interface FlowKey {
  readonly tie: AccountId;
  readonly startMs: ChainMs;
}

const NO_FLOW = { exportWh: 0n, importWh: 0n, pendingWh: 0n } as TieFlow;

export const readFlow = (world: Pick<World, 'get'>, key: FlowKey): TieFlow =>
  world.get(TIE_FLOWS, key) ?? NO_FLOW;

export function addFlow(
  world: World,
  key: FlowKey,
  more: { readonly [F in keyof TieFlow]?: bigint },
): void {
  const flow = readFlow(world, key);
  const add = (field: keyof TieFlow): WattHour => (flow[field] + (more[field] ?? 0n)) as WattHour;
  world.set(TIE_FLOWS, key, {
    exportWh: add('exportWh'),
    importWh: add('importWh'),
    pendingWh: add('pendingWh'),
  });
}
