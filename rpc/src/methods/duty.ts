// account_duty and market_verification: households as verifiers of deliveries (verification 4, 7).
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { judgeDelivery } from '../../../core/src/verification.js';
import { TALLIES } from '../../../state/src/confirmation/tables.js';
import { periodGroup } from '../../../state/src/schema.js';
import { VERIFIER_DUTIES } from '../../../state/src/verification/dutyTables.js';
import { countVerdicts } from '../../../state/src/verification/votes.js';
import { account, count, integer, list, marketId, stated } from './forms.js';
import { own, refused } from './hide.js';
import { readDuty } from './leaves/duty.js';
import { accountDuty } from './leaves/dutySchema.js';
import { method } from './method.js';
import { atTip, checkKept, knownMarket, leavesAt } from './read.js';

const votes = z.object({
  index: integer('index of the contract or pair in its period'),
  fulfilled: count('ballots that say it was fulfilled'),
  short: count('ballots that say it was not'),
});

export const dutyMethods = {
  account_duty: method({
    scope: 'read',
    household: true,
    summary: "Returns a household's record as a verifier of deliveries, and its newest duty.",
    params: z.strictObject({ account: account('the household') }),
    result: stated(accountDuty.shape),
    run(view, query) {
      const leaves = leavesAt(view);
      return { ...readDuty(leaves, query.account), at: leaves.at };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.account)) return answer;
      throw refused('the duty of this household');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
  market_verification: method({
    scope: 'read',
    household: true,
    summary: 'Counts the households that were drawn to verify a period, and their ballots.',
    params: z.strictObject({ market: marketId, period: integer('delivery period') }),
    result: stated({
      homesDrawn: count('households that got deliveries or the tally to check'),
      ballots: count('ballots received, one for each household and delivery'),
      wrong: count('ballots that were judged wrong'),
      missed: count('households that sent no ballots before the deadline'),
      verified: own(list(votes).describe('the contracts or pairs that were verified')),
    }),
    run(view, query) {
      const key = {
        market: knownMarket(view, query.market).id,
        period: query.period as PeriodIndex,
      };
      const world = view.world();
      const duties = world.entries(VERIFIER_DUTIES, periodGroup(key)).map(({ value }) => value);
      if (duties.length === 0) checkKept(view, key);
      const doubtful = duties.flatMap(({ outcome, checks }) => (outcome === 'wrong' ? checks : []));
      return {
        homesDrawn: duties.length || (world.get(TALLIES, key)?.verifiers.length ?? 0),
        ballots: duties.reduce((sum, { seals }) => sum + seals.length, 0),
        wrong: doubtful.filter((check) => check.vote !== judgeDelivery(check)).length,
        missed: duties.filter(({ outcome }) => outcome === 'missed').length,
        verified: [...countVerdicts(world, key)]
          .map(([index, counted]) => ({ index, ...counted }))
          .sort((a, b) => Number(a.index - b.index)),
        at: atTip(view),
      };
    },
    forHomes: ({ verified: _, ...counts }) => counts,
    hidden: 'Without `operate`, `verified` is left out.',
  }),
};
