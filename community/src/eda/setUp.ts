// Connects the community with EDA's mailbox, and disconnects it again.
import { z } from 'zod';
import { createIssue } from '../../../formats/src/files/schemaIssue.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { mailboxSettings } from '../inbox/mailbox.js';
import { createServerFields, MAX_SETTING_CHARS } from '../inbox/source.js';
import { listSources, probeSource, readLogin, saveSource } from '../inbox/sources.js';
import type { Register } from '../register/database.js';
import { EDA_META, findEdaSettings, LISTS_META, PLANNED_META } from '../register/edaTables.js';
import { readSettings } from '../register/settings.js';
import { writeHolds } from './holds.js';
import { MAX_GRID_OPERATORS } from './limits.js';
import { queueListRequests } from './plan.js';
import { connectToEda } from './send.js';
import { clip, END } from './spans.js';
import { findStage } from './stage.js';
import { surveyPoints } from './survey.js';

const [IMAPS_PORT, SUBMISSION_PORT] = [993, 587];

/** People copy identifiers with spaces, and in either case. */
const defineId = (form: RegExp, field: 'partner' | 'community' | 'operator') =>
  z
    .string()
    .max(MAX_SETTING_CHARS)
    .overwrite((text) => text.replace(/\s/g, '').toUpperCase())
    .refine((text) => form.test(text), createIssue(explain('errors.eda.badId', { field })));

const { host, port, user, certificate } = createServerFields(IMAPS_PORT);

export const setUpForm = z.strictObject({
  partnerId: defineId(/^[A-Z]{2}\d{6}$/, 'partner').describe('Such as RC100001.'),
  communityId: defineId(/^AT[0-9A-Z]{31}$/, 'community').describe('It has 33 characters.'),
  gridOperators: z
    .array(defineId(/^AT\d{6}$/, 'operator'))
    .min(1)
    .max(MAX_GRID_OPERATORS)
    .describe('Such as AT001000.'),
  domain: host.default('edanet.at').describe('Of the mail addresses within EDA.'),
  user,
  password: z
    .string()
    .max(MAX_SETTING_CHARS)
    .optional()
    .describe('Left out, the stored one stays unless a server or the user changes.'),
  imapHost: host,
  imapPort: port.describe('993 uses TLS, and any other STARTTLS.'),
  smtpHost: host,
  smtpPort: createServerFields(SUBMISSION_PORT).port.describe(
    '465 uses TLS, and any other STARTTLS.',
  ),
  certificate,
});
type Form = z.output<typeof setUpForm>;

/** The form as it was saved, without the password. */
export function showSetUp(register: Register): Omit<Form, 'password'> | undefined {
  const stored = findEdaSettings(register);
  const mailbox = listSources(register).find(({ id }) => id === stored?.source)?.settings;
  if (stored === undefined || mailbox?.kind !== 'mailbox') return undefined;
  const { source: _source, sinceMs: _sinceMs, ...own } = stored;
  const { host: imapHost, port: imapPort, user, certificate } = mailbox;
  return { ...own, imapHost, imapPort, user, certificate };
}

/** A password goes only to the servers for which it was entered. Throws USAGE. */
function selectPassword(register: Register, form: Form): string {
  const [before, source] = [showSetUp(register), findEdaSettings(register)?.source];
  const isSame = (['user', 'imapHost', 'smtpHost'] as const).every(
    (key) => before?.[key] === form[key],
  );
  const password = form.password || (isSame && source ? readLogin(register, source).password : '');
  if (password === '') throw new ExplainedError('USAGE', explain('errors.inbox.noPassword'));
  return password;
}

/** Tests both servers, and queues a request for the list. Throws NOT_READY, USAGE, TOO_LARGE. */
export async function setUpEda(register: Register, form: Form): Promise<void> {
  readSettings(register);
  const { partnerId, communityId, domain, smtpHost, smtpPort, imapHost, imapPort } = form;
  const [before, password] = [findEdaSettings(register), selectPassword(register, form)];
  const login = { user: form.user, certificate: form.certificate };
  const known = listSources(register).find(({ id, settings: one }) =>
    before
      ? id === before.source
      : one.kind === 'mailbox' && one.host === imapHost && one.user === form.user,
  );
  const mailbox = mailboxSettings.parse({
    ...(known?.settings.kind === 'mailbox' && known.settings),
    ...login,
    kind: 'mailbox',
    host: imapHost,
    port: imapPort,
    security: imapPort === IMAPS_PORT ? 'tls' : 'starttls',
    senders: [`@${domain}`],
    isClosed: true,
  });
  // The mailbox is tested first, because its errors say more about a password or a certificate.
  await probeSource(register, { settings: mailbox, password });
  (await connectToEda(form, { ...login, password })).close();
  const source = await saveSource(register, { id: known?.id, settings: mailbox, password });
  const gridOperators = [...new Set(form.gridOperators)];
  const ids = { partnerId, communityId, gridOperators };
  const settings = {
    ...ids,
    domain,
    source,
    smtpHost,
    smtpPort,
    sinceMs: before?.sinceMs ?? register.now(),
  };
  register.transact(() => {
    if (before?.communityId !== communityId || `${before.gridOperators}` !== `${gridOperators}`)
      register.writeMeta(LISTS_META, null);
    register.writeMeta(EDA_META, settings);
    // What went to a grid operator that is no longer set up will never be repeated.
    const sql = 'DELETE FROM eda_requests WHERE operator NOT IN (SELECT value FROM json_each(?))';
    register.run(sql, JSON.stringify(gridOperators));
    queueListRequests(register, settings);
  });
}

/**
 * Pending points that were not refused return to the register, from tomorrow on so that they hold
 * up no month. The mailbox stays a source.
 */
export function turnOffEda(register: Register): void {
  register.transact(() => {
    for (const survey of surveyPoints(register)) {
      const { point, holds, today } = survey;
      const pending = holds.filter((hold) => hold.isPending);
      if (pending.length === 0) continue;
      const billed = holds.filter((hold) => !hold.isPending);
      const returning = findStage(survey).name === 'refused' ? [] : clip(pending, today + 1, END);
      const free = returning.filter(({ first, last }) => clip(billed, first, last).length === 0);
      writeHolds(register, point, [
        ...billed,
        ...free.map((one) => ({ ...one, isPending: false })),
      ]);
    }
    for (const table of ['eda_requests', 'eda_answers', 'eda_replays'])
      register.run(`DELETE FROM ${table}`);
    register.writeMeta(EDA_META, null);
    register.writeMeta(LISTS_META, null);
    register.writeMeta(PLANNED_META, null);
  });
}
