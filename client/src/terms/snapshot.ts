// The terms of a community as one state proves them. A home keeps the last snapshot, and compares
// the next one with it: checkNotice.ts for alarms, and announcements.ts for notices.
import type { ChainMs } from '../../../core/src/amount.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import type { LeastNotice } from '../../../core/src/leastNotice.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type MarketTerms, termsOf } from '../../../core/src/marketTerms.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { RetentionPeriods } from '../../../core/src/retention.js';
import { supports } from '../../../core/src/rules.js';
import type { SharingTariff } from '../../../core/src/sharingTariff.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { readLeastNotice } from '../../../state/src/changes/leastNotice.js';
import { COUNTERSIGNING } from '../../../state/src/confirmation/tables.js';
import { SHARING_BOOKS, SHARING_TARIFFS } from '../../../state/src/markets/sharing/tables.js';
import { RETENTION } from '../../../state/src/retention/tables.js';
import {
  ENROLLED,
  type MeterSums,
  NO_METERS,
  TURNOVER,
} from '../../../state/src/tables/accounts.js';
import { NETWORK } from '../../../state/src/tables/chain.js';
import { termsIn } from '../../../state/src/versions/versions.js';

/** The parameters of one market over time. It is never empty. */
export type Schedule = readonly [MarketTerms, ...MarketTerms[]];

/** A centre or a validator. */
export interface Machine {
  readonly name: string;
  readonly account: string;
}

export interface Meters {
  readonly count: number;
  /** Running sums, which stay zero before rules version 9. */
  readonly joined: MeterSums;
  readonly left: MeterSums;
}

export interface TermsSnapshot {
  /** The market of the home's meter, or the last one that it was in; empty: none yet. */
  readonly market: string;
  /** Of that market; absent while the home's meter is not in it. */
  readonly meters: Meters | undefined;
  readonly schedules: readonly Schedule[];
  readonly notice: LeastNotice;
  /** The newest tariff of a community that shares energy on the DSO's data. */
  readonly tariff: SharingTariff | undefined;
  readonly checkpointMinutes: number;
  readonly retention: RetentionPeriods;
  readonly centres: readonly Machine[];
  readonly validators: readonly Machine[];
}

export function readSchedules({ read, chain: known }: Leaves): Schedule[] {
  const chain = supports(known.version, 'terms') ? termsIn({ get: read }, known) : known;
  return chain.markets.map((market) => {
    const [first = { fromMs: 0n as ChainMs, closed: false, market }, ...later] = termsOf(
      chain.terms,
      market.id,
    );
    return [first, ...later];
  });
}

export function readMeters({ read, chain }: Leaves, market: string): Meters {
  const sums = supports(chain.version, 'countsTurnover') ? read(TURNOVER, market) : undefined;
  const { joined = NO_METERS, left = NO_METERS } = sums ?? {};
  return { count: read(ENROLLED, market)?.meters ?? 0, joined, left };
}

function readTariff({ read, chain }: Leaves): SharingTariff | undefined {
  const market = chain.markets.find(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'))?.id;
  const number = market === undefined ? 0 : (read(SHARING_BOOKS, market)?.tariffs ?? 0);
  if (market === undefined || number === 0) return undefined;
  return read(SHARING_TARIFFS, { market, number })?.tariff;
}

/** `market` is that of the home's meter, and `lastMarket` that of the previous snapshot. */
export function readTerms(leaves: Leaves, market: string, lastMarket = ''): TermsSnapshot {
  const { read, chain } = leaves;
  const { version, consensus, chainId } = chain;
  const signing = supports(version, 'countersigning') ? read(COUNTERSIGNING, '') : undefined;
  const retention = supports(version, 'retention') ? read(RETENTION, '') : undefined;
  const { centres = [], validators = [] } = read(NETWORK, '') ?? {};
  return {
    market: market || lastMarket,
    meters: market === '' ? undefined : readMeters(leaves, market),
    schedules: readSchedules(leaves),
    notice: readLeastNotice({ world: { get: read }, chain }),
    tariff: readTariff(leaves),
    checkpointMinutes: signing?.minutes ?? consensus.checkpointMinutes,
    retention: {
      centreDays: retention?.centreDays ?? consensus.centreRetentionDays,
      nodeDays: retention?.nodeDays ?? consensus.nodeRetentionDays,
    },
    centres: centres.map(({ name, publicKey }) => ({
      name,
      account: printAccount(accountIdOf(chainId, publicKey)),
    })),
    validators: validators.map(({ name, id }) => ({ name, account: printAccount(id) })),
  };
}

export const findSchedule = (all: readonly Schedule[], id: string): Schedule | undefined =>
  all.find(([{ market }]) => market.id === id);

/** As in `marketAt`, a time before the first entry gets the newest parameters. */
export const findTerms = (schedule: Schedule, timeMs: bigint): MarketTerms =>
  schedule.findLast(({ fromMs }) => fromMs <= timeMs) ?? schedule.at(-1) ?? schedule[0];

/** Whether a household of the market `id` can pay under the parameters of `market`. */
export const concerns = (market: MarketConfig, id: string): boolean =>
  market.id === id || market.params.beside.includes(id);

/**
 * Lists the times at which either schedule changes, in order. The first is the start of the periods
 * that can still be corrected at `nowMs`, because the chain forgets older parameters.
 */
export function listTurningPoints(old: Schedule, next: Schedule, nowMs: bigint): bigint[] {
  const keptMs = nowMs - BigInt(old[0].market.params.correctionDays) * CHAIN_DAY_MS;
  const firstMs = keptMs > 0n ? keptMs : 0n;
  const later = [...old, ...next].map(({ fromMs }) => fromMs).filter((ms) => ms > firstMs);
  return [firstMs, ...[...new Set(later)].sort((a, b) => (a < b ? -1 : 1))];
}
