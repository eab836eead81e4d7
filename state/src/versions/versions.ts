// Which rules hold (consensus 8.6c): the newest for what people send, and for a delivery period,
// from its first order to its last correction, those under which it opened. Half a period by other
// rules would settle what nobody had agreed to.
import { type ChainMs, largest, type PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { withTerms } from '../../../core/src/marketTerms.js';
import { isVersion, RULES, type Rules, type Version } from '../../../core/src/rules.js';
import { listTradingMarkets, firstOpenedAfter } from '../boundary/timing.js';
import type { Chain, Upgraded } from '../chain.js';
import { MARKET_TERMS } from '../changes/tables.js';
import { addGrids } from '../markets/reputation/network.js';
import { FEEDER_START } from '../markets/reputation/tables.js';
import type { World } from '../world.js';
import { UPGRADES } from './tables.js';

/** The rules version under which a delivery period is traded, settled and corrected. */
export function findPeriodVersion(
  chain: Chain,
  market: MarketConfig,
  period: PeriodIndex,
): Version {
  const startMs = period * market.periodMs;
  const next = chain.upgrades.find((one) => startMs < startIn(one, market.id));
  return next?.from ?? chain.version;
}

/** Rules by which a delivery period is traded, settled and corrected. */
export const rulesOf = (chain: Chain, market: MarketConfig, period: PeriodIndex): Rules =>
  RULES[findPeriodVersion(chain, market, period)];

/** A market that an upgrade does not name was opened after it: all of its periods are newer. */
const startIn = ({ markets }: Upgraded, id: string): bigint =>
  markets.find(({ market }) => market === id)?.startMs ?? 0n;

/** What an upgrade follows. */
interface Before {
  readonly height: bigint;
  readonly timeMs: ChainMs;
}

/** The chain as the block after `parent` has it, where that is the first by a newer version. */
export function upgraded(chain: Chain, to: Version, { height, timeMs }: Before): Chain {
  const markets = chain.markets.map(({ id }) => {
    // A market also settles contracts that others made for its periods long before.
    const makers = listTradingMarkets(chain.markets, id);
    const starts = makers.map((one) => firstOpenedAfter(one, timeMs) * one.periodMs);
    return { market: id, startMs: starts.reduce(largest) as ChainMs };
  });
  const upgrade = { from: chain.version, to, height: height + 1n, markets };
  return { ...chain, version: to, upgrades: [...chain.upgrades, upgrade] };
}

/** The first block by new rules notes when that was: who has the state needs nothing besides. */
export function noteUpgrade(world: World, { upgrades }: Chain, height: bigint): void {
  if (upgrades.at(-1)?.height === height) world.set(UPGRADES, '', { all: upgrades });
}

/** The chain with the markets that a state tells of. */
export function termsIn(world: Pick<World, 'get'>, chain: Chain): Chain {
  const terms = world.get(MARKET_TERMS, '')?.all ?? [];
  return { ...chain, terms, markets: withTerms(chain.markets, terms) };
}

/**
 * The chain for whoever comes after the writes of a world: a market that a transaction closes takes
 * no home from the same block on, and no two changes of one market miss each other.
 */
export const chainAfter = (world: World, chain: Chain): Chain =>
  world.changed(MARKET_TERMS).length > 0 || world.changed(FEEDER_START).length > 0
    ? addGrids(world, termsIn(world, chain))
    : chain;

/** The chain with the rules that a state tells of; undefined: this program does not know them. */
export function chainIn(world: Pick<World, 'get'>, chain: Chain): Chain | undefined {
  const all = world.get(UPGRADES, '')?.all ?? [];
  const upgrades = all.flatMap(({ from, to, ...when }) =>
    isVersion(from) && isVersion(to) ? [{ from, to, ...when }] : [],
  );
  if (upgrades.length < all.length) return undefined;
  const version = upgrades.at(-1)?.to ?? chain.version;
  return addGrids(world, termsIn(world, { ...chain, version, upgrades }));
}
