// A mailbox over IMAP as a source. It is opened read-only, so no mail is even marked as read.
import { createHash } from 'node:crypto';
import type { FetchMessageObject, FetchQueryObject, ImapFlow, MailboxObject } from 'imapflow';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { refuseSize } from './folderFiles.js';
import {
  MAX_DELIVERY_BYTES,
  MAX_SENDERS,
  MAX_WITHHELD_MAILS,
  SERVER_TIMEOUT_MS,
} from './limits.js';
import { listMailFiles } from './mailFiles.js';
import { surveyProvider } from './providerHeaders.js';
import { judgeSender, type MailOrigin } from './senderCheck.js';
import {
  type Access,
  createServerFields,
  type DeliveredFile,
  type Delivery,
  explainServerFailure,
  MAX_SETTING_CHARS,
  type SourceKind,
} from './source.js';

const IMAPS_PORT = 993;
const name = z.string().trim().toLowerCase().max(MAX_SETTING_CHARS);

const { certificate, host, port, user } = createServerFields(IMAPS_PORT);
export const mailboxSettings = z.strictObject({
  kind: z.literal('mailbox'),
  host,
  port,
  security: z.enum(['tls', 'starttls']).default('tls'),
  user,
  mailFolder: z.string().trim().min(1).max(MAX_SETTING_CHARS).default('INBOX'),
  senders: z
    .array(name.regex(/^[^\s@]*@[^\s@]+$/))
    .max(MAX_SENDERS)
    .describe('The allowed addresses, or whole domains as @example.org.'),
  authServer: name
    .default('')
    .describe('The name in its Authentication-Results headers, or their common domain.'),
  isClosed: z.boolean().default(false).describe('No outsider can deliver to the mailbox.'),
  certificate,
});
type Settings = z.output<typeof mailboxSettings>;

/** The mails whose headers are fetched together. */
const BATCH_MAILS = 200;
/** The newest mails, which show the connection test how the provider writes its headers. */
const SURVEYED_MAILS = 20;
const MAX_SUBJECT_CHARS = 200;
const HEADERS = {
  uid: true,
  size: true,
  headers: ['from', 'authentication-results', 'received', 'subject', 'date', 'message-id'],
};
/** It holds the mailbox's UIDVALIDITY, the last UID that was delivered, and the withheld ones. */
const MARK = 'position';

interface ImapError extends Error {
  readonly responseText?: string;
  readonly responseStatus?: string;
  readonly authenticationFailed?: boolean;
}

interface Session {
  readonly mailbox: MailboxObject;
  /** The mails in the range, sorted, or undefined if the server cannot hand out one of them. */
  fetch(range: Range, query: FetchQueryObject): Promise<FetchMessageObject[] | undefined>;
  /** Only their UIDs, for which the server need not open them. */
  list(range: Range): Promise<FetchMessageObject[]>;
}

/** Of UIDs, or of sequence numbers. */
type Range = { readonly uid: string } | { readonly seq: string };

async function createClient(settings: Settings, password: string): Promise<ImapFlow> {
  const { ImapFlow } = await import('imapflow');
  const client = new ImapFlow({
    host: settings.host,
    port: settings.port,
    secure: settings.security === 'tls',
    ...(settings.security === 'starttls' && { doSTARTTLS: true }),
    tls: settings.certificate === '' ? {} : { ca: settings.certificate },
    auth: { user: settings.user, pass: password },
    logger: false,
    disableAutoIdle: true,
    connectionTimeout: SERVER_TIMEOUT_MS,
    greetingTimeout: SERVER_TIMEOUT_MS,
    socketTimeout: 3 * SERVER_TIMEOUT_MS,
    maxResponseSize: 2 * MAX_DELIVERY_BYTES,
  });
  // The command that is under way fails with the same error.
  client.on('error', () => undefined);
  return client;
}

