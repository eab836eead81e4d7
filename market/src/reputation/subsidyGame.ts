// The game of one leader and two groups of followers (market-reputation 1.17; papers/002, figure
// 5). The DSO sets a subsidy, clean sellers lower their asks by it, and buyers take the cheapest.
import { largest, sumOf, type Price, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { boardOf, type StandingQuote } from './board.js';
import { matchRound } from './match.js';
import { checkFloor, floorOf, type PriceSum } from './quote.js';

export interface Follower {
  readonly side: 'sell' | 'buy';
  readonly energyWh: bigint;
  /** Its price per kWh without a subsidy, on the tick. */
  readonly limit: bigint;
  readonly isClean: boolean;
}

export interface SubsidyGame {
  /** In the order of their ids, which breaks ties. */
  readonly followers: readonly Follower[];
  /** The most that the DSO pays in one period. */
  readonly budget: bigint;
  readonly tick: bigint;
  /** No ask is below it: the feed-in price. */
  readonly lowestAsk: bigint;
  /** Bids at or below the floor price have no effect (market-reputation 1.4). */
  readonly floor?: PriceSum | undefined;
}

export interface SubsidyOutcome {
  /** Per clean kWh. */
  readonly subsidy: bigint;
  readonly cleanWh: bigint;
  readonly tradedWh: bigint;
  /** What the DSO pays. */
  readonly cost: bigint;
}

/** A clean seller's best answer: it passes on the whole ticks of the subsidy. */
export function lowerAsk(
  ask: bigint,
  subsidy: bigint,
  { tick, lowestAsk }: Pick<SubsidyGame, 'tick' | 'lowestAsk'>,
): bigint {
  const lowest = ((lowestAsk + tick - 1n) / tick) * tick;
  return ask <= lowest ? ask : largest(lowest, ask - (subsidy / tick) * tick);
}

/** Matches the followers that the floor price admits, as the chain would. */
function matchFollowers(game: SubsidyGame, subsidy: bigint) {
  const followers = game.followers.filter(
    ({ side, limit }) => checkFloor({ side, price: limit as Price }, game.floor) === undefined,
  );
  const quotes = followers.map(
    ({ side, energyWh, limit, isClean }): StandingQuote => ({
      side,
      energyWh: energyWh as WattHour,
      price: (side === 'sell' && isClean ? lowerAsk(limit, subsidy, game) : limit) as Price,
      grade: 10,
    }),
  );
  // Partner limits only put a trade off until a later bidding round.
  const board = { ...boardOf(quotes, 'both'), range: quotes.map(() => quotes.length) };
  return { followers, quotes, matches: matchRound(quotes, board) };
}

/** The floor price that a period with this subsidy would leave for the next one. */
export function predictFloor(game: SubsidyGame, subsidy: bigint): PriceSum | undefined {
  const { quotes, matches } = matchFollowers(game, subsidy);
  const findPrice = (index: number): bigint => present(quotes[index], 'a matched quote').price;
  return floorOf(matches.map(({ sell, buy }) => findPrice(sell) + findPrice(buy)));
}

/** What the followers trade under a subsidy. */
export function playSubsidy(game: SubsidyGame, subsidy: bigint): SubsidyOutcome {
  const { followers, matches } = matchFollowers(game, subsidy);
  const clean = matches.filter(({ sell }) => followers[sell]?.isClean === true);
  const cleanWh = sumOf(clean.map(({ energyWh }) => energyWh));
  const tradedWh = sumOf(matches.map(({ energyWh }) => energyWh));
  return { subsidy, cleanWh, tradedWh, cost: cleanWh * subsidy };
}

/** The outcome changes only where a clean ask reaches or passes another price. Ascending. */
function listTurningPoints(game: SubsidyGame): readonly bigint[] {
  const { followers, tick } = game;
  const isSubsidised = ({ side, isClean }: Follower): boolean => side === 'sell' && isClean;
  const others = new Set(followers.filter((one) => !isSubsidised(one)).map(({ limit }) => limit));
  const points = new Set<bigint>();
  for (const limit of new Set(followers.filter(isSubsidised).map((one) => one.limit))) {
    const most = limit - lowerAsk(limit, limit, game);
    for (const price of others)
      for (const subsidy of [limit - price, limit - price + tick])
        if (subsidy > 0n && subsidy <= most) points.add(subsidy);
    points.add(most);
  }
  return [...points].sort((a, b) => (a < b ? -1 : 1));
}

/** The leader's move: the smallest subsidy that moves the most clean energy within the budget. */
export function chooseSubsidy(game: SubsidyGame): SubsidyOutcome {
  let best = playSubsidy(game, 0n);
  for (const subsidy of listTurningPoints(game)) {
    // More energy at this subsidy or a higher one would cost more than the budget.
    if (subsidy * (best.cleanWh + 1n) > game.budget) break;
    const outcome = playSubsidy(game, subsidy);
    if (outcome.cost <= game.budget && outcome.cleanWh > best.cleanWh) best = outcome;
  }
  return best;
}
