// Carries out the methods of methods.ts.
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { DEVICE_NAMES } from '../../../../client/src/agent/devices/names.js';
import { readJsonIfThere, writeDurably } from '../../folder/durable.js';
import { homePaths } from '../../folder/paths.js';
import { readSettings } from '../../folder/settings.js';
import type { RunningSignal } from '../../run/signal.js';
import type { ApplySettings } from '../../run/supervisor.js';
import { formatEvccSettings } from '../../signal/evcc.js';
import { devicesForm } from '../settings.js';
import { listChargingPoints } from './chargingPoint.js';
import {
  connectEvcc,
  findEvccUrl,
  hasGridRegisters,
  hasRoofRegisters,
  isReadFromEvcc,
  reachEvcc,
  type Written,
} from './connect.js';
import type { EvccHandlers, EvccMethods } from './methods.js';

export interface EvccOptions {
  readonly dir: string;
  readonly applySettings: ApplySettings;
  readonly signal: Pick<RunningSignal, 'setUp' | 'findAccess'>;
}

type Params<M extends keyof EvccMethods> = EvccMethods[M]['params'];
type Result<M extends keyof EvccMethods> = EvccMethods[M]['result'];

const readWritten = (dir: string): Written => readJsonIfThere(homePaths(dir).settings) as Written;

function describeConnection(dir: string): Result<'my_evcc'> {
  const { meter, roof, devices } = readSettings(dir);
  const { evcc } = devices ?? {};
  const battery = evcc?.batteryModes && devices?.battery;
  const car = evcc?.loadpoint === undefined ? undefined : devices?.car;
  return {
    url: findEvccUrl(readWritten(dir)) ?? null,
    loadpoint: evcc?.loadpoint ?? null,
    timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
    readsRoof: isReadFromEvcc(roof),
    readsMeter: isReadFromEvcc(meter),
    battery: battery ? { capacityKwh: battery.capacityKwh, mostKw: battery.mostKw } : null,
    car: car
      ? { pluggedFrom: car.pluggedFrom, readyBy: car.readyBy, needsKwh: car.needsKwh }
      : null,
  };
}

async function withTokenFile<T>(
  dir: string,
  token: string | undefined,
  use: (tokenFile: string | undefined) => Promise<T>,
): Promise<T> {
  if (token === undefined) return use(undefined);
  const file = join(homePaths(dir).state, `evcc-token-${randomUUID()}`);
  writeDurably(file, `${token}\n`);
  return use(file).finally(() => rmSync(file, { force: true }));
}

async function tryEvcc(dir: string, params: Params<'my_evcc_try'>): Promise<Result<'my_evcc_try'>> {
  const { state } = await withTokenFile(dir, params.token, (tokenFile) =>
    reachEvcc(params.url, { dir, tokenFile }),
  );
  const roof = hasRoofRegisters(state) ? 'readable' : 'unreadable';
  const battery = state.battery?.isControllable ? 'controllable' : 'fixed';
  return {
    roof: state.pvPower == null ? 'none' : roof,
    battery: state.battery === undefined ? 'none' : battery,
    canBill: hasGridRegisters(state),
    chargingPoints: listChargingPoints(state).map(({ loadpoint, title }) => ({ loadpoint, title })),
  };
}

function changeDevices(dir: string, { battery, car }: Params<'my_evcc_set'>): object {
  const connection = describeConnection(dir);
  if ((battery && !connection.battery) || (car && !connection.car))
    throw new ProtocolError('NOT_FOUND', 'evcc does not control this device: connect evcc first');
  const { devices } = readWritten(dir);
  const changed = {
    ...devices,
    ...(battery && { battery: { ...devices?.battery, ...battery } }),
    ...(car && { car: { ...devices?.car, ...car } }),
  };
  const [issue] = devicesForm.safeParse(changed).error?.issues ?? [];
  if (issue === undefined) return changed;
  const field = issue.path.join('.');
  throw new ProtocolError('USAGE', `${field}: ${issue.message}`, { field });
}

/** Without a driver, the home would plan and bid for devices that do not follow it. */
function removeDevices(dir: string): object | undefined {
  const { battery, car } = describeConnection(dir);
  const removed = ['evcc', ...(battery ? ['battery'] : []), ...(car ? ['car'] : [])];
  const kept = Object.entries(readWritten(dir).devices ?? {}).filter(
    ([name]) => !removed.includes(name),
  );
  const hasDevice = DEVICE_NAMES.some((device) => kept.some(([name]) => name === device));
  return hasDevice ? Object.fromEntries(kept) : undefined;
}

async function describeSignal(
  signal: EvccOptions['signal'],
  host: string | undefined,
): Promise<Result<'my_signal'>> {
  const access = await signal.findAccess();
  if (access === undefined) return { signal: null };
  const { token, isOnNetwork } = access;
  const url = new URL(access.url);
  if (host !== undefined && isOnNetwork) url.hostname = host;
  const { forms, lines } = formatEvccSettings((tariff) => `${url.origin}/${tariff}`, token);
  return { signal: { isOnNetwork, host: url.hostname, forms, lines: [...lines] } };
}

export function createEvccHandlers({ dir, applySettings, signal }: EvccOptions): EvccHandlers {
  return {
    my_evcc: () => describeConnection(dir),
    my_evcc_try: (params) => tryEvcc(dir, params),
    async my_evcc_connect({ url, token, loadpoint, meter }) {
      await withTokenFile(dir, token, (tokenFile) =>
        connectEvcc(url, { dir, tokenFile, loadpoint, meter, apply: applySettings }),
      );
      return describeConnection(dir);
    },
    async my_evcc_set(params) {
      if (params.battery || params.car)
        await applySettings({ devices: changeDevices(dir, params) });
      return describeConnection(dir);
    },
    async my_evcc_disconnect() {
      const { readsRoof } = describeConnection(dir);
      await applySettings({ devices: removeDevices(dir), ...(readsRoof && { roof: undefined }) });
      return describeConnection(dir);
    },
    my_signal: ({ host }) => describeSignal(signal, host),
    my_signal_open: async (change) => ({ notes: [...(await signal.setUp(change)).notes] }),
  };
}
