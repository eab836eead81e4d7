// What is fixed for a chain: its id, its own accounts, parameters. Made from genesis, passed to
// everything. Only an upgrade changes it, between two blocks.
import type { ChainMs, Money } from '../../core/src/amount.js';
import type { ErrorCode } from '../../core/src/errors.js';
import type { Hash } from '../../core/src/hash.js';
import type { AccountId } from '../../core/src/ids.js';
import { marketAt, type MarketTerms, termsOf } from '../../core/src/marketTerms.js';
import type { Annulment } from '../../core/src/annulment.js';
import type { MarketConfig, Mechanism } from '../../core/src/markets.js';
import type { Grid } from '../../market/src/grid/tree.js';
import type { ConsensusParams } from '../../core/src/params.js';
import type { Version } from '../../core/src/rules.js';

/** The chain's own accounts (settlement 1.1). */
export interface SystemAccounts {
  readonly grid: AccountId;
  readonly reward: AccountId;
  readonly grants: AccountId;
  readonly reserve: AccountId;
  readonly fees: AccountId;
  /** `pool:energy`. It has a balance from its first payment on (settlement 14). */
  readonly pool: AccountId;
}

/** The chain moved to other rules (consensus 8.6). */
export interface Upgraded {
  readonly from: Version;
  readonly to: Version;
  /** Of the first block by the new ones. */
  readonly height: bigint;
  /** Start of the first delivery period of each market that opened under the new ones. */
  readonly markets: readonly { readonly market: string; readonly startMs: ChainMs }[];
}

export interface Chain {
  readonly chainId: Hash;
  /** Rules of the next block. A chain begins with those of its genesis format. */
  readonly version: Version;
  /** What led to them, oldest first: versions/versions.ts. */
  readonly upgrades: readonly Upgraded[];
  /** Blocks whose date does not count (consensus 5.4b); absent: none. */
  readonly annulled?: readonly Annulment[];
  readonly consensus: ConsensusParams;
  /** On their newest terms: what holds for a period, `marketOf` says. */
  readonly markets: readonly MarketConfig[];
  /** Of those that have changed, with what held before. */
  readonly terms: readonly MarketTerms[];
  readonly paramsRoot: Hash;
  readonly gridCreditLimit: Money;
  readonly currency: string;
  /** p: prices are integers in 10^-p currency per kWh. */
  readonly priceDecimals: number;
  readonly system: SystemAccounts;
  /** The regulator's id. No account has it until the genesis file or a vote names a regulator. */
  readonly regulator: AccountId;
  /** The feeder by market, with capacities per period; none where the chain has no feeder. */
  readonly grids: ReadonlyMap<string, Grid>;
  /** Earlier delivery periods have no feeder (consensus 8.5s); absent: all have it. */
  readonly feederFromMs?: bigint;
  /** Items in one batch of a divided step (consensus 5a.7). */
  readonly batchSize: number;
}

/** A market by its id; with a delivery period: on the terms that hold for it. */
export function marketOf(
  chain: Pick<Chain, 'markets' | 'terms'>,
  id: string,
  period?: bigint,
): MarketConfig | undefined {
  const market = chain.markets.find((one) => one.id === id);
  if (market === undefined || period === undefined) return market;
  return marketAt(chain.terms, market, period * market.periodMs);
}

/** As it is for a period, where it is of that mechanism; else the code that refuses it. */
export function marketWith(
  chain: Pick<Chain, 'markets' | 'terms'>,
  mechanism: Mechanism,
  { market: id, period }: { readonly market: string; readonly period?: bigint },
): MarketConfig | ErrorCode {
  const market = marketOf(chain, id, period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  return market.mechanism === mechanism ? market : 'WRONG_MECHANISM';
}

/** The market is closed, or will be: no home joins it any more. */
export const isClosing = ({ terms }: Pick<Chain, 'terms'>, id: string): boolean =>
  termsOf(terms, id).at(-1)?.closed ?? false;
