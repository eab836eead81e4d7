// The community's SMTP server, kept in the register (docs/operators/invoices.md).
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from './database.js';

/** `tls` from the first byte, as on port 465; `starttls`, as on 587; `none` for a local relay. */
export const SECURITIES = ['starttls', 'tls', 'none'] as const;

const mailSettingsSchema = z.object({
  host: z.string(),
  port: z.number(),
  security: z.enum(SECURITIES),
  /** The connection stays encrypted, but the server's identity is not checked. */
  allowSelfSigned: z.boolean(),
  /** Empty if the server asks for none. */
  user: z.string(),
  password: z.string(),
  /** The sender's address. */
  from: z.string(),
});
export type MailSettings = Readonly<z.infer<typeof mailSettingsSchema>>;

export type ShownMailSettings = Omit<MailSettings, 'password'> & { readonly hasPassword: boolean };

export const MAIL_META = defineMeta('mail', mailSettingsSchema);

const findMailSettings = (register: Register): MailSettings | undefined =>
  register.readMeta(MAIL_META);

/** Throws NOT_READY. */
export function readMailSettings(register: Register): MailSettings {
  const settings = findMailSettings(register);
  if (settings !== undefined) return settings;
  throw new ExplainedError('NOT_READY', explain('errors.mail.noServer'));
}

/** Undefined until a server is set up. */
export function showMailSettings(register: Register): ShownMailSettings | undefined {
  const settings = findMailSettings(register);
  if (settings === undefined) return undefined;
  const { password, ...shown } = settings;
  return { ...shown, hasPassword: password !== '' };
}

/** Without `password`, the stored one stays for the same host and user only. Throws USAGE. */
export function writeMailSettings(
  register: Register,
  given: Omit<MailSettings, 'password'> & { readonly password?: string | undefined },
): void {
  if (given.security === 'none' && given.user !== '')
    throw new ExplainedError('USAGE', explain('errors.mail.unencrypted'));
  register.transact(() => {
    const old = findMailSettings(register);
    const kept = old?.host === given.host && old.user === given.user ? old.password : '';
    const password = given.user === '' ? '' : (given.password ?? kept);
    register.writeMeta(MAIL_META, { ...given, password });
  });
}
