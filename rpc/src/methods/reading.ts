// meter_readings: the registers that a meter signed, and how settlement took its periods. All of it
// from single leaves: who has proofs of them can tell it alone.
import { z } from 'zod';
import { accountText, integer, list, marketId, stated } from './forms.js';
import { refused } from './hide.js';
import { readingsOf } from './leaves/reading.js';
import { readingQuestion, readPeriod, registers } from './leaves/schemas.js';
import { method } from './method.js';
import { leavesAt } from './read.js';

const corrected = z.object({
  market: marketId,
  period: integer('delivery period'),
  version: integer('version of the settlement that was replaced'),
  importWh: integer('value before the correction'),
  exportWh: integer('value before the correction'),
});

export const readingMethods = {
  meter_readings: method({
    scope: 'read',
    household: true,
    summary:
      "Lists a meter's readings; requires the operator's or the household's own token. Each " +
      "period appears in the market that billed it, with that market's period length.",
    params: readingQuestion,
    result: stated({
      meter: accountText("the meter's account"),
      participant: accountText('the household that the meter belongs to'),
      readings: list(registers),
      periods: list(readPeriod).describe(
        'the energy that settlement used for each period of the range',
      ),
      corrections: list(corrected).describe('values that corrections replaced'),
    }),
    run(view, query) {
      const leaves = leavesAt(view);
      return { ...readingsOf(leaves, query), at: leaves.at };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.participant)) return answer;
      throw refused('the readings of this meter');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};
