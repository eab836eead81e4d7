// Which pairs of residual sharing move no guarantees of origin and earn no grants
// (settlement 12.5).
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketStep } from '../boundary/step.js';
import { SETTLEMENTS, type Settlement } from '../schema.js';
import { TIE_POSITIONS } from '../ties/tables.js';
import { orderKey } from './homes.js';

/**
 * Whether a party of a pair may only be passing energy on: it has shared more than its meter
 * counted, or trades the other way over a tie. `findRecord` serves records that are not stored yet.
 */
export function isPassedOn(
  step: MarketStep,
  pair: { readonly seller: AccountId; readonly buyer: AccountId },
  findRecord = (account: AccountId): Settlement | undefined =>
    step.world.get(SETTLEMENTS, orderKey(step, account)),
): boolean {
  if (!step.market.params.residualSharing) return false;
  const [seller, buyer] = [findRecord(pair.seller), findRecord(pair.buyer)];
  const findTieSide = (account: AccountId): string | undefined =>
    step.world.get(TIE_POSITIONS, orderKey(step, account))?.side;
  return (
    findTieSide(pair.seller) === 'buy' ||
    findTieSide(pair.buyer) === 'sell' ||
    (seller?.shared !== undefined && seller.shared.soldWh > seller.exportWh) ||
    (buyer?.shared !== undefined && buyer.shared.boughtWh > buyer.importWh)
  );
}
