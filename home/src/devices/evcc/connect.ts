// `busbar home connect evcc`: reads what evcc has, and writes it into home.json. What the owner has
// written there stays, and evcc's grid meter is used for billing only on request.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { readCertificates } from '../../alerts/certificate.js';
import { oneLine } from '../../alerts/message.js';
import { readChain } from '../../chain.js';
import { readJsonIfThere, writeDurably } from '../../folder/durable.js';
import { homePaths } from '../../folder/paths.js';
import { changeSettings, readSettings, type SettingsChanges } from '../../folder/settings.js';
import { secretIn } from '../../meters/secret.js';
import { isInvoiced } from '../../money/invoiced.js';
import { type DeviceSettings, devicesForm, type EvccSettings, evccForm } from '../settings.js';
import { computePowers, EvccApi, type EvccState, findVehicle, formatStateUrl } from './api.js';
import { findChargingPoint, listChargingPoints, warnOfSharedTitle } from './chargingPoint.js';

export interface ConnectOptions {
  readonly dir: string;
  readonly loadpoint?: number | undefined;
  /** Bill by evcc's grid meter. */
  readonly meter?: boolean | undefined;
  readonly tokenFile?: string | undefined;
  readonly certificateFile?: string | undefined;
  /** Stores the changes; by default they are only written to home.json. */
  readonly apply?: (changes: SettingsChanges) => Promise<void>;
}

export interface Connected {
  readonly version: string;
  /** What evcc shows, and what the home does with it. */
  readonly found: Readonly<Record<'grid' | 'roof' | 'battery' | 'car', string>>;
  /** Settings that evcc does not know, with the values that were written for them. */
  readonly assumed: Readonly<Record<string, string | number>>;
}

/** The part of home.json that this command changes, as the owner wrote it. */
export interface Written {
  readonly meter?: object;
  readonly roof?: object;
  readonly devices?: { readonly [Key in keyof DeviceSettings]?: object };
}

interface Finding {
  readonly text: string;
  readonly settings?: object | undefined;
  readonly assumed?: Connected['assumed'];
  readonly evcc?: Partial<EvccSettings>;
}

const TOKEN_FILE = 'keys/evcc';
const CERTIFICATE_FILE = 'evcc.pem';
const ASSUMED_BATTERY = { mostKw: 5 };
const ASSUMED_CAPACITY = { capacityKwh: 10 };
const ASSUMED_CAR = { pluggedFrom: '18:00', readyBy: '07:00', needsKwh: 12 };
/** evcc does not tell which modes a battery has, and few have `holdcharge`. */
const USUAL_MODES = ['normal', 'hold', 'charge'] as const;

const formatKw = (watts: number | bigint): string => `${Math.round(Number(watts) / 100) / 10} kW`;

function findBattery({ battery }: EvccState, { devices }: Written, isSharing: boolean): Finding {
  if (battery === undefined) return { text: 'none that shows its charge level' };
  const { capacityKwh, percent, isControllable } = battery;
  const assumed = devices?.battery
    ? {}
    : { ...(!capacityKwh && ASSUMED_CAPACITY), ...ASSUMED_BATTERY };
  const earlier = (devices?.evcc as EvccSettings | undefined)?.batteryModes ?? [];
  const modes = earlier.length > 1 ? earlier : USUAL_MODES;
  const planned = isSharing ? 'not switched in a sharing community' : `modes ${modes.join(', ')}`;
  const use = isControllable ? planned : 'evcc cannot control it';
  return {
    text: `${capacityKwh ? `${capacityKwh} kWh, ` : ''}${Math.round(percent)} % full; ${use}`,
    settings: devices?.battery ?? { capacityKwh, ...assumed },
    assumed,
    evcc: { batteryModes: isControllable ? [...modes] : ['normal'] },
  };
}

function findCar(state: EvccState, { devices }: Written, wanted: number | undefined): Finding {
  const points = listChargingPoints(state);
  const earlier: Partial<EvccSettings> = devices?.evcc ?? {};
  if (points.length === 0 && wanted === undefined) return { text: 'no charging point' };
  // If the owner's charging point is gone, the one that is left may be a neighbour's.
  const isObvious = points.length === 1 && (wanted ?? earlier.loadpointTitle) === undefined;
  const choice = wanted === undefined ? earlier : { loadpoint: wanted };
  const chosen = isObvious ? points[0] : findChargingPoint(state, choice);
  if (chosen === undefined) {
    const list = points.map(({ loadpoint, title }) => `${loadpoint} (${title})`).join(', ');
    throw new ProtocolError(
      'USAGE',
      `choose a charging point with --loadpoint; evcc has these for cars: ${list || 'none'}`,
    );
  }
  const { point, loadpoint, title } = chosen;
  const powers = computePowers(point, findVehicle(state, point));
  if (powers === undefined)
    throw new ProtocolError('NOT_READY', 'evcc has not read its charger yet: try again shortly');
  const ambiguity = warnOfSharedTitle(state, chosen);
  if (ambiguity !== undefined) throw new ProtocolError('CONFIG', ambiguity);
  const car = point.connected ? 'car plugged in' : 'no car';
  const range = `${formatKw(powers.leastW)} to ${formatKw(powers.mostW)}`;
  return {
    text: `charging point ${loadpoint} (${title}), ${range}, ${car}`,
    settings: devices?.car ?? { ...ASSUMED_CAR, mostKw: Number(powers.mostW) / 1000 },
    assumed: devices?.car ? {} : ASSUMED_CAR,
    evcc: { loadpoint, loadpointTitle: title },
  };
}

