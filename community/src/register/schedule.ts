// When a community bills, and how it numbers its documents (docs/operators/invoices.md).
import type { Register } from './database.js';

export const PERIOD_MONTHS = [1, 3, 6, 12] as const;

export interface Schedule {
  /** The length of the run that the console proposes. Periods are aligned to the calendar year. */
  readonly months: (typeof PERIOD_MONTHS)[number];
  /** Where the first run begins, in days since 1970-01-01; by default with the first values. */
  readonly firstDay?: number | undefined;
  /** Such as RE{YYYY}{NNNN}. If it is empty, numbers count up in each run. */
  readonly numberPattern: string;
  /** The least count of the numbers that begin with each text, as set by the treasurer. */
  readonly firstCounts: Readonly<Record<string, number>>;
  /** Whether a member gets one invoice and one bank transaction for a run. `setup` sets it. */
  readonly billsByMember: boolean;
  /** Whether a command stops at a missing address or an unusual price. `busbar setup` sets it. */
  readonly asksBeforeClose: boolean;
  /** Whether an import stops at a guess or an implausible value. `setup` sets it. */
  readonly asksBeforeImport: boolean;
  /** Whether imports and reports stop where release 0.8.0 went on (docs/operators/upgrade.md). */
  readonly asksWhenUnsure: boolean;
  /** Whether `members erase` waits for corrections and the refund period. `setup` sets it. */
  readonly delaysErasure: boolean;
  /** Whether a close waits up to a day for the households' confirmation. `setup` sets it. */
  readonly awaitsConfirmation: boolean;
  /** Whether a restore stops if its recovery code finds no copy. `setup` sets it. */
  readonly awaitsRecoveryCopy: boolean;
  /** Whether `points topups` holds a payment that may be issued already. `setup` sets it. */
  readonly asksBeforeTopup: boolean;
}

const META = 'schedule';
const DEFAULTS: Schedule = {
  months: 1,
  numberPattern: '',
  firstCounts: {},
  billsByMember: false,
  asksBeforeClose: false,
  asksBeforeImport: false,
  asksWhenUnsure: false,
  delaysErasure: false,
  awaitsConfirmation: false,
  awaitsRecoveryCopy: false,
  asksBeforeTopup: false,
};

export const readSchedule = (register: Register): Schedule => ({
  ...DEFAULTS,
  ...register.readMeta<Partial<Schedule>>(META),
});

/** The caller has checked the values. */
export function writeSchedule(register: Register, changes: Partial<Schedule>): void {
  register.transact(() => register.writeMeta(META, { ...readSchedule(register), ...changes }));
}

const NETTING_META = 'netsDocuments';

export const isNettingOn = (register: Register): boolean =>
  register.readMeta<boolean>(NETTING_META) === true;

export const setNetting = (register: Register, isOn: boolean): void =>
  register.transact(() => register.writeMeta(NETTING_META, isOn));

/** Turning it on turns netting on too, which gives a prosumer one bank transaction. */
export function setBillingByMember(register: Register, billsByMember: boolean): void {
  if (billsByMember && !readSchedule(register).billsByMember) setNetting(register, true);
  writeSchedule(register, { billsByMember });
}

/** The settings that an older community turns on together, with one switch. */
const SAFEGUARDS = [
  'asksBeforeClose',
  'asksBeforeTopup',
  'awaitsConfirmation',
  'awaitsRecoveryCopy',
  'delaysErasure',
] as const;

export const hasSafeguards = (register: Register): boolean =>
  SAFEGUARDS.every((name) => readSchedule(register)[name]);

export function setSafeguards(register: Register, isOn: boolean): void {
  writeSchedule(register, Object.fromEntries(SAFEGUARDS.map((name) => [name, isOn])));
}
