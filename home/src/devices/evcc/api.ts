// evcc's HTTP API, and the part of its state that the home uses, in one form for all versions.
// Powers are in W and energies in kWh, unless a comment says otherwise; null means unknown.
import { z } from 'zod';
import { ProtocolError } from '../../../../core/src/errors.js';
import { JsonClient } from '../../meters/http/client.js';
import type { EvccSettings } from '../settings.js';

/** Far above any power in W, energy in Wh or duration in seconds that evcc reports. */
const MAX_VALUE = 1e12;
/** evcc converts currents to powers with this voltage. */
const VOLTS = 230;

const number = z.number().min(-MAX_VALUE).max(MAX_VALUE).nullish();
const flag = z.boolean().nullish();
const text = z.string().nullish();
const time = z.iso.datetime({ offset: true }).transform((written) => Date.parse(written));
const percent = z.number().min(0).max(100).nullish();

const loadpointForm = z.object({
  title: text,
  mode: text,
  /** `off`, `on` or `once`. Older versions have the mode `minpv` instead. */
  alwaysCharge: text,
  connected: flag,
  /** Wh since the car was plugged in. */
  chargedEnergy: number,
  chargerFeatureHeating: flag,
  chargerFeatureIntegratedDevice: flag,
  chargerPhases1p3p: flag,
  chargerSinglePhase: flag,
  /** 0: evcc switches between one and three. */
  phasesConfigured: number,
  phasesActive: number,
  effectiveMinCurrent: number,
  effectiveMaxCurrent: number,
  effectiveLimitSoc: percent,
  effectivePlanSoc: percent,
  effectivePlanTime: time.nullish(),
  limitEnergy: number,
  planEnergy: number,
  plan: z.array(z.object({ start: time, end: time })).nullish(),
  planProjectedStart: time.nullish(),
  planProjectedEnd: time.nullish(),
  /** Seconds by which the plan will be late. */
  planOverrun: number,
  vehicleName: text,
  vehicleSoc: percent,
  vehicleDetectionActive: flag,
});
export type Loadpoint = z.output<typeof loadpointForm>;

const vehicleForm = z.object({
  capacity: number,
  phases: number,
  features: z.array(z.string()).nullish(),
});
export type Vehicle = z.output<typeof vehicleForm>;

const batteriesForm = z.array(
  z.object({ soc: percent, capacity: number, controllable: flag }).nullable(),
);

const stateForm = z.object({
  version: text,
  apiReady: flag,
  grid: z.object({ power: number, energy: number, returnEnergy: number }).nullish(),
  pvPower: number,
  /** `energy` is absent while an inverter sleeps, and the sum `pvEnergy` then falls. */
  pv: z.array(z.object({ energy: number }).nullable()).nullish(),
  /** Older versions have a list here, and the sums in the two fields below. */
  battery: z
    .union([
      batteriesForm,
      z.object({ power: number, soc: percent, devices: batteriesForm.nullish() }),
    ])
    .nullish(),
  batteryPower: number,
  batterySoc: percent,
  batteryMode: text,
  batteryModeExternal: text,
  batteryGridChargeActive: flag,
  loadpoints: z.array(loadpointForm),
  vehicles: z.record(z.string(), vehicleForm).nullish(),
});

export interface EvccBattery {
  /** Above 0 it discharges. */
  readonly powerW: number;
  readonly percent: number;
  /** undefined: evcc does not know it for every battery. */
  readonly capacityKwh: number | undefined;
  readonly isControllable: boolean;
}

export interface EvccState extends Omit<z.output<typeof stateForm>, 'battery'> {
  /** All batteries as one; undefined: there is none, or evcc cannot read one of them now. */
  readonly battery: EvccBattery | undefined;
  /** What paths into evcc's answer begin with. */
  readonly prefix: '' | 'result.';
}

