// Neighbours first: what the home's own market leaves of a bid is offered on the market's ties
// (ties 4). The offer is one promise, because offers on several ties draw on the same energy. The
// promise holds the signed quotes, so a restart sends the same bytes without the one-time keys.
import {
  type ChainMs,
  largest,
  least,
  type Price,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { asHash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { encodeQuote, type TieQuote } from '../../../core/src/ties.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Side } from '../../../core/src/tx.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Bid } from './bid.js';
import type { OpenTie, OwnAccount } from './chain.js';
import { computeSpendable } from './decide.js';
import type { HomeTies } from './home.js';
import { gainOf } from './outcome.js';
import type { PeriodWork } from './periodWork.js';
import { BID, computeFirmWh, type Promised, TIE } from './promises.js';

/** A home's contracts over all ties in a period, in the final state of `timeMs`. */
export interface TieNews {
  readonly period: bigint;
  readonly timeMs: bigint;
  /** undefined: it has none. */
  readonly position: Readonly<Record<PositionField, bigint>> | undefined;
}
type PositionField = 'energyWh' | 'amount' | 'fees' | 'pendingWh';

/** A quote as the promise's note holds it: bytes in hex, the price in base units. */
type SignedQuote = Readonly<Record<'tie' | 'key' | 'price' | 'signature', string>>;

/** A firm contract costs money when the forecast is wrong, so a quote beats the grid by a tenth. */
const MARGIN_PARTS = 10n;
/** In the last thirtieth of a period, a relay has no time left for a contract. */
const LEAD_PARTS = 30;

/** Reads a market's open ties from the answer of `tie_list`. */
export const listOpenTies = ({ ties }: ResultOf<'tie_list'>, market: string): readonly OpenTie[] =>
  ties
    .filter((one) => one.market === market && one.status === 'open')
    .map(({ tie, peerChain, peerMarket, exportW, importW, fee }) => ({
      tie,
      peerMarket,
      peerChain: asHash(readHex(peerChain, 32)),
      exportW: BigInt(exportW),
      importW: BigInt(importW),
      fee: BigInt(fee),
    }));

const readHex = (hex: string, length: number): Uint8Array =>
  present(fromHex(hex, length), 'bytes in hex');

function isInTime({ market, startMs, nowMs }: PeriodWork): boolean {
  const [aheadMs, periodMs] = [startMs - nowMs, Number(market.periodMs)];
  return aheadMs <= periodMs && aheadMs >= periodMs / LEAD_PARTS;
}

const listUsableTies = ({ home }: PeriodWork, { side, price }: Bid): readonly OpenTie[] =>
  (home.ties?.listOpen() ?? []).filter(({ exportW, importW, fee }) =>
    side === 'sell' ? exportW > 0n : importW > 0n && fee <= price,
  );

/** Offers, once, what is left of the bid for the next delivery period of the home's own market. */
export function offerAcross(work: PeriodWork): void {
  const { home, market, period, promises } = work;
  if (home.ties === undefined || !isInTime(work)) return;
  const promised = promises.find(market.id, period, TIE) ?? promiseRest(work, home.ties);
  if (promised === undefined || !work.once('tieOffer')) return;
  const quotes = JSON.parse(promised.note ?? '[]') as readonly SignedQuote[];
  for (const { tie, key, price, signature } of quotes) {
    const quote = createQuote(work, readHex(key, 32), { ...promised, price: BigInt(price) });
    const at = { market: market.id, period, tie, side: promised.side };
    const body = { quote, signature: readHex(signature, 64), ...at };
    const tx = { kind: 'tieOffer' as const, body, name: tie };
    work.send({ kind: 'tieOffer', tx, within: work.untilDelivery });
  }
}

const createQuote = ({ startMs }: PeriodWork, key: Uint8Array, bid: Bid): TieQuote => ({
  key: key as PublicKey,
  energyWh: bid.energyWh as WattHour,
  price: bid.price as Price,
  deadlineMs: BigInt(startMs) as ChainMs,
});

function promiseRest(work: PeriodWork, ties: HomeTies): Promised | undefined {
  const { home, market, period, startMs, promises } = work;
  const offer = decideTieOffer(work);
  if (offer === undefined) return undefined;
  const { side } = offer;
  const own = { chainId: home.chain.chainId, market: market.id };
  const quotes = listUsableTies(work, offer).map((open): SignedQuote => {
    const { tie } = open;
    const price = side === 'sell' ? offer.price : offer.price - open.fee;
    const keys = ties.createKeys();
    const peer = { chainId: open.peerChain, market: open.peerMarket };
    const quote = createQuote(work, keys.publicKey, { ...offer, price });
    const signature = toHex(keys.sign(encodeQuote({ tie, own, peer, period, side }, quote)));
    return { tie, key: toHex(keys.publicKey), price: String(price), signature };
  });
  const note = JSON.stringify(quotes);
  const promised = { market: market.id, period, startMs, name: TIE, isOver: false, note, ...offer };
  promises.make(promised);
  work.tell({ what: 'tieOffer', ...offer });
  return promised;
}

/** What the home would offer now, if anything. A buyer's price includes the tie's fee. */
export function decideTieOffer(work: PeriodWork): Bid | undefined {
  const { home, market, period, promises } = work;
  if ((home.ties?.listOpen().length ?? 0) === 0 || !isInTime(work)) return undefined;
  if (promises.find(market.id, period, TIE) !== undefined) return undefined;
  const bid = promises.find(market.id, period, BID);
  if (bid === undefined || !bid.isOver || bid.isWish === true) return undefined;
  const { side } = bid;
  const restWh = promises
    .of(market.id, period)
    .reduce((rest, one) => (one.side === side ? rest - one.energyWh : rest), computeFirmWh(bid));
  const leastWh = largest(1n, market.params.minOrderWh);
  if (restWh < leastWh) return undefined;
  const [terms, account] = [home.terms(), home.account()];
  if (account === undefined || account.barred !== undefined) return undefined;
  if (terms.paused || terms.onlyLocal === true || home.isByHand === true) return undefined;
  // Guarantees of origin stay with the seller (ties 7.2).
  const requiresGreen = terms.onlyGreen || account.sourcing?.preference === 'only';
  if (side === 'buy' && requiresGreen) return undefined;
  const price = choosePrice(work, side);
  if (price > market.params.retail) return undefined;
  const energyWh = limitByMoney(work, account, { side, energyWh: restWh, price });
  const offer = { side, energyWh, price };
  return energyWh >= leastWh && listUsableTies(work, offer).length > 0 ? offer : undefined;
}

/**
 * A home has one try and does not know the other region's tariffs, so it quotes close to its limit.
 * The contract's price is the mean of both quotes, which shares the gain.
 */
function choosePrice({ home, market }: PeriodWork, side: Side): bigint {
  const { feedIn, retail } = market.params;
  const { sellFrom = feedIn, buyUpTo = retail } = home.terms();
  const margin = (retail - feedIn) / MARGIN_PARTS;
  return side === 'sell' ? largest(sellFrom, feedIn + margin) : least(buyUpTo, retail - margin);
}

/** A buyer locks its price, and a seller what its proceeds lack to buy at retail (ties 5). */
function limitByMoney(work: PeriodWork, account: OwnAccount, bid: Bid): bigint {
  const lockPerWh = bid.side === 'buy' ? bid.price : work.market.params.retail - bid.price;
  if (lockPerWh === 0n) return bid.energyWh;
  return least(bid.energyWh, computeSpendable(work, account) / lockPerWh);
}

/** Ends the offer once the deadline has passed and no lock is undecided, and tells the owner. */
export function closeOffer(work: PeriodWork, { position, timeMs }: TieNews): void {
  const { market, period, promises, startMs } = work;
  const promised = promises.find(market.id, period, TIE);
  if (promised === undefined || promised.isOver || timeMs < startMs) return;
  const { energyWh = 0n, amount = 0n, fees = 0n, pendingWh = 0n } = position ?? {};
  if (pendingWh > 0n) return;
  const { side } = promised;
  const money = amount + fees;
  const price = energyWh === 0n ? promised.price : money / energyWh;
  promises.end({ ...promised, note: undefined }, { energyWh, price });
  // A program that was off for long cannot tell an expired position from none.
  if (position === undefined && Number(timeMs) >= startMs + market.params.correctionDays * DAY_MS)
    return;
  const restWh = largest(0n, promised.energyWh - energyWh);
  const gain = gainOf(side, { energyWh, money }, market.params);
  work.tell({ what: 'tieTraded', side, energyWh, price, gain, restWh });
}
