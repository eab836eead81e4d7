// The register's billing settings, each declared once with its default.
import { z } from 'zod';
import { defineMeta, type MetaKey, type Register } from './database.js';

interface Setting<Value = unknown> {
  readonly type: z.ZodType<Value>;
  /** Holds until the setting is written. */
  readonly default: Value;
  /** It is stored under its name, and not in the shared record. */
  readonly hasOwnKey?: true;
}

const defineSetting = <Value>(
  type: z.ZodType<Value>,
  rest: Omit<Setting<NoInfer<Value>>, 'type'>,
): Setting<Value> => ({ type, ...rest });

export const PERIOD_MONTHS = [1, 3, 6, 12] as const;

const SETTINGS = {
  /** The length of the run that the console proposes. Periods are aligned to the calendar year. */
  months: defineSetting(z.literal(PERIOD_MONTHS), { default: 1 }),
  /** Where the first run begins, in days since 1970-01-01; by default with the first values. */
  firstDay: defineSetting(z.number().optional(), { default: undefined }),
  /** Such as RE{YYYY}{NNNN}. If it is empty, numbers count up in each run. */
  numberPattern: defineSetting(z.string(), { default: '' }),
  /** The least count of the numbers that begin with each text, as set by the treasurer. */
  firstCounts: defineSetting(z.record(z.string(), z.number()), { default: {} }),
  /** A member who both buys and sells pays or receives only the difference. */
  netsDocuments: defineSetting(z.boolean(), { default: true, hasOwnKey: true }),
};

type SettingName = keyof typeof SETTINGS;
type SettingValues = { readonly [Name in SettingName]: (typeof SETTINGS)[Name]['default'] };

const SETTING_NAMES = Object.keys(SETTINGS) as readonly SettingName[];

const SHARED_META: MetaKey<Readonly<Record<string, unknown>>> = defineMeta(
  'schedule',
  z.object(Object.fromEntries(SETTING_NAMES.map((name) => [name, SETTINGS[name].type.optional()]))),
);

export function readSetting<Name extends SettingName>(
  register: Register,
  name: Name,
): SettingValues[Name] {
  const setting: Setting = SETTINGS[name];
  const stored = setting.hasOwnKey
    ? register.readMeta(defineMeta(name, setting.type))
    : register.readMeta(SHARED_META)?.[name];
  return (stored ?? setting.default) as SettingValues[Name];
}

/** A value of undefined restores the default. */
export function changeSettings(register: Register, changes: Partial<SettingValues>): void {
  register.transact(() => {
    for (const name of SETTING_NAMES.filter((one) => one in changes)) {
      const { type, hasOwnKey }: Setting = SETTINGS[name];
      const value = changes[name];
      if (hasOwnKey) register.writeMeta(defineMeta(name, type), value ?? null);
      else register.writeMeta(SHARED_META, { ...register.readMeta(SHARED_META), [name]: value });
    }
  });
}
