// The home as a device of Home Assistant's MQTT discovery (docs/households/home-assistant.md). Two
// documents describe the one device, because `busbar home alerts test` publishes that of the
// problems without a running home, and must not remove the other entities.
import { oneLine } from '../message.js';
import type { Publication } from '../mqttClient.js';
import { ALERTS, type AlertName, listAlertNames } from '../owner.js';
import type { Figures } from './figures.js';

export interface Device {
  /** The home's name. */
  readonly home: string;
  readonly account: string;
  /** The topic below which Home Assistant looks for devices. */
  readonly prefix: string;
  /** A node keeps no connection to the broker, so it cannot report whether it is available. */
  readonly isNode?: boolean;
}

type Topics = Readonly<Record<'state' | 'message' | 'figures' | 'availability' | 'pause', string>>;
type Components = Readonly<Record<string, object>>;

export const nameTopics = (account: string): Topics => ({
  state: `busbar/${account}/state`,
  message: `busbar/${account}/message`,
  figures: `busbar/${account}/figures`,
  availability: `busbar/${account}/availability`,
  pause: `busbar/${account}/pause/set`,
});

const retain = (topic: string, value: object): Publication => ({
  topic,
  payload: JSON.stringify(value),
  retain: true,
});

/** Each component shows the field of its own name in the JSON of `topic`. */
function describeDevice(device: Device, topic: string, components: Components): object {
  const { home, account, isNode } = device;
  const entries = Object.entries(components).map(([key, component]) => [
    key,
    {
      unique_id: `busbar_${account}_${key}`,
      value_template: `{{ value_json.${key} }}`,
      ...component,
    },
  ]);
  return {
    device: { identifiers: [`busbar_${account}`], name: oneLine(`Busbar ${home}`) },
    origin: { name: 'busbar' },
    ...(isNode !== true && { availability_topic: nameTopics(account).availability }),
    state_topic: topic,
    components: Object.fromEntries(entries),
  };
}

export function announceProblems(
  device: Device,
  standing: readonly AlertName[],
): readonly Publication[] {
  const { account, prefix } = device;
  const { state } = nameTopics(account);
  const names = listAlertNames(device.isNode === true);
  const sensors = names.map((name) => [
    name,
    { platform: 'binary_sensor', device_class: 'problem', name: ALERTS[name].title },
  ]);
  const states = names.map((name) => [name, standing.includes(name) ? 'ON' : 'OFF']);
  const config = describeDevice(device, state, Object.fromEntries(sensors));
  return [
    retain(`${prefix}/device/busbar_${account}/config`, config),
    retain(state, Object.fromEntries(states)),
  ];
}

function listComponents(account: string, currency: string): Record<keyof Figures, object> {
  const sensor = (name: string, unit: string, more: object): object => ({
    platform: 'sensor',
    name,
    unit_of_measurement: unit,
    ...more,
  });
  const energy = { device_class: 'energy', state_class: 'total_increasing' };
  const price = { state_class: 'measurement', suggested_display_precision: 3, icon: 'mdi:cash' };
  const money = { device_class: 'monetary', suggested_display_precision: 2 };
  const power = { device_class: 'power', state_class: 'measurement' };
  return {
    fromNeighboursKwh: sensor('Energy from neighbours', 'kWh', energy),
    toNeighboursKwh: sensor('Energy to neighbours', 'kWh', energy),
    fromGridKwh: sensor('Energy from grid', 'kWh', energy),
    toGridKwh: sensor('Energy to grid', 'kWh', energy),
    importKwh: sensor('Meter import', 'kWh', energy),
    exportKwh: sensor('Meter export', 'kWh', energy),
    price: sensor('Price', `${currency}/kWh`, price),
    feedInPrice: sensor('Feed-in price', `${currency}/kWh`, price),
    spareW: sensor('Power to spare', 'W', power),
    hasSpare: { platform: 'binary_sensor', name: 'Neighbours have power to spare' },
    balance: sensor('Balance', currency, { ...money, state_class: 'total' }),
    savingToday: sensor('Saving today', currency, money),
    nextPlan: { platform: 'sensor', name: 'Next plan', icon: 'mdi:calendar-clock' },
    paused: { platform: 'switch', name: 'Pause trading', command_topic: nameTopics(account).pause },
  };
}

export function announceFigures(
  device: Device,
  currency: string,
  figures: Figures,
): readonly Publication[] {
  const { account, prefix } = device;
  const topic = nameTopics(account).figures;
  const config = describeDevice(device, topic, listComponents(account, currency));
  return [
    retain(`${prefix}/device/busbar_${account}_figures/config`, config),
    retain(topic, figures),
  ];
}
