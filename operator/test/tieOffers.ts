// Households of the test harness that offer on a tie through a node.
import { randomBytes } from 'node:crypto';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { sign } from '../../core/src/ed25519.js';
import type { Hash } from '../../core/src/hash.js';
import { encodeQuote, type TieSide } from '../../core/src/ties.js';
import type { KeyPair } from '../../core/src/ids.js';
import { givenBytes } from '../../rpc/src/client/given.js';
import type { RpcClient } from '../../rpc/src/client/typedClient.js';
import { person } from '../../state/test/harness.js';
import { marketOf } from '../src/participant/marketNow.js';
import { type Actor, createActor, submitTx } from '../src/signing/submit.js';
import { fetchTie } from '../src/ties/ends.js';

export function createSigner(name: string): KeyPair {
  const { key, seed } = person(name);
  return { publicKey: key, sign: (bytes) => sign(seed, bytes) };
}

export const actAs = async (client: RpcClient, name: string): Promise<Actor> =>
  createActor(client, await client.call('chain_parameters', {}), createSigner(name));

export interface TestOffer {
  readonly tie: string;
  readonly market: string;
  readonly period: bigint;
  readonly side: TieSide;
  readonly energyWh: bigint;
  readonly price: bigint;
}

/** Returns the signed quote once the offer is final. */
export async function sendOffer(actor: Actor, offer: TestOffer) {
  const { tie, market, side } = offer;
  const period = offer.period as PeriodIndex;
  const { peerChain, peerMarket } = await fetchTie({ ...actor, market }, tie);
  const oneTime = createSigner(randomBytes(8).toString('hex'));
  const quote = {
    key: oneTime.publicKey,
    energyWh: offer.energyWh as WattHour,
    price: offer.price as Price,
    deadlineMs: (period * BigInt(marketOf(actor, market).periodMs)) as ChainMs,
  };
  const own = { chainId: actor.chainId, market };
  const peer = { chainId: givenBytes<Hash>(peerChain), market: peerMarket };
  const signature = oneTime.sign(encodeQuote({ tie, own, peer, period, side }, quote));
  const body = { market, period, tie, side, quote, signature };
  await submitTx(actor, { kind: 'tieOffer', body }, { wait: true });
  return body;
}
