// The work of `busbar meter try`: takes a meter's settings from flags or a file, or finds them out,
// and then reads the meter once, as a home reads it.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { type FirstValue, readFirstValue } from '../../../home/src/meters/firstValue.js';
import { meterFault } from '../../../home/src/meters/meter.js';
import type { MqttSettings, PollSettings } from '../../../home/src/meters/settings.js';
import type { Unit } from './candidates.js';
import { detectPaths, detectTopics } from './detectJson.js';
import { detectWire, LISTEN_MS } from './detectWire.js';
import { readMeterFile, type WrittenMeter } from './file.js';
import {
  nameFlag,
  numberIn,
  settingsOfFlags,
  type WireFlags,
  wireFields,
  withoutMissing,
} from './flags.js';

export const KINDS = ['dlt645', 'dlt698', 'p1', 'sml', 'dlms', 'tic', 'iec62056', 'modbus', 'mqtt'];

const FILE_FLAGS = ['map', 'keyFile', 'tokenFile', 'passwordFile', 'certificateFile'] as const;
type Flag = (typeof FILE_FLAGS)[number] | 'address' | 'scaler' | 'server' | 'topic' | 'user';
export type MeterFlags = WireFlags & { readonly [F in Flag]?: string | undefined };

export interface TrialOptions {
  readonly flags: MeterFlags;
  readonly seconds: number;
  /** For a search at a web address or an MQTT server. */
  readonly unit?: string | undefined;
  readonly needs: 'import' | 'export';
  readonly onProgress: (text: string) => void;
}

export interface Trial extends FirstValue {
  /** For home.json; undefined: they are in the user's file, whose addresses may hold passwords. */
  readonly written: object | undefined;
  /** What the user must check or complete. */
  readonly notes: readonly string[];
}

type Found = WrittenMeter & { readonly printed?: object; readonly notes?: readonly string[] };

