// The billing run: preview, close, and the issued documents.
import { z } from 'zod';
import { readTerms, writeTerms } from '../../prepaid/terms.js';
import { listDocumentRows } from '../../invoices/overview.js';
import { openPrinter } from '../../billing/printable.js';
import {
  closeBilling,
  describeClose,
  previewBilling,
  previewDocument,
  readBillingStatus,
} from '../../billing/runs.js';
import { printDocument, renderFile, selectDocument, zipRun } from '../../billing/write.js';
import { markSent } from '../../mail/send.js';
import { Download, defineAction, defineQuery, FileDownload } from '../route.js';
import { memberId } from './fields.js';
import { abandonRun } from '../../sharing/abandon.js';
import { adoptRuns } from '../../sharing/adopt.js';

const MAX_MARKED = 5000;
const PDF = 'application/pdf';

const day = z.string().regex(/^\d{4}-\d\d-\d\d$/);
const id = z.int().positive();
export const documentNumber = z.string().regex(/^[A-Z0-9-]{1,20}$/);
const decimal = z.string().max(20).describe('In percent, such as "20".');

const span = {
  month: z
    .string()
    .regex(/^\d{4}-\d\d$/)
    .optional()
    .describe('Such as 2026-04. Give this or `to`.'),
  to: day.optional().describe('The last day to bill.'),
  from: day.optional().describe('Lets the first run begin later than the first values.'),
};

export const closeOptions = {
  date: day.optional().describe('The date of the documents. Default: today.'),
  allowGaps: z.boolean().optional().describe('Closes despite the obstacle `gap`: missing values.'),
  allowProvisional: z
    .boolean()
    .optional()
    .describe('Closes despite the obstacles `provisional` and `unvalidated`.'),
  allowDifferences: z
    .boolean()
    .optional()
    .describe("Closes although shares differ from the DSO's."),
};

