// Money that a sealed bid needs when it is opened (settlement 2.2): whoever gives it away before
// loses the bond. Asked before points leave the account, with the openings beside the key.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { refuseTerms } from '../../../state/src/tx/bids.js';
import { type Bidding, bidderOf } from './bidCheck.js';
import { bidFileOf, openingOf, type StoredBid } from './bidFile.js';
import { configOf } from '../../../client/src/marketConfig.js';
import { periodNow, marketOf } from '../../../operator/src/participant/marketNow.js';
import { isSealed, periodOf } from './sealedOrder.js';
import { accountAt, type Actor, type SubmitOptions } from '../../../operator/src/signing/submit.js';
import { homeOf, formatMoney } from '../../../operator/src/connection/client.js';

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
  options: SubmitOptions,
): Promise<void> {
  const { key = '' } = options;
  if (key === '' && homeOf(options) !== undefined)
    return checkHomeSpending(actor, amount, 'the transaction was not sent');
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

const WH_MS = 3_600_000n;

/** A sealed bid needs money when it is opened; without it the home would lose its bond. */
export async function checkHomeSpending(
  actor: Actor,
  amount: bigint,
  refusal: string,
): Promise<void> {
  const own = await accountAt(actor.client, actor.account);
  const id = own?.market ?? '';
  const free = BigInt(own?.available ?? '0');
  const print = (money: bigint): string => formatMoney(money, actor.scale);
  if (free < amount)
    throw new ProtocolError(
      'INSUFFICIENT_FUNDS',
      `${refusal}: the account has only ${print(free)} available`,
    );
  if (id === '') return;
  const view = await periodOf(actor, { market: id, period: await periodNow(actor, id) });
  const isOpen =
    view.order?.state === 'sealed' || view.reputation?.seals.some(({ revealed }) => !revealed);
  if (!isSealed(view) || isOpen !== true) return;
  const { periodMs, params } = marketOf(actor, id);
  const wh = (BigInt(own?.connection?.pMaxImportW ?? '0') * BigInt(periodMs)) / WH_MS;
  const needed = wh * BigInt(String(params.retail ?? '0'));
  if (free - amount >= needed) return;
  throw new ProtocolError(
    'INSUFFICIENT_FUNDS',
    `${refusal}: up to ${print(needed)} must stay in the account for a ` +
      'sealed bid in progress; request less, or pause trading (busbar home pause) and try again ' +
      'after this period',
  );
}