/** Older versions wrap every answer. */
const unwrapAnswer = (json: unknown): unknown =>
  typeof json === 'object' && json !== null && 'result' in json ? json.result : json;

function sumBatteries(state: z.output<typeof stateForm>): EvccBattery | undefined {
  const { power, soc, devices } = Array.isArray(state.battery)
    ? { power: state.batteryPower, soc: state.batterySoc, devices: state.battery }
    : (state.battery ?? {});
  if (power == null || soc == null || !devices?.length) return undefined;
  // evcc repeats the last sum while a battery does not answer.
  if (devices.some((one) => one?.soc == null)) return undefined;
  const capacities = devices.map((one) => one?.capacity ?? 0);
  return {
    powerW: power,
    percent: soc,
    capacityKwh: capacities.includes(0) ? undefined : capacities.reduce((a, b) => a + b),
    isControllable: devices.every((one) => one?.controllable === true),
  };
}

/** Throws FILE_FORMAT. */
function parseState(json: unknown, url: string): EvccState {
  const bare = unwrapAnswer(json);
  const parsed = stateForm.safeParse(bare);
  if (parsed.success) {
    const prefix = bare === json ? '' : 'result.';
    return { ...parsed.data, battery: sumBatteries(parsed.data), prefix };
  }
  const [issue] = parsed.error.issues;
  throw new ProtocolError(
    'FILE_FORMAT',
    `${url} did not answer with a state of evcc (${issue?.path.join('.')}: ${issue?.message}): ` +
      'check the address, and that evcc has started without errors',
  );
}

const formatApiUrl = (url: string): string => `${url.replace(/\/+$/, '')}/api`;
export const formatStateUrl = (url: string): string => `${formatApiUrl(url)}/state`;

export class EvccApi {
  readonly stateUrl: string;
  readonly #base: string;
  readonly #client: JsonClient;

  /** Files are named from `dir`. Throws FILE_FORMAT. */
  constructor(dir: string, settings: EvccSettings) {
    this.#base = formatApiUrl(settings.url);
    this.stateUrl = formatStateUrl(settings.url);
    this.#client = new JsonClient(settings, dir, [settings.url]);
  }

  /** Throws RPC_UNREACHABLE, NOT_FOUND, FILE_FORMAT. */
  async readState(): Promise<EvccState> {
    return parseState(await this.#client.get(this.stateUrl), this.stateUrl);
  }

  /** Throws RPC_UNREACHABLE, also where evcc refuses. */
  async send(method: 'POST' | 'DELETE', path: string): Promise<unknown> {
    return unwrapAnswer(await this.#client.send(method, `${this.#base}/${path}`));
  }
}

/** evcc also lists heat pumps and switched sockets as charging points. */
export const isForCars = (point: Loadpoint): boolean =>
  point.chargerFeatureHeating !== true && point.chargerFeatureIntegratedDevice !== true;

export function findVehicle(state: EvccState, point: Loadpoint): Vehicle | undefined {
  return Object.entries(state.vehicles ?? {}).find(([name]) => name === point.vehicleName)?.[1];
}

/** The powers between which a charging point can charge; undefined: evcc has not said yet. */
export function computePowers(
  point: Loadpoint,
  vehicle: Vehicle | undefined,
): { readonly leastW: bigint; readonly mostW: bigint } | undefined {
  const { effectiveMinCurrent: leastA, effectiveMaxCurrent: mostA, chargerPhases1p3p } = point;
  if (!leastA || !mostA) return undefined;
  const wired = chargerPhases1p3p ? point.phasesConfigured : point.phasesActive;
  const phases = point.chargerSinglePhase ? 1 : Math.min(wired || 3, vehicle?.phases || 3);
  const leastPhases = chargerPhases1p3p && !point.phasesConfigured ? 1 : phases;
  return {
    leastW: BigInt(Math.round(VOLTS * leastA * leastPhases)),
    mostW: BigInt(Math.round(VOLTS * mostA * phases)),
  };
}
