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
  number: name('on the meter; null: it is that of the feeder').nullable(),
  home: name('whose it is'),
  node: name('where that is on the feeder'),
  mistake: z.enum(['reversed', 'too high', 'too low']),
});

const finding = z.strictObject({
  feeder: name('tells it from other meters of feeders'),
  endMs: integer('of the period, chain ms'),
  fits: flag('null: it cannot be told, since meters are silent').nullable(),
  unaccountedWh: signed('what the feeder has drawn more than the homes that were read'),
  silent: count('meters without a reading'),
  suspects: z.array(suspect).max(MAX_FEEDER_SUSPECTS).describe('any one would explain it'),
});

/** By feeder, the one that was told last at the end. */
const findingsOf = keptFor(() => new Map<string, z.output<typeof finding>>());

export const feederMeterMethods = {
  meter_report: method({
    scope: 'operate',
    summary: "Tells this node what a feeder's own meter says of those of its homes, for the page.",
    params: finding,
    result: z.object({ kept: count('findings that the node has now') }),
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
    summary: 'The last `meter_report` of each feeder since this node was started.',
    params: z.strictObject({}),
    result: z.object({ findings: list(finding) }),
    run: (view) => ({ findings: [...findingsOf(view).values()] }),
    forHomes: 'same',
  }),
};
