// Pairs the offers of a tie's two regions in one direction, so that both ends can take every
// contract (ties 5.1, 5.2). It reads nothing and sends nothing.
import { least, type WattHour } from '../../../core/src/amount.js';
import { compareBytes, keyText } from '../../../core/src/bytes.js';
import { computeAmount, type TieQuote } from '../../../core/src/ties.js';

export interface Offer {
  readonly quote: TieQuote;
  readonly signature: Uint8Array;
  readonly restWh: bigint;
}

export interface Pair {
  readonly sell: TieQuote;
  readonly buy: TieQuote;
  readonly energyWh: WattHour;
}

export interface SignedPair extends Pair {
  /** Of the seller's quote. */
  readonly signature: Uint8Array;
}

/** One end's offers, and what it has left of its capacity, limit and number of contracts. */
export interface Side {
  readonly offers: readonly Offer[];
  readonly roomWh: bigint;
  readonly roomMoney: bigint;
  readonly roomContracts: number;
}

/** What an end will have left after contracts that it has not booked yet. */
export function reserve(side: Side, pairs: readonly Pair[], party: 'sell' | 'buy'): Side {
  const usedWh = new Map<string, bigint>();
  let { roomWh, roomMoney } = side;
  for (const pair of pairs) {
    const key = keyText(pair[party].key);
    usedWh.set(key, (usedWh.get(key) ?? 0n) + pair.energyWh);
    roomWh -= pair.energyWh;
    roomMoney -= computeAmount(pair);
  }
  const offers = side.offers.map((offer) => ({
    ...offer,
    restWh: offer.restWh - (usedWh.get(keyText(offer.quote.key)) ?? 0n),
  }));
  return { offers, roomWh, roomMoney, roomContracts: side.roomContracts - pairs.length };
}

/** Best price first. Keys are random, so they settle equal prices by lot. */
function rankOffers({ offers }: Side, direction: bigint, afterMs: bigint) {
  return offers
    .filter(({ quote, restWh }) => restWh > 0n && quote.deadlineMs > afterMs)
    .map((offer) => ({ ...offer }))
    .sort(
      ({ quote: a }, { quote: b }) =>
        Number(direction * (a.price - b.price)) || compareBytes(a.key, b.key),
    );
}

/** `afterMs`: the earliest chain time at which the seller's end could accept. */
export function pairOffers(sellers: Side, buyers: Side, afterMs: bigint): SignedPair[] {
  const [asks, bids] = [rankOffers(sellers, 1n, afterMs), rankOffers(buyers, -1n, afterMs)];
  const most = Math.min(sellers.roomContracts, buyers.roomContracts);
  let roomWh = least(sellers.roomWh, buyers.roomWh);
  let roomMoney = least(sellers.roomMoney, buyers.roomMoney);
  const pairs: SignedPair[] = [];
  let [nextAsk, nextBid] = [0, 0];
  while (pairs.length < most && roomMoney >= 0n) {
    const [ask, bid] = [asks[nextAsk], bids[nextBid]];
    if (ask === undefined || bid === undefined || ask.quote.price > bid.quote.price) break;
    const prices = ask.quote.price + bid.quote.price;
    const affordableWh = prices === 0n ? roomWh : (2n * roomMoney) / prices;
    const energyWh = least(least(ask.restWh, bid.restWh), least(roomWh, affordableWh)) as WattHour;
    if (energyWh <= 0n) break;
    const pair = { sell: ask.quote, buy: bid.quote, energyWh, signature: ask.signature };
    pairs.push(pair);
    roomWh -= energyWh;
    roomMoney -= computeAmount(pair);
    ask.restWh -= energyWh;
    bid.restWh -= energyWh;
    if (ask.restWh === 0n) nextAsk += 1;
    if (bid.restWh === 0n) nextBid += 1;
  }
  return pairs;
}
