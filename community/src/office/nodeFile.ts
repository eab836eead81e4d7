// The parts of a community's node.toml that depend on the machine, and may change later.
import { parse, stringify } from 'smol-toml';
import { readTextFile } from '../../../platform/src/textFile.js';
import { checkOptions, loadOptions } from '../../../node/src/config.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { ALL_HOSTS, ALL_IPV4, findOwnHost, formatMultiaddr } from '../neighbours/hosts.js';

/** As it is written, without defaults. */
export interface NodeFile {
  role?: string;
  name?: string;
  listen?: string;
  ipv6?: boolean;
  address?: string;
  votes?: { port?: number };
  keys?: { grid?: string };
  rpc?: { port?: number };
  homes?: { listen?: string; address?: string };
  console?: {
    port?: number;
    url?: string;
    backups?: string;
    sources?: { prices?: { preset?: string } };
  };
}

/** Returns whether `edit` changed anything; only then is the file rewritten. Throws CONFIG. */
export function editNodeFile(config: string, edit: (file: NodeFile) => void): boolean {
  const file = parse(readTextFile(config));
  const before = stringify(file);
  edit(file);
  if (stringify(file) === before) return false;
  checkOptions(file);
  replaceFile(config, stringify(file));
  return true;
}

/** The option `ipv6`; null where it has no effect, because no port listens on all addresses. */
export function readIpv6(config: string): boolean | null {
  const { listen, homes, ipv6 } = loadOptions(config);
  return [listen, homes.listen].some((one) => one?.split('/')[2] === ALL_IPV4) ? ipv6 : null;
}

/** Takes effect when the node starts. */
export function setIpv6(file: NodeFile, isOn: boolean): void {
  if (isOn) file.ipv6 = true;
  else delete file.ipv6;
}

/**
 * An IP address belongs to one machine; a host name is the operator's choice and stays. `ownHost`
 * is this machine's as others see it, and null keeps the old one.
 */
export function renewHomesAddress(
  { homes, ipv6, console: web }: NodeFile,
  ownHost?: string | null,
): void {
  if (homes?.listen === undefined || homes.address?.startsWith('/ip') !== true) return;
  const [, , host = '', , port] = homes.listen.split('/');
  const name = ownHost === null ? homes.address.split('/')[2] : ownHost;
  const own =
    name === undefined || web?.url !== undefined
      ? findOwnHost(web?.url, ipv6 && host === ALL_IPV4 ? ALL_HOSTS : host)
      : name;
  homes.address = formatMultiaddr({ host: own, port: Number(port) });
}
