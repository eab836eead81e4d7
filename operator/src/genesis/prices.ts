// How fine the prices of a new chain have to be: 8.03 ct is 0.0803, a decimal more than usual.
import { ProtocolError } from '../../../core/src/errors.js';

const USUAL_DECIMALS = 3;
/** Of any chain. */
const MOST_DECIMALS = 6;

/**
 * priceDecimals for a genesis with these prices, by their options. Throws AMOUNT_GRAMMAR for a
 * price below zero; what else is no price is refused by the reader of the genesis.
 */
export function priceDecimalsFor(prices: Readonly<Record<string, string | undefined>>): number {
  let decimals = USUAL_DECIMALS;
  for (const [option, text = ''] of Object.entries(prices)) {
    if (/^-[0-9.]*[1-9]/.test(text)) {
      const why = 'negative prices are not supported: use 0, or settle them outside the chain';
      throw new ProtocolError('AMOUNT_GRAMMAR', `${option} ${text}: ${why}`, { value: text });
    }
    if (/^[0-9]+,[0-9]+$/.test(text)) {
      const why = `use a decimal point: ${text.replace(',', '.')}`;
      throw new ProtocolError('AMOUNT_GRAMMAR', `${option} ${text}: ${why}`, { value: text });
    }
    decimals = Math.max(decimals, (/^[0-9]+\.([0-9]+)$/.exec(text)?.[1] ?? '').length);
  }
  return Math.min(decimals, MOST_DECIMALS);
}
