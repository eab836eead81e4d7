// Where a peer can be reached: /ip4/192.168.7.11/tcp/9000, /ip6/fd00::11/tcp/9000 or a name,
// /dns4/node.example/tcp/9000 (dns6, or dns for either). Whether anybody is there is not asked.

export const ADDRESS_LOOKS_LIKE =
  'expected an address like /dns4/node.example/tcp/9000 or /ip4/192.168.7.11/tcp/9000';
/** Characters of the longest address: a name of 253 would not fit the genesis file. */
export const MAX_ADDRESS_CHARS = 128;

/** In place of the address on which a node listens: it only dials out. */
export const NO_LISTEN = 'none';

const FORM = /^\/(ip4|ip6|dns4|dns6|dns)\/([^/]+)\/tcp\/([1-9][0-9]{0,4})$/;
const OCTET = /^(0|[1-9][0-9]{0,2})$/;
const LABEL = /^[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?$/i;

export function isPeerAddress(text: string): boolean {
  const [, kind = '', host = '', port = ''] = FORM.exec(text) ?? [];
  if (kind === '' || text.length > MAX_ADDRESS_CHARS || BigInt(port) > 65_535n) return false;
  if (kind === 'ip4') return isIp4(host);
  if (kind === 'ip6') return isIp6(host);
  return host.split('.').every((label) => LABEL.test(label));
}

function isIp4(host: string): boolean {
  const octets = host.split('.');
  return octets.length === 4 && octets.every((one) => OCTET.test(one) && BigInt(one) <= 255n);
}

function isIp6(host: string): boolean {
  const halves = host.split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  if (halves.length > 2 || !groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group))) return false;
  return halves.length === 2 ? groups.length < 8 : groups.length === 8;
}

/**
 * The sockets of one port. libp2p binds IPv6 with `ipv6Only`, so each family needs its own, and no
 * peer appears under an IPv4-mapped address. It starts even if only the IPv4 socket opens. Port 0
 * gets no second socket, because the system would give that another number.
 */
export function listListenAddresses(listen: string | undefined, ipv6 = false): string[] {
  if (listen === undefined || listen === NO_LISTEN) return [];
  const [, , host, port] = FORM.exec(listen) ?? [];
  return ipv6 && host === '0.0.0.0' ? [listen, `/ip6/::/tcp/${port}`] : [listen];
}

export const listensOnIpv6 = (listen: string | undefined, ipv6: boolean): boolean =>
  listListenAddresses(listen, ipv6).some((address) => address.startsWith('/ip6/'));
