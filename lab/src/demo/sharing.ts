// What the homes of a run would have paid without a market, as a community that shares by
// coefficients: on the same metered profiles, static ones (equal: every home of the demo has the
// same connection) and dynamic ones, a share at the price of feed-in. Pure.
import {
  MAX_AMOUNT,
  type Money,
  type Price,
  sumOf,
  type WattHour,
} from '../../../core/src/amount.js';
import {
  billOf,
  coefficientsBy,
  type Member,
  type MemberShare,
  shareDynamic,
  shareStatic,
} from '../../../market/src/baseline/sharing.js';
import { defaultTerms, share, sharesOf } from '../../../market/src/metered/share.js';
import type { Profiles } from './profiles.js';

export interface Tariffs {
  readonly retail: bigint;
  readonly feedIn: bigint;
}

/** A number for each of the two rules. */
export interface ByCoefficients {
  readonly static: bigint;
  readonly dynamic: bigint;
}

export interface SharedDay {
  /** Bill of each home, base units of money, below 0 what it gets. */
  readonly bills: readonly ByCoefficients[];
  /** Energy of neighbours that homes used, Wh. */
  readonly usedWh: ByCoefficients;
}

export function shareDay(profiles: Profiles, tariffs: Tariffs): SharedDay {
  const equal = coefficientsBy(profiles.homes.map(() => 1n));
  const fixed = shareAll(profiles, tariffs, (members) => shareStatic(members, equal));
  const dynamic = shareAll(profiles, tariffs, shareDynamic);
  return {
    bills: fixed.bills.map((bill, i) => ({ static: bill, dynamic: dynamic.bills[i] ?? 0n })),
    usedWh: { static: fixed.usedWh, dynamic: dynamic.usedWh },
  };
}

/** The same in a new metered market: no netting, and default limits (market-metered 1, 4). */
export function shareMetered(
  profiles: Profiles,
  tariffs: Tariffs & { readonly price: bigint },
): { readonly bills: readonly bigint[]; readonly usedWh: bigint } {
  const { feedIn, retail, price } = tariffs;
  const terms = defaultTerms({ feedIn: feedIn as Price, retail: retail as Price });
  const prices = { price: price as Price, wheeling: 0n as Price, isNetted: false };
  return shareAll(profiles, tariffs, (members) => {
    const homes = members.map(({ importWh, exportWh }) => ({
      ...{ importWh, exportWh, terms, green: false, available: MAX_AMOUNT as Money },
    }));
    return sharesOf(share(homes, prices).traded);
  });
}

function shareAll(
  { homes, periods }: Profiles,
  { retail, feedIn, price = feedIn }: Tariffs & { readonly price?: bigint },
  share: (members: readonly Member[]) => readonly MemberShare[],
) {
  const tariffs = { retail: retail as Price, feedIn: feedIn as Price, sharePrice: price as Price };
  const bills = homes.map(() => 0n);
  let usedWh = 0n;
  for (let period = 0; period < periods; period++) {
    const members = homes.map(({ importWh, exportWh }) => ({
      importWh: (importWh[period] ?? 0n) as WattHour,
      exportWh: (exportWh[period] ?? 0n) as WattHour,
    }));
    const shares = share(members);
    usedWh += sumOf(shares.map((one) => one.usedWh));
    for (const [i, member] of members.entries())
      bills[i] = (bills[i] ?? 0n) + billOf(member, shares[i] as MemberShare, tariffs);
  }
  return { bills, usedWh };
}
