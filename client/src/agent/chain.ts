// What a home knows of its chain, and what the chain shows of the home's account.
import type { Hash } from '../../../core/src/hash.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { MarketTerms } from '../../../core/src/marketTerms.js';
import type { EnergySource, GreenPreference } from '../../../core/src/sources.js';

/** From the genesis file and the parameters: the same for every home. */
export interface ChainFacts {
  readonly chainId: Hash;
  /** Start of its clock, chain ms. */
  readonly startMs: number;
  readonly priceDecimals: number;
  readonly markets: readonly MarketConfig[];
  /** Of markets that have changed since; absent: none has. */
  readonly terms?: readonly MarketTerms[];
}

/** The terms of a tie that takes offers (ties 2). */
export interface OpenTie {
  readonly tie: string;
  readonly peerChain: Hash;
  readonly peerMarket: string;
  readonly exportW: bigint;
  readonly importW: bigint;
  readonly fee: bigint;
}

/** At which prices a home shares in a metered market (market-metered 1). */
export interface StoredLimits {
  readonly sellFrom?: bigint | undefined;
  readonly buyUpTo?: bigint | undefined;
  readonly preferGreen: boolean;
}

export interface Sourcing {
  readonly source: EnergySource;
  /** undefined: the household has not stated one. */
  readonly preference: GreenPreference | undefined;
}

/** Reads it from an account's profile. Chains before rules version 6 have no source. */
export const extractSourcing = (profile: {
  readonly source?: EnergySource | null;
  readonly greenPreference?: GreenPreference | null;
}): Sourcing | undefined =>
  profile.source
    ? { source: profile.source, preference: profile.greenPreference ?? undefined }
    : undefined;

/** The home's own account as it is now. */
export interface OwnAccount {
  /** Free money, base units. */
  readonly available: bigint;
  readonly pMaxImportW: bigint;
  readonly pMaxExportW: bigint;
  /** Performance credit, 0 to 100; undefined where its market keeps none. */
  readonly credit?: number | undefined;
  /** The newest that the chain has; undefined: it never got any. */
  readonly limits?: StoredLimits | undefined;
  /** Whether it was admitted as green; `sourcing` is newer where there is one. */
  readonly green?: boolean | undefined;
  /** undefined: the chain's rules have no sources and preferences. */
  readonly sourcing?: Sourcing | undefined;
  /** Why it may open nothing new; undefined: it may. */
  readonly barred?: 'suspended' | 'arrears' | 'mandate' | 'alarm' | undefined;
}