export const billingRoutes = {
  billing_runs: defineQuery({
    summary: 'Lists the billing runs, and names the period that is billed next.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({ onlyNewest: z.boolean().optional() }),
    run: readBillingStatus,
  }),
  billing_preview: defineQuery({
    summary: 'Computes what a close would issue, with its obstacles and questions.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject(span),
    isLong: true,
    run: previewBilling,
  }),
  billing_previewPdf: defineAction({
    summary: "Prints one member's document as a close would issue it.",
    scope: 'billing',
    isExport: true,
    params: z.strictObject({
      ...span,
      member: memberId,
      place: z
        .int()
        .min(0)
        .default(0)
        .describe("The index in the member's `documents` of the preview."),
    }),
    isLong: true,
    describe: ({ member }) => `member ${member}`,
    async run(office, params) {
      const { name, bytes } = await renderFile(
        await previewDocument(office, { ...params, usesFetchedPrices: true }),
      );
      return new Download(name, PDF, bytes);
    },
  }),
  billing_close: defineAction({
    summary: 'Closes a period and issues its documents; a closed period stays as it is.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({
      ...span,
      ...closeOptions,
      allowUnconfirmed: z
        .boolean()
        .optional()
        .describe("Closes a prepaid market without waiting for the households' confirmation."),
      previewHash: z
        .string()
        .max(64)
        .optional()
        .describe(
          'The `hash` of a preview: accepts its `questions`, and issues its documents or none.',
        ),
    }),
    isLong: true,
    changesValues: true,
    needsPassword: ({ month, to }) => (month ?? to) !== undefined,
    describe: describeClose,
    run(context, wish) {
      // The page asks the preview's questions. A script shows by the hash that it has read them.
      const hasAsked = !context.isScript || wish.previewHash !== undefined;
      return closeBilling(context, {
        ...wish,
        allowNoAddress: hasAsked,
        allowUnusualPrices: hasAsked,
        allowExposure: hasAsked,
      });
    },
  }),
  billing_adopt: defineAction({
    summary: 'Marks as closed the runs that the chain has and a restored register lacks.',
    scope: 'billing',
    params: z.strictObject({
      unsentFrom: z
        .union([id, z.literal('none')])
        .optional()
        .describe('The first run whose documents never reached the members.'),
      replace: z
        .boolean()
        .optional()
        .describe("Deletes the register's runs that the chain has with another last day."),
    }),
    isLong: true,
    needsPassword: true,
    describe: ({ unsentFrom }) =>
      typeof unsentFrom === 'number' ? `unsent from ${unsentFrom}` : '',
    run: ({ register, client, onProgress }, wish) =>
      adoptRuns(register, client, { ...wish, onProgress }),
  }),
  billing_abandon: defineAction({
    summary: 'Gives up the run whose close was interrupted.',
    scope: 'billing',
    params: z.strictObject({}),
    isLong: true,
    needsPassword: true,
    describe: () => '',
    run: async ({ register, openCentre }) => abandonRun(register, await openCentre()),
  }),
  billing_documents: defineQuery({
    summary: 'Lists the issued invoices and credit notes, with their payment and mail state.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({
      run: id.optional(),
      member: memberId.optional(),
      isOpen: z.boolean().optional().describe('Only documents that are not settled.'),
    }),
    run: ({ register }, filter) => listDocumentRows(register, filter),
  }),
  billing_pdf: defineAction({
    summary: 'Returns the PDF of an issued document.',
    scope: 'billing',
    isStable: true,
    isExport: true,
    params: z.strictObject({ number: documentNumber }),
    isLong: true,
    describe: ({ number }) => number,
    async run(office, { number }) {
      const stored = selectDocument(office.register, number);
      const printer = await openPrinter(office, stored.document.run);
      const { name, bytes } = await printDocument(printer, stored);
      return new Download(name, PDF, bytes);
    },
  }),
  billing_zip: defineAction({
    summary: 'Returns the PDFs of a run as a ZIP archive.',
    scope: 'billing',
    isStable: true,
    isExport: true,
    params: z.strictObject({
      run: id,
      toPrint: z
        .boolean()
        .optional()
        .describe('Only the documents of members without a mail address.'),
      handedOver: z
        .boolean()
        .optional()
        .describe('With `toPrint`: also those that are marked as handed over.'),
      asLetters: z
        .boolean()
        .optional()
        .describe('Leaves out the corrections and cancellations that another PDF shows.'),
    }),
    isLong: true,
    describe: ({ run }) => `run ${run}`,
    async run(office, { run, toPrint, handedOver, asLetters }) {
      const rows = listDocumentRows(office.register, { run }).filter(
        ({ mail }) => mail === 'print' || (mail === 'handedOver' && handedOver === true),
      );
      const numbers = toPrint === true ? new Set(rows.map(({ number }) => number)) : undefined;
      const path = await zipRun(office, { run, numbers, asLetters });
      return new FileDownload(`invoices-run-${run}.zip`, 'application/zip', path);
    },
  }),
  billing_markSent: defineAction({
    summary: 'Records that documents were handed over, or that an uncertain mail arrived.',
    scope: 'billing',
    isStable: true,
    params: z.strictObject({ numbers: z.array(documentNumber).min(1).max(MAX_MARKED) }),
    describe: ({ numbers }) => `${numbers.length} from ${numbers[0]}`,
    run: ({ register }, { numbers }) => markSent(register, numbers),
  }),
  billing_terms: defineQuery({
    summary: 'Returns the VAT rates of a prepaid market.',
    scope: 'billing',
    params: z.strictObject({}),
    run: ({ register }) => readTerms(register),
  }),
  billing_setTerms: defineAction({
    summary: 'Sets the VAT rates of a prepaid market.',
    scope: 'billing',
    params: z.strictObject({ vatPercent: decimal, creditVatPercent: decimal }),
    needsPassword: true,
    describe: ({ vatPercent, creditVatPercent }) =>
      `VAT ${vatPercent}, on credits ${creditVatPercent}`,
    run: ({ register }, terms) => writeTerms(register, terms),
  }),
};
