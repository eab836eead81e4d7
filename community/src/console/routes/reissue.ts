// Cancelling documents and issuing them again.
import { z } from 'zod';
import { describeReissue, MAX_REASON_CHARS, reissueDocuments } from '../../billing/reissue.js';
import { sealAndBackUp } from '../../billing/runs.js';
import { defineAction, defineQuery } from '../route.js';
import { documentNumber } from './billing.js';

const MAX_STOPPED_FILES = 1000;

const target = z.strictObject({
  number: documentNumber.optional().describe('A document. Give this or `run`.'),
  run: z.int().positive().optional(),
  includesUnchanged: z
    .boolean()
    .optional()
    .describe('Also the documents of the run on which nothing changes.'),
});

export const reissueRoutes = {
  billing_previewReissue: defineQuery({
    summary: 'Shows what cancelling and reissuing would change.',
    scope: 'billing',
    params: target,
    isLong: true,
    run: (office, wish) => reissueDocuments(office, { ...wish, dryRun: true }),
  }),
  billing_reissue: defineAction({
    summary: "Cancels a document or a whole run, and issues it again from today's facts.",
    scope: 'billing',
    isStable: true,
    params: target.extend({
      reason: z.string().max(MAX_REASON_CHARS).describe('It is printed on the new documents.'),
      reissue: z
        .boolean()
        .optional()
        .describe('False only cancels, which a document of fees allows.'),
      stoppedFiles: z
        .array(z.int().min(0))
        .max(MAX_STOPPED_FILES)
        .optional()
        .describe('The `waitingFiles` that the bank will not execute. They are cancelled first.'),
      allowGaps: z.boolean().optional(),
      allowProvisional: z.boolean().optional(),
    }),
    isLong: true,
    needsPassword: true,
    describe: describeReissue,
    async run(office, wish) {
      const result = await reissueDocuments(office, wish);
      return { ...result, backupError: await sealAndBackUp(office) };
    },
  }),
};
