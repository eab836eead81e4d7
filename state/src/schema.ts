// The key space: every kind of leaf in one table (light-clients 2.1). A number once used keeps its
// meaning; docs/reference/state.md is printed from TABLES. Kinds that belong to one market or one
// subject stand with it, the others in tables/.
import { CONFIRMATION_TABLES } from './confirmation/tables.js';
import * as accounts from './tables/accounts.js';
import * as chain from './tables/chain.js';
import * as periods from './tables/periods.js';
import { CERTIFICATE_TABLES } from './certificates/tables.js';
import { SOURCE_TABLES } from './sources/tables.js';
import { POINT_TABLES } from './points/tables.js';
import { METERED_TABLES } from './markets/metered/tables.js';
import { NEIGHBOURHOOD_TABLES } from './markets/neighbourhood/tables.js';
import { REPUTATION_TABLES } from './markets/reputation/tables.js';
import { BILATERAL_TABLES } from './markets/bilateral/tables.js';
import { SEAL_TABLES } from './seals/tables.js';
import { SHARING_TABLES } from './markets/sharing/tables.js';
import { TOTAL_TABLES } from './totals/tables.js';
import { LENT_CREDITS, SET_TABLES } from './changes/setTables.js';
import { CENTRE_TABLES } from './centres/tables.js';
import { ELECTION_TABLES } from './election/tables.js';
import { BEACON_TABLES } from './beacon/tables.js';
import { CHANGE_TABLES } from './changes/tables.js';
import { ENROLMENTS, GAP_TABLES, GATEWAYS, METER_FACTS, PEAKS } from './meters/tables.js';
import { DISPUTES, VERIFYING } from './verification/tables.js';
import { DUTY_TABLES } from './verification/dutyTables.js';
import { OVERSIGHT_TABLES } from './oversight/tables.js';
import { MANDATE_TABLES } from './mandates/tables.js';
import { SHEET_TABLES } from './sheets/tables.js';
import { UPGRADES } from './versions/tables.js';
import { PARKING_TABLES } from './parking/tables.js';
import { BATCH_TABLES } from './boundary/tables.js';
import { TIE_TABLES } from './ties/tables.js';
import { RETENTION } from './retention/tables.js';
import { FORGET_TABLES } from './forget/tables.js';

export * from './tables/accounts.js';
export * from './tables/chain.js';
export * from './tables/periods.js';

export const TABLES = [
  accounts.ACCOUNTS,
  accounts.BALANCES,
  accounts.SUPPLY,
  chain.CURSOR,
  chain.HISTORY,
  chain.NETWORK,
  accounts.KEYS,
  accounts.KEY_CHANGES,
  chain.MARKETS,
  accounts.METERS,
  accounts.METER_NUMBERS,
  accounts.NICKNAMES,
  accounts.NICKNAMED,
  METER_FACTS,
  ENROLMENTS,
  GATEWAYS,
  accounts.REGISTERS,
  accounts.RECENT,
  PEAKS,
  chain.REPLAY,
  periods.PERIODS,
  periods.ORDERS,
  periods.TRADES,
  periods.POSITIONS,
  periods.SETTLEMENTS,
  periods.SETTLING,
  accounts.ARREARS,
  periods.CLOSED,
  accounts.ENROLLED,
  accounts.TURNOVER,
  periods.BOOK,
  periods.REFERENCES,
  accounts.CREDITS,
  periods.DELIVERIES,
  periods.CORRECTIONS,
  periods.OLD_SETTLEMENTS,
  ...NEIGHBOURHOOD_TABLES,
  ...REPUTATION_TABLES,
  ...BILATERAL_TABLES,
  ...CERTIFICATE_TABLES,
  ...SOURCE_TABLES,
  ...POINT_TABLES,
  ...METERED_TABLES,
  ...TOTAL_TABLES,
  UPGRADES,
  ...CHANGE_TABLES,
  VERIFYING,
  DISPUTES,
  ...SET_TABLES,
  ...CENTRE_TABLES,
  ...ELECTION_TABLES,
  ...BEACON_TABLES,
  ...OVERSIGHT_TABLES,
  ...PARKING_TABLES,
  ...MANDATE_TABLES,
  ...SHARING_TABLES,
  ...DUTY_TABLES,
  ...SHEET_TABLES,
  ...TIE_TABLES,
  ...GAP_TABLES,
  ...SEAL_TABLES,
  ...FORGET_TABLES,
  ...BATCH_TABLES,
  ...CONFIRMATION_TABLES,
  RETENTION,
  LENT_CREDITS,
] as const;
