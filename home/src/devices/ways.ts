// The ways between the home and whatever switches its devices: an MQTT server, in both directions,
// and a web address that targets are posted to. A target that did not arrive is not sent again: a
// newer one follows soon.
import { resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import type { DeviceName } from '../../../client/src/agent/devices/names.js';
import { reasonOf } from '../alerts/alerts.js';
import { readTrust } from '../alerts/certificate.js';
import { secretAt } from '../alerts/settings.js';
import { postTo, webAddress } from '../alerts/webhook.js';
import type { DeviceSettings } from './settings.js';

export interface Way {
  send(name: DeviceName, json: string): void;
  /** Why targets do not get through; undefined: they do. */
  readonly trouble: () => string | undefined;
  close(): void;
}

export interface WaysOptions {
  readonly dir: string;
  readonly account: string;
  readonly settings: DeviceSettings;
  readonly names: readonly DeviceName[];
  readonly hear: (name: DeviceName, text: string) => void;
}

/** Throws KEY_FILE, FILE_FORMAT; then nothing is open. */
export async function openWays(options: WaysOptions): Promise<readonly Way[]> {
  const { mqtt, webhookFile } = options.settings;
  // evcc may drive every device.
  if (options.names.length === 0) return [];
  const posting = webhookFile === undefined ? [] : [byWebhook(resolve(options.dir, webhookFile))];
  return mqtt === undefined ? posting : [...posting, await byMqtt(options, mqtt)];
}

function addressIn(path: string): string {
  const text = secretAt(path, 'write the URL that receives power targets into this file');
  try {
    return webAddress(text);
  } catch (cause) {
    throw new ProtocolError('FILE_FORMAT', `${path}: ${reasonOf(cause)}`, { path });
  }
}

function byWebhook(path: string): Way {
  const address = addressIn(path);
  const stop = new AbortController();
  /** One post of a device at a time, or an older target might arrive after a newer one. */
  const underWay = new Set<DeviceName>();
  const waiting = new Map<DeviceName, string>();
  let trouble: string | undefined;
  const postNext = async (name: DeviceName): Promise<void> => {
    underWay.add(name);
    for (let body = waiting.get(name); body !== undefined; body = waiting.get(name)) {
      waiting.delete(name);
      trouble = await postTo(address, { type: 'application/json', body, stop: stop.signal }).then(
        () => undefined,
        (error) => `cannot send power targets to ${new URL(address).host}: ${reasonOf(error)}`,
      );
    }
    underWay.delete(name);
  };
  return {
    send(name, json) {
      waiting.set(name, json);
      if (!underWay.has(name)) void postNext(name);
    },
    trouble: () => trouble,
    close() {
      waiting.clear();
      stop.abort();
    },
  };
}

async function byMqtt(
  { dir, account, names, hear }: WaysOptions,
  settings: NonNullable<DeviceSettings['mqtt']>,
): Promise<Way> {
  const { server, user, passwordFile, topic = `busbar/${account}` } = settings;
  const password =
    passwordFile &&
    secretAt(resolve(dir, passwordFile), 'write the password of the MQTT server into this file');
  const { stayConnected } = await import('../alerts/mqttClient.js');
  const reports = new Map(names.map((name) => [`${topic}/${name}/report`, name]));
  let trouble: string | undefined;
  const client = stayConnected({
    ...{ server, user, password, topics: [...reports.keys()] },
    trust: readTrust(dir, settings.certificateFile),
    hear(at, bytes, isKept) {
      const name = reports.get(at);
      // What the server has kept may be days old.
      if (name !== undefined && !isKept) hear(name, bytes.toString('utf8'));
    },
    onReady: () => {
      trouble = undefined;
    },
    onTrouble: (why) => {
      trouble = `cannot send power targets to ${why}`;
    },
  });
  return {
    send: (name, json) => client.say(`${topic}/${name}/target`, json),
    trouble: () => trouble,
    close: client.close,
  };
}
