// Hands mails to the community's SMTP server over one connection. Of a mail that fails, it says
// whether it may have left, and whether a later attempt can succeed (RFC 5321, 4.2.1).
import { Readable } from 'node:stream';
import type SMTPConnection from 'nodemailer/lib/smtp-connection';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { MailPause } from '../invoices/mailQueue.js';
import type { Community } from '../register/community.js';
import type { MailSettings } from '../register/mailSettings.js';
import { listMailAddresses } from '../register/members.js';
import { cleanReply } from '../register/passwords.js';

export interface Mail {
  /** `address` may hold several, as a member's `mail` does. The name goes with the first. */
  readonly to: { readonly name: string; readonly address: string };
  readonly subject: string;
  readonly text: string;
  readonly html?: string;
  readonly pdfs: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  readonly xml?: { readonly name: string; readonly text: string };
}

export interface Delivery {
  /**
   * `mailed` with a reason: the server refused one of several addresses. `deferred`: the mail has
   * not left, and may be tried again as it is.
   */
  readonly state: 'mailed' | 'failed' | 'uncertain' | 'deferred';
  /** An SMTP code or an error code. The server's own words may contain an address. */
  readonly reason: string;
  /** Other mails are worth sending only if this is `recipient` or `refusal`. */
  readonly cause: MailPause['cause'];
  /** With the cause `refusal`. Only the fate of other mails shows whether it is about this one. */
  readonly refusal?: {
    /** The command and its codes, without the words, which may quote an address or a queue id. */
    readonly signature: string;
    /** Whether it was the answer to the recipient's address. */
    readonly isOfAddress: boolean;
  };
  readonly message: string;
}

export interface Mailer {
  send(mail: Mail): Promise<Delivery>;
  close(): void;
}

interface SmtpError extends NodeJS.ErrnoException {
  readonly responseCode?: number;
  readonly command?: string;
  readonly recipient?: string;
  readonly response?: string;
}

/** With `certificate`, that one is trusted in place of the system's authorities, unless empty. */
type Server = MailSettings & { readonly certificate?: string };
type Sender = Pick<Community, 'name' | 'mail'>;
type Refusal = Omit<SmtpError, 'name'>;

const CONNECT_MS = 30_000;
/** A server may scan a mail for minutes before it accepts it. */
const ANSWER_MS = 300_000;
const CLOSING = 421;
/** Some providers report a sender's quota with a permanent code, as Gmail does with 550 5.4.5. */
const SENDING_LIMIT =
  /\b5\.4\.5\b|\b(send(ing)?|rate|daily|hourly) (limit|quota)|too many (messages|e?-?mails)/i;
/** The enhanced status code of RFC 3463 follows the reply code. */
const STATUS = /^\d{3}[ -]#?([45]\.\d{1,3}\.\d{1,3})\b/;
/** Postfix and Exim refuse a sender only in their answer to the recipient. */
const BAD_SENDER = /\b[45]\.1\.[78]\b|\bsender (address rejected|verify failed)/i;
/** A wrong, moved, disabled or full mailbox, and a domain that takes no mail (RFC 7505). */
const BAD_MAILBOX_STATUS = /^5\.(1\.([1-46]|10)|2\.[12])$/;
/** For servers that give no such status. */
const BAD_MAILBOX =
  /no such (user|mailbox)|user unknown|unknown user|unroute?able address|mailbox unavailable/i;

const toOneLine = (text: string): string => text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim();

const isTemporary = ({ responseCode = 0, response = '' }: SmtpError): boolean =>
  (responseCode >= 400 && responseCode < 500) || SENDING_LIMIT.test(response);

/** Of a permanent refusal of a mail. Web hosts and Microsoft 365 report their quotas this way. */
function judgeRefusal(error: SmtpError, reason: string): Omit<Delivery, 'message'> {
  const { responseCode, command, response = '' } = error;
  const [isOfAddress, status = ''] = [command === 'RCPT TO', STATUS.exec(response)?.[1]];
  // After the mail's last line, a full mailbox (5.2.2) can be the sender's own.
  const isBadMailbox =
    (BAD_MAILBOX_STATUS.test(status) && (isOfAddress || status.startsWith('5.1.'))) ||
    (isOfAddress && BAD_MAILBOX.test(response));
  // Nodemailer refuses a malformed address itself.
  if (isBadMailbox || responseCode === undefined)
    return { state: 'failed', reason, cause: 'recipient' };
  const refusal = { signature: `${command} ${reason} ${status}`, isOfAddress };
  return { state: 'deferred', reason, cause: 'refusal', refusal };
}

/** Once the mail was handed over, only a refusal shows that it has not left. */
function judgeFailure(error: SmtpError, isHandedOver: boolean): Omit<Delivery, 'message'> {
  const { code, responseCode, command, response = '' } = error;
  const reason = String(responseCode ?? code ?? '');
  if (isHandedOver && (responseCode ?? 0) < 400)
    return { state: 'uncertain', reason, cause: 'server' };
  if (BAD_SENDER.test(response) && !SENDING_LIMIT.test(response))
    return { state: 'deferred', reason, cause: 'sender' };
  const isOfMail = code === 'EMESSAGE' || (code === 'EENVELOPE' && command !== 'MAIL FROM');
  if (isOfMail && !isTemporary(error)) return judgeRefusal(error, reason);
  if (isOfMail && responseCode !== CLOSING && !SENDING_LIMIT.test(response))
    return { state: 'deferred', reason, cause: 'recipient' };
  return { state: 'deferred', reason, cause: isTemporary(error) ? 'limit' : 'server' };
}

