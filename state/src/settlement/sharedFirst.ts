// In a correction, shared energy stands (settlement 12.6). A contract therefore cannot take energy
// that one of its parties has already sold or bought by residual sharing.
import { largest, least, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import type { Allocation } from '../../../market/src/settle/allocate.js';
import type { Settlement } from '../schema.js';
import type { Judged } from './judge.js';

export interface Reallocation {
  readonly contracts: readonly Judged[];
  /** By the corrected registers. */
  readonly allocations: readonly Allocation[];
  /** The period's settlement records, by the text of their accounts. */
  readonly lines: ReadonlyMap<string, Settlement>;
}

/** Every delivery may fall. In the order of service, it may rise by what both meters have left. */
export function limitToUnshared(
  { contracts, allocations, lines }: Reallocation,
  readDeliveredWh: (contract: Judged) => bigint,
): readonly Allocation[] {
  const free = new Map(
    [...lines].map(([name, { importWh, exportWh, shared }]) => [
      name,
      { inWh: importWh - (shared?.boughtWh ?? 0n), outWh: exportWh - (shared?.soldWh ?? 0n) },
    ]),
  );
  const served = contracts.map((contract, i) => {
    const allocation = present(allocations[i], 'an allocation each');
    const seller = present(free.get(keyText(contract.seller)), 'a settled home');
    const buyer = present(free.get(keyText(contract.buyer)), 'a settled home');
    const keptWh = least<bigint>(allocation.deliveredWh, readDeliveredWh(contract));
    seller.outWh -= keptWh;
    buyer.inWh -= keptWh;
    return { allocation, seller, buyer, keptWh, isRefunded: contract.isRefunded === true };
  });
  return served.map(({ allocation, seller, buyer, keptWh, isRefunded }) => {
    const roomWh = isRefunded ? 0n : largest(least(seller.outWh, buyer.inWh), 0n);
    const moreWh = least(allocation.deliveredWh - keptWh, roomWh);
    seller.outWh -= moreWh;
    buyer.inWh -= moreWh;
    return { ...allocation, deliveredWh: (keptWh + moreWh) as WattHour };
  });
}
