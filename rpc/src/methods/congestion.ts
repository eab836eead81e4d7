// market_lines: what each line of the feeder carries in a delivery period, and what was done to
// keep it within its capacity (market-reputation 1.9). Sums by line are for all, as the boards are;
// who was hit is for its parties.
import { z } from 'zod';
import { magnitude, type PeriodIndex, sumOf, type WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { type Flows, flowsWith } from '../../../market/src/grid/flow.js';
import type { Grid, GridTrade } from '../../../market/src/grid/tree.js';
import { termsOf } from '../../../state/src/markets/neighbourhood/contracts.js';
import { buyerLock, contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import { splitPathFee } from '../../../state/src/markets/reputation/losses.js';
import { checkedGrid, publishedFor } from '../../../state/src/markets/reputation/network.js';
import { BIDDINGS, GRID_DATA } from '../../../state/src/markets/reputation/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  periodGroup,
  type PeriodKey,
  PERIODS,
} from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import {
  account,
  accountText,
  count,
  cursor,
  feederLine,
  flag,
  integer,
  list,
  marketId,
  paged,
  side,
  signed,
} from './forms.js';
import { type Limited, limitedIn } from './lineLimits.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip, checkKept, knownMarket } from './read.js';
import { isParty } from './signed.js';
import type { NodeView } from './view.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const lineFlag = z.object({
  biddingRound: count('bidding round in which the branch was flagged'),
  forecastWh: signed('flow if every pair of that round traded'),
  fee: integer('fee per kWh that adds to the flow; 0: the branch is only near its capacity'),
  voidPairs: count(
    'pairs that would have increased the flow, minus those that would have reduced it',
  ),
});

const loadedLine = feederLine.extend({
  baseWh: signed(
    'flow without trades, positive away from the grid; null: no longer stored',
  ).nullable(),
  tradedWh: signed('flow added by the remaining contracts'),
  curtailedWh: signed('additional flow of the contracts before they were curtailed'),
  flags: list(lineFlag).describe(
    "`reputation` markets: kept until the period's ratings have ended",
  ),
});

const roundSums = z.object({
  biddingRound: count('round number; a `neighbourhood` market has one round'),
  contracts: count('contracts that passed the capacity check and were not cancelled'),
  contractWh: integer('energy of those contracts, before curtailment'),
  limited: count(
    'pairs rejected by the capacity check; in a `neighbourhood` market, bids left partly unmatched',
  ),
  limitedWh: integer('energy of those pairs or bids'),
});

/** Failed with LINE_LIMIT. */
const limited = z.object({
  biddingRound: count('round in which the bid failed the check'),
  account: accountText('the bidder'),
  side: side.describe('null: no longer stored').nullable(),
  energyWh: integer('energy that the feeder could not carry'),
});

const curtailed = z.object({
  seller: accountText('the seller'),
  buyer: accountText('the buyer'),
  energyWh: integer('energy that remains in the contract'),
  curtailedWh: integer('energy that was curtailed'),
  refund: integer('locked money returned to the buyer'),
});

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period'),
  account: account('return `limited` and `curtailed` for this account only').optional(),
  cursor: cursor.optional(),
});

export const congestionMethods = {
  market_lines: method({
    scope: 'read',
    household: true,
    summary:
      "Returns each feeder branch's flow and capacity in a period, with congestion flags, " +
      'fees, rejected pairs and curtailment.',
    params: question,
    result: paged({
      market: marketId,
      period: integer('delivery period'),
      isMatched: flag('whether matching has ended'),
      lines: list(loadedLine).describe('one page of branches, in feeder order'),
      rounds: list(roundSums).describe('rounds in which orders were matched'),
      cuts: z.object({
        contracts: count('number of curtailed contracts'),
        curtailedWh: integer('total curtailed energy'),
        refund: integer('total refunded to the buyers'),
      }),
      fees: integer('congestion fees of the remaining contracts, if all energy is delivered'),
      limited: list(limited).describe(`the first ${RPC_PAGE} bids; a rejected pair counts as two`),
      curtailed: list(curtailed).describe(`the first ${RPC_PAGE} contracts`),
    }),
    run: linesView,
    forHomes: (answer, sight) => ({
      ...answer,
      limited: answer.limited.filter((one) => sight.home(one.account)),
      curtailed: answer.curtailed.filter((one) => isParty(one, sight)),
    }),
    hidden: "A household's token gets `limited` and `curtailed` only for its own accounts.",
  }),
};