/** A mail that one address has accepted has left, and a second attempt would repeat it there. */
function judgeSuccess(refusals: readonly Refusal[]): Delivery {
  // Nodemailer refuses a malformed address itself, so that one has no response.
  const complaints = refusals.map((one) => `${one.recipient}: ${one.response ?? one.message}`);
  return {
    state: 'mailed',
    reason: String(refusals[0]?.responseCode ?? refusals[0]?.code ?? ''),
    cause: 'recipient',
    message: cleanReply(complaints.join('; '), ''),
  };
}

/** A lost connection is reported as an event, and not to the command that is under way. */
function runCommand<Result>(
  connection: SMTPConnection,
  command: (done: (error?: Error | null, result?: Result) => void) => void,
): Promise<Result | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<Result | undefined>();
  connection.once('error', reject);
  command((error, result) => (error ? reject(error) : resolve(result)));
  return promise.finally(() => connection.off('error', reject));
}

/** Nodemailer's pool is not used, because it signs in again after every refused address. */
async function signIn(settings: Server): Promise<SMTPConnection> {
  const { default: Connection } = await import('nodemailer/lib/smtp-connection');
  const { host, port, security, user, password, certificate: ca } = settings;
  const connection = new Connection({
    host,
    port,
    secure: security === 'tls',
    requireTLS: security === 'starttls',
    ignoreTLS: security === 'none',
    tls: { rejectUnauthorized: !settings.allowSelfSigned, ...(ca && { ca }) },
    connectionTimeout: CONNECT_MS,
    greetingTimeout: CONNECT_MS,
    socketTimeout: ANSWER_MS,
  });
  // A connection that fails while it is idle refuses the next command.
  connection.on('error', () => undefined);
  try {
    await runCommand(connection, (done) => connection.connect(done));
    if (user !== '' && connection.allowsAuth)
      await runCommand(connection, (done) => connection.login({ user, pass: password }, done));
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

async function composeMessage(mail: Mail, from: string, community: Sender) {
  const { default: MailComposer } = await import('nodemailer/lib/mail-composer');
  const { to, subject, text, html, pdfs, xml } = mail;
  const message = new MailComposer({
    from: { name: toOneLine(community.name), address: from },
    to: listMailAddresses({ mail: to.address }).map((address, i) => ({
      name: i === 0 ? toOneLine(to.name) : '',
      address,
    })),
    ...(community.mail !== '' && { replyTo: { name: '', address: community.mail } }),
    subject: toOneLine(subject),
    text,
    ...(html !== undefined && { html }),
    headers: { 'Auto-Submitted': 'auto-generated' },
    attachments: [
      ...pdfs.map(({ name, bytes }) => ({
        filename: name,
        content: Buffer.from(bytes),
        contentType: 'application/pdf',
      })),
      ...(xml
        ? [
            {
              filename: xml.name,
              content: xml.text,
              contentType: 'text/xml',
              contentTransferEncoding: 'base64' as const,
            },
          ]
        : []),
    ],
    disableFileAccess: true,
    disableUrlAccess: true,
  }).compile();
  const malformed = message
    .getRefusedAddresses()
    .to.map(
      (recipient): Refusal => ({ recipient, message: 'Invalid recipient', code: 'EENVELOPE' }),
    );
  return { envelope: message.getEnvelope(), bytes: await message.build(), malformed };
}

/**
 * Connects and signs in, so that wrong settings show before any mail. If the server refuses that
 * only for now, the mailer defers every mail. Throws NOT_READY.
 */
export async function openMailer(settings: Server, community: Sender): Promise<Mailer> {
  const { host, port, user, password } = settings;
  const describe = (error: SmtpError, isHandedOver = false): Delivery => ({
    ...judgeFailure(error, isHandedOver),
    message: cleanReply(error.message, password),
  });
  if (user !== '' && password === '')
    throw new ExplainedError('NOT_READY', explain('errors.mail.noPassword', { host }));
  let connection: SMTPConnection;
  try {
    connection = await signIn(settings);
  } catch (error) {
    const delivery = describe(error as SmtpError);
    if (delivery.cause === 'limit') return { send: async () => delivery, close: () => undefined };
    const { message } = delivery;
    // Nodemailer replaces the code of a TLS error, so only its words identify it.
    const hasSwitch = !settings.allowSelfSigned && settings.certificate === undefined;
    const isUntrusted = /certificate/.test(message) && hasSwitch;
    throw new ExplainedError(
      'NOT_READY',
      explain('errors.mail.serverUnusable', { host, port, message, isUntrusted }),
    );
  }
  async function send(mail: Mail): Promise<Delivery> {
    const { envelope, bytes, malformed } = await composeMessage(mail, settings.from, community);
    const content = Readable.from([bytes], { objectMode: false });
    try {
      const sent = await runCommand<{ readonly rejectedErrors?: readonly SmtpError[] | undefined }>(
        connection,
        (done) => connection.send(envelope, content, done),
      );
      return judgeSuccess([...(sent?.rejectedErrors ?? []), ...malformed]);
    } catch (error) {
      const delivery = describe(error as SmtpError, content.readableDidRead);
      await runCommand(connection, (done) => connection.reset(done)).catch(() => undefined);
      return delivery;
    }
  }
  return { send, close: () => (connection.destroyed ? undefined : connection.quit()) };
}
