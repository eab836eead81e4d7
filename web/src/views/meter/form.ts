// The fields of each kind of meter, and the settings of home.json that they make.
import type { MyMethods } from '../../../../home/src/my/my.js';

const WIRE = ['port', 'baud'] as const;

/** Modbus is missing because it needs a file that lists its registers. */
export const FIELDS = {
  p1: [...WIRE, 'bits', 'key'],
  dlms: [...WIRE, 'bits', 'key'],
  sml: WIRE,
  tic: WIRE,
  iec62056: [...WIRE, 'address'],
  dlt645: [...WIRE, 'address'],
  dlt698: [...WIRE, 'address'],
  poll: ['url', 'importPath', 'exportPath', 'exportUrl', 'token', 'user', 'password'],
  mqtt: ['server', 'topic', 'user', 'password'],
  post: [],
} as const;

export type Kind = keyof typeof FIELDS;
export type Field = (typeof FIELDS)[Kind][number];

export const EXAMPLES: Partial<Record<Field, string>> = {
  port: '/dev/ttyUSB0',
  bits: '8N1, 8E1, 7E1',
  url: 'http://192.168.1.20/cm?cmnd=Status%2010',
  importPath: 'StatusSNS.SML.Total_in',
  exportPath: 'StatusSNS.SML.Total_out',
  server: 'mqtt://192.168.1.10',
};

export const REQUIRED: ReadonlySet<Field> = new Set(['port', 'url', 'server', 'topic']);
export const SECRET: ReadonlySet<Field> = new Set(['token', 'password', 'key']);

/** Empty fields are left out, so that the home's defaults apply. */
export function createTrial(kind: Kind, form: FormData): MyMethods['my_meter_try']['params'] {
  const read = (name: Field): string | undefined => {
    const text = String(form.get(name) ?? '');
    return (SECRET.has(name) ? text : text.trim()) || undefined;
  };
  const [url, baud] = [read('url'), read('baud')];
  const exported = { url: read('exportUrl') ?? url, path: read('exportPath') };
  const meter = {
    kind,
    port: read('port'),
    address: read('address'),
    baud: baud && Number(baud),
    server: read('server'),
    topic: read('topic'),
    user: read('user'),
    bits: read('bits'),
    import: url && { url, path: read('importPath') },
    export: (read('exportUrl') ?? exported.path) && exported,
  };
  // Without a user, the home would send a password as a bearer token, which is not hashed.
  const isToken = kind === 'poll' && meter.user === undefined;
  return { meter, secret: read(isToken ? 'token' : 'password') ?? read('key') };
}
