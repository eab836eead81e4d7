// The community's SMTP server, kept in the register (docs/operators/invoices.md).
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from './database.js';
import type { RegisterExtension } from './extension.js';
import { findPassword, storePassword } from './passwords.js';
import { NEEDS_SCRUB_META } from './settings.js';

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
  /** The sender's address. */
  from: z.string(),
  /** Where Busbar reports what needs the treasurer; nowhere if it is empty or absent. */
  treasurer: z.string().optional(),
  /** The console as the treasurer's browser reaches it, while it has no public address. */
  consoleUrl: z.string().optional(),
});
type StoredSettings = Readonly<z.infer<typeof mailSettingsSchema>>;

export type MailSettings = StoredSettings & { readonly password: string };
type ShownMailSettings = StoredSettings & { readonly hasPassword: boolean };

const MAIL_META = defineMeta('mail', mailSettingsSchema);
const OWNER = 'mail';

/** Release 0.9.0 and earlier kept the password in the database, and so in every backup. */
function movePassword(register: Register): void {
  const stored: (StoredSettings & { password?: string }) | undefined = register.readMeta(MAIL_META);
  if (!stored?.password) return;
  const { password, ...settings } = stored;
  storePassword(register, OWNER, { ...settings, password });
  register.writeMeta(MAIL_META, settings);
  register.writeMeta(NEEDS_SCRUB_META, true);
}

export const MAIL_PASSWORD: RegisterExtension = {
  name: 'mailPassword',
  migrations: [movePassword],
};

function findMailSettings(register: Register): MailSettings | undefined {
  const settings = register.readMeta(MAIL_META);
  return settings && { ...settings, password: findPassword(register, OWNER, settings) };
}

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

/** Empty if Busbar is not to write to the treasurer. */
export const readTreasurerAddress = (register: Register): string =>
  register.readMeta(MAIL_META)?.treasurer ?? '';

/**
 * Without `password`, the stored one stays for the same host and user only. Without `treasurer`
 * or `consoleUrl`, the stored one stays. Throws USAGE.
 */
export function writeMailSettings(
  register: Register,
  { password, ...given }: StoredSettings & { readonly password?: string | undefined },
): void {
  if (given.security === 'none' && given.user !== '')
    throw new ExplainedError('USAGE', explain('errors.mail.unencrypted'));
  register.transact(() => {
    const old = register.readMeta(MAIL_META);
    const { treasurer = old?.treasurer, consoleUrl = old?.consoleUrl } = given;
    const kept = given.user === '' ? '' : (password ?? findPassword(register, OWNER, given));
    register.writeMeta(MAIL_META, { ...given, treasurer, consoleUrl });
    storePassword(register, OWNER, { ...given, password: kept });
  });
}