async function* useMailbox<Item>(
  settings: Settings,
  { password }: Access,
  work: (session: Session) => AsyncIterable<Item>,
): AsyncIterable<Item> {
  let client = await createClient(settings, password);
  async function open(): Promise<MailboxObject> {
    await client.connect();
    return client.mailboxOpen(settings.mailFolder, { readOnly: true });
  }
  async function list(range: Range, query: FetchQueryObject = { uid: true }) {
    const isUid = 'uid' in range;
    const mails = await client.fetchAll(isUid ? range.uid : range.seq, query, { uid: isUid });
    return mails.sort((a, b) => a.uid - b.uid);
  }
  try {
    const mailbox = await open();
    const fetch: Session['fetch'] = (range, query) =>
      list(range, query).catch(async (error: ImapError) => {
        if (error.responseStatus === 'NO') return undefined;
        // Dovecot ends the session in place of a NO, and says why.
        if (!client.byeReason?.startsWith('FETCH failed')) throw error;
        client.close();
        client = await createClient(settings, password);
        if ((await open()).uidValidity !== mailbox.uidValidity) throw error;
        return undefined;
      });
    yield* work({ mailbox, fetch, list });
  } catch (error) {
    throw explainServerFailure(error, { ...settings, password }, (cause: ImapError) => ({
      text: cause.responseText ?? cause.message,
      isLogin: cause.authenticationFailed === true,
    }));
  } finally {
    client.close();
  }
}

/** Headers that cannot be read name nobody. */
async function readOrigin(mail: FetchMessageObject): Promise<MailOrigin & { subject: string }> {
  const { default: PostalMime, addressParser } = await import('postal-mime');
  try {
    const { headers, subject = '' } = await PostalMime.parse(mail.headers ?? '');
    const from = headers
      .flatMap(({ key, value }) => (key === 'from' ? addressParser(value, { flatten: true }) : []))
      .map(({ address = '' }) => address);
    return { from, headers, subject };
  } catch {
    return { from: [], headers: [], subject: '' };
  }
}

/** A mail that the server withholds has no `headers`. */
async function fetchHeaders(session: Session, range: Range): Promise<FetchMessageObject[]> {
  const together = await session.fetch(range, HEADERS);
  if (together !== undefined) return together;
  const mails = await session.list(range);
  if (mails.length === 1) return mails;
  const single: FetchMessageObject[] = [];
  for (const mail of mails)
    single.push(...((await session.fetch({ uid: String(mail.uid) }, HEADERS)) ?? [mail]));
  return single;
}

const WITHHELD = new ExplainedError('NOT_READY', explain('errors.inbox.mailWithheld'));

/** The body of a mail that is not trusted is never downloaded. */
async function readMail(
  session: Session,
  mail: FetchMessageObject,
  settings: Settings,
): Promise<DeliveredFile[]> {
  if (mail.headers === undefined) return [{ name: `UID ${mail.uid}`, error: WITHHELD }];
  const origin = await readOrigin(mail);
  const { sender, distrust, isStranger } = judgeSender(origin, settings);
  if (distrust !== undefined) return [{ name: sender, sender, distrust, isStranger }];
  // The inbox shows only what follows the last slash of a name.
  const name = origin.subject.replaceAll('/', '∕').slice(0, MAX_SUBJECT_CHARS).trim() || sender;
  // Its UID would change when the server renumbers its mails.
  const hash = createHash('sha256').update(mail.headers);
  const id = `${hash.digest('base64url')} ${mail.size}`;
  if ((mail.size ?? 0) > MAX_DELIVERY_BYTES)
    return [{ name, sender, id, error: refuseSize(MAX_DELIVERY_BYTES) }];
  const [fetched] = (await session.fetch({ uid: String(mail.uid) }, { source: true })) ?? [];
  // If somebody has deleted the mail meanwhile, the next fetch finds that out.
  if (fetched?.source === undefined) return [{ name, sender, id, error: WITHHELD }];
  const files = await listMailFiles({ name, bytes: fetched.source });
  return files.map((file, index) => ({ ...file, sender, id: `${id} ${index}` }));
}

