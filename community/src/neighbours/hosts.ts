// Host names and IP addresses of either family: how they are written, from where they can be
// reached, and which one this machine suggests as its own.
import { isIP, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import ipaddr from 'ipaddr.js';
import { isPeerAddress } from '../../../core/src/peerAddress.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readTextFile } from '../../../platform/src/textFile.js';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** As a host to listen on: every address of both families. */
export const ALL_HOSTS = '::';
export const ALL_IPV4 = '0.0.0.0';

/** Gives an IPv6 address its shortest form without brackets, and unwraps an IPv4-mapped one. */
export function normaliseHost(text: string): string {
  const bare = text.replace(/^\[(.*)\]$/, '$1');
  return isIPv6(bare) && !bare.includes('%') ? ipaddr.process(bare).toString() : text;
}

/** Does not check the host. */
export function formatMultiaddr({ host, port }: Endpoint): string {
  const family = isIP(normaliseHost(host));
  return `/${family === 0 ? 'dns' : `ip${family}`}/${normaliseHost(host)}/tcp/${port}`;
}

/** Throws USAGE. */
export function formatAddress(endpoint: Endpoint): string {
  const address = formatMultiaddr(endpoint);
  if (isPeerAddress(address) && !/^\/dns\/[\d.]+\//.test(address)) return address;
  throw new ExplainedError('USAGE', explain('errors.neighbours.badHost'));
}

/** For `listen` in node.toml, where the option `ipv6` adds the second family of ALL_HOSTS. */
export const formatListen = (host: string, port: number): string =>
  formatMultiaddr({ host: host === ALL_HOSTS ? ALL_IPV4 : host, port });

export type HostScope = 'public' | 'loopback' | 'localName' | 'private' | 'shared' | 'unroutable';

const SCOPES: Readonly<Record<string, HostScope>> = {
  loopback: 'loopback',
  private: 'private',
  uniqueLocal: 'private',
  carrierGradeNat: 'shared',
  linkLocal: 'unroutable',
  unspecified: 'unroutable',
  multicast: 'unroutable',
  broadcast: 'unroutable',
};
/** 192.0.0.0/29, which DS-Lite and 464XLAT give to every customer. */
const TUNNEL_END = /^192\.0\.0\.[0-7]$/;
const LOCAL_NAME =
  /^[^.]+$|(^|\.)(local|localdomain|lan|home|internal|home\.arpa|fritz\.box|speedport\.ip)$/i;

/** Judges a name by its form alone. */
export function classifyHost(host: string): HostScope {
  if (TUNNEL_END.test(host)) return 'shared';
  if (isIP(host) !== 0) return SCOPES[ipaddr.process(host).range()] ?? 'public';
  if (/(^|\.)localhost$/i.test(host)) return 'loopback';
  return LOCAL_NAME.test(host) ? 'localName' : 'public';
}

/** IFA_F_TEMPORARY and IFA_F_DEPRECATED of Linux. */
const SHORT_LIVED_FLAGS = 0x01 | 0x20;
const CONTAINER_BRIDGE = /^(docker|br-[0-9a-f]{12}|hassio|podman|cni|virbr)/;

/** IPv6 addresses that will soon be gone, such as those of the privacy extensions. */
function listShortLived(): readonly string[] {
  try {
    return readTextFile('/proc/net/if_inet6')
      .split('\n')
      .map((line) => line.split(' '))
      .filter(([, , , , flags = '0']) => (Number.parseInt(flags, 16) & SHORT_LIVED_FLAGS) !== 0)
      .map(([hex = '']) => normaliseHost(hex.replace(/.{4}(?!$)/g, '$&:')));
  } catch {
    // Only Linux with IPv6 has this file.
    return [];
  }
}

/** The addresses that other machines may reach: IPv4 first, then lasting and public IPv6. */
export function listOwnAddresses(): readonly string[] {
  const shortLived = listShortLived();
  const rank = (address: string): number => {
    if (classifyHost(address) === 'unroutable') return 4;
    if (!isIPv6(address)) return 0;
    if (shortLived.includes(address)) return 3;
    return classifyHost(address) === 'public' ? 1 : 2;
  };
  return Object.entries(networkInterfaces())
    .flatMap(([name, addresses = []]) => (CONTAINER_BRIDGE.test(name) ? [] : addresses))
    .filter(({ address, internal, scopeid }) => !internal && !scopeid && !TUNNEL_END.test(address))
    .map(({ address }) => normaliseHost(address))
    .sort((a, b) => rank(a) - rank(b));
}

/** The host that invitations name: that of the members' pages, or this machine's in its network. */
export function findOwnHost(url: string | undefined, listenHost: string): string {
  if (url !== undefined) return normaliseHost(new URL(url).hostname);
  if (listenHost !== ALL_HOSTS && listenHost !== ALL_IPV4) return listenHost;
  return listOwnAddresses().find((one) => listenHost === ALL_HOSTS || !isIPv6(one)) ?? '127.0.0.1';
}
