// The fields of each kind of meter, and the settings of home.json that they make.
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import type { MeterRole } from '../../../../home/src/setup/methods.js';
import { readField } from '../settings/fields.js';

const WIRE = ['port', 'baud'] as const;
const BROKER = ['server', 'user', 'password'] as const;
const ASSISTANT = ['assistantUrl', 'assistantToken'] as const;

/** `mqttTopics` is the kind `mqtt` with a topic for each register. */
const FIELDS = {
  homeAssistant: [...ASSISTANT, 'importSensor', 'exportSensor'],
  p1: [...WIRE, 'bits', 'key'],
  dlms: [...WIRE, 'bits', 'key', 'scaler'],
  sml: WIRE,
  tic: WIRE,
  iec62056: [...WIRE, 'address'],
  dlt645: [...WIRE, 'address'],
  dlt698: [...WIRE, 'address'],
  modbus: ['model', ...WIRE, 'bits', 'address', 'rtuOverTcp'],
  poll: ['url', 'importPath', 'exportPath', 'exportUrl', 'unit', 'token', 'user', 'password'],
  mqttTopics: [...BROKER, 'importTopic', 'importField', 'exportTopic', 'exportField', 'unit'],
  mqtt: [...BROKER, 'topic'],
  post: [],
} as const;

export type Kind = keyof typeof FIELDS;
export type Field = (typeof FIELDS)[Kind][number] | 'swapped';
type Trial = MyMethods['my_meter_try']['params'];

export const KINDS = Object.keys(FIELDS) as readonly Kind[];

/** Product names, which need no translation. */
export const MODELS: Readonly<Record<NonNullable<Trial['model']>, string>> = {
  sdm630: 'Eastron SDM630, SDM72',
  sdm120: 'Eastron SDM120, SDM230',
  solaredge: 'SolarEdge',
  'fronius-float': 'Fronius Smart Meter (SunSpec float)',
  'fronius-int': 'Fronius Smart Meter (SunSpec int + SF)',
};

export const EXAMPLES: Partial<Record<Field, string>> = {
  port: '/dev/ttyUSB0',
  bits: '8N1, 8E1, 7E1',
  url: 'http://192.168.1.20/cm?cmnd=Status%2010',
  importPath: 'StatusSNS.SML.Total_in',
  exportPath: 'StatusSNS.SML.Total_out',
  assistantUrl: 'http://homeassistant.local:8123',
  importSensor: 'sensor.energy_import',
  exportSensor: 'sensor.energy_export',
  server: 'mqtt://192.168.1.10',
};

export const SECRET: ReadonlySet<Field> = new Set(['token', 'assistantToken', 'password', 'key']);

export const isRequired = (name: Field, role: MeterRole): boolean =>
  [
    'port',
    'url',
    'server',
    'topic',
    ...ASSISTANT,
    ...(role === 'home' ? ['importTopic', 'importSensor'] : ['exportTopic', 'exportSensor']),
  ].includes(name);

export interface Choice {
  readonly kind: Kind;
  readonly role: MeterRole;
  readonly usesBroker: boolean;
  readonly isAddOn: boolean;
}

/** A roof takes no energy, and its meter is often built in the other way round. */
export function listFields({ kind, role, usesBroker, isAddOn }: Choice): readonly Field[] {
  const all: readonly Field[] = FIELDS[kind];
  const hidden: readonly Field[] = [
    ...(usesBroker && all.includes('server') ? BROKER : []),
    ...(isAddOn ? ASSISTANT : []),
    ...(role === 'roof'
      ? (['importPath', 'importTopic', 'importField', 'importSensor'] as const)
      : []),
    ...(role === 'home' ? [] : (['exportUrl'] as const)),
  ];
  const swapped = role !== 'home' && all.includes('port') ? (['swapped'] as const) : [];
  return [...all.filter((name) => !hidden.includes(name)), ...swapped];
}

type Read = (name: Field) => string | undefined;

function describeRegisters({ kind, role }: Choice, read: Read): object {
  const [url, unit] = [read('url'), read('unit')];
  if (kind === 'homeAssistant') {
    const list = (name: Field) => read(name)?.match(/[^\s,，]+/g);
    return {
      url: read('assistantUrl'),
      import: list('importSensor'),
      export: list('exportSensor'),
    };
  }
  if (kind === 'mqttTopics') {
    const describe = (topic?: string, path?: string) => topic && { topic, path, unit };
    return {
      import: describe(read('importTopic'), read('importField')),
      export: describe(read('exportTopic'), read('exportField')),
    };
  }
  if (url === undefined) return {};
  const imported = { url, path: read('importPath'), unit };
  const exported = { url: read('exportUrl') ?? url, path: read('exportPath'), unit };
  return role === 'home'
    ? { import: imported, export: (read('exportUrl') ?? exported.path) && exported }
    : { import: imported.path && imported, export: exported };
}

/** Empty fields are left out, so that the home's defaults apply. */
export function createTrial(choice: Choice, form: FormData): Trial {
  const { kind, role, usesBroker } = choice;
  const read: Read = (name) => readField(form, name, SECRET.has(name));
  const readNumber = (name: Field) => read(name) && Number(read(name));
  const meter = {
    kind: kind === 'mqttTopics' ? 'mqtt' : kind,
    port: read('port'),
    address: kind === 'modbus' ? readNumber('address') : read('address'),
    baud: readNumber('baud'),
    scaler: readNumber('scaler'),
    server: read('server'),
    topic: read('topic'),
    user: read('user'),
    bits: read('bits'),
    swapped: read('swapped') && true,
    rtuOverTcp: read('rtuOverTcp') && true,
    ...describeRegisters(choice, read),
  };
  // Without a user, the home would send a password as a bearer token, which is not hashed.
  const isToken = kind === 'poll' && meter.user === undefined;
  return {
    of: role,
    meter,
    model: read('model') as Trial['model'],
    useBroker: (usesBroker && meter.kind === 'mqtt') || undefined,
    secret: read(isToken ? 'token' : 'password') ?? read('key') ?? read('assistantToken'),
  };
}
