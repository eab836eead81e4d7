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
  id: hash('contract id'),
  market: marketId,
  period: integer('delivery period'),
  by: accountText('the party that disputes the contract'),
  time: integer('time of the dispute, chain ms'),
});

export const disputeMethods = {
  contract_disputes: method({
    scope: 'read',
    household: true,
    summary: 'Lists settled contracts with an unresolved dispute.',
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
    hidden: "A household's token gets only its own disputes.",
  }),
};
