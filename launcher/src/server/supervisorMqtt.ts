// The MQTT broker that Home Assistant's Supervisor offers to its add-ons.
import { existsSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { resolve } from 'node:path';
import { z } from 'zod';
import { writeSecret } from '../../../home/src/alerts/settings.js';
import { writeDurably } from '../../../home/src/folder/durable.js';
import { changeSettings, readSettings } from '../../../home/src/folder/settings.js';
import { findSupervisor } from '../../../home/src/meters/http/supervisor.js';
import { textOf } from '../../../home/src/serve/listener.js';
import type { OfferedBroker } from '../../../home/src/setup/setup.js';
import type { Folders } from './folders.js';

type Log = (text: string) => void;

const TIMEOUT_MS = 5000;

const serviceForm = z.object({
  data: z.object({
    host: z.string().regex(/^[\w.-]{1,253}$/),
    port: z.coerce.number().int().min(1).max(65_535),
    ssl: z.boolean().default(false),
    username: z.string().min(1).optional(),
    password: z.string().optional(),
  }),
});

/** Returns undefined if there is none, or the Supervisor does not answer. */
export async function findBroker(log: Log): Promise<OfferedBroker | undefined> {
  const { token, url } = findSupervisor() ?? {};
  if (token === undefined) return undefined;
  const headers = { authorization: `Bearer ${token}` };
  try {
    // `fetch` would load a second HTTP client, which a home has no memory for.
    const response = await new Promise<IncomingMessage>((accept, reject) => {
      const options = { headers, signal: AbortSignal.timeout(TIMEOUT_MS), agent: false };
      get(`${url}/services/mqtt`, options, accept).on('error', reject);
    });
    const { data } = serviceForm.parse(JSON.parse((await textOf(response)) ?? ''));
    const server = `${data.ssl ? 'mqtts' : 'mqtt'}://${data.host}:${data.port}`;
    return { server, user: data.username, password: data.password };
  } catch {
    log('Home Assistant offers no MQTT broker: install Mosquitto there, then restart this add-on.');
    return undefined;
  }
}

/**
 * Makes the home appear in Home Assistant. A household that turns this off or chooses another
 * broker keeps its choice; the password of the offered broker is kept up to date.
 */
export function announceOnce(folders: Folders, broker: OfferedBroker, log: Log): void {
  const { server, user, password } = broker;
  const { home, mqttOffered: marker } = folders;
  const { alerts, meter, roof, battery } = readSettings(home);
  const isNew = alerts?.mqtt === undefined && !existsSync(marker);
  const isUsed = alerts?.mqtt?.server === server && alerts.mqtt.user === user;
  if (password !== undefined && (isNew || isUsed)) writeSecret(home, 'mqtt', password);
  for (const one of [meter, roof, battery]) {
    const isOnBroker = one?.kind === 'mqtt' && one.server === server && one.user === user;
    if (isOnBroker && one.passwordFile !== undefined && password !== undefined)
      writeDurably(resolve(home, one.passwordFile), `${password}\n`);
  }
  if (isNew) {
    changeSettings(home, { alerts: { ...alerts, mqtt: { server, user } } });
    log(`This home now appears in Home Assistant, through the MQTT broker ${server}.`);
  }
  if (!existsSync(marker)) writeDurably(marker, '');
}
