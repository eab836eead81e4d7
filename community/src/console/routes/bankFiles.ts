// The debit and payout files for the bank.
import { z } from 'zod';
import { cancelBatch, confirmBatch, listBatches } from '../../bank/batches.js';
import { createDebitFile, createPayoutFile, planFile } from '../../bank/sepa.js';
import { tally } from '../../bank/summary.js';
import { handOutBankFile } from '../../billing/handOut.js';
import { sendNotices } from '../../mail/notices.js';
import { ignoreRefusal } from '../../../../core/src/errors.js';
import { checkDate } from '../../register/trustedDate.js';
import { Download, defineAction, defineQuery } from '../route.js';
import { acceptsObstacles, runFilter } from './fields.js';
import { groupOrders } from '../../bank/orderParts.js';

const id = z.int().min(0).describe('The `id` of a bank file.');
const day = z.iso.date();
const item = z.string().regex(/^([A-Z0-9-]{1,20}|PAYOUT [0-9A-F]{16})$/);
const ofRun = z.strictObject({ run: runFilter });
const ofFile = ofRun.extend({
  kind: z.enum(['debit', 'payout']),
  includesTransfers: z
    .boolean()
    .optional()
    .describe('Also debits invoices that asked for a transfer, if there is a mandate now.'),
  waitsForNotice: z
    .boolean()
    .default(true)
    .describe('With false, it also debits unsent invoices, which then count as sent today.'),
});

export const bankFileRoutes = {
  bank_plan: defineQuery({
    summary: 'Shows what a new debit or payout file would hold, and what it would leave out.',
    scope: 'bank',
    isStable: true,
    params: ofFile,
    run({ register }, { kind, ...options }) {
      const { items, ...plan } = planFile(register, kind, options);
      const orders = groupOrders(items);
      const retries = orders.filter((own) => own.some(({ state }) => state === 'returned')).length;
      return { ...plan, ...tally(items), count: orders.length, retries };
    },
  }),
  bank_files: defineQuery({
    summary: 'Lists the debit and payout files, newest first.',
    scope: 'bank',
    isStable: true,
    params: ofRun,
    run: ({ register }, { run }) => listBatches(register, run),
  }),
  bank_file_create: defineAction({
    summary: 'Puts the open items that are in no file yet into a new SEPA debit or payout file.',
    scope: 'bank',
    isStable: true,
    params: ofFile.extend({
      date: day
        .optional()
        .describe('Of collection or execution. Default: `proposedDate` of `bank_plan`.'),
      item: item.optional().describe('Only the open item of this `number`.'),
      acceptsObstacles,
    }),
    describe: ({ kind, run }) => (run === undefined ? kind : `${kind}, run ${run}`),
    needsPassword: ({ kind }) => kind === 'payout',
    async run({ register, client }, { kind, ...options }) {
      await checkDate({ register, client });
      const create = kind === 'debit' ? createDebitFile : createPayoutFile;
      const { xml: _, ...file } = create(register, options);
      return file;
    },
  }),
  bank_file_download: defineAction({
    summary: 'Returns a SEPA file, with the same bytes every time, and mails the due notices.',
    scope: 'bank',
    isStable: true,
    params: z.strictObject({ id }),
    describe: (params) => `file ${params.id}`,
    isLong: true,
    async run(office, params) {
      const { name, xml } = await handOutBankFile(office, params.id);
      // The file is due whatever the mail server does. A notice that fails stays listed.
      await sendNotices(office).catch(ignoreRefusal);
      return new Download(name, 'application/xml', Buffer.from(xml));
    },
  }),
  bank_file_cancel: defineAction({
    summary: 'Cancels a file that the bank has not executed, which frees its items.',
    scope: 'bank',
    isStable: true,
    params: z.strictObject({
      id,
      isStopped: z
        .boolean()
        .optional()
        .describe('Needed after a download: it was never uploaded, or was rejected or deleted.'),
    }),
    describe: (params) => `file ${params.id}`,
    run: ({ register }, params) => cancelBatch(register, params.id, params.isStopped),
  }),
  bank_file_confirm: defineAction({
    summary: 'Books a file as executed without a statement, or takes that back.',
    scope: 'bank',
    isStable: true,
    params: z.strictObject({ id, isExecuted: z.boolean() }),
    describe: (params) => `file ${params.id}, executed: ${params.isExecuted}`,
    run: ({ register }, params) => confirmBatch(register, params.id, params.isExecuted),
  }),
};
