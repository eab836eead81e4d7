// Mails the requests that are due. Each is recorded as uncertain before it leaves, so a crash never
// repeats one, and its answer or the lack of one then shows what became of it.
import { findDayStart } from '../../../bills/src/calendar.js';
import type { Request } from '../../../formats/src/eda/requests.js';
import { EDA_ZONE } from '../../../formats/src/eda/versions.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readLogin } from '../inbox/sources.js';
import { type Mailer, openMailer } from '../mail/smtp.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { type EdaSettings, readLists } from '../register/edaTables.js';
import { GUARANTEED_REQUESTS, MAILBOX_MESSAGES, MESSAGES_PER_REQUEST } from './limits.js';
import {
  createConversationId,
  dismissRequest,
  isDue,
  listRequests,
  settleRequest,
  type StoredRequest,
} from './requestTable.js';
import { covers } from './spans.js';
import { surveyPoints } from './survey.js';

type Server = Pick<EdaSettings, 'partnerId' | 'domain' | 'smtpHost' | 'smtpPort'>;

const SMTPS_PORT = 465;

/** Throws NOT_READY. */
export function connectToEda(
  { partnerId, domain, smtpHost: host, smtpPort: port }: Server,
  login: Readonly<Record<'user' | 'password' | 'certificate', string>>,
): Promise<Mailer> {
  const security = port === SMTPS_PORT ? 'tls' : 'starttls';
  const from = `${partnerId}@${domain}`;
  const server = { host, port, security, allowSelfSigned: false, from } as const;
  return openMailer({ ...server, ...login }, { name: '', mail: '' });
}

/** While an end has waited for its day, its consent may have been revoked. */
function dropNeedlessEnds(register: Register): void {
  const isDueEnd = (one: StoredRequest): boolean =>
    one.request.kind === 'end' && isDue(one, register.now());
  if (!listRequests(register, { withValues: false }).some(isDueEnd)) return;
  for (const { requests, periods } of surveyPoints(register))
    for (const { id, request } of requests.filter(isDueEnd)) {
      const own = periods.filter((one) => 'consent' in request && one.consent === request.consent);
      if (own.length > 0 && own.every(({ last }) => last <= request.day))
        dismissRequest(register, id);
    }
}

/** The limit leaves room for each active point's daily values, or for more if more have come. */
function selectWithinLimit(register: Register, { source }: EdaSettings): StoredRequest[] {
  const [requests, today] = [listRequests(register), findToday(register)];
  const due = requests.filter((one) => isDue(one, register.now()));
  if (due.length === 0) return [];
  const startMs = findDayStart(EDA_ZONE, today);
  const sql = 'SELECT count(*) AS received FROM inbox_files WHERE source = ? AND receivedMs >= ?';
  const { received = 0 } = register.get<{ received: number }>(sql, source, startMs) ?? {};
  const active = surveyPoints(register).filter(({ periods, holds, isKnown }) =>
    (isKnown ? periods : holds).some((one) => covers(one, today)),
  );
  const sent = requests.filter(({ sentMs = 0 }) => sentMs >= startMs).length;
  const room = Math.floor(
    (MAILBOX_MESSAGES - Math.max(active.length, received)) / MESSAGES_PER_REQUEST,
  );
  return due
    .sort((a, b) => a.isAutomatic - b.isAutomatic)
    .filter((one, i) => sent + i < (one.isAutomatic ? room : Math.max(room, GUARANTEED_REQUESTS)));
}

/** A request that leaves later than planned asks for the first day that is still possible. */
const postpone = (request: Request, today: number): Request =>
  'firstDay' in request || request.day > today ? request : { ...request, day: today + 1 };

/** False if the operator has withdrawn the request meanwhile. Throws NOT_READY. */
async function sendRequest(
  { register, settings, mailer }: { register: Register; settings: EdaSettings; mailer: Mailer },
  stored: StoredRequest,
): Promise<boolean> {
  // The library that writes XML is loaded only by a thread that sends.
  const { writeRequest } = await import('../../../formats/src/eda/requests.js');
  const { partnerId: sender, communityId, domain } = settings;
  const [nowMs, receiver] = [register.now(), stored.operator];
  const request = postpone(stored.request, findToday(register));
  const id =
    request === stored.request ? stored.conversation : createConversationId(sender, request);
  const { communityType, model } = readLists(register)[receiver] ?? {};
  const envelope = { id, sender, receiver, communityId, communityType, model, nowMs };
  const { subject, fileName, xml } = writeRequest(request, envelope);
  const sql = `UPDATE eda_requests SET state = 'uncertain', conversation = ?, request = ?,
    sentMs = ? WHERE id = ? AND state = 'queued'`;
  const values = [id, JSON.stringify(request), nowMs, stored.id];
  if (register.transact(() => register.run(sql, ...values)).changes === 0) return false;
  const to = { name: '', address: `${receiver}@${domain}` };
  const mail = { to, subject, text: subject, pdfs: [], xml: { name: fileName, text: xml } };
  const { state, message } = await mailer.send(mail);
  const reason = explain('errors.eda.mailRefused', { message });
  register.transact(() => {
    if (state === 'mailed') settleRequest(register, id, { state: 'sent' });
    if (state === 'failed') settleRequest(register, id, { state, reason });
    const again = "UPDATE eda_requests SET state = 'queued', sentMs = NULL WHERE id = ?";
    if (state === 'deferred') register.run(again, stored.id);
  });
  if (state === 'deferred' || state === 'uncertain') throw new ExplainedError('NOT_READY', reason);
  return state === 'mailed';
}

/** Returns how many have left. Throws NOT_READY. */
export async function sendRequests(
  register: Register,
  settings: EdaSettings,
  connect = (): Promise<Mailer> => connectToEda(settings, readLogin(register, settings.source)),
): Promise<number> {
  dropNeedlessEnds(register);
  const requests = selectWithinLimit(register, settings);
  if (requests.length === 0) return 0;
  const mailer = await connect();
  try {
    let count = 0;
    for (const one of requests) if (await sendRequest({ register, settings, mailer }, one)) count++;
    return count;
  } finally {
    mailer.close();
  }
}
