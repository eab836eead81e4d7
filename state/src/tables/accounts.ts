// Leaves of accounts: who they are, what they have and owe, and their meters.
import type { AccountId } from '../../../core/src/ids.js';
import { keyText, utf8ToBytes } from '../../../core/src/bytes.js';
import {
  bool,
  i64,
  list,
  oneOf,
  optional,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { label } from '../../../core/src/codec/text.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
  publicKey,
  role,
} from '../../../core/src/fields.js';
import { MAX_FAILED_WINDOWS, MAX_NICKNAME_BYTES } from '../../../core/src/limits.js';
import { keyIs, keyOf, single, table } from '../table.js';
import { extendRecord } from '../../../core/src/codec/extend.js';

export const ACCOUNTS = table({
  kind: 1,
  broughtBy: 1,
  visibility: 'home',
  key: keyIs(account),
  value: record('account', {
    publicKey,
    role,
    status: oneOf('active', 'suspended'),
    organisation: label(64),
    pMaxImportW: u64,
    pMaxExportW: u64,
    green: bool,
    node: str(32),
    expiresMs: chainMs,
    commitment: optional(hash),
    /** Account of its meter; a meter names its participant here. */
    partner: optional(account),
    credit: u32,
    correct: u32,
    wrong: u32,
  }),
  about: "key: account id. The account's identity and permissions.",
});
export type Account = ValueOf<typeof ACCOUNTS.value>;

export const BALANCES = table({
  kind: 2,
  broughtBy: 1,
  visibility: 'home',
  key: keyIs(account),
  value: record('balance', { available: i64, locked: u64, arrears: u64 }),
  about: 'key: account id. Available balance, locked balance and total arrears, in money units.',
});
export type Balance = ValueOf<typeof BALANCES.value>;

const supply = record('supply', { issued: u64, redeemed: u64, nextArrear: u64 });
export const SUPPLY = single(
  { kind: 3, broughtBy: 1, visibility: 'public' },
  'supply',
  supply,
  'Points issued and redeemed.',
);

export const KEYS = table({
  kind: 7,
  broughtBy: 1,
  visibility: 'public',
  name: 'key',
  key: keyIs(publicKey),
  value: record('key owner', { account }),
  about: 'key: public key. The account that the key signs for.',
});

export const KEY_CHANGES = table({
  kind: 33,
  broughtBy: 5,
  visibility: 'public',
  key: keyIs(account),
  value: record('announced key', {
    publicKey,
    /** From when on it can be put in, chain ms. */
    fromMs: chainMs,
    objected: bool,
  }),
  about:
    "key: a household's account id. The key that a centre has announced to replace a lost key.",
});
export type KeyChange = ValueOf<typeof KEY_CHANGES.value>;

export const METERS = table({
  kind: 10,
  broughtBy: 1,
  visibility: 'meter',
  key: keyIs(account),
  value: record('meter', {
    participant: account,
    number: str(12),
    /** Market it is enrolled in from `fromPeriod` on; "" for none. */
    market,
    /** In no market: chain ms at which its binding ended; 0: it was in none. */
    fromPeriod: period,
    previousMarket: str(32),
    sequence: u64,
    /** End of the newest accepted period, or when it replaced another, and what it showed then. */
    endMs: chainMs,
    importWh: energyWh,
    exportWh: energyWh,
  }),
  about: "key: the meter's account. The meter's binding, enrolment and newest register values.",
});
export type Meter = ValueOf<typeof METERS.value>;

export const METER_NUMBERS = table({
  kind: 11,
  broughtBy: 1,
  visibility: 'meter',
  name: 'meter number',
  key: keyIs(str(12)),
  value: record('meter of number', { account }),
  about: 'key: meter number. The account of the meter.',
});

