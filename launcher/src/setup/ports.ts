// Finds free ports for a new community.
import { ProtocolError } from '../../../core/src/errors.js';
import { isPortFree, reservePort } from '../../../operator/src/connection/tcpPorts.js';
import { ALL_HOSTS, ALL_IPV4 } from '../../../community/src/neighbours/hosts.js';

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

async function findFrom(first: number, host: string, chosen: readonly number[]): Promise<number> {
  for (let port = first; port < first + MAX_TRIES && port <= 65_535; port++)
    if (!chosen.includes(port) && (await isPortFree(port, host))) return port;
  throw new ProtocolError('CONFIG', `${host} has no free port from ${first} upwards`);
}

/** For each purpose the first free port from the wanted one upwards; for 0 any. Throws CONFIG. */
export async function findFreePorts(wanted: Ports, given = '127.0.0.1'): Promise<Ports> {
  // A socket on :: tests both families, but a system without IPv6 cannot open one.
  const host = given === ALL_HOSTS && !(await isPortFree(0, given)) ? ALL_IPV4 : given;
  const chosen: number[] = [];
  const choose = async (preferred: number): Promise<number> => {
    const port = await (preferred === 0 ? reservePort(host) : findFrom(preferred, host, chosen));
    if (chosen.includes(port)) return choose(preferred);
    chosen.push(port);
    return port;
  };
  return {
    console: await choose(wanted.console),
    rpc: await choose(wanted.rpc),
    peers: await choose(wanted.peers),
    homes: await choose(wanted.homes),
  };
}