/** A server that renumbers its mails changes UIDVALIDITY (RFC 9051, 2.3.1.1), and all are read. */
async function* deliverMails(
  session: Session,
  { settings, access }: { readonly settings: Settings; readonly access: Access },
): AsyncIterable<Delivery> {
  const { uidValidity, exists } = session.mailbox;
  if (exists === 0) return;
  const [validity, ...marked] = access.readMark(MARK)?.split(' ') ?? [];
  let [last = 0, ...earlier] = validity === String(uidValidity) ? marked.map(Number) : [];
  const withheld = new Set(earlier);
  function deliver(uid: number, files: DeliveredFile[]): Delivery {
    const isWithheld = files.some((file) => 'error' in file && file.error === WITHHELD);
    const needsRetry = isWithheld && withheld.has(uid);
    if (isWithheld) withheld.add(uid);
    else withheld.delete(uid);
    if (withheld.size > MAX_WITHHELD_MAILS) {
      const why = explain('errors.inbox.mailsWithheld', { max: MAX_WITHHELD_MAILS });
      throw new ExplainedError('NOT_READY', why);
    }
    last = Math.max(last, uid);
    const value = [uidValidity, last, ...withheld].join(' ');
    return { files, mark: { key: MARK, value }, needsRetry };
  }
  for (const uid of earlier) {
    const [mail] = await fetchHeaders(session, { uid: String(uid) });
    yield deliver(uid, mail === undefined ? [] : await readMail(session, mail, settings));
  }
  const newest = (await session.list({ seq: '*' })).at(-1)?.uid ?? 0;
  let span = BATCH_MAILS;
  while (last < newest) {
    const end = Math.min(last + span, newest);
    const mails = await fetchHeaders(session, { uid: `${last + 1}:${end}` });
    for (const mail of mails) yield deliver(mail.uid, await readMail(session, mail, settings));
    // UIDs can have large gaps.
    [last, span] = [end, mails.length === 0 ? 2 * span : BATCH_MAILS];
  }
}

async function* describeMailbox(
  session: Session,
  { settings, access }: { readonly settings: Settings; readonly access: Access },
): AsyncIterable<Explanation> {
  const { exists } = session.mailbox;
  yield explain('errors.inbox.mailsFound', { count: exists });
  const range = `${Math.max(1, exists - SURVEYED_MAILS + 1)}:*`;
  const mails = exists === 0 ? [] : await fetchHeaders(session, { seq: range });
  const origins = await Promise.all(
    mails
      .filter(({ headers }) => headers)
      .reverse()
      .map(readOrigin),
  );
  if (!settings.isClosed) {
    const { server, flaw } = surveyProvider(origins, settings.authServer);
    const unsuitable = flaw && explain('errors.inbox.unsuitable', { flaw });
    const suggestion = server
      ? explain('errors.inbox.suggestAuthServer', { server: server.slice(0, MAX_SETTING_CHARS) })
      : explain('errors.inbox.noAuthServer');
    if (settings.authServer === '') throw new ExplainedError('USAGE', unsuitable ?? suggestion);
    // A source that is in use must still be able to change its password or its senders.
    if (unsuitable && flaw === 'appended' && access.readMark(MARK) === undefined)
      throw new ExplainedError('USAGE', unsuitable);
    if (unsuitable) yield unsuitable;
  }
  if (origins[0] === undefined) return;
  const { sender, distrust } = judgeSender(origins[0], settings);
  yield distrust ?? explain('errors.inbox.newestTrusted', { sender });
}

export const MAILBOX: SourceKind<Settings> = {
  describe: (settings) => `${settings.user} (${settings.host})/${settings.mailFolder}`,
  probe: (settings, access) =>
    Array.fromAsync(
      useMailbox(settings, access, (session) => describeMailbox(session, { settings, access })),
    ),
  deliver: (settings, access) =>
    useMailbox(settings, access, (session) => deliverMails(session, { settings, access })),
};
