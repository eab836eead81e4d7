// The subjects that keep tables in the register, in the order of their migrations.
import { BANK_TABLES } from '../bank/tables.js';
import { CONSOLE_TABLES } from '../access/tables.js';
import { FEE_TABLES } from '../fees/tables.js';
import { DOCUMENT_TABLES } from '../invoices/tables.js';
import { REMINDER_TABLES } from '../invoices/reminderTable.js';
import { MANDATE_TABLES } from '../mandates/tables.js';
import { LEDGER_TABLES } from '../ledger/tables.js';
import { POINT_TABLES } from '../bank/pointTables.js';
import { SEAL_TABLES } from '../invoices/sealTables.js';
import { ENERGY_TABLES } from '../reports/tables.js';
import { EARLIER_ENERGY } from '../sharing/energySums.js';
import { RUN_TABLES } from '../sharing/tables.js';
import { CHECKSUM_TABLES } from '../register/checksums.js';
import { DAY_RESULTS } from '../register/dayCache.js';
import type { RegisterExtension } from '../register/extension.js';
import { IMPORT_TABLES } from '../importing/importTables.js';
import { METER_TABLES } from '../register/meterTables.js';
import { REGISTER_TABLES } from '../register/schema.js';
import { ORDER_PARTS } from '../bank/orderParts.js';
import { RULE_TABLES } from '../bank/rules.js';
import { POINT_NAMES } from '../register/pointNames.js';
import { PROOF_TABLES } from '../invoices/proofTables.js';
import { LETTER_TABLES } from '../invoices/letterTables.js';
import { MAIL_QUEUE } from '../invoices/mailQueue.js';
import { EDA_TABLES } from '../register/edaTables.js';
import { INBOX_TABLES } from '../register/inboxTables.js';
import { MAIL_PASSWORD } from '../register/mailSettings.js';
import { FETCHED_PRICES } from '../sharing/fetchedPrices.js';
import { SAFE_SETTINGS } from './safeSettings.js';

export const EXTENSIONS: readonly RegisterExtension[] = [
  REGISTER_TABLES,
  METER_TABLES,
  RUN_TABLES,
  LEDGER_TABLES,
  DOCUMENT_TABLES,
  BANK_TABLES,
  ORDER_PARTS,
  MANDATE_TABLES,
  POINT_NAMES,
  FEE_TABLES,
  REMINDER_TABLES,
  POINT_TABLES,
  CONSOLE_TABLES,
  SEAL_TABLES,
  ENERGY_TABLES,
  EARLIER_ENERGY,
  DAY_RESULTS,
  IMPORT_TABLES,
  PROOF_TABLES,
  LETTER_TABLES,
  RULE_TABLES,
  MAIL_PASSWORD,
  MAIL_QUEUE,
  INBOX_TABLES,
  FETCHED_PRICES,
  EDA_TABLES,
  SAFE_SETTINGS,
  CHECKSUM_TABLES,
];
