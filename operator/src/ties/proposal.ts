// Builds the proposal that opens or changes one end of a tie, from nodes of both regions (ties 2).
import { largest, magnitude } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { headerHash } from '../../../core/src/header.js';
import { pricedAt } from '../../../core/src/markets.js';
import { isTieName, type TieUnits } from '../../../core/src/ties.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { askStart, givenBytes, nonsense } from '../../../rpc/src/client/given.js';
import { takesTies } from '../../../state/src/ties/ends.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { marketOf } from '../participant/marketNow.js';
import { hasKind } from '../connection/rulesOfChain.js';
import { nameRegion, type Region } from './ends.js';

const WEEK_MS = 7n * 86_400_000n;
/** Chain ms; a light client takes headers only a few seconds ahead of its own clock. */
const MAX_CLOCK_DIFFERENCE_MS = 1000n;

export type TieTerms = Pick<BodyOf<'tie'>, 'tie' | 'exportW' | 'importW' | 'fee' | 'limit'>;

export interface TieProposal {
  readonly body: BodyOf<'tie'>;
  /** For comparison with the other region's operator; undefined within one chain. */
  readonly checkpoint: { readonly height: string; readonly hash: string } | undefined;
}

export const findMarket = (region: Region) => configOf(marketOf(region, region.market));

const listUnits = (region: Region): TieUnits => ({
  currency: region.parameters.money.currency,
  priceDecimals: Number(region.parameters.money.priceDecimals),
  periodMs: BigInt(marketOf(region, region.market).periodMs),
});

function checkRegion(region: Region): void {
  const { mechanism } = findMarket(region);
  if (!takesTies({ mechanism }))
    throw new ProtocolError(
      'WRONG_MECHANISM',
      `${nameRegion(region)} is a ${mechanism} market, but a tie needs prepaid markets with bids`,
    );
  if (!hasKind(region.parameters, 'tie'))
    throw new ProtocolError(
      'NOT_SUPPORTED',
      `${nameRegion(region)} follows rules version ${region.parameters.version}, which has no ` +
        'ties. Its validators can upgrade it: see busbar upgrade --help',
    );
}

/** The chain time at real time 0. */
const computeOrigin = ({ parameters: { clock } }: Region): bigint =>
  BigInt(clock.chainStartMs) - BigInt(clock.wallStartMs) * BigInt(clock.rate);

/** Throws unless the two regions can have a tie. */
export function checkRegions(own: Region, peer: Region): void {
  if (own.parameters.chainId === peer.parameters.chainId && own.market === peer.market)
    throw new ProtocolError(
      'USAGE',
      `both ends are ${nameRegion(own)}: name the other region with --peer-rpc or --peer-market`,
    );
  checkRegion(own);
  checkRegion(peer);
  const [here, there] = [listUnits(own), listUnits(peer)];
  const differences = [
    ['currency', here.currency, there.currency],
    ['price decimals', here.priceDecimals, there.priceDecimals],
    ['period length in ms', here.periodMs, there.periodMs],
    ['clock rate', own.parameters.clock.rate, peer.parameters.clock.rate],
  ].flatMap(([what, a, b]) => (a === b ? [] : [`${what} (${a} and ${b})`]));
  const apartMs = magnitude(computeOrigin(own) - computeOrigin(peer));
  if (own.parameters.clock.rate === peer.parameters.clock.rate && apartMs > MAX_CLOCK_DIFFERENCE_MS)
    differences.push(`clock origin (${apartMs} ms apart)`);
  if (differences.length > 0)
    throw new ProtocolError(
      'TIE_MISMATCH',
      `${nameRegion(own)} and ${nameRegion(peer)} differ in ${differences.join(', ')}; a tie ` +
        'needs them equal',
    );
}

/**
 * The most by which this region's retail or feed-in price exceeds the other's in the coming week.
 * With a lower fee, it pays to trade energy that nobody has or needs (decision 0050).
 */
export function computeCoveringFee(own: Region, peer: Region): bigint {
  const [here, there] = [findMarket(own), findMarket(peer)];
  const nowMs = computeOrigin(own) + BigInt(Date.now()) * BigInt(own.parameters.clock.rate);
  let fee = 0n;
  for (let atMs = nowMs; atMs < nowMs + WEEK_MS; atMs += here.periodMs) {
    const [a, b] = [pricedAt(here, atMs).params, pricedAt(there, atMs).params];
    fee = largest(fee, largest(a.retail - b.retail, a.feedIn - b.feedIn));
  }
  return fee;
}

/** The checkpoint is the newest final header that the other region's node has. */
export async function buildTieProposal(
  own: Region,
  peer: Region,
  terms: TieTerms,
): Promise<TieProposal> {
  if (!isTieName(terms.tie))
    throw new ProtocolError(
      'USAGE',
      "a tie's name has up to 32 lower-case letters, digits and hyphens, and begins with a letter",
    );
  checkRegions(own, peer);
  const { chainId } = peer.parameters;
  const body = {
    ...terms,
    market: own.market,
    peerChain: givenBytes<Hash>(chainId),
    peerMarket: peer.market,
    units: listUnits(peer),
    checkpoint: undefined,
  };
  if (chainId === own.parameters.chainId) return { body, checkpoint: undefined };
  const { height, finalHash: hash } = await peer.client.call('node_status', {});
  if (BigInt(height.final) === 0n)
    throw new ProtocolError('NOT_READY', `${nameRegion(peer)} has no block yet: try again`);
  const { header, next } = await askStart(
    { name: nameRegion(peer), call: peer.client.call },
    { height: BigInt(height.final), hash: givenBytes(hash) },
  );
  // Operators compare the hash of the header that is proposed, whatever else the node said.
  if (toHex(headerHash(header)) !== hash) throw nonsense(nameRegion(peer));
  const checkpoint = { header, nextSet: next.set, nextBeaconListRoot: next.beaconListRoot as Hash };
  return { body: { ...body, checkpoint }, checkpoint: { height: height.final, hash } };
}
