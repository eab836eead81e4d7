// Money that a sealed bid needs when it is opened (settlement 2.2): whoever gives it away before
// loses the bond. Asked before points leave the account, with the openings beside the key.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { refuseTerms } from '../../../state/src/tx/bids.js';
import { type Bidding, bidderOf } from './bidCheck.js';
import { bidFileOf, openingOf, type StoredBid } from './bidFile.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { periodNow } from '../../../operator/src/participant/marketNow.js';
import { isSealed, periodOf } from './sealedOrder.js';
import { accountAt, type Actor, type SubmitOptions } from '../../../operator/src/signing/submit.js';

/** Those of the period that are sealed and still to be opened. */
function unopened({ order, reputation }: Bidding['view'], file: string): readonly StoredBid[] {
  const one = order?.state === 'sealed' && order.hash !== undefined ? [order.hash] : [];
  const hashes = reputation?.seals.filter(({ revealed }) => !revealed).map(({ hash }) => hash);
  return (hashes ?? one).flatMap((hash) => openingOf(file, hash) ?? []);
}

/** Throws INSUFFICIENT_FUNDS where a bid could be opened now, and not without that money. */
export async function checkSpending(
  actor: Actor,
  amount: bigint,
  { key = '' }: SubmitOptions,
): Promise<void> {
  const id = (await accountAt(actor.client, actor.account))?.market;
  if (id === undefined || id === null || id === '') return;
  const period = await periodNow(actor, id);
  const view = await periodOf(actor, { market: id, period });
  const market = configOf(view.parameters);
  const bids = isSealed(view) ? unopened(view, bidFileOf(key)) : [];
  const bidder = bids.length > 0 && (await bidderOf(actor, market, { view, isSealed: true }));
  if (!bidder) return;
  for (const { side, energyWh, price } of bids) {
    const terms = { side, energyWh: BigInt(energyWh) as WattHour, price: BigInt(price) as Price };
    const left = { ...bidder, free: bidder.free - amount };
    const isLost = refuseTerms(market, terms, left) === 'INSUFFICIENT_FUNDS';
    if (!isLost || refuseTerms(market, terms, bidder) !== undefined) continue;
    throw new ProtocolError(
      'INSUFFICIENT_FUNDS',
      'the transaction was not sent: this money is needed to reveal your sealed bid for period ' +
        `${period} of market ${id}, which would otherwise lose its bond; send less, or cancel ` +
        'the bid',
    );
  }
}
