// Finds free ports for a new community.
import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';
import { ProtocolError } from '../../../core/src/errors.js';

export interface Ports {
  readonly peers: number;
  readonly rpc: number;
  readonly homes: number;
  readonly console: number;
}

/** JSON-RPC avoids its usual 9100, which belongs to Prometheus' node_exporter on many machines. */
export const USUAL_PORTS: Ports = { peers: 9000, rpc: 9400, homes: 9200, console: 9300 };
/** Any free ports. */
export const ANY_PORTS: Ports = { peers: 0, rpc: 0, homes: 0, console: 0 };
const MAX_TRIES = 50;
/**
 * Below the ports that systems give to outgoing connections, which could take one before the node
 * starts, and above 10080, the highest that browsers refuse.
 */
const ANY_RANGE = [10_081, 32_000] as const;

const tryListen = (port: number, host: string): Promise<Server | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen(port, host, () => resolve(server));
  });

const close = (server: Server): Promise<unknown> => new Promise((done) => server.close(done));

/** For each purpose the first free port from the wanted one upwards. Throws CONFIG. */
export async function findFreePorts(wanted: Ports, host = '127.0.0.1'): Promise<Ports> {
  const held: Server[] = [];
  const anyPort = randomInt(...ANY_RANGE);
  const hold = async (preferred: number): Promise<number> => {
    const first = preferred || anyPort;
    for (let port = first; port < first + MAX_TRIES && port <= 65_535; port++) {
      const server = await tryListen(port, host);
      if (server === undefined) continue;
      held.push(server);
      return port;
    }
    throw new ProtocolError('CONFIG', `${host} has no free port from ${first} upwards`);
  };
  try {
    return {
      console: await hold(wanted.console),
      rpc: await hold(wanted.rpc),
      peers: await hold(wanted.peers),
      homes: await hold(wanted.homes),
    };
  } finally {
    await Promise.all(held.map(close));
  }
}
