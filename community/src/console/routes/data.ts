// The view "Meter data": dropped files and their completeness, or the meters of a prepaid market.
import { z } from 'zod';
import { MAX_INTERVAL_FILES } from '../../../../core/src/limits.js';
import { createMappingSchema } from '../../../../formats/src/portal/mapping.js';
import { zoneOption } from '../../../../formats/src/portal/options.js';
import { formatProfile } from '../../../../formats/src/portal/profile.js';
import { listMeterStates } from '../../meterChecks/silent.js';
import { recogniseFile } from '../../importing/fileKind.js';
import { readUpload } from '../../importing/uploads.js';
import { QUESTION_KINDS } from '../../importing/importQuestions.js';
import { MAX_FIELD_CHARS, MAX_PROFILE_NAME_CHARS } from '../../register/limits.js';
import { dropEmpty } from '../../importing/memberList.js';
import { importUploads, inspectUpload } from '../../importing/meterUploads.js';
import { listHeldPoints, listImportPage, omitFolders } from '../../importing/meterUploads.js';
import {
  deleteSavedProfile,
  listSavedProfiles,
  selectSavedProfile,
} from '../../importing/savedProfiles.js';
import { inspectDataDay, summariseData } from '../../sharing/completeness.js';
import { previewWithdrawal, withdrawImports } from '../../sharing/withdrawImports.js';
import { Download, defineAction, defineQuery } from '../route.js';
import { CHAIN_MONEY, uploadId } from './fields.js';

const MAX_PATH_CHARS = 4096;
const MAX_HEADER_LINE = 10_000;
const MAX_WITHDRAWN_IMPORTS = 100;

const text = z.string().max(MAX_FIELD_CHARS);
const profileName = z.string().trim().min(1).max(MAX_PROFILE_NAME_CHARS);
const importId = z.int().min(1);
const withdrawal = z.strictObject({ ids: z.array(importId).min(1).max(MAX_WITHDRAWN_IMPORTS) });
const only = z
  .string()
  .min(1)
  .max(MAX_PATH_CHARS)
  .optional()
  .describe('One file of an archive, as an earlier result names it.');
const mapping = z
  .lazy(createMappingSchema)
  .optional()
  .describe('How to read a table, with the keys of a profile.');

const reading = z.strictObject({
  timezone: text.optional().describe('Of local times in a fixed format, such as Europe/Vienna.'),
  dates: z.enum(['dmy', 'mdy']).optional(),
  mapping,
  saveProfile: profileName
    .optional()
    .describe('Saves the mapping under this name, for later files.'),
  point: text.min(1).optional().describe('The metering point of a table that names none.'),
  accept: z
    .array(z.enum(QUESTION_KINDS))
    .max(QUESTION_KINDS.length)
    .optional()
    .describe('The kinds of question that you have read and accept.'),
  future: z.enum(['omit', 'keep']).optional().describe('What to do with values after today.'),
  spread: z
    .literal(true)
    .optional()
    .describe("Spreads values that are longer than the community's interval."),
});

