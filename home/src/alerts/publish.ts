// Hands a few messages to an MQTT server and leaves; the server has confirmed each when this is
// done. A client that stays connected would cost a home memory for a few messages a year.
import { connectAsync } from 'mqtt';
import { ProtocolError } from '../../../core/src/errors.js';

export interface Publication {
  readonly topic: string;
  readonly payload: string;
  /** Kept by the server for those who ask later. */
  readonly retain: boolean;
}

export interface MqttServer {
  /** mqtt://HOST:PORT or mqtts://HOST:PORT. */
  readonly address: string;
  readonly user?: string;
  readonly password?: string;
  readonly timeoutMs: number;
}

export async function publish(server: MqttServer, messages: readonly Publication[]): Promise<void> {
  const { address, user, password, timeoutMs } = server;
  const client = await connectAsync(
    address,
    {
      protocolVersion: 4,
      reconnectPeriod: 0,
      connectTimeout: timeoutMs,
      ...(user !== undefined && { username: user }),
      ...(password !== undefined && { password }),
    },
    false,
  );
  const broken = new Promise<never>((_resolve, reject) => {
    client.on('error', reject);
    client.on('close', () => {
      reject(
        new ProtocolError(
          'ALERT_FAILED',
          'the server did not confirm the message: check the MQTT server and the alert settings',
        ),
      );
    });
  });
  const late = setTimeout(() => client.end(true), timeoutMs);
  const confirmed = messages.map(({ topic, payload, retain }) =>
    client.publishAsync(topic, payload, { qos: 1, retain }),
  );
  try {
    await Promise.race([Promise.all(confirmed), broken]);
  } finally {
    clearTimeout(late);
    client.end();
  }
}
