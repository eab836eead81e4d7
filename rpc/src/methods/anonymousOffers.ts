// Offers in an anonymous `bilateral` market (interfaces "Anonymous trade"). A contract needs both
// accounts, so the node pairs the home programs' offers as they do, and names only partners.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { isAnonymous } from '../../../core/src/anonymity.js';
import { compareBytes, concatBytes, toHex } from '../../../core/src/bytes.js';
import { ACCOUNT_ID_BYTES, printAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { pairsOf } from '../../../market/src/offerPairs.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import { OFFERS } from '../../../state/src/markets/bilateral/tables.js';
import { findGreenRole, findSource } from '../../../state/src/sources/lookUp.js';
import type { Sight } from './sight.js';
import type { NodeView } from './view.js';

interface Keyed {
  readonly key: { readonly id: Uint8Array };
  readonly keyBytes: Uint8Array;
}

/** A key begins with the account, which the order of a list and its cursor would give away. */
export function hideKeyOrder<T extends Keyed>(view: NodeView, offers: readonly T[]): readonly T[] {
  if (!isAnonymous(view.chain)) return offers;
  const nobody = new Uint8Array(ACCOUNT_ID_BYTES);
  return offers
    .map((one) => ({ ...one, keyBytes: concatBytes(nobody, one.key.id) }))
    .sort((a, b) => compareBytes(a.keyBytes, b.keyBytes));
}

/** By the id of each offer that a home program made for the period: its partners' accounts. */
function pairOffers(
  view: NodeView,
  market: MarketConfig,
  period: bigint,
): ReadonlyMap<string, readonly string[]> {
  const until = windowOf(market, period as PeriodIndex, 'listing')?.endMs;
  const accounts = new Map<string, string>();
  const at = { world: view.world(), market, period };
  const offers = at.world.entries(OFFERS).flatMap(({ key, value }) => {
    const { side, energyWh, price, firstPeriod, lastPeriod } = value;
    const isForPeriod = firstPeriod === period && lastPeriod === period && value.until === until;
    if (value.market !== market.id || !isForPeriod || price === undefined) return [];
    const id = toHex(key.id);
    accounts.set(id, printAccount(key.account));
    const source = side === 'sell' ? findSource(at, key.account) : undefined;
    const greenRole = findGreenRole(at, key.account, side);
    return [{ account: id, side, energyWh, price, source, greenRole }];
  });
  const partners = new Map(offers.map(({ account: id }): [string, string[]] => [id, []]));
  const { tick, sources } = (marketOf(view.chain, market.id, period) ?? market).params;
  for (const { seller, buyer } of pairsOf(offers, tick, sources)) {
    partners.get(seller)?.push(accounts.get(buyer) ?? '');
    partners.get(buyer)?.push(accounts.get(seller) ?? '');
  }
  return partners;
}

interface Paired {
  readonly pairedWith?: readonly string[] | undefined;
}

/** For one answer: each period is paired once. An offer made by hand gets no field. */
export function createPartnerFinder(view: NodeView) {
  const known = new Map<string, ReturnType<typeof pairOffers>>();
  return (
    id: Uint8Array,
    offer: { readonly market: string; readonly lastPeriod: bigint },
  ): Paired => {
    const market = marketOf(view.chain, offer.market);
    if (!market?.params.anonymous) return {};
    const name = `${market.id}/${offer.lastPeriod}`;
    const partners = known.get(name) ?? pairOffers(view, market, offer.lastPeriod);
    known.set(name, partners);
    const pairedWith = partners.get(toHex(id));
    return pairedWith === undefined ? {} : { pairedWith };
  };
}

/** An offer made by hand keeps its account: it asks to be answered. */
export function hideAuthor<
  T extends Paired & { readonly account: string; readonly market: string },
>(offer: T, sight: Sight): T {
  const { account, ...rest } = offer;
  if (offer.pairedWith === undefined || sight.trader(offer.market, account)) return offer;
  const pairedWith = offer.pairedWith.filter((one) => sight.trader(offer.market, one));
  return { ...(pairedWith.length > 0 ? offer : (rest as T)), pairedWith };
}
