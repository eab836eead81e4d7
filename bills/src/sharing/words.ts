// The sentences of a bill in the newest template.
import { sharingBillMessages } from '../../../messages/generated/all/sharingBill.js';
import { keepPlaceholders } from '../sentences.js';

export const BILL_WORDS = keepPlaceholders(
  (language) => {
    const { notices: _, keyName: __, ...words } = sharingBillMessages[language];
    return words;
  },
  [
    'amount',
    'bought',
    'chain',
    'command',
    'community',
    'from',
    'group',
    'market',
    'net',
    'rate',
    'run',
    'sold',
    'zone',
  ],
);
