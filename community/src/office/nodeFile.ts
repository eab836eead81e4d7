// The parts of a community's node.toml that depend on the machine, and may change later.
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { parse, stringify } from 'smol-toml';
import { readTextFile } from '../../../platform/src/textFile.js';
import { checkOptions } from '../../../node/src/config.js';
import { replaceFile } from '../../../platform/src/directory.js';

/** The host that invitations name: that of the members' pages, or this machine's in its network. */
export function findOwnHost(url: string | undefined, host: string): string {
  const name = url === undefined ? undefined : new URL(url).hostname;
  if (name?.startsWith('[')) return `/ip6/${name.slice(1, -1)}`;
  if (name !== undefined) return /^[\d.]+$/.test(name) ? `/ip4/${name}` : `/dns4/${name}`;
  if (host !== '0.0.0.0') return `/ip4/${host}`;
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  const outer = all.find(({ family, internal }) => family === 'IPv4' && !internal);
  return `/ip4/${outer?.address ?? '127.0.0.1'}`;
}

/** As it is written, without defaults. */
export interface NodeFile {
  role?: string;
  name?: string;
  listen?: string;
  address?: string;
  votes?: { port?: number };
  keys?: { grid?: string };
  rpc?: { port?: number };
  homes?: { listen?: string; address?: string };
  console?: { port?: number; url?: string; backups?: string; continuousBackups?: boolean };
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

/**
 * An IP address belongs to one machine; a host name is the operator's choice and stays. `ownHost`
 * is this machine's as others see it, and null keeps the old one.
 */
export function renewHomesAddress(
  { homes, console: web }: NodeFile,
  ownHost?: string | null,
): void {
  if (homes?.listen === undefined || homes.address?.startsWith('/ip') !== true) return;
  const [, , host = '', , port] = homes.listen.split('/');
  const name = ownHost === null ? homes.address.split('/')[2] : ownHost;
  const own =
    name === undefined || web?.url !== undefined
      ? findOwnHost(web?.url, host)
      : `/${isIP(name) === 0 ? 'dns' : `ip${isIP(name)}`}/${name}`;
  homes.address = `${own}/tcp/${port}`;
}