/** A contract of either market, as the lines see it. */
interface Carried {
  readonly biddingRound: number;
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly nodes: readonly string[];
  readonly energyWh: bigint;
  readonly curtailedWh: bigint;
  readonly refund: bigint;
  /** Congestion fee per kWh. */
  readonly congestion: bigint;
}

const nodeOf = (world: World, id: AccountId): string => world.get(ACCOUNTS, id)?.node ?? '';

/** A market has those of one kind only. */
function carriedIn(world: World, key: PeriodKey): readonly Carried[] {
  const signedOnes = contractsOf(world, key)
    .filter(({ contract }) => contract.state !== 'CANCELLED')
    .map((entry) => {
      const { contract } = entry;
      const { biddingRound, energyWh, curtailedWh } = contract;
      const { congestion } = splitPathFee(world, entry);
      return {
        ...{ biddingRound, energyWh, curtailedWh, congestion },
        ...{ seller: contract.seller, buyer: contract.buyer },
        nodes: [contract.sellNode, contract.buyNode],
        refund: buyerLock(contract, curtailedWh),
      };
    });
  const activated = termsOf(world, key)
    .filter(({ terms }) => terms.state !== 'CANCELLED')
    .map(({ terms: { seller, buyer, energyWh } }) => ({
      ...{ biddingRound: 1, energyWh, curtailedWh: 0n, refund: 0n, congestion: 0n },
      ...{ seller, buyer },
      nodes: [nodeOf(world, seller), nodeOf(world, buyer)],
    }));
  return [...signedOnes, ...activated];
}

/** None where a party has moved off the feeder since. */
function tradeOn(grid: Grid, nodes: readonly string[], wh: bigint): readonly GridTrade[] {
  const [sellNode, buyNode] = nodes.map((name) => grid.nodes.get(name));
  if (sellNode === undefined || buyNode === undefined) return [];
  return [{ sellNode, buyNode, energyWh: wh as WattHour }];
}

const flowsOf = (grid: Grid, trades: readonly GridTrade[]): Flows =>
  flowsWith(grid, Array<bigint>(grid.lines.length).fill(0n), trades);

function linesView(view: NodeView, query: z.output<typeof question>) {
  const market = knownMarket(view, query.market, query.period);
  const grid = checkedGrid(view.chain, market, query.period);
  if (grid === undefined)
    throw new ProtocolError(
      'WRONG_MECHANISM',
      'this market does not check the capacity of feeder branches',
      {
        mechanism: market.mechanism,
      },
    );
  const world = view.world();
  const key = { market: market.id, period: query.period as PeriodIndex };
  const record = world.get(CLOSED, key) ?? world.get(PERIODS, key);
  if (record === undefined) checkKept(view, key);
  const [carried, failed] = [carriedIn(world, key), limitedIn(view, market, key)];
  const published = publishedFor(world, market, key.period);
  const isGone = !published && view.forgotten.newest(GRID_DATA, market.id) !== undefined;
  const [tradedWh, curtailedWh] = (['energyWh', 'curtailedWh'] as const).map((part) => {
    const trades = carried.flatMap((one) => tradeOn(grid, one.nodes, one[part]));
    return flowsOf(grid, trades);
  });
  const flags = flagsOf({ world, grid, key }, failed);
  const all = grid.lines.map(({ id, from, to, capacityWh }, i) => ({
    ...{ id, from, to, capacityWh },
    baseWh: isGone ? null : (published?.value.baseWh[i] ?? 0n),
    tradedWh: tradedWh?.[i] ?? 0n,
    curtailedWh: curtailedWh?.[i] ?? 0n,
    flags: flags.get(i) ?? [],
  }));
  const { page: lines, ...next } = pageFrom(all, query.cursor);
  const cut = carried.filter((one) => one.curtailedWh > 0n);
  return {
    ...key,
    isMatched: record?.status === 'cleared' || record?.status === 'settled',
    lines,
    rounds: roundsOf(carried, failed, hasTrait(market.mechanism, 'hasBiddingRounds') ? 2 : 1),
    cuts: {
      contracts: cut.length,
      curtailedWh: sumOf(cut.map((one) => one.curtailedWh)),
      refund: sumOf(cut.map((one) => one.refund)),
    },
    fees: sumOf(carried.map((one) => one.energyWh * one.congestion)),
    ...partiesOf(failed, cut, query.account),
    ...next,
    at: atTip(view),
  };
}

