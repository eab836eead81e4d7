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
  version: integer('of the line that was replaced'),
  importWh: integer('as it was'),
  exportWh: integer('as it was'),
});

export const readingMethods = {
  meter_readings: method({
    scope: 'read',
    household: true,
    summary: "Readings of a meter: for the operator, or with the household's own token.",
    params: readingQuestion,
    result: stated({
      meter: accountText('of the meter'),
      participant: accountText('whose it is'),
      readings: list(registers),
      periods: list(readPeriod).describe('how settlement took each period of the range'),
      corrections: list(corrected).describe('what corrections replaced'),
    }),
    run(view, query) {
      const leaves = leavesAt(view);
      return { ...readingsOf(leaves, query), at: leaves.at };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.participant)) return answer;
      throw refused('the readings of this meter');
    },
    hidden: 'Without `operate`: of own accounts only.',
  }),
};
