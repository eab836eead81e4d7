// A mailbox over IMAP as a source. It is opened read-only, so no mail is even marked as read.
import { createHash } from 'node:crypto';
import type { FetchMessageObject, ImapFlow, MailboxObject } from 'imapflow';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { refuseSize } from './folderFiles.js';
import { MAX_DELIVERY_BYTES, MAX_SENDERS, SERVER_TIMEOUT_MS } from './limits.js';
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
/** It holds the mailbox's UIDVALIDITY, and the last UID that was delivered under it. */
const MARK = 'position';

interface ImapError extends Error {
  readonly responseText?: string;
  readonly authenticationFailed?: boolean;
}

async function* useMailbox<Item>(
  settings: Settings,
  { password }: Access,
  work: (client: ImapFlow, mailbox: MailboxObject) => AsyncIterable<Item>,
): AsyncIterable<Item> {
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
  try {
    await client.connect();
    yield* work(client, await client.mailboxOpen(settings.mailFolder, { readOnly: true }));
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

/** The body of a mail that is not trusted is never downloaded. */
async function readMail(
  client: ImapFlow,
  mail: FetchMessageObject,
  settings: Settings,
): Promise<DeliveredFile[]> {
  const origin = await readOrigin(mail);
  const { sender, distrust, isStranger } = judgeSender(origin, settings);
  if (distrust !== undefined) return [{ name: sender, sender, distrust, isStranger }];
  // The inbox shows only what follows the last slash of a name.
  const name = origin.subject.replaceAll('/', '∕').slice(0, MAX_SUBJECT_CHARS).trim() || sender;
  // Its UID would change when the server renumbers its mails.
  const hash = createHash('sha256').update(mail.headers ?? '');
  const id = `${hash.digest('base64url')} ${mail.size}`;
  if ((mail.size ?? 0) > MAX_DELIVERY_BYTES)
    return [{ name, sender, id, error: refuseSize(MAX_DELIVERY_BYTES) }];
  const [fetched] = await client.fetchAll(String(mail.uid), { source: true }, { uid: true });
  // Somebody has deleted the mail meanwhile.
  if (fetched?.source === undefined) return [];
  const files = await listMailFiles({ name, bytes: fetched.source });
  return files.map((file, index) => ({ ...file, sender, id: `${id} ${index}` }));
}

/** A server that renumbers its mails changes UIDVALIDITY (RFC 9051, 2.3.1.1), and all are read. */
async function* deliverMails(
  client: ImapFlow,
  { uidValidity, exists }: MailboxObject,
  { settings, access }: { readonly settings: Settings; readonly access: Access },
): AsyncIterable<Delivery> {
  if (exists === 0) return;
  const [validity, marked] = access.readMark(MARK)?.split(' ') ?? [];
  const newest = (await client.fetchAll('*', { uid: true })).at(-1)?.uid ?? 0;
  let [last, span] = [validity === String(uidValidity) ? Number(marked) : 0, BATCH_MAILS];
  while (last < newest) {
    const end = Math.min(last + span, newest);
    const mails = await client.fetchAll(`${last + 1}:${end}`, HEADERS, { uid: true });
    for (const mail of mails.sort((a, b) => a.uid - b.uid)) {
      const mark = { key: MARK, value: `${uidValidity} ${mail.uid}` };
      yield { files: await readMail(client, mail, settings), mark };
    }
    // UIDs can have large gaps.
    [last, span] = [end, mails.length === 0 ? 2 * span : BATCH_MAILS];
  }
}

async function* describeMailbox(
  client: ImapFlow,
  { exists }: MailboxObject,
  { settings, access }: { readonly settings: Settings; readonly access: Access },
): AsyncIterable<Explanation> {
  yield explain('errors.inbox.mailsFound', { count: exists });
  const range = `${Math.max(1, exists - SURVEYED_MAILS + 1)}:*`;
  const mails = exists === 0 ? [] : await client.fetchAll(range, HEADERS);
  const origins = await Promise.all(mails.sort((a, b) => b.uid - a.uid).map(readOrigin));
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
      useMailbox(settings, access, (client, mailbox) =>
        describeMailbox(client, mailbox, { settings, access }),
      ),
    ),
  deliver: (settings, access) =>
    useMailbox(settings, access, (client, mailbox) =>
      deliverMails(client, mailbox, { settings, access }),
    ),
};
