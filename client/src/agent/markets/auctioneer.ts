// The home as auctioneer of its node (market-neighbourhood 1.3.5, 1.3.7): it runs the auctions from
// the public openings, and publishes those of its node. A wrong result would count against it, and
// what it reckons with is a node's word: so it keeps back one that is not what that node tells.
// That is no shield against a node that makes up both.
import { toHex } from '../../../../core/src/bytes.js';
import { runAuctions } from '../../../../state/src/markets/neighbourhood/auctions.js';
import { auctionHash } from '../../../../state/src/markets/neighbourhood/contracts.js';
import type { AuctionNews } from '../auctionNews.js';
import type { PeriodWork } from '../periodWork.js';

export function publishAuctions(work: PeriodWork, { auctions, bids, lines }: AuctionNews): void {
  const { home, market, period } = work;
  const own = auctions.filter(({ auctioneer }) => auctioneer === home.wallet.account);
  if (own.length === 0 || !work.once('auction')) return;
  const { deals } = runAuctions(market, bids, lines);
  for (const { node, biddingRound: round, result: told } of own) {
    const at = { market: market.id, period, biddingRound: Number(round) };
    const made = deals.filter(
      (one) => one.auctioneer === node && one.biddingRound === Number(round),
    );
    const result = made.length > 0 && auctionHash(home.chain, { ...at, node }, made);
    if (result === false || toHex(result) !== told) {
      if (work.once('auctionDiffers')) work.tell({ what: 'auctionDiffers', node });
      continue;
    }
    const tx = { kind: 'auction' as const, body: { ...at, result }, name: String(round) };
    if (work.send({ kind: 'auction', tx, within: work.window('activate') }) !== undefined)
      work.tell({ what: 'auction', node, contracts: made.length });
  }
}
