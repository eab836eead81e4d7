// Chooses TCP ports that must be known before their server starts, because a genesis file or
// node.toml names them. A free port can be taken between the check and that start, so this process
// reserves it by holding the UDP port of the same number, which other Busbar processes respect.
// The system ends the reservation with the process, even a killed one.
import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';
import { ProtocolError } from '../../../core/src/errors.js';

const LOOPBACK = '127.0.0.1';
/**
 * The range lies above 10080, the highest port that browsers refuse, and below the ephemeral ports,
 * which the system may give to any connection.
 */
const FIRST_PORT = 10_081;
const PORT_COUNT = 21_920;

/** A random start makes it unlikely to meet the ports of a network that is stopped. */
let nextOffset = randomInt(PORT_COUNT);

export const isPortFree = (port: number, host: string = LOOPBACK): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)));
  });

async function tryReserve(port: number, host: string): Promise<boolean> {
  const lock = createSocket('udp4').unref();
  const refusal = await new Promise<NodeJS.ErrnoException | undefined>((resolve) => {
    lock.on('error', resolve);
    lock.bind({ port, address: LOOPBACK, exclusive: true }, () => resolve(undefined));
  });
  // Where UDP is forbidden, a free port is still better than none.
  const isUsable = refusal?.code !== 'EADDRINUSE' && (await isPortFree(port, host));
  if (!isUsable) lock.close();
  return isUsable;
}

/** Returns a free port of `host`, reserved until this process ends. Throws CONFIG. */
export async function reservePort(host: string = LOOPBACK): Promise<number> {
  for (let tries = 0; tries < PORT_COUNT; tries++) {
    const port = FIRST_PORT + (nextOffset++ % PORT_COUNT);
    if (await tryReserve(port, host)) return port;
  }
  throw new ProtocolError(
    'CONFIG',
    `${host} has no free port: check that it is an address of this machine`,
  );
}

export const reservePorts = (count: number): Promise<number[]> =>
  Promise.all(Array.from({ length: count }, () => reservePort()));
