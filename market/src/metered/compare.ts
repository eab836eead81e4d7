// The row `metered` of `market compare`: what the homes of a file share where nobody bids. What its
// orders say counts as what the meters did, unless the file has `accounts` as a metered one does.
import {
  largest,
  least,
  MAX_AMOUNT,
  type Money,
  type Price,
  type WattHour,
} from '../../../core/src/amount.js';
import { applyNetting } from '../../../core/src/gridOnly.js';
import { type Community, type FileMember, sumsOf } from '../baseline/file.js';
import { type FileHome, readHomes, sharePricesOf } from './file.js';
import type { FileBook } from '../file/book.js';
import { energyText, priceText } from '../file/clearReport.js';
import { Fields, sortedById } from '../file/document.js';
import { marketParams, paramFields } from '../file/params.js';
import { defaultTerms, share, sharesOf } from './share.js';

type Sums = ReturnType<typeof sumsOf>;

export function meteredSums(
  book: FileBook,
  community: Community,
  accounts: unknown,
): Sums & { readonly pairs: number } {
  const { given, params } = book;
  // Wheeling is left out, as with the other rows.
  const free = new Fields({ ...given.values, wheelingOn: false }, given.path);
  const { price, isNetted } = sharePricesOf(free, params);
  const homes =
    accounts === undefined
      ? community.members.map((member, place) => homeOf(member, { place, community }))
      : readHomes(new Fields({ accounts }, '').list('accounts'), params);
  const sorted = sortedById(homes);
  const { traded, pairs } = share(sorted, { price, wheeling: 0n as Price, isNetted });
  const members = sorted.map((home) => memberOf(home, community, isNetted));
  const tariffs = { ...community.tariffs, sharePrice: price };
  return {
    ...sumsOf({ ...community, members, tariffs }, sharesOf(traded)),
    pairs: pairs.length,
  };
}

/**
 * Orders of homes that have meters alone: what is left after their own use, at the limits they set,
 * as far as the prices of the grid allow.
 */
export function ordersOf(document: Fields): readonly object[] {
  const params = marketParams(paramFields(document));
  const { feedIn, retail, scale } = params;
  const homes = [...readHomes(document.list('accounts'), params)];
  return homes
    .sort((a, b) => a.place - b.place)
    .flatMap(({ id, importWh, exportWh, green, terms = defaultTerms(params) }) => {
      const netWh = exportWh - importWh;
      const limit = netWh > 0n ? terms.sellFrom : terms.buyUpTo;
      if (netWh === 0n || limit === undefined) return [];
      const price = priceText(largest(feedIn, least(limit, retail)), scale);
      const [side, energyWh] = netWh > 0n ? ['sell', netWh] : ['buy', -netWh];
      return [{ id, account: id, side, energy: energyText(energyWh), price, green }];
    });
}

function homeOf(
  { account, importWh, exportWh }: FileMember,
  { place, community }: { readonly place: number; readonly community: Community },
): FileHome {
  return {
    ...{ id: account, place, importWh, exportWh, green: false },
    terms: defaultTerms(community.params),
    available: MAX_AMOUNT as Money,
  };
}

/** The energy that it offers and needs, with the orders that say what energy is worth to it. */
function memberOf(home: FileHome, { members }: Community, isNetted: boolean): FileMember {
  const { importWh, exportWh } = applyNetting(home, isNetted);
  return {
    account: home.id,
    orders: members.find(({ account }) => account === home.id)?.orders ?? [],
    importWh: importWh as WattHour,
    exportWh: exportWh as WattHour,
  };
}
