// What households and their meters send: readings, trades with neighbours, and offers on ties, of
// which some break a rule.
import type { PeriodIndex } from '../../../../core/src/amount.js';
import { u32be } from '../../../../core/src/bytes.js';
import { sha256 } from '../../../../core/src/hash.js';
import type { PublicKey } from '../../../../core/src/ids.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';
import { type SealedBid, sealBody } from '../../../../core/src/seal.js';
import { encodeQuote, type TieQuote, type TieSide } from '../../../../core/src/ties.js';
import { sealWith } from '../town/people.js';
import type { Plain } from './chain.js';
import {
  CONNECTION_WH,
  createMessage,
  drawAmount,
  type End,
  type Home,
  LOCAL_PRICE,
  type Message,
  nameEnd,
  PERIOD_MS,
  type Region,
  type Scene,
} from './scene.js';

/**
 * When the chains make blocks, from the start of a period. The second lies in the reveal phase,
 * after the step `markReveal`: without a block there, a `call` is void.
 */
export const TICKS_MS = [0n, 220_000n, 900_000n, 3_600_000n, 7_200_000n] as const;

export const findNextPeriod = ({ nowMs }: Scene): PeriodIndex =>
  (nowMs / PERIOD_MS + 1n) as PeriodIndex;

/** Hash-based signatures need no real key. */
export const drawKey = ({ random }: Scene): PublicKey =>
  sha256(u32be(random.next())) as Uint8Array as PublicKey;

/** The reading for the period that ends now. */
export function readMeter(scene: Scene, home: Home): Message {
  const { random, nowMs: endMs } = scene;
  if (random.chance(0.7)) home.importWh += drawAmount(scene, 0, 4000);
  if (random.chance(0.7)) home.exportWh += drawAmount(scene, 0, 4000);
  const { importWh, exportWh } = home;
  const body = { market: '', endMs, importWh, exportWh, sequence: endMs / PERIOD_MS };
  return createMessage(home.meterKey, 'reading', body);
}

/** Two neighbours trade in the mechanisms that need only bids. Returns their reveals. */
export function tradeLocally(scene: Scene, region: Region): Message[] {
  const { mechanism, site, at } = region;
  if (hasTrait(mechanism, 'ownsContracts') || hasTrait(mechanism, 'negotiatesContracts')) return [];
  const energyWh = drawAmount(scene, 500, 5000);
  return region.homes.slice(0, 2).flatMap((home, index) => {
    const side = index === 0 ? 'sell' : 'buy';
    const period = findNextPeriod(scene);
    const terms = { market: at.market, period, side, energyWh, price: LOCAL_PRICE } as const;
    home.hasOrdered = true;
    if (!hasTrait(mechanism, 'sealsBids')) {
      const order = { ...terms, type: '', reserve: undefined, right: undefined };
      site.inbox.push(createMessage(home.key, 'order', order));
      return [];
    }
    const bid = { ...terms, biddingRound: 1, nonce: new Uint8Array(16) };
    const sealed = { ...bid, chainId: at.chainId, account: home.account } as SealedBid;
    site.inbox.push(createMessage(home.key, 'sealBid', sealBody(mechanism, sealed)));
    return [createMessage(home.key, 'revealBid', { ...bid, activate: false })];
  });
}

export function signQuote(
  end: End,
  { period, side }: { readonly period: bigint; readonly side: TieSide },
  quote: Plain<TieQuote>,
): Uint8Array {
  const ends = { own: end.region.at, peer: end.peer.region.at };
  const at = { tie: end.tie, ...ends, period: period as PeriodIndex, side };
  return sealWith(quote.key as PublicKey, encodeQuote(at, quote as TieQuote));
}

/** Deadlines fall on ticks, so that blocks lie just before, at and just after them. */
export function drawQuote(scene: Scene, side: TieSide): Plain<TieQuote> {
  const { random } = scene;
  const startMs = findNextPeriod(scene) * PERIOD_MS;
  const early = startMs - PERIOD_MS + random.pick(TICKS_MS.slice(2));
  return {
    key: drawKey(scene),
    energyWh: drawAmount(scene, 500, Number(CONNECTION_WH)),
    price: side === 'sell' ? drawAmount(scene, 80, 190) : drawAmount(scene, 160, 270),
    deadlineMs: random.chance(0.35) ? early : startMs,
  };
}

function spoilQuote(scene: Scene, end: End, quote: Plain<TieQuote>): Plain<TieQuote> {
  return scene.random.pick([
    { ...quote, deadlineMs: findNextPeriod(scene) * PERIOD_MS + 1n },
    { ...quote, deadlineMs: scene.nowMs },
    { ...quote, price: end.region.retail + drawAmount(scene, -5, 1) },
    { ...quote, energyWh: CONNECTION_WH + 1n },
    { ...quote, key: end.offers.at(-1)?.quote.key ?? quote.key },
  ]);
}

export function sendOffer(scene: Scene, end: End, home: Home): void {
  const { random } = scene;
  const usual = end.region.homes.indexOf(home) === 0 ? 0.85 : 0.3;
  const side: TieSide = random.chance(usual) ? 'sell' : 'buy';
  const sound = drawQuote(scene, side);
  const quote = random.chance(0.1) ? spoilQuote(scene, end, sound) : sound;
  const period = findNextPeriod(scene) + (random.chance(0.02) ? 1n : 0n);
  const isForged = random.chance(0.02);
  const signature = signQuote(isForged ? end.peer : end, { period, side }, quote);
  const { site } = end.region;
  const stranger = site.regions.find((region) => region !== end.region)?.homes[0];
  const { key } = random.chance(0.03) ? (stranger ?? home) : home;
  const body = { ...nameEnd(end), period, side, quote, signature };
  const message = createMessage(key, 'tieOffer', body);
  site.inbox.push(isForged ? { ...message, forgery: 'offer signed for another end' } : message);
}
