// An alert by MQTT: busbar/ACCOUNT/message has each message once, busbar/ACCOUNT/state what
// stands, for whoever asks later. Home Assistant finds the home by itself, with a sensor for each
// condition.
import type { ConditionName } from '../events.js';
import { CONDITION_NAMES, CONDITIONS } from './conditions.js';
import { lineOf, type Message, oneLine } from './message.js';
import { publish } from './mqttClient.js';
import type { AlertSettings } from './settings.js';
import { SEND_MS } from './webhook.js';

export interface MqttRoute {
  readonly settings: NonNullable<AlertSettings['mqtt']>;
  readonly password: string | undefined;
}

/** One document describes the device with all its sensors. */
function deviceOf({ home, account }: Message): object {
  const sensorOf = (condition: ConditionName) => ({
    platform: 'binary_sensor',
    device_class: 'problem',
    name: CONDITIONS[condition].title,
    unique_id: `busbar_${account}_${condition}`,
    value_template: `{{ value_json.${condition} }}`,
  });
  return {
    device: { identifiers: [`busbar_${account}`], name: oneLine(`Busbar ${home}`) },
    origin: { name: 'busbar' },
    state_topic: `busbar/${account}/state`,
    components: Object.fromEntries(CONDITION_NAMES.map((name) => [name, sensorOf(name)])),
  };
}

export async function sendMqtt(message: Message, route: MqttRoute): Promise<void> {
  const { server, user, discovery } = route.settings;
  const { account, about, isOn, standing } = message;
  const states = CONDITION_NAMES.map((name) => [name, standing.includes(name) ? 'ON' : 'OFF']);
  const kept = (topic: string, value: object) => ({
    topic,
    payload: JSON.stringify(value),
    retain: true,
  });
  await publish(
    { server, user, password: route.password, timeoutMs: SEND_MS },
    [
      kept(`${discovery}/device/busbar_${account}/config`, deviceOf(message)),
      kept(`busbar/${account}/state`, Object.fromEntries(states)),
      {
        topic: `busbar/${account}/message`,
        payload: JSON.stringify({ text: lineOf(message), about, isOn }),
        retain: false,
      },
    ],
  );
}
