// What a household gets of its neighbours' orders and trades in an anonymous market (interfaces
// "Anonymous trade"). Who may see accounts is decided by `Sight.trader`.
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { refused } from './hide.js';
import type { Sight } from './sight.js';

/** These answer for any account, and leave out what concerns its trading. */
const OF_ANY_ACCOUNT: ReadonlySet<string> = new Set([
  'account_get',
  'certificate_list',
  'credit_history',
  // It asks for the household's mandate instead.
  'aggregator_readings',
]);

/** A method with the parameter `account` is guarded unless it is listed, so a new one is too. */
export const asksAboutTrader = (name: string, params: { readonly shape: object }): boolean =>
  'account' in params.shape && !OF_ANY_ACCOUNT.has(name);

/** Runs before the method does: "not found" would already tell that a neighbour did not trade. */
export function refuseOtherTrader(asked: Readonly<Record<string, unknown>>, sight: Sight): void {
  const { account, market } = asked as { readonly account?: AccountId; readonly market?: string };
  if (account !== undefined && !sight.trader(market, printAccount(account)))
    throw refused('the trading of other accounts, which is anonymous');
}

/** An order, offer or right, without the account of a neighbour. */
export function hideAccount<T extends { readonly account: string }>(
  one: T,
  market: string,
  sight: Sight,
): T {
  const { account, ...rest } = one;
  return sight.trader(market, account) ? one : (rest as T);
}

interface Priced {
  readonly price: bigint;
  readonly energyWh: bigint;
}

/** The chain breaks ties by account id, so its order would tell neighbours apart. */
export const compareByPrice = (a: Priced, b: Priced): number =>
  Number(a.price - b.price) || Number(a.energyWh - b.energyWh);

interface Trade extends Priced {
  readonly seller: string;
  readonly buyer: string;
  readonly index: bigint;
  readonly auctioneer?: string | undefined;
}

/** The household's own trades come first. */
export function hideParties<T extends Trade>(
  trades: readonly T[],
  market: string,
  sight: Sight,
): readonly T[] {
  const isOwn = ({ seller, buyer }: T): boolean => sight.trader(market, seller, buyer);
  const others = trades
    .filter((one) => !isOwn(one))
    .map(({ seller: _seller, buyer: _buyer, index: _index, auctioneer: _node, ...rest }) => rest);
  return [...trades.filter(isOwn), ...(others as unknown as T[]).sort(compareByPrice)];
}
