// Small servers on this machine that take what a home sends: mail, MQTT, web.
import { createServer } from 'node:http';
import { type AddressInfo, createServer as createTcp, type Server } from 'node:net';
import { Aedes } from 'aedes';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { parseMessage } from '../src/meters/mqtt.js';

const HOST = '127.0.0.1';

async function listening(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, HOST, resolve));
  return `${HOST}:${(server.address() as AddressInfo).port}`;
}

export interface Taken<T> {
  readonly address: string;
  readonly got: T[];
  stop(): Promise<void>;
}

export const closed = (server: { close(done: () => void): unknown }): Promise<void> =>
  new Promise((resolve) => server.close(() => resolve()));

/** Mails as they came over the wire. `judge` can refuse one after its last line. */
export async function mailServer(
  options: SMTPServerOptions,
  judge?: (recipients: string[]) => Promise<Error | undefined> | Error | undefined,
): Promise<Taken<string>> {
  const got: string[] = [];
  const server = new SMTPServer({
    ...options,
    onData(stream, { envelope }, done) {
      const parts: Buffer[] = [];
      stream.on('data', (part: Buffer) => parts.push(part));
      stream.on('end', async () => {
        const refusal = judge && (await judge(envelope.rcptTo.map(({ address }) => address)));
        if (refusal === undefined) got.push(Buffer.concat(parts).toString());
        done(refusal);
      });
    },
  });
  const address = await listening(server.server);
  return { address, got, stop: () => closed(server) };
}

export interface Published {
  readonly topic: string;
  readonly retain: boolean;
  readonly payload: unknown;
}

export async function mqttServer(user: string, password: string): Promise<Taken<Published>> {
  const got: Published[] = [];
  const broker = await Aedes.createBroker({
    authenticate: (_client, name, secret, done) =>
      done(null, name === user && secret?.toString() === password),
  });
  broker.on('publish', ({ topic, retain, payload }, client) => {
    const text = payload.toString();
    if (client !== null) got.push({ topic, retain, payload: parseMessage(text) ?? text });
  });
  const server = createTcp((socket) => void broker.handle(socket));
  const address = await listening(server);
  return {
    address,
    got,
    async stop() {
      await closed(broker);
      await closed(server);
    },
  };
}

export interface Posted {
  readonly type: string | undefined;
  readonly body: string;
}

export async function webServer(status = { code: 204 }): Promise<Taken<Posted>> {
  const got: Posted[] = [];
  const server = createServer((request, answer) => {
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () => {
      got.push({
        type: request.headers['content-type'],
        body: Buffer.concat(parts).toString(),
      });
      answer.writeHead(status.code).end();
    });
  });
  const address = await listening(server);
  return { address, got, stop: () => closed(server) };
}
