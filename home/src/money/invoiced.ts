// Members of a `sharing` community pay invoices afterwards, so their accounts need no money.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

interface Market {
  readonly mechanism: string;
}

export const isInvoiced = (market: Market | null | undefined): boolean =>
  hasTrait(market?.mechanism, 'publishesBooks');

/** The market of every member, with or without a meter, if the chain has no prepaid one. */
export const findInvoicedMarket = <M extends Market>(markets: readonly M[]): M | undefined =>
  markets.every(isInvoiced) ? markets.at(-1) : undefined;

/** Throws USAGE where the operator would not credit a top-up. */
export function requirePrepaid(markets: readonly Market[]): void {
  if (findInvoicedMarket(markets) === undefined) return;
  throw new ProtocolError(
    'USAGE',
    'your account needs no money in a sharing community: pay only the invoices of your ' +
      'operator, with the reference that each shows',
  );
}
