// The methods by which the web UI sets a home up. Most have the scope `operate`, which only the
// home's own token has: they open ports and addresses, or say where money goes.
import { z } from 'zod';
import { flag, integer, list, named, text } from '../../../rpc/src/methods/forms.js';
import { MODBUS_MODELS } from '../meters/settings.js';
import { HOUSEHOLD_METHODS } from './householdMethods.js';

const none = z.strictObject({});
const registers = {
  importWh: integer('import register; null: no value yet').nullable(),
  exportWh: integer('export register; null: no value yet').nullable(),
};

const trial = z.object({
  id: text('id of the test'),
  state: z.enum(['running', 'passed', 'failed']).describe('state of the test'),
  ...registers,
  problem: text('in English: why it failed, or why its values are implausible').nullable(),
  explanation: named('private to the web UI, and may change: the problem as data').optional(),
});

const role = z
  .enum(['home', 'roof', 'battery'])
  .describe('which meter; default: that of the home, by which it is billed');

const payee = z.object({
  name: text("holder of the community's bank account"),
  iban: text("IBAN of the community's bank account"),
});

export const SETUP_METHODS = {
  my_meter: {
    scope: 'operate',
    summary:
      "Returns how the meter is read, its newest value and the latest test. Needs the home's " +
      'own token.',
    params: z.strictObject({ of: role.optional() }),
    result: z.object({
      kind: text('kind of meter, as in home.json; `none`: the roof or battery has no meter'),
      ...registers,
      at: integer('time of the newest value, chain ms; null: no value yet').nullable(),
      trial: trial.nullable().describe('null: there was no test, or its settings were saved'),
    }),
  },
  my_meter_try: {
    scope: 'operate',
    summary:
      'Starts reading a meter once with the given settings, and cancels any earlier test; ' +
      "my_meter returns the outcome. Needs the home's own token. In the data of a refusal, " +
      '`explanation` is private to the web UI, and may change.',
    params: z.strictObject({
      of: role.optional(),
      model: z.enum(MODBUS_MODELS).describe('modbus: which shipped mapping file to use').optional(),
      useBroker: flag('mqtt: use the broker that the installation offers').optional(),
      meter: named('the value of "meter" in home.json, without any field that names a file'),
      secret: z
        .string()
        .regex(/^[^\r\n]{1,2000}$/)
        .describe(
          'password (mqtt; poll with a user), bearer token (poll, homeAssistant) or key (dlms, p1)',
        )
        .optional(),
    }),
    result: z.object({ id: text('id of the test') }),
  },
  my_meter_save: {
    scope: 'operate',
    summary:
      'Writes the settings of a passed test to home.json, and reads the meter that way from now ' +
      "on. Needs the home's own token.",
    params: z.strictObject({ id: text('id of the test') }),
    result: z.object({ saved: flag('always true') }),
  },
  my_meter_remove: {
    scope: 'operate',
    summary: "Removes the meter of the roof or battery from home.json. Needs the home's own token.",
    params: z.strictObject({ of: z.enum(['roof', 'battery']).describe('which meter') }),
    result: z.object({ saved: flag('always true') }),
  },
  my_meter_choices: {
    scope: 'operate',
    summary: "Lists where a meter could be connected on this computer. Needs the home's own token.",
    params: none,
    result: z.object({
      serialDevices: list(
        z.object({
          path: text('path of the device'),
          isAccessible: flag("false: the home program's user may not open it"),
        }),
      ),
      broker: text(
        'address of the MQTT broker that the installation offers; null: none',
      ).nullable(),
      isAddOn: flag(
        "true: the home can read Home Assistant's sensors without address and token",
      ).optional(),
    }),
  },
  my_meter_sensors: {
    scope: 'operate',
    summary: "In the add-on, lists Home Assistant's energy sensors. Needs the home's own token.",
    params: none,
    result: z.object({
      sensors: list(
        z.object({
          id: text('entity id'),
          name: text('name in Home Assistant'),
          energyWh: integer('its value; null: it has none at the moment').nullable(),
        }),
      ),
    }),
  },
  my_payee: {
    scope: 'read',
    summary: 'Returns the bank account to which the home sends top-ups.',
    params: none,
    result: z.object({ payee: payee.nullable().describe('null: not known') }),
  },
  my_payee_set: {
    scope: 'operate',
    summary: "Saves the bank account to which the home sends top-ups. Needs the home's own token.",
    params: z.strictObject(payee.shape),
    result: z.object({ payee }),
  },
  ...HOUSEHOLD_METHODS,
} as const;

type Table = typeof SETUP_METHODS;

/** Parameters and results by the name of the method, as JSON. */
export type SetupMethods = {
  readonly [M in keyof Table]: {
    readonly params: z.input<Table[M]['params']>;
    readonly result: z.input<Table[M]['result']>;
  };
};

export type SetupKeeper = {
  readonly [M in keyof Table]: (
    asked: z.output<Table[M]['params']>,
  ) => SetupMethods[M]['result'] | Promise<SetupMethods[M]['result']>;
};

export type MeterTrial = z.input<typeof trial>;
export type MeterRole = z.output<typeof role>;
