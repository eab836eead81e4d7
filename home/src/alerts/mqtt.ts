// An alert by MQTT: busbar/ACCOUNT/message has each message once, busbar/ACCOUNT/state what
// stands, for whoever asks later.
import { readTrust } from './certificate.js';
import { announceProblems, nameTopics } from './homeAssistant/discovery.js';
import { lineOf, type Message } from './message.js';
import { type MqttServer, publish } from './mqttClient.js';
import { isNodeFolder } from './owner.js';
import { type AlertSettings, readSecret } from './settings.js';
import { SEND_MS } from './webhook.js';

export type MqttSettings = NonNullable<AlertSettings['mqtt']>;

/** Throws KEY_FILE, FILE_FORMAT. */
export function readServer(dir: string, settings: MqttSettings): MqttServer {
  const { server, user, certificateFile } = settings;
  const password = user === undefined ? undefined : readSecret(dir, 'mqtt');
  return { server, user, password, trust: readTrust(dir, certificateFile) };
}

export async function sendMqtt(
  message: Message,
  dir: string,
  settings: MqttSettings,
): Promise<void> {
  const { home, account, about, isOn, standing } = message;
  const device = { home, account, prefix: settings.discovery, isNode: isNodeFolder(dir) };
  const announced = announceProblems(device, standing);
  await publish({ ...readServer(dir, settings), timeoutMs: SEND_MS }, [
    // A failure would repeat a delivered alert for ever. The running home reports these denials.
    ...announced.map((one) => ({ ...one, isOptional: about !== 'test' })),
    {
      topic: nameTopics(account).message,
      payload: JSON.stringify({ text: lineOf(message), about, isOn }),
      retain: false,
    },
  ]);
}
