// home.json: which chain the home belongs to, which nodes it may ask, from where on it believes,
// how its meter is read, and by which ways it calls a person. Written when it joins, and by hand;
// no secret stands in it.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { alertsForm } from '../alerts/settings.js';
import { devicesForm } from '../devices/settings.js';
import { behindForm, meterForm } from '../meters/settings.js';
import { signalForm } from '../signal/settings.js';
import { sourcesForm } from '../sources/settings.js';
import { readJsonIfThere, writeJsonDurably } from './durable.js';
import { homePaths } from './paths.js';

const bytes32 = z.string().regex(/^[0-9a-f]{64}$/, 'expected 64 hex digits');

export const nodeForm = z.strictObject({
  name: z.string().min(1).max(64),
  /** Whoever answers at the address has to prove that it has this key. */
  publicKey: bytes32,
  /** Multiaddr of its port for homes, as /ip4/192.0.2.1/tcp/9200. */
  address: z.string().max(300),
});

/** A header that a person trusts: on paper, in a file, as a QR code. */
const checkpointForm = z.strictObject({
  height: z.string().regex(/^(0|[1-9][0-9]{0,18})$/, 'expected a height'),
  hash: bytes32,
});

/** Port of the home for programs on the same machine. */
export const HOME_PORT = 9110;
const MAX_NODES = 64;

const form = z.strictObject({
  /** Of this file. */
  format: z.literal(1),
  name: z.string().min(1).max(64),
  chainId: bytes32,
  nodes: z.array(nodeForm).min(1).max(MAX_NODES),
  /** Without it, what the home believes begins with the genesis file. */
  checkpoint: checkpointForm.optional(),
  meter: meterForm.default({ kind: 'post' }),
  /** Behind the meter, for the owner's eyes: nothing of them goes to the chain. */
  roof: behindForm.optional(),
  battery: behindForm.optional(),
  /** A battery and a car that the home plans. */
  devices: devicesForm.optional(),
  /** false: the home declines to verify its neighbours' deliveries. */
  verify: z.boolean().optional(),
  alerts: alertsForm.optional(),
  /** Weather and day-ahead prices for the forecasts. */
  sources: sourcesForm.optional(),
  signal: signalForm.optional(),
  /** Where the community has its money: shown when the home tops up. */
  payee: z.strictObject({ name: z.string().min(1).max(70), iban: z.string().max(34) }).optional(),
  port: z.int().min(0).max(65_535).default(HOME_PORT),
});

export type Checkpoint = z.output<typeof checkpointForm>;
export type HomeSettings = z.output<typeof form>;

/** Throws NOT_FOUND, FILE_FORMAT. */
export function readSettings(dir: string): HomeSettings {
  const path = homePaths(dir).settings;
  const json = readJsonIfThere(path);
  if (json === undefined)
    throw new ProtocolError(
      'NOT_FOUND',
      `${path} does not exist: join a community first, with busbar run or busbar home join`,
      { path },
    );
  return parseSettings(json, path);
}

/** Throws FILE_FORMAT, which names `path` and the field. */
export function parseSettings(json: unknown, path: string): HomeSettings {
  const parsed = form.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.join('.') ?? '';
  throw new ProtocolError(
    'FILE_FORMAT',
    `${path}: ${field === '' ? '' : `${field}: `}${issue?.message ?? 'invalid home settings'}`,
    { path, field },
  );
}

type Changeable = Exclude<keyof HomeSettings, 'format' | 'chainId' | 'nodes' | 'port'>;

/** Top-level fields of home.json as they are written; `undefined` removes a field. */
export type SettingsChanges = { readonly [K in Changeable]?: unknown };

/** home.json as it is written, without defaults. Throws NOT_FOUND, FILE_FORMAT. */
export function readWrittenSettings(dir: string): Readonly<Record<string, unknown>> {
  // A file that somebody is editing must not be replaced by the changes alone.
  readSettings(dir);
  return readJsonIfThere(homePaths(dir).settings) as Readonly<Record<string, unknown>>;
}

/** Replaces some fields and leaves the others as they are. Throws FILE_FORMAT, STORE_WRITE. */
export function changeSettings(dir: string, changes: SettingsChanges): void {
  const path = homePaths(dir).settings;
  const changed = { ...readWrittenSettings(dir), ...changes };
  parseSettings(changed, path);
  writeJsonDurably(path, changed);
}

/** Throws STORE_WRITE. */
export const writeSettings = (dir: string, settings: z.input<typeof form>): void =>
  writeJsonDurably(homePaths(dir).settings, settings);
