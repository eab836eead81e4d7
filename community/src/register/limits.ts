// Limits of the member register. None of them concerns the chain.

/** How long a command waits for another one that is writing to the register, ms. */
export const REGISTER_BUSY_MS = 60_000;
/** How long a backup waits for another one, ms. */
export const BACKUP_BUSY_MS = 600_000;
/** Characters in a name, an address or another field of a member. */
export const MAX_FIELD_CHARS = 500;
/** Mail addresses of one member. */
export const MAX_MAIL_ADDRESSES = 5;
/** Characters in each part of an account's holder. Name and address are limited by ISO 20022. */
export const MAX_HOLDER_CHARS = {
  name: 70,
  street: 70,
  postcode: 16,
  town: 35,
  country: 60,
  bic: 14,
} as const;
/** Size of a member list, bytes. */
export const MAX_MEMBER_FILE_BYTES = 16 * 1024 * 1024;
/** Rows and columns of a member list. */
export const MAX_MEMBER_ROWS = 200_000;
export const MAX_MEMBER_COLUMNS = 1000;
/** Different members of one name in a list without member numbers. */
export const MAX_NAMESAKES = 100;
/** Kinds of member list whose confirmed columns the register remembers. */
export const MAX_SAVED_MAPPINGS = 20;
/** Rank of a metering point under the key `priority`. */
export const MAX_RANK = 65_535;
/** Energy of one point in one interval, 10^-6 kWh: a million kWh. */
export const MAX_INTERVAL_MICRO_KWH = 10n ** 12n;
/** Retention spares what was imported or edited within this many days, however old its dates. */
export const RETENTION_GRACE_DAYS = 90;
/** Size of the list of erasures, bytes: a quarter of a million members. */
export const MAX_ERASURE_LIST_BYTES = 16 * 1024 * 1024;
/** Characters in the name of a saved profile. */
export const MAX_PROFILE_NAME_CHARS = 100;
/** Saved profiles. Every table is compared with each. */
export const MAX_SAVED_PROFILES = 500;
/** Findings of one kind that are listed for one file; the rest are counted. */
export const MAX_LISTED_FINDINGS = 10;
/** The longest value that is spread over intervals, ms. Longer ones hide the course of the sun. */
export const MAX_SPREAD_MS = 3_600_000;
