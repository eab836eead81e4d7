// What lets a month run by itself: the background jobs, the price source and the one approval.
import { z } from 'zod';
import { approveRun, listDueFiles, stopSending } from '../../approval/approve.js';
import { rehearseApproval } from '../../approval/preview.js';
import { describeClose } from '../../billing/runs.js';
import { APPROVAL_META } from '../../invoices/approvalState.js';
import { readQueueStatus } from '../../mail/resume.js';
import { editNodeFile } from '../../office/nodeFile.js';
import { findPriceSource, forgetFetched } from '../../sharing/fetchedPrices.js';
import { listJobRows, runIfListed, runNamedJob, tryJobs } from '../background/schedule.js';
import { writeJobState } from '../jobStates.js';
import { defineAction, defineQuery } from '../route.js';
import { closeOptions } from './billing.js';
import { indexName, SHARING_PRICE } from './fields.js';

const noParams = z.strictObject({});
const to = z.iso.date().describe('The last day to bill.');

export const monthRoutes = {
  jobs_list: defineQuery({
    summary: 'Lists the background jobs with their schedule, last result and next attempt.',
    scope: 'read',
    params: noParams,
    run: (office) => ({ jobs: listJobRows(office) }),
  }),
  jobs_run: defineAction({
    summary: 'Runs a background job now; one with much to do goes on by itself.',
    scope: 'settings',
    params: z.strictObject({
      name: z
        .string()
        .regex(/^[a-z]{1,20}( \d{1,10})?$/)
        .describe('The `name` from `jobs_list`.'),
    }),
    isLong: true,
    describe: ({ name }) => name,
    run: (office, { name }) => runNamedJob(office, name),
  }),
  tariffs_priceSource: defineQuery({
    summary: 'Says where index prices are fetched from; `custom` is a source without a preset.',
    scope: 'billing',
    params: noParams,
    run({ config }) {
      const source = findPriceSource(config);
      return { source: source && { preset: source.preset ?? 'custom', index: source.index } };
    },
  }),
  tariffs_setPriceSource: defineAction({
    summary: 'Chooses where index prices are fetched from, and forgets the unpublished ones.',
    scope: 'billing',
    params: z.strictObject({
      preset: z.enum(['awattar-at', 'awattar-de', 'none']),
      index: indexName.default('day-ahead'),
    }),
    needsPassword: true,
    isLong: true,
    describe: ({ preset }) => preset,
    async run(office, source) {
      editNodeFile(office.config, ({ console: options = {} }) => {
        const { prices: before, ...others } = options.sources ?? {};
        // An address that node.toml gives for the same service stays.
        const kept = before?.preset === source.preset && before;
        options.sources =
          source.preset === 'none' ? others : { ...others, prices: { ...kept, ...source } };
      });
      forgetFetched(office.register);
      await tryJobs(office, ['prices']);
    },
  }),
  approval_preview: defineQuery({
    summary: 'Computes all that the approval of a period would issue, publish and approve.',
    scope: 'billing',
    units: { lowest: SHARING_PRICE, mean: SHARING_PRICE, highest: SHARING_PRICE },
    params: z.strictObject({ to }),
    isLong: true,
    run: async (office, params) => (await rehearseApproval(office, params.to)).preview,
  }),
  approval_give: defineAction({
    summary: 'Closes a period as it was previewed, mails its letters and prepares its bank files.',
    scope: 'page',
    params: z.strictObject({
      to,
      hash: z.string().max(64),
      ...closeOptions,
      postsLetters: z.boolean().optional(),
    }),
    isLong: true,
    changesValues: true,
    needsPassword: true,
    describe: describeClose,
    async run(office, wish) {
      // The failure of an earlier approval says nothing about this one.
      writeJobState(office.register, 'approval', { nextMs: 0 });
      const closed = await approveRun(office, wish);
      if (closed.backupError === undefined) await tryJobs(office, ['approval', 'mail', 'approval']);
      return { run: closed.run };
    },
  }),
  approval_status: defineQuery({
    summary:
      'Says what the mail queue holds, which bank files are due, and what failed or was cut off.',
    scope: 'billing',
    params: noParams,
    run: (office) => ({
      isUnderWay: office.register.readMeta(APPROVAL_META) !== undefined,
      queue: readQueueStatus(office.register),
      files: listDueFiles(office.register),
      failures: listJobRows(office).flatMap(({ kind, result, failingSinceMs }) =>
        (kind === 'approval' || kind === 'mail') && failingSinceMs && result ? [result] : [],
      ),
    }),
  }),
  mail_resume: defineAction({
    summary: 'Tries the queued mails now, without waiting for the end of a pause.',
    scope: 'billing',
    params: noParams,
    isLong: true,
    describe: () => '',
    async run(office) {
      await runIfListed(office, 'mail');
      await tryJobs(office, ['approval']);
      return { queue: readQueueStatus(office.register) };
    },
  }),
  mail_stop: defineAction({
    summary: 'Empties the mail queue, and makes no further bank file for the last approval.',
    scope: 'billing',
    params: noParams,
    describe: () => '',
    run: ({ register }) => stopSending(register),
  }),
};