const SECRET_IN_URL =
  /(?<=\/\/[^/?#:]*:)[^/?#]+(?=@)|(?<=[?&][^=&]*(?:pass|pwd|token|key|secret|auth)[^=&]*=)[^&#]+/gi;

const MAP_NOTE =
  'Copy the file of "map" into the home\'s folder and name the copy: this path changes when ' +
  'Busbar moves, for example with a new Node.js.';

const refuse = (why: string): ProtocolError => new ProtocolError('USAGE', why);

function parseUnit({ unit }: TrialOptions): Unit | undefined {
  if (unit === undefined || unit === 'kWh' || unit === 'Wh') return unit;
  throw refuse('--unit: expected kWh or Wh');
}

function collectFields(kind: string, flags: MeterFlags): object {
  const { address, scaler, server, topic, user } = flags;
  return withoutMissing({
    ...wireFields(flags),
    address: kind === 'modbus' ? numberIn(address) : address,
    scaler: scaler !== undefined && /^-?[0-9]$/.test(scaler) ? Number(scaler) : scaler,
    server,
    topic,
    user,
    // The home has another folder than this command.
    ...Object.fromEntries(FILE_FLAGS.map((name) => [name, flags[name] && resolve(flags[name])])),
  });
}

const parseFields = (written: object): Found => ({
  written,
  printed: written,
  dir: '.',
  settings: settingsOfFlags(written),
});

function readSettingsFile(file: string, flags: MeterFlags): Found {
  if (!existsSync(file))
    throw refuse(`expected one of ${KINDS.join(', ')}, a port, an address, or an existing file`);
  const [field] = Object.keys(collectFields('', flags));
  if (field !== undefined)
    throw refuse(
      `${nameFlag(field)} cannot be combined with a settings file: put the setting into ${file}`,
    );
  const meter = readMeterFile(file);
  return { ...meter, ...(meter.settings.kind !== 'poll' && { printed: meter.written }) };
}

async function findOnWire(flags: MeterFlags, options: TrialOptions): Promise<Found> {
  const { seconds, onProgress } = options;
  const { address, keyFile, scaler, ...others } = flags;
  // Checks the flags before a minute is spent on the search.
  settingsOfFlags({ kind: 'sml', ...collectFields('', others) });
  const given = withoutMissing({ ...wireFields(flags), address }) as { readonly port: string };
  const listenMs = Math.min(LISTEN_MS, seconds * 1000);
  const { written, isEncrypted } = await detectWire({ given, listenMs, onProgress });
  onProgress(`Found ${JSON.stringify(written)}`);
  if (isEncrypted && keyFile === undefined)
    throw meterFault(
      `${given.port}: this meter's port is encrypted. Ask your DSO for its key, save the key in ` +
        'a private file, and repeat the command with --key-file FILE',
    );
  const found = parseFields({ ...written, ...collectFields('', { keyFile, scaler }) });
  return { ...found, notes: 'map' in written ? [MAP_NOTE] : [] };
}

async function findAtUrl(url: string, options: TrialOptions): Promise<Found> {
  const { flags, onProgress } = options;
  if (!URL.canParse(url)) throw refuse('expected a web address such as http://192.168.1.20/status');
  const access = collectFields('', flags);
  const settings = settingsOfFlags({ kind: 'poll', import: { url }, ...access }) as PollSettings;
  const fields = await detectPaths(url, settings, { unit: parseUnit(options), onProgress });
  const found = parseFields({ kind: 'poll', ...fields, ...access });
  // This output gets pasted into questions.
  const masked = url.replace(SECRET_IN_URL, 'SECRET');
  const text = JSON.stringify(found.written, (name, value) => (name === 'url' ? masked : value));
  const notes = masked === url ? [] : ['Replace SECRET in the address with yours.'];
  return { ...found, printed: JSON.parse(text), notes };
}

async function findOnServer(flags: MeterFlags, options: TrialOptions): Promise<Found> {
  const { topic: filter = '#', ...others } = flags;
  const access = { kind: 'mqtt', ...collectFields('', others) };
  const settings = settingsOfFlags({ ...access, topic: 'unknown' }) as MqttSettings;
  const { seconds, onProgress } = options;
  const search = { filter, listenMs: LISTEN_MS, maxMs: seconds * 1000, onProgress };
  const fields = await detectTopics(settings, { ...search, unit: parseUnit(options) });
  const found = parseFields({ ...access, ...fields });
  onProgress(`Found ${JSON.stringify(found.written)}`);
  return found;
}

async function findMeter(what: string | undefined, options: TrialOptions): Promise<Found> {
  const { flags } = options;
  if (what === undefined) {
    if (flags.map !== undefined) return findMeter('modbus', options);
    if (flags.port !== undefined) return findOnWire(flags, options);
    if (flags.server !== undefined) return findOnServer(flags, options);
    throw refuse('say where the meter is, such as: busbar meter try --port /dev/ttyUSB0');
  }
  if (KINDS.includes(what)) return parseFields({ kind: what, ...collectFields(what, flags) });
  if (/^https?:\/\//.test(what)) return findAtUrl(what, options);
  const field = /^mqtts?:\/\//.test(what) ? 'server' : 'port';
  if (field === 'port' && !/^(tcp:\/\/|\/dev\/(?!stdin$|fd\/|shm\/)|COM[0-9]+$)/.test(what))
    return readSettingsFile(what, flags);
  if (flags[field] !== undefined) throw refuse(`give either ${what} or --${field}`);
  return findMeter(undefined, { ...options, flags: { ...flags, [field]: what } });
}

/** `what` is a kind, a file, a port or an address. Throws USAGE, METER_FAULT and file errors. */
export async function runTrial(what: string | undefined, options: TrialOptions): Promise<Trial> {
  const { flags, seconds, unit, needs, onProgress } = options;
  const isJsonSearch =
    what === undefined ? flags.server !== undefined : /^(http|mqtt)s?:\/\//.test(what);
  if (unit !== undefined && !isJsonSearch)
    throw refuse('--unit applies only to a search at a web address or an MQTT server');
  const { settings, dir, printed, notes = [] } = await findMeter(what, options);
  const value = await readFirstValue(settings, {
    dir,
    seconds,
    needs,
    advice: 'check the settings, or wait longer with --seconds',
    onSlow: (meter) => onProgress(`Waiting for ${meter} ...`),
  });
  return {
    ...value,
    written: printed,
    notes: value.warning ? [...notes, `Warning: ${value.warning}.`] : notes,
  };
}
