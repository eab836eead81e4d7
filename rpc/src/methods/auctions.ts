// market_auctions: all that a home needs to run the auctions of its node again, and who is to do
// so (market-neighbourhood 1.3.5, 1.3.7).
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { isAnonymous } from '../../../core/src/anonymity.js';
import { present } from '../../../core/src/assert.js';
import { compareBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { OpenedBid } from '../../../state/src/markets/neighbourhood/auctions.js';
import {
  type AuctionDeal,
  auctionHash,
  termsOf,
} from '../../../state/src/markets/neighbourhood/contracts.js';
import { linesOf } from '../../../state/src/markets/neighbourhood/lines.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { findGreenRole } from '../../../state/src/sources/lookUp.js';
import {
  accountText,
  count,
  cursor,
  feederLine,
  greenRole,
  hash,
  integer,
  list,
  marketId,
  paged,
  side,
  signed,
  text,
} from './forms.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { txsOfPhase } from './phaseTxs.js';
import { atTip, keptFor, knownMarket } from './read.js';
import type { NodeView } from './view.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const auction = z.object({
  node: text('node of the trading graph'),
  biddingRound: count('round of the distributed auction'),
  result: hash("hash of the auction's contracts, as the chain computed them"),
  auctioneer: accountText(
    'account that must publish the result; null: nobody bid at this node',
  ).nullable(),
});
type Auction = z.output<typeof auction>;

const opening = z.object({
  account: accountText('the bidder'),
  node: text("the bidder's node in the trading graph"),
  side,
  energyWh: integer('maximum energy'),
  price: integer("limit price per kWh: a seller's minimum or a buyer's maximum"),
  greenRole: greenRole.optional(),
});

const line = feederLine.extend({
  baseWh: signed('flow without trades'),
});

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period'),
  cursor: cursor.optional(),
});

export const auctionMethods = {
  market_auctions: method({
    scope: 'read',
    household: true,
    summary: 'Returns the auctions of a cleared `neighbourhood` period, and their bids.',
    params: question,
    result: paged({
      auctions: list(auction).describe('all auctions that produced contracts'),
      lines: list(line).describe(
        'feeder branches against which trades were checked; first page only',
      ),
      openings: list(opening).describe(
        'the bids, ordered by account id; empty if there are no auctions',
      ),
    }),
    run: auctionsView,
    forHomes(answer, sight) {
      const auctions = answer.auctions.filter(({ auctioneer }) => sight.home(auctioneer ?? ''));
      if (auctions.length > 0) return { ...answer, auctions };
      return { auctions, lines: [], openings: [], at: answer.at };
    },
    hidden:
      'A household gets only its own auctions, and gets bids and branches only if it has an ' +
      'auction.',
  }),
};

/** Every auctioneer asks for the same period. */
const newestOf = keptFor(() => new Map<string, { period: bigint; bids: readonly OpenedBid[] }>());

function auctionsView(view: NodeView, query: z.output<typeof question>) {
  const period = query.period as PeriodIndex;
  const market = knownMarket(view, query.market, period);
  if (!hasTrait(market.mechanism, 'hasAuctioneers') || market.params.pricing === 'internal')
    throw new ProtocolError('WRONG_MECHANISM', 'this market has no auctions', {
      mechanism: market.mechanism,
    });
  const [world, { chain }] = [view.world(), view];
  const key = { market: market.id, period };
  const byPlace = new Map<string, AuctionDeal[]>();
  for (const { terms } of termsOf(world, key)) {
    const place = `${terms.biddingRound}/${terms.auctioneer}`;
    byPlace.set(place, [...(byPlace.get(place) ?? []), terms]);
  }
  const bids = byPlace.size === 0 ? [] : bidsOf(view, market, period);
  // Without a trading graph no home runs an auction, so none needs the bids.
  const hasAuctioneers = market.params.edges.length > 0 || !isAnonymous(chain, market.id);
  const auctions = [...byPlace.values()].map((deals): Auction => {
    const { auctioneer: node, biddingRound } = present(deals[0], 'a deal');
    const there = hasAuctioneers ? bids.filter((bid) => bid.node === node) : [];
    const turn = there.length === 0 ? undefined : there[Number(period % BigInt(there.length))];
    const result = auctionHash(chain, { ...key, node, biddingRound }, deals);
    return { node, biddingRound, result, auctioneer: turn ? printAccount(turn.account) : null };
  });
  const checked = linesOf({ world, chain, market }, period);
  const lines = checked?.grid.lines.map((one, i) => ({ ...one, baseWh: checked.baseWh[i] ?? 0n }));
  const { page, ...more } = pageFrom(bids, query.cursor);
  return {
    ...{ auctions, lines: query.cursor === undefined ? (lines ?? []) : [] },
    openings: page.map((bid) => ({ ...bid, account: printAccount(bid.account) })),
    ...{ ...more, at: atTip(view) },
  };
}

/** Throws HISTORY_PRUNED. */
function bidsOf(view: NodeView, market: MarketConfig, period: PeriodIndex): readonly OpenedBid[] {
  const newest = newestOf(view).get(market.id);
  if (newest?.period === period) return newest.bids;
  const txs = txsOfPhase(view, market, { period, name: 'reveal' });
  if (txs === undefined)
    throw new ProtocolError(
      'HISTORY_PRUNED',
      'this node cannot reconstruct the bids of this period',
    );
  const world = view.world();
  const bids = txs
    .flatMap(({ kind, sender: account, body }) => {
      if (kind !== 'revealBid') return [];
      const { side: of, energyWh, price } = body;
      const node = world.get(ACCOUNTS, account)?.node ?? '';
      const role = findGreenRole({ world, market, period }, account, of);
      return [{ account, node, side: of, energyWh, price, ...(role && { greenRole: role }) }];
    })
    .sort((a, b) => compareBytes(a.account, b.account));
  if (period > (newest?.period ?? -1n)) newestOf(view).set(market.id, { period, bids });
  return bids;
}
