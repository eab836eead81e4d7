// Home Assistant's energy sensors as a meter, through its REST API. Unlike its statestream, the API
// also answers while a register stands still.
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError, formatEnglish } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { JsonClient, shownUrl } from './http/client.js';
import { findSupervisor } from './http/supervisor.js';
import {
  explainAt,
  type Meter,
  type MeterContext,
  meterFault,
  parseRegister,
  sumRegistersWh,
} from './meter.js';
import { startPolling } from './polled.js';
import { type HomeAssistantSettings, listRegisters } from './settings.js';

export interface EnergySensor {
  readonly id: string;
  readonly name: string;
  /** null: it has no value at the moment. */
  readonly energyWh: string | null;
}

const WH_PER_UNIT: ReadonlyMap<string, number> = new Map(
  Object.entries({ mWh: 1e-3, Wh: 1, kWh: 1e3, MWh: 1e6 }),
);
/** Python writes small numbers with an exponent. */
const NUMBER = /^\d+(\.\d+)?(e[-+]?\d+)?$/i;
/** The API cannot filter, and a large installation has thousands of entities. */
const MAX_LIST_BYTES = 16 << 20;
/** The sensors that a home announces. Read as its meter, they would stand still for ever. */
const OWN_SENSOR = /[._]busbar_.*(meter_(im|ex)port|energy_(from|to)_(grid|neighbours))/;

/** A yearly total resets within this time. An older `last_reset` is when the counting began. */
const MAX_CYCLE_MS = 367 * DAY_MS;

const moment = z
  .string()
  .transform((text) => Date.parse(text))
  .pipe(z.number())
  .optional()
  .catch(undefined);

const entityForm = z.object({
  entity_id: z.string(),
  state: z.string(),
  attributes: z.object({
    unit_of_measurement: z.string().catch(''),
    state_class: z.string().catch(''),
    friendly_name: z.string().catch(''),
    last_reset: moment,
    // Only a Utility Meter helper has these. Older versions give its cycle, not `next_reset`.
    next_reset: moment,
    'cron pattern': z.string().catch(''),
    last_period: z.coerce.number().optional().catch(undefined),
  }),
});
type Entity = z.output<typeof entityForm>;

type Server = Pick<HomeAssistantSettings, 'url' | 'tokenFile' | 'certificateFile'>;

/** The Supervisor's token goes to no address that the settings name. */
function connect(server: Server, dir: string): { client: JsonClient; statesUrl: string } {
  if (server.url !== undefined) {
    const statesUrl = new URL('/api/states', server.url).href;
    return { client: new JsonClient(server, dir, [statesUrl]), statesUrl };
  }
  const supervisor = findSupervisor();
  if (supervisor === undefined) throw meterFault(explain('errors.meter.notAddOn'));
  const client = new JsonClient({ token: supervisor.token }, dir, []);
  return { client, statesUrl: `${supervisor.url}/core/api/states` };
}

/** Its owner can change a sensor's unit at any time, so each value is read with its own. */
function parseEnergy({ entity_id: id, state, attributes }: Entity): bigint {
  const refuse = (why: Explanation) => meterFault(explainAt(id, why));
  if (state === 'unavailable' || state === 'unknown')
    throw refuse(explain('errors.meter.sensorUnavailable', { state }));
  const { unit_of_measurement: unit } = attributes;
  const factor = WH_PER_UNIT.get(unit);
  if (factor === undefined || !NUMBER.test(state)) {
    const shown = `${state} ${unit}`.trim().slice(0, 40);
    throw refuse(explain('errors.meter.notEnergySensor', { shown }));
  }
  return parseRegister(Number(state) * factor, 'Wh', id);
}

