// Whether a bid or an order can stand, asked before it is signed. One that is sealed and cannot be
// opened would only have its bond to lose. The rule is the chain's (state/src/tx/terms.ts); it gets
// what the node shows of the account and the period.
import type { Price, WattHour } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { CODES, type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { tradesAtOnce } from '../../../state/src/markets/openBook/schedule.js';
import { refuseTerms } from '../../../state/src/tx/bids.js';
import { type Connection, limitOf } from '../../../state/src/tx/locks.js';
import type { Bidder, EarlierQuote, Terms } from '../../../state/src/tx/terms.js';
import type { StoredBid } from './bidFile.js';
import { ENERGY_DECIMALS, formatMoney } from '../../../operator/src/connection/client.js';
import { configOf } from '../../../client/src/marketConfig.js';
import type { PeriodView } from '../../../operator/src/signing/phaseText.js';
import { accountAt, type Actor } from '../../../operator/src/signing/submit.js';
import { formatCount } from '../../../core/src/plural.js';

export interface Bidding {
  /** The period with the order of this account. */
  readonly view: PeriodView;
  /** The newest bid of an earlier bidding round that is sealed and still to be opened. */
  readonly earlier?: StoredBid | undefined;
  readonly isSealed: boolean;
}

/** Throws the code of the chain, in words that say what would do. */
export async function checkBid(actor: Actor, terms: Terms, bidding: Bidding): Promise<void> {
  const market = configOf(bidding.view.parameters);
  const bidder = await bidderOf(actor, market, bidding);
  const code = bidder && refuseTerms(market, terms, bidder);
  if (bidder === undefined || code === undefined) return;
  const why = reasonOf(actor, { code, market, terms, bidder }) ?? CODES[code].meaning;
  const what = bidding.isSealed
    ? 'the order was not sent, because you could not reveal it later'
    : 'the order was not sent';
  throw new ProtocolError(code, `${what}: ${why}`);
}

/** A connection as the rules know it, of what a node says. */
export const limitsIn = (told: { readonly [N in keyof Connection]: string }): Connection => ({
  pMaxImportW: BigInt(told.pMaxImportW),
  pMaxExportW: BigInt(told.pMaxExportW),
});

/** undefined: not a home. */
export async function connectionOf({ client, account }: Actor): Promise<Connection | undefined> {
  const { connection } = (await accountAt(client, account)) ?? {};
  return connection ? limitsIn(connection) : undefined;
}

/** undefined: the account may not bid at all, and the chain says so. */
export async function bidderOf(
  { client, account }: Actor,
  market: MarketConfig,
  bidding: Bidding,
): Promise<Bidder | undefined> {
  const found = await accountAt(client, account);
  if (!found?.connection || !found.roles.includes('prosumer')) return undefined;
  const { order, reputation } = bidding.view;
  const { floor = null, wheeling = '0' } = reputation ?? {};
  // The one before gives its place and its money to the new one; not where orders trade at once.
  const isReplaced = !tradesAtOnce(market);
  const atStake = BigInt(order?.bond ?? 0) + BigInt(order?.lock ?? 0);
  return {
    connection: limitsIn(found.connection),
    free: BigInt(found.available) + (isReplaced ? atStake : 0n),
    wheeling: BigInt(wheeling) as Price,
    floor: floor === null ? undefined : BigInt(floor),
    earlier: reputation && earlierOf(bidding),
  };
}

function earlierOf({ view: { order }, earlier }: Bidding): EarlierQuote | undefined {
  const isOpen = order?.state === 'revealed';
  const last = earlier ?? (isOpen ? order : undefined);
  if (last?.side === undefined) return undefined;
  const { side, energyWh = '0', price = '0' } = last;
  // What the opened quote has left bounds the later ones, too.
  const restWh = isOpen && order.energyWh === '0' ? '0' : energyWh;
  return {
    side: side as Terms['side'],
    price: BigInt(price) as Price,
    restWh: BigInt(restWh) as WattHour,
  };
}

interface Refused {
  readonly code: ErrorCode;
  readonly market: MarketConfig;
  readonly terms: Terms;
  readonly bidder: Bidder;
}

/** With the figures that decide; undefined: the code says it all. */
function reasonOf({ scale }: Actor, { code, market, terms, bidder }: Refused): string | undefined {
  const { feedIn, retail, tick, bounds, minOrderWh } = market.params;
  const kWh = (wh: bigint): string => `${printMinimal(wh, ENERGY_DECIMALS)} kWh`;
  const price = (units: bigint): string => printMinimal(units, scale.price);
  switch (code) {
    case 'DUST':
      return `the minimum order is ${kWh(minOrderWh)}`;
    case 'QUANTITY_LIMIT': {
      const most = kWh(limitOf(bidder.connection, market, terms.side));
      const minutes = Number(market.periodMs) / MINUTE_MS;
      return (
        `your grid connection can carry at most ${most} in a period of ` +
        formatCount(minutes, 'minute')
      );
    }
    case 'PRICE_BOUNDS': {
      const range = bounds ? `from ${price(feedIn)} to ${price(retail)} ` : '';
      const { floor } = bidder;
      // The floor is a sum of two quotes.
      const above =
        floor && `, and bids must be above ${printMinimal(floor * 5n, scale.price + 1)}`;
      return `prices must be ${range}in steps of ${price(tick)}${above ?? ''}`;
    }
    case 'INSUFFICIENT_FUNDS': {
      const money = formatMoney(bidder.free, scale);
      return `it needs more money than the ${money} available in the account`;
    }
    default:
      return undefined;
  }
}
