// An alert as a mail, by SMTP.
import { createTransport } from 'nodemailer';
import type { Trust } from './certificate.js';
import { lineOf, type Message, oneLine, subjectOf } from './message.js';
import type { AlertSettings } from './settings.js';
import { SEND_MS } from './webhook.js';

const SUBMISSION_PORT = 587;
const TLS_PORT = 465;

export interface MailRoute {
  readonly settings: NonNullable<AlertSettings['mail']>;
  readonly password: string | undefined;
  readonly trust: Trust;
}

export async function sendMail(message: Message, route: MailRoute): Promise<void> {
  const { settings, password, trust } = route;
  const { protocol, hostname, port } = new URL(settings.server);
  const secure = protocol === 'smtps:';
  const transport = createTransport({
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' ? (secure ? TLS_PORT : SUBMISSION_PORT) : Number(port),
    secure,
    tls: trust,
    // A password never crosses the network in the clear.
    requireTLS: password !== undefined,
    ...(password !== undefined && { auth: { user: settings.user ?? '', pass: password } }),
    connectionTimeout: SEND_MS,
    greetingTimeout: SEND_MS,
    socketTimeout: SEND_MS,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    await transport.sendMail({
      from: { name: oneLine(`Busbar ${message.home}`), address: settings.from },
      to: settings.to,
      subject: subjectOf(message),
      text: `${lineOf(message)}\n\nAccount: ${message.account}\n`,
      // Nobody's holiday notice answers it.
      headers: { 'Auto-Submitted': 'auto-generated' },
    });
  } finally {
    transport.close();
  }
}
