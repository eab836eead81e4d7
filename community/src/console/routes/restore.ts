// What the last restore could not bring back.
import { z } from 'zod';
import { confirmLastNumber, settleLostSeals } from '../../billing/restoreGaps.js';
import { dismissRestoreReport, explainRestore } from '../../billing/restoreReport.js';
import { sealAndBackUp } from '../../billing/runs.js';
import { defineAction, defineQuery } from '../route.js';

const none = z.strictObject({});

export const restoreRoutes = {
  restore_report: defineQuery({
    summary: 'Lists what the last restore could not bring back.',
    scope: 'settings',
    params: none,
    run: explainRestore,
  }),
  restore_explainSeals: defineAction({
    summary: 'Says what the sealed documents were that a restored register lacks.',
    scope: 'billing',
    params: z.strictObject({
      reissuedRun: z
        .int()
        .positive()
        .optional()
        .describe('Repeats a lost reissue of this run. Without it, all have been entered again.'),
    }),
    isLong: true,
    needsPassword: true,
    describe: ({ reissuedRun }) => (reissuedRun === undefined ? '' : `run ${reissuedRun}`),
    async run(office, { reissuedRun }) {
      await settleLostSeals(office, reissuedRun);
      return { backupError: await sealAndBackUp(office) };
    },
  }),
  restore_confirmNumber: defineAction({
    summary: 'Lets the numbers of documents go on in their pattern after a restore.',
    scope: 'billing',
    params: z.strictObject({
      last: z
        .string()
        .trim()
        .toUpperCase()
        .max(20)
        .describe('The last one issued; empty if none was.'),
    }),
    needsPassword: true,
    describe: ({ last }) => last,
    run: (office, { last }) => confirmLastNumber(office, last),
  }),
  restore_dismiss: defineAction({
    summary: 'Dismisses the report of the last restore.',
    scope: 'settings',
    params: none,
    describe: () => '',
    run: dismissRestoreReport,
  }),
};
