// The Ties view: each tie's standing and flow, and squaring it.
import { z } from 'zod';
import { backUpCommunity } from '../../backups/backUp.js';
import { bookTiePayment, saveCentre, squareTie } from '../../bank/squaring.js';
import { MAX_PAYMENT_NUMBER } from '../../bank/tiePayment.js';
import { defineAction, defineQuery } from '../route.js';
import { CHAIN_MONEY } from './fields.js';
import { listTieOverviews, readTieFlow } from '../tieOverview.js';

const ofTie = z.strictObject({
  account: z
    .string()
    .regex(/^\w{1,100}$/)
    .describe("The tie's `account` in `ties_list`."),
});

export const tiesRoutes = {
  ties_list: defineQuery({
    summary: 'Lists the ties to other communities, with their balances.',
    scope: 'bank',
    units: { balance: CHAIN_MONEY, limit: CHAIN_MONEY, lockedMoney: CHAIN_MONEY },
    params: z.strictObject({}),
    run: listTieOverviews,
  }),
  ties_flow: defineQuery({
    summary: 'Lists the energy that was traded over a tie, by period.',
    scope: 'bank',
    params: ofTie.extend({ fromMs: z.int().min(0), toMs: z.int().min(0) }),
    run: readTieFlow,
  }),
  ties_saveCentre: defineAction({
    summary: "Sets the name and the IBAN of a tie's other centre.",
    scope: 'bank',
    params: ofTie.extend({
      name: z.string().trim().min(1).max(70),
      iban: z.string().trim().max(50),
    }),
    describe: ({ account }) => account,
    needsPassword: true,
    run: saveCentre,
  }),
  ties_square: defineAction({
    summary: 'Settles what this community owes on a tie, which becomes an open item.',
    scope: 'bank',
    params: ofTie,
    describe: ({ account }) => account,
    needsPassword: true,
    isLong: true,
    run: (office, { account }) => squareTie(office, account, () => backUpCommunity(office)),
  }),
  ties_bookPayment: defineAction({
    summary: "Books the payment of a tie's other centre without a statement.",
    scope: 'bank',
    params: ofTie.extend({
      cents: z.bigint().min(1n).max(99_999_999_999n).describe('In cents.'),
      day: z.iso.date(),
      number: z
        .int()
        .min(1)
        .max(MAX_PAYMENT_NUMBER)
        .optional()
        .describe('Tells several payments of one day apart. Default: 1.'),
    }),
    describe: ({ account, cents, day }) => `${account}, ${cents} cents, ${day}`,
    needsPassword: true,
    isLong: true,
    run: bookTiePayment,
  }),
};
