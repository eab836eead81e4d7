// The owner's wish for green energy. From rules version 6 the chain holds it and every clearing
// obeys it (energy-sources 2, 3); the agent only has to keep the chain's copy up to date.
import { type GreenPreference, isGreenSource, rankSource } from '../../../core/src/sources.js';
import type { Side } from '../../../core/src/tx.js';
import { BUYER_ROLES } from '../../../market/src/green.js';
import type { OwnAccount } from './chain.js';
import type { HomeOptions } from './home.js';
import type { Offer } from './meeting.js';
import type { QuoteNews } from './news.js';
import type { PeriodWork } from './periodWork.js';
import type { Terms } from './terms.js';

type Sourced = Pick<OwnAccount, 'sourcing'> | undefined;

/** The preference that the chain should have instead of its present one, if any. */
export function findPendingPreference(terms: Terms, account: Sourced): GreenPreference | undefined {
  if (account?.sourcing === undefined) return undefined;
  const { preference } = account.sourcing;
  // An owner who has never said anything keeps the chain's default (market-call 6).
  if (!terms.onlyGreen && terms.preferGreen === undefined && preference !== 'only')
    return undefined;
  const wanted = terms.onlyGreen ? 'only' : terms.preferGreen === true ? 'prefer' : 'any';
  return wanted === preference ? undefined : wanted;
}

/** The owner requires green energy, and the chain does not ensure it, or not yet. */
export const mustAvoidOthers = (terms: Terms, account: Sourced): boolean =>
  terms.onlyGreen && account?.sourcing?.preference !== 'only';

/** Whether the chain labels the account's exports as green; an unknown account may be. */
export function sellsAsGreen(account: OwnAccount | undefined): boolean {
  if (account === undefined) return true;
  return account.sourcing ? isGreenSource(account.sourcing.source) : account.green === true;
}

/** `work` is the coming period. */
export function statePreference(work: PeriodWork): void {
  const { home, market, startMs } = work;
  const account = home.account();
  if (account?.barred === 'suspended') return;
  const preference = findPendingPreference(home.terms(), account);
  if (preference === undefined || !work.once(`green/${preference}`)) return;
  const body = { market: '', preference };
  work.send({
    kind: 'greenPreference',
    tx: { kind: 'greenPreference', body, name: preference },
    within: { startMs: BigInt(startMs) - market.periodMs, endMs: BigInt(startMs) },
  });
}

/** What `offer_list` would add to the home's offer, for homes that meet in one process. */
export function describeOffer(account: Sourced, side: Side): Pick<Offer, 'source' | 'greenRole'> {
  if (account?.sourcing === undefined) return {};
  const { source, preference = 'any' } = account.sourcing;
  if (side === 'buy') return { greenRole: BUYER_ROLES[preference] };
  return { source, greenRole: isGreenSource(source) ? 'sells' : undefined };
}

const isGreen = (home: HomeOptions, { source, account }: QuoteNews): boolean =>
  source === undefined ? home.isGreen?.(account) === true : isGreenSource(source);

export const acceptsSeller = (home: HomeOptions, seller: QuoteNews): boolean =>
  !home.terms().onlyGreen || isGreen(home, seller);

/**
 * The sellers that a buyer in a `reputation` market names, best first; undefined: it leaves the
 * choice to the chain. They arrive by rising price, which decides within one source. `mustName`:
 * the buyer has another reason to name its sellers.
 */
export function rankSellers(
  { home, market }: Pick<PeriodWork, 'home' | 'market'>,
  sellers: readonly QuoteNews[],
  mustName = false,
): readonly QuoteNews[] | undefined {
  const { sources } = market.params;
  const terms = home.terms();
  if (!mustName && sources.length === 0 && !mustAvoidOthers(terms, home.account()))
    return undefined;
  const rankGreen = (seller: QuoteNews): number =>
    Number(terms.preferGreen === true && !isGreen(home, seller));
  const rank = ({ source }: QuoteNews): number => rankSource(sources, source);
  return sellers
    .filter((seller) => acceptsSeller(home, seller))
    .sort((a, b) => rankGreen(a) - rankGreen(b) || rank(a) - rank(b));
}
