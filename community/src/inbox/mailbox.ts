// A mailbox over IMAP as a source. It is opened read-only, so no mail is even marked as read.
import type { FetchMessageObject, ImapFlow, MailboxObject } from 'imapflow';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { refuseSize } from './folderFiles.js';
import { MAX_ATTACHMENTS, MAX_DELIVERY_BYTES, MAX_SENDERS, SERVER_TIMEOUT_MS } from './limits.js';
import { judgeSender, type MailOrigin, readAuthServer } from './senderCheck.js';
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
  authServer: name.default('').describe('The name in its Authentication-Results headers.'),
  isClosed: z.boolean().default(false).describe('No outsider can deliver to the mailbox.'),
  certificate,
});
type Settings = z.output<typeof mailboxSettings>;

/** The mails whose headers are fetched together. */
const BATCH_MAILS = 200;
const HEADERS = { uid: true, size: true, headers: ['from', 'authentication-results'] };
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
async function readOrigin(mail: FetchMessageObject): Promise<MailOrigin> {
  const { default: PostalMime, addressParser } = await import('postal-mime');
  const { headers } = await PostalMime.parse(mail.headers ?? '').catch(() => ({ headers: [] }));
  const list = (key: string): string[] =>
    headers.flatMap((header) => (header.key === key ? header.value : []));
  const from = list('from').flatMap((value) => addressParser(value, { flatten: true }));
  return {
    from: from.map(({ address = '' }) => address),
    results: list('authentication-results')[0],
  };
}

/** Throws FILE_FORMAT, TOO_LARGE. */
async function listAttachments(source: Uint8Array): Promise<{ name: string; bytes: Uint8Array }[]> {
  const { default: PostalMime } = await import('postal-mime');
  const { attachments } = await PostalMime.parse(source).catch(() => {
    throw new ExplainedError('FILE_FORMAT', explain('errors.inbox.mailDamaged'));
  });
  if (attachments.length > MAX_ATTACHMENTS) {
    const why = explain('errors.inbox.tooManyAttachments', { max: MAX_ATTACHMENTS });
    throw new ExplainedError('TOO_LARGE', why);
  }
  return attachments.map(({ filename, content }) => ({
    name: filename?.replace(/^.*[/\\]/s, '') || 'attachment',
    bytes: new Uint8Array(content as ArrayBuffer),
  }));
}

/** The body of a mail that is not trusted is never downloaded. */
async function readMail(
  client: ImapFlow,
  mail: FetchMessageObject,
  settings: Settings,
): Promise<DeliveredFile[]> {
  const { sender, distrust, isStranger } = judgeSender(await readOrigin(mail), settings);
  const whole = { name: sender, sender };
  if (distrust !== undefined) return [{ ...whole, distrust, isStranger }];
  if ((mail.size ?? 0) > MAX_DELIVERY_BYTES)
    return [{ ...whole, error: refuseSize(MAX_DELIVERY_BYTES) }];
  const [fetched] = await client.fetchAll(String(mail.uid), { source: true }, { uid: true });
  // Somebody has deleted the mail meanwhile.
  if (fetched?.source === undefined) return [];
  try {
    return (await listAttachments(fetched.source)).map((file) => ({ ...file, sender }));
  } catch (error) {
    if (error instanceof ProtocolError) return [{ ...whole, error }];
    throw error;
  }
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
  settings: Settings,
): AsyncIterable<Explanation> {
  yield explain('errors.inbox.mailsFound', { count: exists });
  const [newest] = exists === 0 ? [] : await client.fetchAll('*', HEADERS);
  const origin = newest && (await readOrigin(newest));
  const server = origin && readAuthServer(origin).slice(0, MAX_SETTING_CHARS);
  if (!settings.isClosed && settings.authServer === '')
    throw new ExplainedError(
      'USAGE',
      server
        ? explain('errors.inbox.suggestAuthServer', { server })
        : explain('errors.inbox.noAuthServer'),
    );
  if (origin === undefined) return;
  const { sender, distrust } = judgeSender(origin, settings);
  yield distrust ?? explain('errors.inbox.newestTrusted', { sender });
}

export const MAILBOX: SourceKind<Settings> = {
  describe: (settings) => `${settings.user} (${settings.host})/${settings.mailFolder}`,
  probe: (settings, access) =>
    Array.fromAsync(
      useMailbox(settings, access, (client, mailbox) => describeMailbox(client, mailbox, settings)),
    ),
  deliver: (settings, access) =>
    useMailbox(settings, access, (client, mailbox) =>
      deliverMails(client, mailbox, { settings, access }),
    ),
};
