// contract_disputes: settled contracts of which a party says that something else was delivered
// (market-bilateral V4d). Whoever judges them needs a list; the contract itself: contract_get.
import { z } from 'zod';
import { printAccount } from '../../../core/src/ids.js';
import { contractIdOf } from '../../../core/src/listing.js';
import { DISPUTES } from '../../../state/src/verification/tables.js';
import { accountText, cursor, hash, integer, list, marketId, paged } from './forms.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { atTip } from './read.js';

const dispute = z.object({
  id: hash('of the contract'),
  market: marketId,
  period: integer('delivery period'),
  by: accountText('the party that disputes it'),
  time: integer('when it said so, chain ms'),
});

export const disputeMethods = {
  contract_disputes: method({
    scope: 'read',
    household: true,
    summary: 'Settled contracts that a party disputes, until somebody has judged them.',
    params: z.strictObject({ cursor: cursor.optional() }),
    result: paged({ disputes: list(dispute) }),
    run(view, { cursor: from }) {
      const { chainId } = view.chain;
      const all = view.world().entries(DISPUTES);
      const { page, ...next } = pageFrom(all, from);
      const disputes = page.map(({ key, value: { by, atMs: time } }) => {
        const { market, period } = key;
        return { id: contractIdOf(chainId, key), market, period, by: printAccount(by), time };
      });
      return { disputes, ...next, at: atTip(view) };
    },
    forHomes: (answer, sight) => ({
      ...answer,
      disputes: answer.disputes.filter(({ by }) => sight.home(by)),
    }),
    hidden: 'The token of a home gets its own disputes.',
  }),
};
