// Where the state can name a household (forgetting 2, 3). A table that no list here has is
// searched, and a match refuses `forget`: a new table can delay it, but cannot keep a name.
import { keyText } from '../../../core/src/bytes.js';
import type { AnyTable } from '../table.js';
import { CONTRACTS, LOSSES, REGISTERED, STANDINGS } from '../markets/reputation/tables.js';
import { CONTRACTS as NEGOTIATED, LISTED, OFFERS } from '../markets/bilateral/tables.js';
import {
  ACCOUNTS,
  BALANCES,
  CLOSED,
  CREDITS,
  DELIVERIES,
  KEYS,
  KEY_CHANGES,
  METERS,
  METER_NUMBERS,
  NICKNAMED,
  NICKNAMES,
  OLD_SETTLEMENTS,
  POSITIONS,
  RECENT,
  REGISTERS,
  REPLAY,
  SETTLEMENTS,
  TABLES,
  TRADES,
} from '../schema.js';
import { ACCOUNT_ID_BYTES, type AccountId } from '../../../core/src/ids.js';
import {
  ARRIVALS,
  COUNTERSIGNATURES,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
} from '../confirmation/tables.js';
import { AUDITS } from '../seals/tables.js';
import {
  CERTIFICATES,
  CLEAN_PAIRS,
  HOLDINGS,
  LABELS,
  LABEL_METERS,
  ORIGINS,
  OWED,
  QUEUES,
} from '../certificates/tables.js';
import { CONDUCT, TERMS } from '../markets/neighbourhood/tables.js';
import { DEDUCTIONS } from '../oversight/tables.js';
import { ELECTION, TERM_COUNTS } from '../election/tables.js';
import {
  ENROLMENTS,
  ESTIMATES,
  GAP_CORRECTIONS,
  GATEWAYS,
  METER_FACTS,
  PEAKS,
  PERIOD_STARTS,
} from '../meters/tables.js';
import { FORGET_TABLES } from './tables.js';
import { GREEN_CHOICES, SOURCES } from '../sources/tables.js';
import { LENT_CREDITS } from '../changes/setTables.js';
import { LIMITS, SHARES } from '../markets/metered/tables.js';
import { MANDATED_SEALS, MANDATES } from '../mandates/tables.js';
import { NOTED, TIE_NOTED, TIE_TOTALS, TOTALS } from '../totals/tables.js';
import { NUMBERS, SHEETS } from '../sheets/tables.js';
import { SHARING_TABLES } from '../markets/sharing/tables.js';
import { TIE_POSITIONS } from '../ties/tables.js';
import { VERIFIERS, VERIFIER_DUTIES } from '../verification/dutyTables.js';

const listTables = (...tables: readonly { readonly kind: number }[]): readonly AnyTable[] =>
  tables as readonly AnyTable[];

/** The key is the account of the household, or of one of its meters. The leaf is deleted. */
export const BY_ACCOUNT = listTables(
  ...[ACCOUNTS, BALANCES, NUMBERS, KEY_CHANGES, NICKNAMES, CREDITS, REGISTERED, LISTED],
  ...[SOURCES, GREEN_CHOICES, VERIFIERS, COUNTERSIGNATURES, TERM_COUNTS, GAP_CORRECTIONS],
  ...[METERS, METER_FACTS, ENROLMENTS, GATEWAYS, RECENT, PEAKS, ESTIMATES, PERIOD_STARTS],
  LABEL_METERS,
);

/** The key is a market and such an account. The leaf is deleted. */
export const BY_MARKET = listTables(TOTALS, TIE_TOTALS, LIMITS, CONDUCT, STANDINGS);

/** Every leaf that names the household is deleted. */
export const BY_SEARCH = listTables(
  ...[KEYS, METER_NUMBERS, NICKNAMED, GATEWAYS, MANDATES, MANDATED_SEALS, LENT_CREDITS, OFFERS],
  ...[NOTED, TIE_NOTED, QUEUES, OWED, CLEAN_PAIRS, HOLDINGS],
);

/** Others still need these leaves, so the household is replaced in them. */
export const ANONYMISED = listTables(LABELS, ORIGINS, CERTIFICATES, AUDITS, ELECTION);

/** After its meter's last period, a period names a household only if it has a key in these. */
export const BY_PERIOD = listTables(POSITIONS, TIE_POSITIONS, VERIFIER_DUTIES);

/** Too large to search. They expire with their period, or have no field for an account or key. */
const UNSEARCHED = listTables(
  ...[REGISTERS, SETTLEMENTS, OLD_SETTLEMENTS, TRADES, SHARES, TERMS, CONTRACTS, ARRIVALS],
  ...[DEDUCTIONS, DELIVERIES, NEGOTIATED, LOSSES, TALLY_ROWS, TALLIES, TALLY_NUMBERS, CLOSED],
  ...[REPLAY, SHEETS, ...SHARING_TABLES, ...FORGET_TABLES],
);

const LISTED_TABLES: ReadonlySet<AnyTable> = new Set(
  [BY_ACCOUNT, BY_MARKET, BY_SEARCH, ANONYMISED, BY_PERIOD, UNSEARCHED].flat(),
);
export const BLOCKING = listTables(...TABLES).filter((table) => !LISTED_TABLES.has(table));

/** Whether any bytes in a decoded key or value contain one of `names`, which are bytes as text. */
export function containsName(value: unknown, names: readonly string[]): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (!(value instanceof Uint8Array))
    return Object.values(value).some((v) => containsName(v, names));
  const text = keyText(value);
  return names.some((name) => text.includes(name));
}

/** Stands for a forgotten account. No key has this id. */
export const NOBODY = new Uint8Array(ACCOUNT_ID_BYTES) as AccountId;

/** A copy of a decoded value with NOBODY in place of the accounts among `names`. */
export function anonymise(value: unknown, names: readonly string[]): unknown {
  if (!containsName(value, names)) return value;
  if (value instanceof Uint8Array) return new Uint8Array(value.length);
  if (Array.isArray(value)) return value.map((item) => anonymise(item, names));
  const fields = Object.entries(value as object);
  return Object.fromEntries(fields.map(([name, field]) => [name, anonymise(field, names)]));
}
