// Whether a node that starts now would get its ports. Each is opened for a moment; a running node
// has them already and is asked instead (running.ts).
import { createServer, isIPv6, type Server } from 'node:net';
import { listListenAddresses } from '../../../core/src/peerAddress.js';
import {
  DEFAULT_RPC_PORT,
  NODE_EXPORTER_CLASH,
  type NodeOptions,
} from '../../../node/src/config.js';
import { type Finding, fault } from './finding.js';

interface Port {
  readonly option: string;
  readonly host: string;
  readonly port: number;
  /** The node starts without this socket on a machine that has no IPv6. */
  readonly isOptional?: boolean;
}

/** Of /ip4/0.0.0.0/tcp/9000. */
export function hostAndPort(address: string): { readonly host: string; readonly port: number } {
  const [, , host = '', , port = ''] = address.split('/');
  return { host, port: Number(port) };
}

function portsOf({ listen, ipv6, rpc, homes }: NodeOptions): readonly Port[] {
  const listSockets = (option: string, address: string | undefined): Port[] =>
    listListenAddresses(address, ipv6).map((one) => ({
      option,
      isOptional: one !== address,
      ...hostAndPort(one),
    }));
  return [
    ...listSockets('listen', listen),
    { option: 'rpc', host: rpc.host, port: rpc.port },
    ...listSockets('homes.listen', homes.listen),
  ];
}

/** Its server, or the code by which the system refuses. */
const open = ({ option, host, port }: Port): Promise<Server | string> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', ({ code = '' }: NodeJS.ErrnoException) => resolve(code));
    const ipv6Only = option !== 'rpc' && isIPv6(host);
    server.listen({ host, port, exclusive: true, ipv6Only }, () => resolve(server));
  });

function refusal({ option, host, port }: Port, code: string): Finding {
  const at = `${host}, port ${port} (option ${option})`;
  const other = `or choose another port with the option ${option}`;
  const find = `find the program with ss -ltnp 'sport = :${port}'`;
  const isExporters = option === 'rpc' && port === DEFAULT_RPC_PORT;
  if (code === 'EADDRINUSE')
    return fault(
      'ports',
      `${at} is in use by another program`,
      isExporters ? `${find}: ${NODE_EXPORTER_CLASH}` : `${find} and stop it, ${other}`,
    );
  if (code === 'EADDRNOTAVAIL')
    return fault(
      'ports',
      `${at} is not an address of this machine`,
      "list this machine's addresses with ip address, or use 0.0.0.0 for all of them",
    );
  if (code === 'EACCES')
    return fault('ports', `${at} can be opened only by root`, 'choose a port above 1023');
  return fault('ports', `${at} cannot be opened (${code})`, other.replace('or ', ''));
}

/** All are open at once: two options may name the same port. */
export async function portFindings(options: NodeOptions): Promise<readonly Finding[]> {
  const found: Finding[] = [];
  const servers: Server[] = [];
  for (const port of portsOf(options)) {
    const opened = await open(port);
    if (typeof opened !== 'string') servers.push(opened);
    else if (!port.isOptional || opened === 'EADDRINUSE') found.push(refusal(port, opened));
  }
  await Promise.all(servers.map((one) => new Promise((done) => one.close(done))));
  return found;
}