export const dataRoutes = {
  data_summary: defineQuery({
    summary: 'Says how complete the meter data of a month are, by day and by member.',
    scope: 'data',
    isStable: true,
    params: z.strictObject({
      month: z
        .string()
        .regex(/^(19[7-9]|2[01]\d)\d-(0[1-9]|1[0-2])$/)
        .optional()
        .describe('Such as 2026-04.'),
    }),
    run: ({ register }, { month }) => summariseData(register, month),
  }),
  data_day: defineQuery({
    summary: "Says how complete each metering point's values of one day are.",
    scope: 'data',
    params: z.strictObject({ day: z.iso.date() }),
    run: ({ register }, { day }) => inspectDataDay(register, day),
  }),
  data_import: defineAction({
    summary: 'Imports meter data; a file that is refused or has questions is not stored.',
    scope: 'data',
    isStable: true,
    params: z.strictObject({
      uploads: z
        .array(uploadId)
        .min(1)
        .max(MAX_INTERVAL_FILES)
        .describe('The ids of uploaded files.'),
      only,
      reading: reading.default({}).describe("Answers to the files' questions."),
    }),
    isLong: true,
    changesValues: true,
    describe: ({ uploads }) => `files: ${uploads.length}`,
    run: (context, { uploads, only, reading: { timezone, ...choices } }) =>
      importUploads(
        context,
        uploads.map(context.findUpload),
        dropEmpty({
          ...choices,
          only,

          timezone: timezone && zoneOption(timezone),
        }),
      ),
    findRefusal(files) {
      if (files.every(({ isRefused }) => isRefused)) return 'FILE_FORMAT';
      const isHeld = files.every(({ isRefused, questions }) => isRefused || questions.length > 0);
      return isHeld ? 'CHECK_FAILED' : undefined;
    },
  }),
  data_preview: defineQuery({
    summary: 'Shows the format, totals, questions and one day of meter files, and stores nothing.',
    scope: 'data',
    params: z.strictObject({ uploads: z.array(uploadId).min(1).max(MAX_INTERVAL_FILES) }),
    isLong: true,
    run: (context, { uploads }) =>
      importUploads(context, uploads.map(context.findUpload), {
        isPreview: true,
      }),
  }),
  data_recognise: defineQuery({
    summary: 'Says whether a file looks like meter data, members, prices or a bank statement.',
    scope: 'data',
    params: z.strictObject({ upload: uploadId }),
    isLong: true,
    run: ({ findUpload }, { upload }) => ({ kind: readUpload(findUpload(upload), recogniseFile) }),
  }),
  data_inspect: defineQuery({
    summary: 'Shows how a table of meter data would be read, and what is in doubt.',
    scope: 'data',
    params: z.strictObject({
      upload: uploadId,
      only,
      mapping,
      sheet: text.optional(),
      headerLine: z.int().min(0).max(MAX_HEADER_LINE).optional(),
    }),
    isLong: true,
    run: ({ register, findUpload }, { upload, ...options }) =>
      inspectUpload(register, findUpload(upload), dropEmpty(options)),
  }),
  data_points: defineQuery({
    summary: 'Lists the metering points of the register, with their holders.',
    scope: 'data',
    params: z.strictObject({}),
    run: ({ register }) => listHeldPoints(register),
  }),
  data_imports: defineQuery({
    summary: 'Lists the imports of meter data, newest first, one page at a time.',
    scope: 'data',
    isStable: true,
    params: z.strictObject({
      before: importId.optional().describe('The `id` of the last import of the page before.'),
    }),
    run: ({ register }, { before }) => listImportPage(register, before),
  }),
  data_previewWithdrawal: defineQuery({
    summary: 'Shows what withdrawing imports would change.',
    scope: 'data',
    params: withdrawal,
    isLong: true,
    run({ register }, { ids }) {
      const { imports: _, values, duplicates, ...effect } = previewWithdrawal(register, ids);
      const named = duplicates.map((one) => ({ ...one, name: omitFolders(one.name) }));
      return { ...effect, values: { ...values }, duplicates: named };
    },
  }),
  data_withdraw: defineAction({
    summary: 'Withdraws imports, so that the values which they replaced hold again.',
    scope: 'data',
    isStable: true,
    params: withdrawal,
    isLong: true,
    changesValues: true,
    describe: ({ ids }) => `imports ${ids.join()}`,
    run: ({ register }, { ids }) => ({ ...withdrawImports(register, ids).values }),
  }),
  data_profiles: defineQuery({
    summary: 'Lists the saved profiles for tables of meter data.',
    scope: 'data',
    params: z.strictObject({}),
    run: ({ register }) =>
      listSavedProfiles(register).map(({ name, savedMs }) => ({ name, savedMs })),
  }),
  // A profile's name may be a member's, so the audit log does not get it.
  data_downloadProfile: defineAction({
    summary: 'Returns a saved profile as a TOML file.',
    scope: 'data',
    params: z.strictObject({ name: profileName }),
    isExport: true,
    describe: () => '',
    run({ register }, { name }) {
      const file = `${name.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}.toml`;
      const toml = formatProfile(selectSavedProfile(register, name).profile);
      return new Download(file, 'application/toml', Buffer.from(toml));
    },
  }),
  data_deleteProfile: defineAction({
    summary: 'Deletes a saved profile.',
    scope: 'data',
    params: z.strictObject({ name: profileName }),
    describe: () => '',
    run: ({ register }, { name }) => deleteSavedProfile(register, name),
  }),
  data_meters: defineQuery({
    summary: 'Lists the meters of a prepaid market, with their state and newest reading.',
    scope: 'data',
    units: { money: CHAIN_MONEY },
    params: z.strictObject({}),
    run: listMeterStates,
  }),
};
