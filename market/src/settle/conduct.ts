// What one account did of its contracts in a period (market-bilateral 2, 5, 7): each side is judged
// on its own register, so its conduct can be told without the others. Used where a default counts
// in the credit and nothing else hangs on it (settlement 4.3).
import { sumOf } from '../../../core/src/amount.js';
import { allocate, type EnergyContract } from './allocate.js';
import type { Conduct } from './credit.js';
import { defaultsOf } from './defaults.js';
import type { Tolerance } from './rules.js';

/** Contracts of an account on its side, in the order in which they are served. */
export interface OwnContracts {
  /** The register of that side, Wh. */
  readonly meteredWh: bigint;
  readonly energiesWh: readonly bigint[];
}

export interface OwnConduct extends Conduct {
  readonly shortfallWh: bigint;
}

/** Served first in, first out, against somebody who does all that was agreed. */
export function conductOf(
  { meteredWh, energiesWh }: OwnContracts,
  tolerance: Tolerance,
): OwnConduct {
  const contractWh = sumOf(energiesWh);
  const contracts = energiesWh.map(
    (energyWh): EnergyContract => ({ seller: 0, buyer: 1, energyWh, kind: 'trade' }),
  );
  const allocations = allocate({
    registers: [
      { exportWh: meteredWh, importWh: 0n },
      { exportWh: 0n, importWh: contractWh },
    ],
    contracts,
    allocation: 'fifo',
  });
  return {
    hasContract: energiesWh.length > 0,
    hasDefaulted: defaultsOf(contracts, allocations, tolerance).some(({ seller }) => seller),
    contractWh,
    shortfallWh: allocations.reduce((sum, { shortSellerWh }) => sum + shortSellerWh, 0n),
  };
}
