// Keeps the home connected to the MQTT server of its alerts, and follows changes of home.json. The
// MQTT client is loaded only where a server is set.
import { statSync } from 'node:fs';
import { homePaths } from '../../folder/paths.js';
import { readSettings } from '../../folder/settings.js';
import type { Link, LinkOptions } from './link.js';

const UPDATE_EVERY_MS = 5000;

/** Returns the function that ends it. Nothing here throws: the home trades on. */
export function followMqttSettings(options: LinkOptions): () => void {
  const { dir, events } = options;
  let link: Link | undefined;
  let timer: NodeJS.Timeout | undefined;
  let appliedMs: number | undefined;
  let said = '';
  let isClosed = false;
  const apply = async (): Promise<void> => {
    // The command that changes a password or certificate writes home.json last.
    const { mtimeMs } = statSync(homePaths(dir).settings);
    if (mtimeMs === appliedMs) return;
    const { name, alerts } = readSettings(dir);
    link?.close();
    link = undefined;
    if (alerts?.mqtt !== undefined) {
      const { openLink } = await import('./link.js');
      if (!isClosed) link = openLink(options, name, alerts.mqtt);
    }
    appliedMs = mtimeMs;
  };
  const turn = async (): Promise<void> => {
    try {
      await apply();
      link?.update();
      said = '';
    } catch (error) {
      const text = `Home Assistant is not updated: ${(error as Error).message}`;
      if (text !== said) events.tell('warning', 'alerts', text);
      said = text;
    }
    if (!isClosed) timer = setTimeout(turn, UPDATE_EVERY_MS).unref();
  };
  void turn();
  return () => {
    isClosed = true;
    clearTimeout(timer);
    link?.close();
  };
}
