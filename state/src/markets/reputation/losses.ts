// Line losses in a contract (market-reputation 1.18). A contract's field `congestion` holds all
// that depends on its path, the loss fee included, so locks, corrections, refunds and parked
// periods treat both fees alike. The table LOSSES says which part is for losses.
import type { Price } from '../../../../core/src/amount.js';
import type { World } from '../../world.js';
import { type Contract, type ContractKey, LOSSES } from './tables.js';

/** A contract's fees for its path, per kWh. */
export function splitPathFee(
  world: World,
  { key, contract }: { readonly key: ContractKey; readonly contract: Contract },
): { readonly congestion: Price; readonly lossFee: Price } {
  const lossFee = world.get(LOSSES, key)?.fee ?? (0n as Price);
  return { congestion: (contract.congestion - lossFee) as Price, lossFee };
}
