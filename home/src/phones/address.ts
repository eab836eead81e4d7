// Where phones find this computer: its address in the home's network, and its name where the system
// answers for one there. Who is not in that network is not let in, whatever a router passes on.
import { existsSync } from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from 'node:os';

const near = new BlockList();
for (const [net, bits] of [
  ['127.0.0.0', 8],
  ['10.0.0.0', 8],
  ['172.16.0.0', 12],
  ['192.168.0.0', 16],
  ['169.254.0.0', 16],
  // Of private networks over the internet, as Tailscale makes them.
  ['100.64.0.0', 10],
] as const)
  near.addSubnet(net, bits);
near.addAddress('::1', 'ipv6');
near.addSubnet('fc00::', 7, 'ipv6');
near.addSubnet('fe80::', 10, 'ipv6');

/** Whether an address belongs to a network at home. */
export const isNear = (address: string): boolean =>
  near.check(address, isIPv6(address) ? 'ipv6' : 'ipv4');

/** Of containers, virtual machines and tunnels: no phone is there. */
const MADE_UP = /^(docker|br-|veth|virbr|vmnet|vbox|cni|flannel|podman|bridge|utun|tun|tap|wg|zt)/;
/** What routers at home give out, the usual first. */
const ORDER = [/^192\.168\./, /^10\./, /^172\./];

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** Addresses of this computer that a phone at home can reach, the likeliest first. */
export function addressesIn(interfaces: Interfaces): readonly string[] {
  const found = Object.entries(interfaces)
    .filter(([name]) => !MADE_UP.test(name))
    .flatMap(([, all = []]) => all)
    .filter(({ family, internal, address }) => family === 'IPv4' && !internal && isNear(address))
    .map(({ address }) => address);
  const rank = (address: string): number => {
    const at = ORDER.findIndex((form) => form.test(address));
    return at === -1 ? ORDER.length : at;
  };
  return found.sort((a, b) => rank(a) - rank(b));
}

export const ownAddresses = (): readonly string[] => addressesIn(networkInterfaces());

/** Without link-local ones, which a browser cannot open. Private ones change least, and lead. */
export const listIpv6Addresses = (
  interfaces: Interfaces = networkInterfaces(),
): readonly string[] =>
  Object.entries(interfaces)
    .flatMap(([name, all = []]) => (MADE_UP.test(name) ? [] : all))
    .filter(({ family, internal, scopeid }) => family === 'IPv6' && !internal && !scopeid)
    .map(({ address }) => address)
    .sort((a, b) => Number(isNear(b)) - Number(isNear(a)));

const IPV6_SUBNET_BITS = 64;

/** Devices at home have public IPv6 addresses, in a subnet that the provider may change daily. */
export function isInOwnNetwork(address: string, interfaces?: Interfaces): boolean {
  if (isNear(address)) return true;
  if (!isIPv6(address)) return false;
  const subnets = new BlockList();
  for (const own of listIpv6Addresses(interfaces)) subnets.addSubnet(own, IPV6_SUBNET_BITS, 'ipv6');
  return subnets.check(address, 'ipv6');
}

const AVAHI = '/run/avahi-daemon/socket';

/** A name that stays when the router gives this computer another address (mDNS). */
export function ownName(): string | undefined {
  const name = hostname().toLowerCase();
  if (/^[a-z0-9-]+\.local$/.test(name)) return name;
  const [first = ''] = name.split('.');
  return existsSync(AVAHI) && /^[a-z0-9-]+$/.test(first) ? `${first}.local` : undefined;
}
