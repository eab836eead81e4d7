// How the registers of the meter reach the home, as `meter` of home.json says it.
import { z } from 'zod';

/** One register: where it is shown, as JSON, and where in that JSON the number stands. */
const shown = z.strictObject({
  url: z.url({ protocol: /^https?$/ }).max(1000),
  /** Names and places from the outside in, as `data.0.tuples.0.1`; empty: the answer itself. */
  path: z.string().max(200).default(''),
  unit: z.enum(['kWh', 'Wh']).default('kWh'),
});
export type ShownRegister = z.output<typeof shown>;

/** Three phases in each of eight tariffs. */
export const MAX_SUMMED_REGISTERS = 24;

/** One register, or a list that is summed. A union would hide which field is wrong. */
function allowList<T>(register: z.ZodType<T>) {
  const list = z
    .array(register)
    .min(1)
    .max(MAX_SUMMED_REGISTERS)
    .refine(
      (all) => new Set(all.map((one) => JSON.stringify({ ...one, unit: '' }))).size === all.length,
      'a register is listed twice, and would be counted twice',
    );
  return z.unknown().transform((given, context): T | T[] => {
    const parsed = Array.isArray(given) ? list.safeParse(given) : register.safeParse(given);
    for (const issue of parsed.error?.issues ?? []) context.addIssue({ ...issue });
    return parsed.data ?? z.NEVER;
  });
}

export const listRegisters = <T>(given: T | T[] | undefined): readonly T[] =>
  Array.isArray(given) ? given : given === undefined ? [] : [given];

const access = {
  user: z.string().max(200).optional(),
  /** File whose first line is the password. */
  passwordFile: z.string().max(1000).optional(),
  /** The server's own certificate, or its authority's; no other is trusted then. */
  certificateFile: z.string().min(1).max(1000).optional(),
};

/** Public key (hex) of the device; with it, what comes without its signature is refused. */
const signedBy = z
  .string()
  .regex(/^[0-9a-f]{64}$/)
  .optional();

/** Other programs post both registers to the home. */
const post = z.strictObject({ kind: z.literal('post'), signedBy });

/** The home asks a device or a program for them. */
const poll = z.strictObject({
  kind: z.literal('poll'),
  import: allowList(shown),
  /** Without it the home never feeds in. */
  export: allowList(shown).optional(),
  everySeconds: z.int().min(1).max(900).default(20),
  /** File whose first line is sent as a bearer token. */
  tokenFile: z.string().max(1000).optional(),
  ...access,
});

const sensors = allowList(
  z.string().regex(/^[a-z_]{1,64}\.[a-z0-9_]{1,255}$/, 'expected an id such as sensor.grid_import'),
);

const homeAssistant = poll
  .pick({ everySeconds: true, tokenFile: true, certificateFile: true })
  .extend({
    kind: z.literal('homeAssistant'),
    /** Without it, the add-on reads the Home Assistant in which it runs. */
    url: shown.shape.url.optional(),
    import: sensors.optional(),
    export: sensors.optional(),
  })
  .refine((one) => one.url !== undefined || (one.tokenFile ?? one.certificateFile) === undefined, {
    path: ['url'],
    error: 'a token or certificate needs the address of Home Assistant',
  })
  .refine(
    (one) => !listRegisters(one.export).some((id) => listRegisters(one.import).includes(id)),
    {
      path: ['export'],
      error: 'import and export need different sensors',
    },
  );
export type HomeAssistantSettings = z.output<typeof homeAssistant>;

const requireSensor = (register: 'import' | 'export'): typeof homeAssistant =>
  homeAssistant.refine((one) => one[register] !== undefined, {
    path: [register],
    error: 'name a sensor',
  });