export const REGISTERS = table({
  kind: 12,
  broughtBy: 1,
  visibility: 'meter',
  key: keyOf({ meter: account, endMs: chainMs }),
  value: record('registers', {
    importWh: energyWh,
    exportWh: energyWh,
    sequence: u64,
    /** Not read, but spread over a gap when its end was. */
    spread: bool,
  }),
  group: (k) => k.endMs.toString(),
  about:
    'key: meter, end of period. Cumulative registers, continued across rollovers and meter ' +
    'exchanges.',
});
export type Registers = ValueOf<typeof REGISTERS.value>;

export const RECENT = table({
  kind: 13,
  broughtBy: 1,
  visibility: 'meter',
  key: keyIs(account),
  value: record('recent imports', { importsWh: list(energyWh, 96) }),
  about:
    'key: meter. The imports of the last 96 valid periods, from which missing readings are ' +
    'estimated.',
});

export const arrearGroup = (debtor: AccountId): string => keyText(debtor);
export const ARREARS = table({
  kind: 21,
  broughtBy: 1,
  visibility: 'home',
  key: keyOf({ debtor: account, number: u64 }),
  value: record('arrear', { debtor: account, creditor: account, amount: money, market, period }),
  group: (k) => arrearGroup(k.debtor),
  about: 'key: debtor, number. A debt and its creditor, oldest first.',
});

export const ENROLLED = table({
  kind: 23,
  broughtBy: 1,
  visibility: 'public',
  name: 'enrolled meters',
  key: keyIs(market),
  value: record('enrolled', { meters: u32 }),
  about: 'key: market id. The number of meters enrolled in the market.',
});

const meterSums = record('meters and their connections', {
  meters: u64,
  importW: u64,
  exportW: u64,
});
export type MeterSums = ValueOf<typeof meterSums>;
export const NO_METERS: MeterSums = { meters: 0n, importW: 0n, exportW: 0n };

export const TURNOVER = table({
  kind: 221,
  broughtBy: 9,
  visibility: 'public',
  key: keyIs(market),
  value: record('turnover of meters', { joined: meterSums, left: meterSums }),
  about:
    'key: market id. Running sums of the meters that have joined and left under rules version 9 ' +
    'or later, and of the capacities of their connections.',
});

const CREDIT_COUNTERS = {
  D: u32,
  i: u32,
  n: u32,
  /** Chain ms from which it may be readmitted, after it fell below `suspendBelow`; else 0. */
  readmitMs: chainMs,
};

const WINDOW_SUMS = { fromMs: chainMs, contractWh: u64, biasWh: i64 };
const windowsField = record('credit windows', {
  open: record('open window', WINDOW_SUMS),
  /** Oldest first. The deduction of each is stored under its last period, which ends at `toMs`. */
  failed: list(
    record('failed window', { ...WINDOW_SUMS, toMs: chainMs, market, period }),
    MAX_FAILED_WINDOWS,
  ),
});
export type CreditWindows = ValueOf<typeof windowsField>;

export const CREDITS = table({
  kind: 26,
  broughtBy: 1,
  visibility: 'public',
  key: keyIs(account),
  value: extendRecord(
    record('credit counters', CREDIT_COUNTERS),
    record('credit counters', { ...CREDIT_COUNTERS, windows: windowsField }),
    'windows',
  ),
  about:
    'key: account id. The credit counters D, i and n of market-bilateral; absent: all zero. ' +
    '`windows` is present only once a credit window has opened (market-bilateral G11).',
});
export type Credits = ValueOf<typeof CREDITS.value>;

const nickname = label(MAX_NICKNAME_BYTES);
export const NICKNAMES = table({
  kind: 30,
  broughtBy: 4,
  visibility: 'public',
  key: keyIs(account),
  value: record('nickname', { name: nickname }),
  about: 'key: account id. The name under which neighbours see the household.',
});
export const NICKNAMED = table({
  kind: 31,
  broughtBy: 4,
  visibility: 'public',
  name: 'home of a nickname',
  key: { keyBytes: utf8ToBytes, readKey: (_, { name }) => name },
  value: record('home of nickname', { account, name: nickname }),
  about: 'key: nickname. The account that uses the nickname.',
});
