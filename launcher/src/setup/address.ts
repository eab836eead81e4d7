// `busbar setup --address`: lets a machine accept other nodes and homes, or makes it only dial out.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { loadOptions } from '../../../node/src/config.js';
import {
  ALL_IPV4,
  ALL_HOSTS,
  formatAddress,
  formatListen,
} from '../../../community/src/neighbours/hosts.js';
import { findOwnKey } from '../../../community/src/neighbours/invitations.js';
import { parseHost } from './answers.js';
import { editNodeFile, setIpv6 } from '../../../community/src/office/nodeFile.js';
import { ANY_PORTS, findFreePorts, USUAL_PORTS } from './ports.js';

export interface NewAddress {
  /** The name or IP address at which others reach this machine, or `none`. */
  readonly address: string;
  /** The IP address to listen on; by default the present one, or all. */
  readonly host?: string | undefined;
  readonly anyPorts?: boolean;
}

export interface AddressChange {
  readonly isChanged: boolean;
  /** The TCP ports to forward; undefined if the machine only dials out. */
  readonly ports: { readonly peers: number; readonly homes: number } | undefined;
}

/** Homes tell nodes apart by name, and every machine joins under this one. */
const FIRST_NAME = 'neighbour';

/** Throws USAGE. */
export function checkAddress({ address, host }: NewAddress): void {
  parseHost(host);
  try {
    formatAddress({ host: address, port: 1 });
  } catch {
    throw new ProtocolError(
      'USAGE',
      '--address: expected a host name or IP address without a port, such as oak.example.org, ' +
        'or none',
    );
  }
}

function closePorts(config: string): AddressChange {
  if (loadOptions(config).console !== undefined)
    throw new ProtocolError('USAGE', '--address none: the centre must accept homes and neighbours');
  const isChanged = editNodeFile(config, (file) => {
    file.listen = NO_LISTEN;
    delete file.address;
    delete file.homes;
  });
  return { isChanged, ports: undefined };
}

/** Ports that the node has already stay. Throws USAGE, CONFIG. */
export async function setAddress(config: string, given: NewAddress): Promise<AddressChange> {
  checkAddress(given);
  if (given.address === NO_LISTEN) return closePorts(config);
  const options = loadOptions(config);
  const newHost = parseHost(given.host);
  const free = await findFreePorts(given.anyPorts ? ANY_PORTS : USUAL_PORTS, newHost);
  const chooseListen = (old: string | undefined, freePort: number) => {
    const [, family = 'ip4', host = '0.0.0.0', , oldPort] = old?.split('/') ?? [];
    const port = Number(oldPort) || freePort;
    const listen =
      given.host === undefined ? `/${family}/${host}/tcp/${port}` : formatListen(newHost, port);
    const address = formatAddress({ host: given.address, port });
    return { port, listen, address };
  };
  const peers = chooseListen(options.listen, free.peers);
  const homes = chooseListen(options.homes.listen, free.homes);
  const isChanged = editNodeFile(config, (file) => {
    if (file.name === FIRST_NAME) file.name += `-${toHex(findOwnKey(config)).slice(0, 6)}`;
    file.listen = peers.listen;
    // The option has no effect on a single interface, so such a host leaves it as it is.
    if (given.host !== undefined && [ALL_HOSTS, ALL_IPV4].includes(newHost))
      setIpv6(file, newHost === ALL_HOSTS);
    file.address = peers.address;
    file.homes = { listen: homes.listen, address: homes.address };
  });
  return { isChanged, ports: { peers: peers.port, homes: homes.port } };
}
