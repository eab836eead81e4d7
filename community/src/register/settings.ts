// The settings of a sharing community. A register that only holds names has none.
import { z } from 'zod';
import { SHARING_KEYS, type SharingKey } from '../../../market/src/sharing/model.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { defineMeta, type Register } from './database.js';

const keyChangeSchema = z.object({
  fromDay: z.number(),
  key: z.enum(SHARING_KEYS),
});

const settingsSchema = z.object({
  community: z.string(),
  /** An IANA time zone. */
  zone: z.string(),
  intervalMs: z.number(),
  /** The newest key. */
  key: z.enum(SHARING_KEYS),
  /** Present once a key was given a first day. The first entry is the key from before that. */
  keyChanges: z.array(keyChangeSchema).readonly().optional(),
  /**
   * Whether closed days follow a retroactive tariff, and the factor, fraction and rank of the holds
   * that cover them. Only a register of an earlier release has `keep`, until its operator has seen
   * the corrections.
   */
  closedDays: z.enum(['correct', 'keep']).optional(),
  /** Under `as-delivered`, the key of the days before the DSO's first share. */
  fallbackKey: z.enum(SHARING_KEYS).optional(),
  /** From this day, values are rounded so that the public sums show nobody's last digits. */
  roundsFromDay: z.number().optional(),
  /** The id of the market on the chain. */
  market: z.string(),
  currency: z.string(),
});
export type Settings = Readonly<z.infer<typeof settingsSchema>>;

const retentionSchema = z.object({
  /** Interval values and source files are kept for this many months after their day. */
  valueMonths: z.number(),
  /** Invoices are kept for this many years after the end of the year of their date. */
  invoiceYears: z.number(),
});
export type Retention = Readonly<z.infer<typeof retentionSchema>>;

const SETTINGS_META = defineMeta('settings', settingsSchema);
const RETENTION_META = defineMeta('retention', retentionSchema);
/** The last day on which retention was applied. */
export const RETENTION_DAY_META = defineMeta('retentionDay', z.number());
export const FIRST_KEPT_DAY_META = defineMeta('firstKeptDay', z.number());
/** Whether the database's files may still hold deleted personal data. */
export const NEEDS_SCRUB_META = defineMeta('needsScrub', z.boolean());

export const DEFAULT_RETENTION: Retention = { valueMonths: 36, invoiceYears: 10 };

export const findSettings = (register: Register): Settings | undefined =>
  register.readMeta(SETTINGS_META);

/** Throws NOT_READY. */
export function readSettings(register: Register): Settings {
  const settings = findSettings(register);
  if (settings !== undefined) return settings;
  throw new ExplainedError(
    'NOT_READY',
    explain('errors.register.noSettings', { dir: register.dir }),
  );
}

/** Throws CONFLICT, because stored days depend on the zone and the interval. */
export function writeSettings(register: Register, settings: Settings): void {
  register.transact(() => {
    const old = findSettings(register) ?? settings;
    const changesDays = old.zone !== settings.zone || old.intervalMs !== settings.intervalMs;
    if (changesDays && register.get('SELECT 1 FROM deliveries LIMIT 1') !== undefined)
      throw new ExplainedError('CONFLICT', explain('errors.register.daysFixed'));
    register.writeMeta(SETTINGS_META, { closedDays: 'correct', roundsFromDay: 0, ...settings });
  });
}

const FIRST_SHARE_DAY_META = defineMeta('firstShareDay', z.number());

/** The first day for which the DSO delivered a consumer's share. */
export const findFirstShareDay = (register: Register): number | undefined =>
  register.readMeta(FIRST_SHARE_DAY_META);

export function recordShareDay(register: Register, day: number): void {
  if (day < (findFirstShareDay(register) ?? Number.POSITIVE_INFINITY))
    register.writeMeta(FIRST_SHARE_DAY_META, day);
}

/** Earlier releases imported shares without recording their first day. */
export function recordImportedShares(register: Register): void {
  const first = register.get<{ day: number }>(
    `SELECT day FROM deliveries WHERE quantity = 'shared' AND direction = 'consumption'
     ORDER BY day LIMIT 1`,
  );
  if (first !== undefined) recordShareDay(register, first.day);
}

/** Call it after shares of that first day were removed. */
export function reviseShareDay(register: Register): void {
  register.run('DELETE FROM meta WHERE name = ?', FIRST_SHARE_DAY_META.name);
  recordImportedShares(register);
}

type Keys = Pick<Settings, 'key' | 'keyChanges'>;

/** The key that was entered with a first day, and so holds even if `day` is closed. */
export const findDatedKey = ({ keyChanges = [] }: Keys, day: number): SharingKey | undefined =>
  keyChanges.slice(1).findLast(({ fromDay }) => fromDay <= day)?.key;

export const findKey = (keys: Keys, day: number): SharingKey =>
  findDatedKey(keys, day) ?? keys.keyChanges?.[0]?.key ?? keys.key;

/**
 * The key by which an open day is billed. Once a DSO has begun to deliver shares, a day without
 * them has a gap, and is not billed by the fallback key.
 */
export function selectDayKey(
  register: Register,
  settings: Keys & Pick<Settings, 'fallbackKey'>,
  day: number,
): SharingKey {
  const key = findKey(settings, day);
  const { fallbackKey = key } = settings;
  if (key !== 'as-delivered') return key;
  return day >= (findFirstShareDay(register) ?? Number.POSITIVE_INFINITY) ? key : fallbackKey;
}

export const readRetention = (register: Register): Retention =>
  register.readMeta(RETENTION_META) ?? DEFAULT_RETENTION;

export function writeRetention(register: Register, retention: Retention): void {
  register.transact(() => {
    register.writeMeta(RETENTION_META, retention);
    register.writeMeta(RETENTION_DAY_META, null);
  });
}

/** Retention has deleted the values of all earlier days, and they are not imported again. */
export const readFirstKeptDay = (register: Register): number =>
  register.readMeta(FIRST_KEPT_DAY_META) ?? 0;
