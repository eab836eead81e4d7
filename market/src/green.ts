// How every clearing serves buyers who prefer or require green energy (energy-sources 3). Without
// such a buyer each function here leaves the clearing as it is.
import { least, sumOf, type WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { largestRemainder } from './shares.js';

/** `sells`: a seller of green energy. The other two are buyers. Everybody else has no role. */
export const GREEN_ROLES = ['sells', 'prefers', 'requires'] as const;
export type GreenRole = (typeof GREEN_ROLES)[number];

/** By green preference. */
export const BUYER_ROLES = { any: undefined, prefer: 'prefers', only: 'requires' } as const;

export interface WithGreenRole {
  readonly greenRole?: GreenRole | undefined;
}

export const wantsGreen = (role: GreenRole | undefined): boolean =>
  role === 'prefers' || role === 'requires';

/** The pass in which a seller and a buyer first meet, 0 or 1; undefined: they never trade. */
export function findPass(
  seller: GreenRole | undefined,
  buyer: GreenRole | undefined,
): number | undefined {
  if (seller === 'sells' && wantsGreen(buyer)) return 0;
  return buyer === 'requires' ? undefined : 1;
}

/**
 * Yields the orders of each pass: green sellers with the buyers who want them, then all that still
 * have energy except the buyers who require green. Clear a pass before asking for the next.
 */
export function* listPasses(
  members: readonly number[],
  orders: readonly WithGreenRole[],
  remaining: BigUint64Array,
): Generator<readonly number[]> {
  if (!members.some((i) => wantsGreen(orders[i]?.greenRole))) return yield members;
  yield members.filter((i) => remaining[i] !== 0n && orders[i]?.greenRole !== undefined);
  yield members.filter((i) => remaining[i] !== 0n && orders[i]?.greenRole !== 'requires');
}

/** One side of a market that shares pro rata. All three lists are by participant. */
export interface SharingSide {
  /** What each offers or needs. */
  readonly mostWh: readonly bigint[];
  /** What each gets without regard to green energy. */
  readonly sharesWh: readonly bigint[];
  readonly roles: readonly (GreenRole | undefined)[];
}

export interface GreenShares {
  readonly sold: readonly bigint[];
  readonly bought: readonly bigint[];
}

const keepRole = (energies: readonly bigint[], { roles }: SharingSide, role: GreenRole) =>
  energies.map((wh, i) => (roles[i] === role ? wh : 0n));

/** Shares `roleWh` among those with the role, and `restWh` among the others. */
function shareByRole(
  side: SharingSide,
  role: GreenRole,
  { roleWh, restWh }: { readonly roleWh: bigint; readonly restWh: bigint },
): readonly bigint[] {
  const others = side.mostWh.map((wh, i) => (side.roles[i] === role ? 0n : wh));
  const rest = largestRemainder(restWh, others);
  return largestRemainder(roleWh, keepRole(side.mostWh, side, role)).map(
    (wh, i) => wh + present(rest[i], 'a share per participant'),
  );
}

/**
 * Changes pro rata shares so that green sellers can supply all who require green. Such a buyer
 * never gets more than its pro rata share, so requiring green is no way to the front of the queue.
 */
export function restrictShares(sellers: SharingSide, buyers: SharingSide): GreenShares {
  const requiredWh = sumOf(keepRole(buyers.sharesWh, buyers, 'requires'));
  const greenSoldWh = sumOf(keepRole(sellers.sharesWh, sellers, 'sells'));
  if (requiredWh <= greenSoldWh) return { sold: sellers.sharesWh, bought: buyers.sharesWh };
  const greenWh = least(requiredWh, sumOf(keepRole(sellers.mostWh, sellers, 'sells')));
  const otherOffersWh = sumOf(sellers.mostWh) - sumOf(keepRole(sellers.mostWh, sellers, 'sells'));
  const otherNeedsWh = sumOf(buyers.mostWh) - sumOf(keepRole(buyers.mostWh, buyers, 'requires'));
  const restWh = least(sumOf(buyers.sharesWh) - greenWh, least(otherOffersWh, otherNeedsWh));
  const parts = { roleWh: greenWh, restWh };
  return {
    sold: shareByRole(sellers, 'sells', parts),
    bought: shareByRole(buyers, 'requires', parts),
  };
}

export interface SharedPair {
  readonly seller: number;
  readonly buyer: number;
  readonly energyWh: WattHour;
}

const QUEUE_PLACES = { sells: 0, requires: 0, prefers: 1, none: 2 } as const;

const createQueue = (energies: readonly bigint[], roles: SharingSide['roles']) =>
  energies
    .map((wh, index) => ({ index, wh, place: QUEUE_PLACES[roles[index] ?? 'none'] }))
    .filter(({ wh }) => wh !== 0n)
    .sort((a, b) => a.place - b.place || a.index - b.index);

/** Pairs green sellers first, with those who require and then those who prefer them; then by id. */
export function pairShares(
  { sold, bought }: GreenShares,
  roles: { readonly sellers: SharingSide['roles']; readonly buyers: SharingSide['roles'] },
): readonly SharedPair[] {
  const buyers = createQueue(bought, roles.buyers);
  const pairs: SharedPair[] = [];
  let next = 0;
  for (const seller of createQueue(sold, roles.sellers))
    while (seller.wh > 0n) {
      const buyer = present(buyers[next], 'as much is bought as is sold');
      const energyWh = least(seller.wh, buyer.wh) as WattHour;
      pairs.push({ seller: seller.index, buyer: buyer.index, energyWh });
      seller.wh -= energyWh;
      buyer.wh -= energyWh;
      if (buyer.wh === 0n) next++;
    }
  return pairs;
}
