// Amounts and trades as the story of a paper names them.
import { magnitude } from '../../../../core/src/amount.js';
import type { Writing } from '../../../../client/src/agent/sentences.js';
import { createMoneyFormat, kWhMinimal, moneyWords } from '../show.js';
import type { Fields } from './receipts.js';

export interface Words {
  /** Without its sign. */
  readonly energy: (wh: bigint) => string;
  readonly money: (amount: bigint) => string;
  /** Without its unit, which `trades` or the sentence names once. */
  readonly price: (price: bigint) => string;
  /** Takes the sellers' events. */
  readonly trades: (sales: readonly Fields[]) => string;
}

export function createWords(writing: Writing): Words {
  const { price } = moneyWords(writing.priceDecimals);
  const energy = (wh: bigint): string => `${kWhMinimal(magnitude(wh))} kWh`;
  const describeTrade = (sale: Fields): string =>
    `${sale.home} to ${sale.getText('counterparty')} ${energy(sale.getAmount('energyWh'))} at ` +
    price(sale.getAmount('price'));
  return {
    energy,
    money: createMoneyFormat(writing).amount,
    price,
    trades: (sales) => `${sales.map(describeTrade).join(', ')} ${writing.currency}/kWh`,
  };
}
