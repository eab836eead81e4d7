// Papers/003 figure 4: the distributed auction comes to an end, with few contracts for each user
// (market-neighbourhood 1.3.4). On random streets with random bids.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { chance } from '../../../client/src/agent/draw.js';
import { priceOf } from '../../../client/src/agent/strategy.js';
import { AUCTION_RULES } from '../../../market/src/neighbourhood/auction.js';
import { clearNeighbourhood, GRID_NODE } from '../../../market/src/neighbourhood/clear.js';
import { auctionTree, type Edge } from '../../../market/src/neighbourhood/graph.js';
import { tableOf } from '../results/result.js';
import { figure, number, numbers, steps, type Values, word } from './figure.js';

const parameters = {
  users: numbers('numbers of users, one curve each', '20,55,200', {
    min: 2,
    max: 1000,
    isWhole: true,
  }),
  graph: word('how the users are connected', ['tree', 'path']),
  rule: word('pricing rule of each auction', AUCTION_RULES),
  sellers: number('share of the users who sell', 0.5, { min: 0, max: 1 }),
  seed: number('random seed for the graph and the bids', 1, {
    min: 0,
    max: 999_999_999,
    isWhole: true,
  }),
};

/** In price steps: those of the paper's example. */
const TARIFF = { feedIn: 400, retail: 800, tick: 1 };
const MOST_WH = 500;

function streetOf(users: number, { graph, rule, sellers, seed }: Values<typeof parameters>) {
  const edges = steps(1, users - 1).map(
    (node): Edge => [
      graph === 'path' ? node - 1 : Math.floor(chance(seed, 'up', node) * node),
      node,
    ],
  );
  const tree = present(auctionTree(users, edges), 'each user is joined to an earlier one');
  const requests = steps(0, users - 1).map((node) => {
    const side = chance(seed, 'side', node) < sellers ? ('sell' as const) : ('buy' as const);
    const price = BigInt(priceOf(side, { ...TARIFF, luck: chance(seed, 'price', node) })) as Price;
    const energyWh = BigInt(1 + Math.floor(chance(seed, 'energy', node) * MOST_WH)) as WattHour;
    return { node, side, price, energyWh };
  });
  const [feedIn, retail] = [BigInt(TARIFF.feedIn) as Price, BigInt(TARIFF.retail) as Price];
  const cleared = clearNeighbourhood(requests, tree, { rule, feedIn, retail, tick: 1n });
  const onWay = cleared.messages.filter(({ isSuccess, to }) => !isSuccess && to !== GRID_NODE);
  const rounds = steps(0, cleared.rounds).map((round) => ({
    ...{ users, round },
    open: onWay.filter(({ biddingRound }) => biddingRound === round).length,
    contracts: cleared.trades.filter(({ biddingRound }) => biddingRound <= round).length,
  }));
  const parties = cleared.trades.flatMap(({ sell, buy }) => [sell, buy]);
  const most = Math.max(...requests.map((_, i) => parties.filter((one) => one === i).length));
  return { users, rounds, most, bound: Math.max(tree.height, 2), contracts: cleared.trades.length };
}

export const convergence = figure(
  { id: '003-4', title: 'convergence of the distributed double auction', parameters },
  (values) => {
    const streets = values.users.map((users) => streetOf(users, values));
    type Round = (typeof streets)[number]['rounds'][number];
    const chart = (name: string, title: string, of: (round: Round) => number) => ({
      ...{ name, title, x: { title: 'round', isWhole: true } },
      series: streets.map(({ users, rounds }) => ({
        ...{ name: `${users} users`, kind: 'marked' as const },
        points: rounds.map((one) => [one.round, of(one)] as const),
      })),
    });
    return {
      notes: [
        'The paper gives no values, and the bids here are synthetic. The bound is the radius ' +
          "of the graph: a bid moves one hop towards the graph's centre in each round, and from " +
          'there to the grid.',
      ],
      tables: [
        tableOf({ name: 'streets', title: 'Rounds until no bids remain' }, streets, [
          { name: 'users', title: 'users', of: ({ users }) => users },
          { name: 'rounds', title: 'rounds', of: ({ rounds }) => rounds.length - 1 },
          { name: 'bound', title: 'at most', of: ({ bound }) => bound },
          { name: 'contracts', title: 'contracts', of: ({ contracts }) => contracts },
          { name: 'mostOfOne', title: 'most of one user', of: ({ most }) => most },
        ]),
        tableOf(
          { name: 'rounds', title: 'Each round', isLong: true },
          streets.flatMap(({ rounds }) => rounds),
          (['users', 'round', 'open', 'contracts'] as const).map((name) => ({
            ...{ name, title: name, of: (row: Round) => row[name] },
          })),
        ),
      ],
      charts: [
        {
          ...chart('contracts', 'Contracts so far', (one) => (2 * one.contracts) / one.users),
          y: { title: 'contracts of a user, on average' },
        },
        {
          ...chart(
            'open',
            'Bids passed on to the next round',
            (one) => (100 * one.open) / one.users,
          ),
          y: { title: '% of all bids' },
        },
      ],
    };
  },
);
