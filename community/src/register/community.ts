// Who the community is on its invoices, bank files and pages, in any market.
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { Register } from './database.js';
import { findSettings, writeSettings } from './settings.js';

/** What is not known is the empty string. */
export interface Community {
  readonly name: string;
  /** An IANA time zone. */
  readonly zone: string;
  /** Its lines are separated by line feeds. */
  readonly address: string;
  /** ISO 3166-1 alpha-2. */
  readonly country: string;
  readonly vatId: string;
  readonly iban: string;
  readonly bic: string;
  /** The name under which the bank keeps the account, if it is not `name`. */
  readonly holder: string;
  /** The SEPA creditor identifier, without which there are no direct debits. */
  readonly creditorId: string;
  /** The identifiers by which the bank knows the sender of each kind of file. */
  readonly debitSenderId: string;
  readonly payoutSenderId: string;
  readonly mail: string;
  /** For members who have chosen none. */
  readonly language: Language;
  /** An invoice is due this many days after its date. */
  readonly dueDays: number;
  /** Printed below the totals of each invoice. */
  readonly footer: string;
}

const META = 'community';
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
    ...register.readMeta<Partial<Community>>(META),
    ...(settings && { name: settings.community, zone: settings.zone }),
  };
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

const LOGO_META = 'logo';

/** PNG or JPEG. */
export function findLogo(register: Register): Uint8Array | undefined {
  const base64 = register.readMeta<string | null>(LOGO_META);
  return base64 ? Buffer.from(base64, 'base64') : undefined;
}

export function writeLogo(register: Register, logo: Uint8Array | undefined): void {
  const base64 = logo === undefined ? null : Buffer.from(logo).toString('base64');
  register.transact(() => register.writeMeta(LOGO_META, base64));
}
