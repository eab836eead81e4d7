// The inbox: its sources, the files that wait, and the approval of mailed bank statements.
import { z } from 'zod';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { approveStatements, listUnapproved } from '../../bank/mailedStatements.js';
import { MAX_SETTING_CHARS } from '../../inbox/source.js';
import {
  lacksPassword,
  listSourceFields,
  listSources,
  probeSource,
  removeSource,
  rewindSource,
  saveSource,
  sourceSettings,
  nameSource,
} from '../../inbox/sources.js';
import { dismissFiles, loadCopy, readInbox } from '../../inbox/waiting.js';
import { findEdaSettings } from '../../register/edaTables.js';
import { tryJobs } from '../background/schedule.js';
import { Download, defineAction, defineQuery } from '../route.js';

const MAX_STATEMENTS = 10_000;

const id = z.int().positive();
const noParams = z.strictObject({});
const ofSource = z.strictObject({ id: id.describe('The `id` of a source in `inbox_get`.') });
const ofRow = z.strictObject({ id: id.describe('The `id` of a row in `inbox_get`.') });
const form = z.strictObject({
  id: id.optional().describe('Left out for a new source.'),
  settings: sourceSettings,
  password: z
    .string()
    .max(MAX_SETTING_CHARS)
    .optional()
    .describe('Left out, the stored one stays unless the host or the user changes.'),
});
const describeForm = ({ settings }: z.output<typeof form>): string =>
  'host' in settings ? `${settings.kind} ${settings.host}` : settings.kind;

export const inboxRoutes = {
  inbox_get: defineQuery({
    summary: 'Lists the sources without their passwords, and what became of the arrivals.',
    scope: 'data',
    params: z.strictObject({
      before: id.optional().describe('For older rows in `recent`: the `id` of its last one.'),
    }),
    run: ({ register }, { before }) => ({
      kinds: listSourceFields(),
      sources: listSources(register).map((source) => ({
        ...source,
        job: nameSource(source.id),
        lacksPassword: lacksPassword(register, source),
      })),
      ...readInbox(register, before),
    }),
  }),
  inbox_testSource: defineAction({
    summary: 'Connects to a source, and says what is there.',
    scope: 'settings',
    params: form,
    isLong: true,
    needsPassword: true,
    describe: describeForm,
    run: async ({ register }, given) => ({ notes: await probeSource(register, given) }),
  }),
  inbox_saveSource: defineAction({
    summary: 'Adds or changes a source if it can be reached, and begins to fetch its files.',
    scope: 'settings',
    params: form,
    isLong: true,
    needsPassword: true,
    describe: describeForm,
    async run(office, given) {
      const saved = await saveSource(office.register, given);
      await tryJobs(office, [nameSource(saved)]);
      return { id: saved };
    },
  }),
  inbox_rereadSource: defineAction({
    summary: 'Fetches all files of a source again; known ones count no second time.',
    scope: 'data',
    params: ofSource,
    isLong: true,
    describe: (params) => `source ${params.id}`,
    async run(office, params) {
      rewindSource(office.register, params.id);
      await tryJobs(office, [nameSource(params.id)]);
    },
  }),
  inbox_removeSource: defineAction({
    summary: 'Removes a source; what it has delivered stays.',
    scope: 'settings',
    params: ofSource,
    describe: (params) => `source ${params.id}`,
    run({ register }, params) {
      if (findEdaSettings(register)?.source === params.id)
        throw new ExplainedError('CONFLICT', explain('errors.eda.mailboxInUse'));
      removeSource(register, params.id);
    },
  }),
  inbox_download: defineAction({
    summary: 'Returns the copy of a file that waits.',
    scope: 'page',
    params: ofRow,
    isExport: true,
    describe: (params) => `file ${params.id}`,
    run({ register }, params) {
      const { name, bytes } = loadCopy(register, params.id);
      return new Download(name, 'application/octet-stream', bytes);
    },
  }),
  inbox_dismiss: defineAction({
    summary: 'Dismisses the files that wait for one reason, or takes that back.',
    scope: 'data',
    params: ofRow.extend({ isDismissed: z.boolean() }),
    describe: (params) => `file ${params.id}, dismissed: ${params.isDismissed}`,
    run: ({ register }, params) => dismissFiles(register, params.id, params.isDismissed),
  }),
  inbox_statements: defineQuery({
    summary: 'Lists the mailed bank statements that hold up top-ups and payouts until approved.',
    scope: 'bank',
    params: noParams,
    run: ({ register }) => ({ statements: listUnapproved(register) }),
  }),
  inbox_approveStatements: defineAction({
    summary: 'Approves mailed bank statements, so that top-ups and payouts may follow from them.',
    scope: 'bank',
    params: z.strictObject({
      ids: z.array(id).min(1).max(MAX_STATEMENTS).describe('The ids from `inbox_statements`.'),
    }),
    needsPassword: true,
    describe: ({ ids }) => `statements: ${ids.length}`,
    run: ({ register }, { ids }) => approveStatements(register, ids),
  }),
};