/** Settings that poll registers of evcc's state, by their paths. Several are summed. */
type Poll = (paths: {
  readonly import?: string;
  readonly export?: string | readonly string[];
}) => object;

export const isReadFromEvcc = (meter: object | undefined): boolean =>
  JSON.stringify(meter ?? {}).includes('/api/state');

/** The address of the evcc that the home uses now. */
export const findEvccUrl = ({ devices, roof, meter }: Written): string | undefined =>
  (devices?.evcc as EvccSettings | undefined)?.url ??
  /"(https?:[^"]*)\/api\/state"/.exec(JSON.stringify([roof, meter]))?.[1];

/** Points a meter that read the earlier evcc to the new address, with the new token. */
function moveMeter(
  meter: object | undefined,
  from: string | undefined,
  { url, tokenFile, certificateFile }: EvccSettings,
): object | undefined {
  if (from === undefined) return undefined;
  const [old, next] = [from, url].map((one) => JSON.stringify(formatStateUrl(one)));
  const parts = JSON.stringify(meter ?? {}).split(old ?? '');
  if (old === next || parts.length === 1) return undefined;
  return { ...JSON.parse(parts.join(next)), tokenFile, certificateFile };
}

/** Whether this command wrote the roof: with the sum of 0.7.0, or with all inverters in turn. */
function isGenerated(roof: object): boolean {
  const paths = [...JSON.stringify(roof).matchAll(/"path":"(?:result\.)?([^"]*)"/g)];
  const isList = Array.isArray((roof as { export?: unknown }).export);
  const isUsual = ([, path]: string[], i: number): boolean =>
    path === (isList ? `pv.${i}.energy` : 'pvEnergy');
  return isReadFromEvcc(roof) && paths.every(isUsual);
}

export const hasRoofRegisters = ({ pv }: EvccState): boolean =>
  Boolean(pv?.length && pv.every((inverter) => inverter?.energy));

/** Each inverter's own register is read, so a sleeping one leaves a gap instead of a fall. */
function findRoof(state: EvccState, { roof }: Written, poll: Poll): Finding {
  const { pvPower, pv } = state;
  if (pvPower == null) return { text: 'none' };
  const now = formatKw(pvPower);
  if (roof !== undefined && !isGenerated(roof))
    return { text: `${now}; "roof" in home.json stays as it is` };
  if (!hasRoofRegisters(state))
    return {
      text:
        `${now}; ${roof === undefined ? 'not used' : 'not changed'}, as evcc shows no energy ` +
        'register for each inverter: if one is asleep, connect again in daylight',
    };
  const paths = (pv ?? []).map((_, i) => `pv.${i}.energy`);
  return { text: `${now}; read from evcc`, settings: poll({ export: paths }) };
}

export function hasGridRegisters({ grid, pvPower, battery }: EvccState): boolean {
  const canFeedIn = pvPower != null || battery !== undefined;
  return Boolean(grid?.energy) && (Boolean(grid?.returnEnergy) || !canFeedIn);
}

function findGrid(state: EvccState, { meter }: Written, isWanted: boolean, poll: Poll): Finding {
  const { power, energy, returnEnergy } = state.grid ?? {};
  const now = power == null ? 'no power shown' : formatKw(power);
  const isComplete = hasGridRegisters(state);
  if (isWanted && !isComplete)
    throw new ProtocolError(
      'CONFIG',
      `evcc shows no ${energy ? 'export' : 'import'} register of the grid meter, so it cannot be ` +
        'used for billing: leave out --meter, and read the meter directly (busbar meter try)',
    );
  if (!isWanted && isReadFromEvcc(meter))
    return { text: `${now}; "meter" in home.json reads evcc, and stays in use` };
  if (!isWanted)
    return { text: `${now}; not used for billing${isComplete ? ' without --meter' : ''}` };
  return {
    text: `${now}, import ${energy} kWh, export ${returnEnergy ?? 0} kWh; used for billing`,
    settings: poll({ import: 'grid.energy', ...(returnEnergy && { export: 'grid.returnEnergy' }) }),
  };
}

