// Who the community is on its invoices, bank files and pages, in any market.
import { z } from 'zod';
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { LANGUAGES } from '../../../bills/src/statement/words.js';
import { defineMeta, type Register } from './database.js';
import { findSettings, writeSettings } from './settings.js';

/** What is not known is the empty string. */
const communitySchema = z.object({
  name: z.string(),
  /** An IANA time zone. */
  zone: z.string(),
  /** Its lines are separated by line feeds. */
  address: z.string(),
  /** ISO 3166-1 alpha-2. */
  country: z.string(),
  vatId: z.string(),
  /** Whether the small-business exemption from VAT applies; undefined until somebody says. */
  isSmallBusiness: z.boolean().optional(),
  /** From this day, as 2026-04-30, it deducts input VAT even if its invoices show no VAT. */
  inputVatFrom: z.string().optional(),
  iban: z.string(),
  bic: z.string(),
  /** The name under which the bank keeps the account, if it is not `name`. */
  holder: z.string(),
  /** The SEPA creditor identifier, without which there are no direct debits. */
  creditorId: z.string(),
  /** The identifiers by which the bank knows the sender of each kind of file. */
  debitSenderId: z.string(),
  payoutSenderId: z.string(),
  mail: z.string(),
  /** For members who have chosen none. */
  language: z.enum(LANGUAGES),
  /** An invoice is due this many days after its date. */
  dueDays: z.number(),
  /** Printed below the totals of each invoice. */
  footer: z.string(),
});
export type Community = Readonly<z.infer<typeof communitySchema>>;

const META = defineMeta('community', communitySchema.partial());
const DEFAULTS: Community = {
  name: '',
  zone: 'UTC',
  address: '',
  country: '',
  vatId: '',
  iban: '',
  bic: '',
  holder: '',
  creditorId: '',
  debitSenderId: '',
  payoutSenderId: '',
  mail: '',
  language: 'en',
  dueDays: 14,
  footer: '',
};

/** The settings of a `sharing` market decide the name and the zone. */
export function readCommunity(register: Register): Community {
  const settings = findSettings(register);
  return {
    ...DEFAULTS,
    ...register.readMeta(META),
    ...(settings && { name: settings.community, zone: settings.zone }),
  };
}

/** Undefined until the operator has stated it. */
export function findStatedZone(register: Register): string | undefined {
  const { zone, country } = readCommunity(register);
  // A register that was never told where its community is says UTC too.
  return zone === 'UTC' && country === '' && !findSettings(register) ? undefined : zone;
}

/** In the community's time zone, as days since 1970-01-01. */
export const findToday = (register: Register): number =>
  findLocalDay(readCommunity(register).zone, register.now());

/** The caller has checked the values. Throws CONFLICT for a new zone once values are stored. */
export function writeCommunity(register: Register, changes: Partial<Community>): void {
  register.transact(() => {
    const community = { ...readCommunity(register), ...changes };
    const settings = findSettings(register);
    if (settings !== undefined)
      writeSettings(register, { ...settings, community: community.name, zone: community.zone });
    register.writeMeta(META, community);
  });
}

const LOGO_META = defineMeta('logo', z.string());

/** PNG or JPEG. */
export function findLogo(register: Register): Uint8Array | undefined {
  const base64 = register.readMeta(LOGO_META);
  return base64 ? Buffer.from(base64, 'base64') : undefined;
}

export function writeLogo(register: Register, logo: Uint8Array | undefined): void {
  const base64 = logo === undefined ? null : Buffer.from(logo).toString('base64');
  register.transact(() => register.writeMeta(LOGO_META, base64));
}
