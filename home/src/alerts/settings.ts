// `alerts` of home.json: by which ways the home calls a person. No secret stands there: passwords,
// and the address of a webhook, which is one, have files of their own that only their owner reads.
import { join } from 'node:path';
import { z } from 'zod';
import { readPrivateFile } from '../../../platform/src/keyfile.js';
import { writeDurably } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';

const MAX_ADDRESS = 300;
const MAX_NAME = 200;
const MAX_PATH = 1000;
const MAX_SECRET_BYTES = 4096;

/** An address such as mqtts://host:port, and nothing after it. */
export function serverForm(...schemes: readonly string[]) {
  const isServer = (text: string): boolean => {
    if (!URL.canParse(text)) return false;
    const { protocol, host, pathname, href } = new URL(text);
    const isBare = href === `${protocol}//${host}${pathname}` && /^\/?$/.test(pathname);
    return isBare && host !== '' && schemes.includes(protocol.slice(0, -1));
  };
  const expected = schemes.map((scheme) => `${scheme}://HOST:PORT`).join(' or ');
  return z
    .string()
    .max(MAX_ADDRESS)
    .refine(isServer, `expected ${expected}; give the user and password separately`);
}
const user = z.string().min(1).max(MAX_NAME).optional();
/** Relative to the home's directory (certificate.ts). */
const certificateFile = z.string().min(1).max(MAX_PATH).optional();
const mailbox = z.email().max(MAX_NAME);

export const alertsForm = z.strictObject({
  mail: z
    .strictObject({
      server: serverForm('smtp', 'smtps'),
      user,
      certificateFile,
      from: mailbox,
      to: mailbox,
    })
    .optional(),
  mqtt: z
    .strictObject({
      server: serverForm('mqtt', 'mqtts'),
      user,
      certificateFile,
      /** Home Assistant looks for devices below this topic. */
      discovery: z
        .string()
        .regex(/^[^+#\s]{1,64}$/, 'expected a topic')
        .default('homeassistant'),
    })
    .optional(),
  webhook: z
    .strictObject({ as: z.enum(['json', 'text']).default('json'), certificateFile })
    .optional(),
});

export type AlertSettings = z.output<typeof alertsForm>;
export type WayName = keyof AlertSettings;
export const WAYS = Object.keys(alertsForm.shape) as readonly WayName[];

/** Its password, or the address of the webhook. */
export const secretFile = (dir: string, way: WayName): string =>
  join(homePaths(dir).keys, `alerts-${way}`);

/** Throws STORE_WRITE. */
export const writeSecret = (dir: string, way: WayName, secret: string): void =>
  writeDurably(secretFile(dir, way), `${secret}\n`);

export const readSecret = (dir: string, way: WayName): string =>
  secretAt(secretFile(dir, way), `set it with busbar home alerts ${way}`);

/** The first line of the file. Throws KEY_FILE where there is none or others can read it. */
export function secretAt(path: string, howToSet: string): string {
  return readPrivateFile(path, MAX_SECRET_BYTES, howToSet).split(/\r?\n/, 1)[0] ?? '';
}