function parseAccess(url: string, options: ConnectOptions, { devices }: Written): EvccSettings {
  const written = (devices?.evcc ?? {}) as EvccSettings;
  const { batteryModes: _, loadpoint: __, loadpointTitle: ___, ...earlier } = written;
  const parsed = evccForm.safeParse({
    // A token is for one address only.
    ...(earlier.url === url && earlier),
    url,
    ...(options.tokenFile && { tokenFile: resolve(options.tokenFile) }),
    ...(options.certificateFile && { certificateFile: resolve(options.certificateFile) }),
  });
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new ProtocolError('USAGE', `${issue?.path.join('.')}: ${issue?.message}`);
}

function checkDevices(devices: object): void {
  const [issue] = devicesForm.safeParse(devices).error?.issues ?? [];
  if (issue === undefined) return;
  throw new ProtocolError(
    'CONFIG',
    `evcc's values do not fit "devices.${issue.path.join('.')}" (${issue.message}): describe ` +
      'that device in home.json, and connect again',
  );
}

interface Reached {
  readonly written: Written;
  readonly given: EvccSettings;
  readonly api: EvccApi;
  readonly state: EvccState;
}

/** Reads evcc once, and writes nothing. Throws USAGE, and as `EvccApi.readState`. */
export async function reachEvcc(url: string, options: ConnectOptions): Promise<Reached> {
  const written = readJsonIfThere(homePaths(options.dir).settings) as Written;
  // An address copied from a browser ends in the view that is open, such as #/config.
  const given = parseAccess(url.replace(/\/?#.*$/s, ''), options, written);
  const api = new EvccApi(options.dir, given);
  return { written, given, api, state: await api.readState() };
}

/** Throws what is wrong with the home, the options or evcc; then nothing is written. */
export async function connectEvcc(url: string, options: ConnectOptions): Promise<Connected> {
  const { dir, tokenFile, certificateFile, apply } = options;
  const { markets } = readChain(homePaths(dir).genesis, readSettings(dir).chainId).chain;
  const isSharing = markets.every(isInvoiced);
  const { written, given, api, state } = await reachEvcc(url, options);
  const locate = (path: string): object => ({ url: api.stateUrl, path: state.prefix + path });
  // Both files are copied, because the home's service may not read other directories.
  const access = {
    ...given,
    ...(tokenFile && { tokenFile: TOKEN_FILE }),
    ...(certificateFile && { certificateFile: CERTIFICATE_FILE }),
  };
  const poll: Poll = (paths) => ({
    kind: 'poll',
    tokenFile: access.tokenFile,
    certificateFile: access.certificateFile,
    ...Object.fromEntries(
      Object.entries(paths).map(([key, path]) => [
        key,
        typeof path === 'string' ? locate(path) : path.map(locate),
      ]),
    ),
  });
  const grid = findGrid(state, written, options.meter === true, poll);
  const roof = findRoof(state, written, poll);
  const battery = findBattery(state, written, isSharing);
  const car = findCar(state, written, options.loadpoint);
  const devices = (battery.settings ?? car.settings ?? written.devices) && {
    ...written.devices,
    ...(battery.settings && { battery: battery.settings }),
    ...(car.settings && { car: car.settings }),
    evcc: { ...access, ...battery.evcc, ...car.evcc },
  };
  if (devices !== undefined) checkDevices(devices);
  if (tokenFile) writeDurably(resolve(dir, TOKEN_FILE), `${secretIn('.', tokenFile)}\n`);
  if (certificateFile)
    writeDurably(resolve(dir, CERTIFICATE_FILE), readCertificates(certificateFile).join(''));
  const move = (old: object | undefined) => moveMeter(old, findEvccUrl(written), access);
  const meters = {
    meter: grid.settings ?? move(written.meter),
    roof: roof.settings ?? move(written.roof),
  };
  const changes = {
    ...(meters.meter && { meter: meters.meter }),
    ...(meters.roof && { roof: meters.roof }),
    ...(devices && { devices }),
  };
  if (apply === undefined) changeSettings(dir, changes);
  else await apply(changes);
  const assumed = Object.entries({ battery, car }).flatMap(([name, one]) =>
    Object.entries(one.assumed ?? {}).map(([key, value]) => [`devices.${name}.${key}`, value]),
  );
  return {
    version: oneLine(state.version ?? 'of unknown version'),
    found: { grid: grid.text, roof: roof.text, battery: battery.text, car: car.text },
    assumed: Object.fromEntries(assumed),
  };
}
