// With residual sharing, energy without a contract does not go straight to the grid. These
// sentences replace those that say so.
import { wordsOf } from './language.js';

export const poolWords = wordsOf({
  en: {
    rest: 'Neighbours share what they can without a contract, and the grid covers the rest.',
    unmatched: 'No neighbour matched your order.',
    place: 'Shared or grid',
  },
  zh: {
    rest: '没有合同的电量尽可能与邻居共享，其余与电网结算。',
    unmatched: '您的订单没有成交。',
    place: '共享或电网',
  },
  de: {
    rest: 'Ohne Vertrag teilen die Nachbarn, was sie können; den Rest übernimmt das Netz.',
    unmatched: 'Ihr Auftrag fand keinen Nachbarn.',
    place: 'Geteilt oder Netz',
  },
});

export const describeUnmatched = (): string => `${poolWords().unmatched} ${poolWords().rest}`;
