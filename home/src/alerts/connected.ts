// A connection to an MQTT server that stays, for what comes and goes every minute; it is made again
// whenever it breaks. For a few messages a year: publish.ts.
import { connect } from 'mqtt';

export interface Connecting {
  /** mqtt://HOST:PORT or mqtts://HOST:PORT, without name and password. */
  readonly server: string;
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly topics: readonly string[];
  /** `isKept`: the server has kept it from some earlier time. */
  readonly hear: (topic: string, bytes: Buffer, isKept: boolean) => void;
  /** The server, what is wrong, and what to look at. */
  readonly onTrouble: (why: string) => void;
  /** It hears the topics. */
  readonly onReady?: () => void;
  /** What is published from now on may be missed. */
  readonly onBreak?: () => void;
}

export interface Connected {
  /** Lost where there is no connection now. */
  say(topic: string, text: string): void;
  close(): void;
}

const RECONNECT_MS = 5000;

export function stayConnected(options: Connecting): Connected {
  const { server, user, password, topics, hear, onTrouble, onReady, onBreak } = options;
  const client = connect(server, {
    ...{ protocolVersion: 4, reconnectPeriod: RECONNECT_MS, reconnectOnConnackError: true },
    ...{ resubscribe: false, queueQoSZero: false },
    ...(user !== undefined && { username: user }),
    ...(password !== undefined && { password }),
  });
  const trouble = (look: string) => (error: Error & { code?: unknown }) =>
    onTrouble(`${server}: ${error.message || String(error.code)}: ${look}`);
  client.on('error', trouble('check the address, user and password'));
  client.on('close', () => onBreak?.());
  client.on('connect', () => {
    client.subscribeAsync([...topics]).then(onReady, trouble('allow this user to read the topic'));
  });
  client.on('message', (topic, bytes, { retain }) => hear(topic, bytes, retain));
  return {
    say(topic, text) {
      if (client.connected) client.publish(topic, text);
    },
    close: () => void client.end(true),
  };
}