/** The first ones, of an account where one is given. */
function partiesOf(failed: readonly Limited[], cut: readonly Carried[], of: AccountId | undefined) {
  const isOf = (...ids: readonly AccountId[]): boolean =>
    of === undefined || ids.some((id) => equalBytes(id, of));
  return {
    limited: failed
      .filter((one) => isOf(one.account))
      .slice(0, RPC_PAGE)
      .map((one) => ({ ...one, account: printAccount(one.account) })),
    curtailed: cut
      .filter((one) => isOf(one.seller, one.buyer))
      .slice(0, RPC_PAGE)
      .map(({ seller, buyer, energyWh, curtailedWh, refund }) => ({
        ...{ seller: printAccount(seller), buyer: printAccount(buyer) },
        ...{ energyWh, curtailedWh, refund },
      })),
  };
}

/** `sides`: so many bids are counted as one. */
function roundsOf(carried: readonly Carried[], failed: readonly Limited[], sides: number) {
  const numbers = new Set([...carried, ...failed].map(({ biddingRound }) => biddingRound));
  return [...numbers]
    .sort((a, b) => a - b)
    .map((biddingRound) => {
      const made = carried.filter((one) => one.biddingRound === biddingRound);
      const lost = failed.filter((one) => one.biddingRound === biddingRound);
      return {
        biddingRound,
        contracts: made.length,
        contractWh: sumOf(made.map((one) => one.energyWh + one.curtailedWh)),
        limited: lost.length / sides,
        limitedWh: sumOf(lost.map((one) => one.energyWh)) / BigInt(sides),
      };
    });
}

type LineFlag = z.output<typeof lineFlag>;

/** By the index of the line. */
function flagsOf(
  { world, grid, key }: { readonly world: World; readonly grid: Grid; readonly key: PeriodKey },
  failed: readonly Limited[],
): ReadonlyMap<number, readonly LineFlag[]> {
  const flags = new Map<number, LineFlag[]>();
  const root = [...grid.nodes.keys()][grid.nodeAbove.indexOf(-1)] ?? '';
  for (const { key: at, value: board } of world.entries(BIDDINGS, periodGroup(key))) {
    const { biddingRound } = at;
    // Counted in pairs, not in Wh: each seller sends one to the root, each buyer takes one from it.
    const sides = failed
      .filter((one) => one.biddingRound === biddingRound)
      .flatMap(({ account: id, side: on }) => {
        const ends = [nodeOf(world, id), root];
        return tradeOn(grid, on === 'sell' ? ends : ends.reverse(), 1n);
      });
    const pairs = flowsOf(grid, sides);
    for (const line of board.flagged) {
      const [forecastWh = 0n, fee = 0n] = [board.flowsWh[line], board.fees[line]];
      const isOver = magnitude(forecastWh) > (grid.lines[line]?.capacityWh ?? 0n);
      const pushing = Number(pairs[line] ?? 0n) * (forecastWh < 0n ? -1 : 1);
      const one = { biddingRound, forecastWh, fee, voidPairs: isOver && pushing > 0 ? pushing : 0 };
      flags.set(line, [...(flags.get(line) ?? []), one]);
    }
  }
  return flags;
}
