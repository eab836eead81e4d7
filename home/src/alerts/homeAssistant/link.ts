// The running home's connection to Home Assistant: it announces the device, publishes what has
// changed, and takes the pause switch. However the program ends, its will marks it unavailable.
import { MINUTE_MS } from '../../../../core/src/time.js';
import type { ConditionName, HomeEvents } from '../../../../client/src/events.js';
import { changeTerms } from '../../folder/terms.js';
import { type MqttSettings, readServer } from '../mqtt.js';
import { type Publication, stayConnected } from '../mqttClient.js';
import { announceFigures, announceProblems, nameTopics } from './discovery.js';
import { collectFigures, type Sources } from './figures.js';
import { Totals } from './totals.js';

export interface LinkOptions {
  /** The home's directory. */
  readonly dir: string;
  readonly account: string;
  readonly events: Pick<HomeEvents, 'tell'>;
  readonly sources: Sources;
  listStanding(): readonly ConditionName[];
}

export interface Link {
  /** Publishes what has changed. */
  update(): void;
  close(): void;
}

/** After a denial, everything is published again this often. */
const RETRY_MS = MINUTE_MS;
/** Every server accepts a client id of 23 letters and digits. */
const CLIENT_ID_ACCOUNT_CHARS = 17;

async function switchPause({ dir, events }: LinkOptions, command: string): Promise<void> {
  if (command !== 'ON' && command !== 'OFF') {
    events.tell('warning', 'alerts', 'ignored a pause command by MQTT: expected ON or OFF');
    return;
  }
  const { paused } = changeTerms(dir, { paused: command === 'ON' });
  events.tell('news', 'terms', `trading was ${paused ? 'paused' : 'resumed'} by MQTT`);
}

/** Throws KEY_FILE, FILE_FORMAT. */
export function openLink(options: LinkOptions, home: string, settings: MqttSettings): Link {
  const { dir, account, events, sources } = options;
  const device = { home, account, prefix: settings.discovery };
  const { availability, pause } = nameTopics(account);
  const totals = new Totals(dir);
  /** The last payload of each topic on this connection. */
  const sent = new Map<string, string>();
  const warned = new Set<string>();
  let retryAt = Number.POSITIVE_INFINITY;
  const warn = (why: string): void => {
    retryAt = Math.min(retryAt, performance.now() + RETRY_MS);
    if (!warned.has(why)) events.tell('warning', 'alerts', `Home Assistant: ${why}`);
    warned.add(why);
  };
  const publish = (messages: readonly Publication[]): void => {
    for (const { topic, payload, retain } of messages) {
      if (sent.get(topic) !== payload) client.say(topic, payload, retain);
      sent.set(topic, payload);
    }
  };
  const publishChanges = async (): Promise<void> => {
    publish(announceProblems(device, options.listStanding()));
    publish(announceFigures(device, sources.home.currency, await collectFigures(sources, totals)));
    // Last, or the figures that the server has retained would count as current.
    publish([{ topic: availability, payload: 'online', retain: true }]);
  };
  const attempt = (work: Promise<void>): void =>
    void work.catch((error: unknown) => warn((error as Error).message));
  const publishAll = (): void => {
    retryAt = Number.POSITIVE_INFINITY;
    sent.clear();
    attempt(publishChanges());
  };
  const client = stayConnected({
    ...readServer(dir, settings),
    topics: [pause, `${settings.discovery}/status`],
    presence: {
      clientId: `busbar${account.slice(-CLIENT_ID_ACCOUNT_CHARS)}`,
      will: { topic: availability, payload: 'offline', retain: true },
    },
    hear(topic, bytes, isKept) {
      // A retained command would undo `busbar home resume` at every connection.
      if (isKept) return;
      if (topic === pause) attempt(switchPause(options, String(bytes)).then(publishChanges));
      else if (String(bytes) === 'online') publishAll();
    },
    onConnect: publishAll,
    onReady: () => warned.clear(),
    onTrouble: warn,
  });
  return {
    update: () => (performance.now() < retryAt ? attempt(publishChanges()) : publishAll()),
    close: client.close,
  };
}