const formatMinute = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16)}Z`;

/** Names the sensor's reset; undefined: it shows no sign of one. */
function explainReset({ attributes }: Entity): Explanation | undefined {
  const { last_reset: lastMs, next_reset: nextMs, 'cron pattern': cycle } = attributes;
  if (nextMs !== undefined)
    return explain('errors.meter.sensorResets', { time: formatMinute(nextMs) });
  if (cycle !== '') return explain('errors.meter.sensorCycle', { cycle: cycle.slice(0, 40) });
  // A helper that has never been reset gives its creation as `last_reset`.
  if (lastMs === undefined || attributes.last_period === 0) return undefined;
  if (Date.now() - lastMs > MAX_CYCLE_MS) return undefined;
  return explain('errors.meter.sensorWasReset', { time: formatMinute(lastMs) });
}

/**
 * A home that already uses such a sensor reads it up to its next reset. Later values would count
 * again once they passed the old total, and the energy in between would never be billed.
 */
function checkReset(entity: Entity, context: MeterContext): Explanation | undefined {
  const why = explainReset(entity);
  if (why === undefined) return undefined;
  const [resetMs, countedMs] = [entity.attributes.last_reset, context.findCounted?.()?.own?.atMs];
  const isSinceCounted =
    resetMs !== undefined && countedMs !== undefined && context.chainAt(resetMs) > countedMs;
  const fault = explainAt(entity.entity_id, why);
  if (context.isTrial || isSinceCounted) throw meterFault(fault);
  return fault;
}

export function openHomeAssistant(settings: HomeAssistantSettings, context: MeterContext): Meter {
  const warned = new Set<string>();
  const readSensor = async (id: string): Promise<bigint> => {
    // This may throw only here: a home that was restored outside the add-on must still start.
    const { client, statesUrl } = connect(settings, context.dir);
    const missing = explain('errors.meter.noSensor');
    const statuses = { 401: explain('errors.meter.sensorToken'), 404: missing };
    const entity = entityForm.safeParse(await client.get(`${statesUrl}/${id}`, { statuses }));
    if (!entity.success) throw meterFault(explainAt(id, missing));
    const energy = parseEnergy(entity.data);
    const reset = checkReset(entity.data, context);
    if (reset !== undefined && !warned.has(id)) {
      warned.add(id);
      context.trouble(formatEnglish(reset), reset);
    }
    return energy;
  };
  const sumWh = async (ids: string | string[] | undefined): Promise<bigint> =>
    sumRegistersWh(await Promise.all(listRegisters(ids).map(readSensor)));
  const read = async (): Promise<void> => {
    const [importWh, exportWh] = await Promise.all([
      sumWh(settings.import),
      sumWh(settings.export),
    ]);
    context.take({ atMs: context.now(), importWh, exportWh });
  };
  return {
    about: `read from Home Assistant${settings.url ? ` at ${shownUrl(settings.url)}` : ''}`,
    ...startPolling(read, settings.everySeconds, context),
  };
}

const isRegister = ({ entity_id: id, attributes }: Entity): boolean =>
  id.startsWith('sensor.') &&
  !OWN_SENSOR.test(id) &&
  WH_PER_UNIT.has(attributes.unit_of_measurement) &&
  attributes.state_class !== 'measurement';

function describeSensor(entity: Entity): EnergySensor {
  const id = entity.entity_id;
  const name = entity.attributes.friendly_name || id;
  try {
    return { id, name, energyWh: String(sumRegistersWh([parseEnergy(entity)])) };
  } catch (error) {
    if (!(error instanceof ExplainedError)) throw error;
    return { id, name, energyWh: null };
  }
}

/** Works only in the add-on. Throws METER_FAULT, RPC_UNREACHABLE. */
export async function listEnergySensors(): Promise<EnergySensor[]> {
  const { client, statesUrl } = connect({}, '.');
  const states = await client.get(statesUrl, { maxBytes: MAX_LIST_BYTES });
  return (Array.isArray(states) ? states : [])
    .flatMap((state) => entityForm.safeParse(state).data ?? [])
    .filter((entity) => isRegister(entity) && explainReset(entity) === undefined)
    .map(describeSensor);
}
