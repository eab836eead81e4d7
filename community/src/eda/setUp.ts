// Connects the community with EDA's mailbox, and disconnects it again.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { mailboxSettings } from '../inbox/mailbox.js';
import { listSources, probeSource, readLogin, saveSource } from '../inbox/sources.js';
import type { Register } from '../register/database.js';
import { EDA_META, findEdaSettings, LISTS_META, PLANNED_META } from '../register/edaTables.js';
import { readSettings } from '../register/settings.js';
import { writeHolds } from './holds.js';
import { queueListRequests } from './plan.js';
import { connectToEda } from './send.js';
import { type Form, IMAPS_PORT } from './setUpForm.js';
import { clip, END } from './spans.js';
import { findStage } from './stage.js';
import { surveyPoints } from './survey.js';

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
