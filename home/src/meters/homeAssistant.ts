// Home Assistant's energy sensors as a meter, through its REST API. Unlike its statestream, the API
// also answers while a register stands still.
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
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

const entityForm = z.object({
  entity_id: z.string(),
  state: z.string(),
  attributes: z.object({
    unit_of_measurement: z.string().catch(''),
    state_class: z.string().catch(''),
    friendly_name: z.string().catch(''),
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

export function openHomeAssistant(settings: HomeAssistantSettings, context: MeterContext): Meter {
  const readSensor = async (id: string): Promise<bigint> => {
    // This may throw only here: a home that was restored outside the add-on must still start.
    const { client, statesUrl } = connect(settings, context.dir);
    const missing = explain('errors.meter.noSensor');
    const statuses = { 401: explain('errors.meter.sensorToken'), 404: missing };
    const entity = entityForm.safeParse(await client.get(`${statesUrl}/${id}`, { statuses }));
    if (!entity.success) throw meterFault(explainAt(id, missing));
    return parseEnergy(entity.data);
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
    .filter(isRegister)
    .map(describeSensor);
}