const topic = z
  .string()
  .max(500)
  .regex(/^[^#+\0]+$/, 'expected one topic, without # and +');

/** One register on a topic of its own: a bare number, or JSON with the number at `path`. */
const published = shown.omit({ url: true }).extend({ topic });
export type PublishedRegister = z.output<typeof published>;

/** The home listens at an MQTT server. */
const mqtt = z
  .strictObject({
    kind: z.literal('mqtt'),
    server: z
      .url({ protocol: /^mqtts?$/, hostname: /./, error: 'expected mqtt://HOST or mqtts://HOST' })
      .max(300)
      .regex(
        /^[^@?]*$/,
        'put the user name and password in "user" and "passwordFile", not in the address',
      ),
    ...access,
    /** Where both registers come in the form of a post. */
    topic: topic.optional(),
    signedBy,
    import: allowList(published).optional(),
    export: allowList(published).optional(),
  })
  .refine((one) => (one.topic === undefined) !== ((one.import ?? one.export) === undefined), {
    error: 'give either "topic", or "import" and "export" with a topic each',
  })
  .refine((one) => one.signedBy === undefined || one.topic !== undefined, {
    error: 'only messages on "topic" can be signed',
  })
  .refine((one) => one.certificateFile === undefined || /^mqtts:/i.test(one.server), {
    error: 'a certificate needs a server with mqtts://',
  });

/** A serial device, or a converter that hands its bytes on over TCP. */
export const portForm = z
  .string()
  .max(200)
  .refine(
    (text) =>
      /^(\/[^\0]+|COM[0-9]+)$/.test(text) ||
      (/^tcp:\/\/[^@/?#]+:[0-9]+$/.test(text) && URL.canParse(text)),
    'expected a serial device (/dev/ttyUSB0, COM3) or tcp://HOST:PORT',
  );

/** What all meters on a wire have, with what is usual for their kind. */
const wired = (usual: { baud: number; bits: string; waitMs: number }) => ({
  port: portForm,
  baud: z.int().min(300).max(921_600).default(usual.baud),
  /** Data bits, parity and stop bits. */
  bits: z
    .string()
    .regex(/^[78][NEO][12]$/, 'expected data bits, parity and stop bits, such as 8N1 or 7E1')
    .default(usual.bits),
  /** How long the meter may be silent before that is a fault. */
  waitMs: z.int().min(20).max(900_000).default(usual.waitMs),
  /** Ratio of the current transformers, where the meter does not count it in. */
  factor: z.int().min(1).max(100_000).default(1),
  /** What the meter counts as import is export: those of roofs are often built in that way. */
  swapped: z.boolean().default(false),
});
const everySeconds = (usual: number) => z.number().min(0.05).max(900).default(usual);

const dlt645 = z.strictObject({
  kind: z.literal('dlt645'),
  ...wired({ baud: 2400, bits: '8E1', waitMs: 1500 }),
  /** Without it any meter answers: there must be one alone on the wire. */
  address: z
    .string()
    .regex(/^[0-9]{1,12}$/, 'expected the number on the meter, up to 12 digits')
    .optional(),
  /** false: for meters that stay silent when asked for a register that they lack. */
  hasExport: z.boolean().default(true),
  everySeconds: everySeconds(20),
});

const dlt698 = z.strictObject({
  kind: z.literal('dlt698'),
  ...wired({ baud: 9600, bits: '8E1', waitMs: 1500 }),
  address: dlt645.shape.address,
  everySeconds: everySeconds(20),
});

const iec62056 = z.strictObject({
  kind: z.literal('iec62056'),
  ...wired({ baud: 300, bits: '7E1', waitMs: 3000 }),
  address: z
    .string()
    .regex(/^[0-9A-Za-z ]{1,32}$/, 'expected up to 32 letters and digits')
    .optional(),
  everySeconds: everySeconds(120),
});

/** The mapping files in examples/meters. */
export const MODBUS_MODELS = [
  'sdm630',
  'sdm120',
  'solaredge',
  'fronius-float',
  'fronius-int',
] as const;
export type ModbusModel = (typeof MODBUS_MODELS)[number];

const modbus = z.strictObject({
  kind: z.literal('modbus'),
  ...wired({ baud: 9600, bits: '8N1', waitMs: 1500 }),
  address: z.int().min(0).max(255).default(1),
  /** File that says where the registers stand (formats/modbusMap.ts). */
  map: z.string().min(1).max(1000),
  /** Behind tcp:// is a converter that hands on the frames of the serial wire as they are. */
  rtuOverTcp: z.boolean().default(false),
  everySeconds: everySeconds(20),
});

/** The slowest send every ten seconds, and it takes three whole telegrams for a value. */
const PUSHED_MS = 60_000;
/** File with the DSO's key in hex, then optionally a space and the authentication key. */
const keyFile = z.string().min(1).max(1000).optional();
const p1 = z.strictObject({
  kind: z.literal('p1'),
  ...wired({ baud: 115_200, bits: '8N1', waitMs: PUSHED_MS }),
  keyFile,
});
/** Historic mode; standard mode has 9600 baud. */
const tic = z.strictObject({
  kind: z.literal('tic'),
  ...wired({ baud: 1200, bits: '7E1', waitMs: PUSHED_MS }),
});
const sml = z.strictObject({
  kind: z.literal('sml'),
  ...wired({ baud: 9600, bits: '8N1', waitMs: PUSHED_MS }),
});

const place = z.int().min(1).max(1000);
const dlms = z.strictObject({
  kind: z.literal('dlms'),
  ...wired({ baud: 2400, bits: '8E1', waitMs: PUSHED_MS }),
  keyFile,
  /** For registers that come without a scaler: one step is 10^scaler Wh. */
  scaler: z.int().min(-3).max(3).optional(),
  /** For a list without OBIS codes: its length, and the places of the registers, counted from 1. */
  list: z.strictObject({ length: place, import: place, export: place.optional() }).optional(),
});

const DEVICES = [dlt645, p1, sml, iec62056, modbus, tic, dlt698, mqtt, dlms] as const;

/** No meter: a household as the files of the folder describe it, for trying things out. */
const simulated = z.strictObject({
  kind: z.literal('simulated'),
  /** CSV with a line per period of a day or more, which repeats; a made-up home without it. */
  profile: z.string().max(1000).optional(),
  /** Of the made-up home. */
  seed: z.int().min(0).max(1_000_000).default(1),
  /** Peak power of its roof, kW. */
  roofKw: z.number().min(0).max(1000).default(5),
});

/**
 * A meter behind that of the home, for its owner alone: `export` is what the roof or the battery
 * gave, `import` what it took.
 */
export const behindForm = z.discriminatedUnion('kind', [
  post,
  poll.extend({ import: allowList(shown).optional(), export: allowList(shown) }),
  ...DEVICES,
  requireSensor('export'),
]);
export type BehindSettings = z.output<typeof behindForm>;

export const meterForm = z.discriminatedUnion('kind', [
  post,
  poll,
  simulated,
  ...DEVICES,
  requireSensor('import'),
]);
export type MeterSettings = z.output<typeof meterForm>;
/** Of the meter of a home, or of one behind it. */
export type PollSettings = Omit<z.output<typeof poll>, 'import'> & {
  readonly import?: ShownRegister | ShownRegister[] | undefined;
};
export type PostSettings = z.output<typeof post>;
export type SimulatedSettings = z.output<typeof simulated>;
export type P1Settings = z.output<typeof p1>;
export type DlmsSettings = z.output<typeof dlms>;
export type MqttSettings = z.output<typeof mqtt>;
export type Dlt645Settings = z.output<typeof dlt645>;
export type Dlt698Settings = z.output<typeof dlt698>;
export type Iec62056Settings = z.output<typeof iec62056>;
export type ModbusSettings = z.output<typeof modbus>;
/** Of every meter on a wire. */
export type WiredSettings = Omit<z.output<typeof sml>, 'kind'>;
