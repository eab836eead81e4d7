// meter_report and meter_findings: whether the meters of homes add up to that of their feeder. That
// meter is not on the chain, so whoever reads it tells a node its finding (`busbar meter feeder`),
// and the node keeps the word for the page of the operator: in memory, and for nothing else.
import { z } from 'zod';
import {
  MAX_FEEDER_FINDINGS,
  MAX_FEEDER_SUSPECTS,
  MAX_FINDING_NAME,
} from '../../../core/src/limits.js';
import { count, flag, integer, list, signed } from './forms.js';
import { method } from './method.js';
import { keptFor } from './read.js';

const name = (about: string) => z.string().max(MAX_FINDING_NAME).describe(about);

const suspect = z.strictObject({
  number: name("the meter number; null: the feeder's own meter").nullable(),
  home: name('the household that the meter belongs to'),
  node: name("the meter's bus on the feeder"),
  mistake: z.enum(['reversed', 'too high', 'too low']),
});

const finding = z.strictObject({
  feeder: name("name that identifies the feeder's meter"),
  endMs: integer('end of the period, chain ms'),
  fits: flag('whether the meters agree; null: unknown, because readings are missing').nullable(),
  unaccountedWh: signed(
    'energy that the feeder drew beyond the sum of the household meters that were read',
  ),
  silent: count('meters without a reading'),
  suspects: z
    .array(suspect)
    .max(MAX_FEEDER_SUSPECTS)
    .describe('meters of which any one could explain the difference'),
});

/** By feeder, the one that was told last at the end. */
const findingsOf = keptFor(() => new Map<string, z.output<typeof finding>>());

export const feederMeterMethods = {
  meter_report: method({
    scope: 'operate',
    summary:
      "Stores on this node, for the web UI, a comparison of a feeder's meter with its " +
      "households' meters.",
    params: finding,
    result: z.object({ kept: count('number of findings that the node now holds') }),
    run(view, told) {
      const kept = findingsOf(view);
      kept.delete(told.feeder);
      kept.set(told.feeder, told);
      for (const old of [...kept.keys()].slice(0, -MAX_FEEDER_FINDINGS)) kept.delete(old);
      return { kept: kept.size };
    },
    forHomes: 'same',
  }),
  meter_findings: method({
    scope: 'operate',
    summary: 'Returns the last `meter_report` of each feeder since this node started.',
    params: z.strictObject({}),
    result: z.object({ findings: list(finding) }),
    run: (view) => ({ findings: [...findingsOf(view).values()] }),
    forHomes: 'same',
  }),
};
