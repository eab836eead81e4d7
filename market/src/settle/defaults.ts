// Which side of which contract is in default (market-bilateral 5, G1): a shortfall above the
// tolerance, each side on its own register. Version 1 of the rules measures a contract at a time,
// so a home whose contracts are all small could deliver nothing and lose nothing; since version 2
// all contracts of a home's side are measured together. How much it costs is not decided here.
import { PPM } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { Allocation, EnergyContract } from './allocate.js';
import type { Tolerance } from './rules.js';

export interface Defaults {
  readonly seller: boolean;
  readonly buyer: boolean;
}
const NONE: Defaults = { seller: false, buyer: false };

/** Sums over what is measured together: one contract, or all of a home's side. */
interface Sums {
  /** Its place. */
  readonly home: number;
  contractWh: bigint;
  shortWh: bigint;
}

function hasFailed({ home, shortWh, contractWh }: Sums, tolerance: Tolerance): boolean {
  const { tolAbsWh, tolRelPpm, tolerancePer, resolutionsWh } = tolerance;
  if (shortWh <= (resolutionsWh?.[home] ?? 0n)) return false;
  // A home that did nothing of what it had agreed has defaulted, if its meter can show that.
  if (tolerancePer === 'home' && shortWh > 0n && shortWh === contractWh) return true;
  return shortWh > tolAbsWh && shortWh * PPM > contractWh * tolRelPpm;
}

/** For each contract, in the order of the list; a replacement is never in default (L5). */
export function defaultsOf(
  contracts: readonly EnergyContract[],
  allocations: readonly Allocation[],
  tolerance: Tolerance,
): readonly Defaults[] {
  /** Who sums up with whom, by home or by place in the list. */
  const groupOf = (home: number, place: number): number =>
    tolerance.tolerancePer === 'home' ? home : place;
  const [sold, bought] = [new Map<number, Sums>(), new Map<number, Sums>()];
  contracts.forEach(({ seller, buyer, energyWh, kind }, i) => {
    if (kind === 'replacement') return;
    const { shortSellerWh, shortBuyerWh } = present(allocations[i], 'an allocation each');
    add(sold, groupOf(seller, i), { home: seller, contractWh: energyWh, shortWh: shortSellerWh });
    add(bought, groupOf(buyer, i), { home: buyer, contractWh: energyWh, shortWh: shortBuyerWh });
  });
  const failed = (sums: ReadonlyMap<number, Sums>, group: number): boolean =>
    hasFailed(present(sums.get(group), 'each contract is in a group'), tolerance);
  return contracts.map(({ seller, buyer, kind }, i) => {
    if (kind === 'replacement') return NONE;
    const { shortSellerWh, shortBuyerWh } = present(allocations[i], 'an allocation each');
    return {
      seller: shortSellerWh > 0n && failed(sold, groupOf(seller, i)),
      buyer: shortBuyerWh > 0n && failed(bought, groupOf(buyer, i)),
    };
  });
}

function add(sums: Map<number, Sums>, group: number, of: Sums): void {
  const known = sums.get(group);
  if (known === undefined) sums.set(group, of);
  else {
    known.contractWh += of.contractWh;
    known.shortWh += of.shortWh;
  }
}
