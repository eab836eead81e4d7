// Tests the address for an invitation of a home or a machine. The test runs inside the centre's
// network, where a router may treat it unlike a connection from outside, so it only warns.
import { lookup } from 'node:dns/promises';
import { isIP, isIPv6 } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { toHex } from '../../../core/src/bytes.js';
import { listensOnIpv6, listListenAddresses } from '../../../core/src/peerAddress.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { hostAndPort } from '../../../operator/src/doctor/ports.js';
import { classifyHost, type Endpoint, formatAddress, formatMultiaddr } from './hosts.js';
import { listOwnAddresses, normaliseHost } from './hosts.js';
import { findOwnKey } from './invitations.js';

export interface InvitationAddress extends Endpoint {
  readonly purpose: 'machines' | 'homes';
}

export interface AddressCheck {
  /** Whether this node proved its key at one of the host's addresses. */
  readonly isAnswering: boolean;
  readonly warnings: readonly Explanation[];
  /** This machine's public IPv6 address, where it may serve better than the tested host. */
  readonly ownIpv6: string | null;
}

const LOOKUP_MS = 3000;
const MAX_ADDRESSES_PER_FAMILY = 2;

const isPublic = (host: string): boolean => classifyHost(host) === 'public';
const findListen = (options: NodeOptions, isHomes: boolean): string =>
  (isHomes ? options.homes.listen : options.listen) ?? '';

/** Uses the system's resolver, as a dialling machine does. Empty after a failure or timeout. */
async function resolveHost(host: string): Promise<readonly string[]> {
  const found = await Promise.race([
    lookup(host, { all: true }).catch(() => []),
    pause(LOOKUP_MS, [], { ref: false }),
  ]);
  const addresses = [...new Set(found.map(({ address }) => normaliseHost(address)))];
  return [4, 6].flatMap((family) =>
    addresses.filter((one) => isIP(one) === family).slice(0, MAX_ADDRESSES_PER_FAMILY),
  );
}

/** The warnings that need no connection. `addresses`: what the host resolves to, if known. */
export function judgeAddress(
  config: string,
  { host: given, port, purpose }: InvitationAddress,
  addresses: readonly string[] = [normaliseHost(given)],
): Explanation[] {
  const options = loadOptions(config);
  const listen = findListen(options, purpose === 'homes');
  const name = normaliseHost(given);
  const host = isPublic(name) && !addresses.some(isPublic) ? (addresses[0] ?? name) : name;
  const scope = classifyHost(host);
  const warnings: Explanation[] = [];
  if (scope !== 'public') warnings.push(explain(`errors.address.${scope}`, { host }));
  const hasIpv6 = addresses.some(isIPv6);
  const isIpv6Only = hasIpv6 && addresses.every(isIPv6);
  if (hasIpv6 && !listensOnIpv6(listen, options.ipv6)) {
    if (listensOnIpv6(listen, true)) warnings.push(explain('errors.address.ipv6Off'));
    else if (isIpv6Only) warnings.push(explain('errors.address.boundToIpv4', { listen }));
  }
  if (isIpv6Only && scope === 'public') warnings.push(explain('errors.address.ipv6Only'));
  // Both ports prove the same key, so a handshake cannot tell them apart.
  if (port === hostAndPort(findListen(options, purpose !== 'homes')).port) {
    const right = String(hostAndPort(listen).port);
    warnings.push(explain('errors.address.otherPort', { purpose, port: right }));
  }
  return warnings;
}

async function probeOwnNode(config: string, endpoint: Endpoint): Promise<boolean> {
  // The console's thread needs libp2p for nothing else.
  const { probe } = await import('../../../node/src/net/libp2p/probe.js');
  return probe({ key: toHex(findOwnKey(config)), address: formatMultiaddr(endpoint) });
}

/** Whether node.toml asks for an IPv6 socket that the running node does not have. */
async function lacksIpv6Socket(config: string, { purpose }: InvitationAddress): Promise<boolean> {
  const options = loadOptions(config);
  const [, second] = listListenAddresses(findListen(options, purpose === 'homes'), options.ipv6);
  if (second === undefined) return false;
  return !(await probeOwnNode(config, { host: '::1', port: hostAndPort(second).port }));
}

/** Waits at most for one lookup and one connection timeout. Throws USAGE. */
export async function testAddress(config: string, given: InvitationAddress): Promise<AddressCheck> {
  const { host, port } = hostAndPort(formatAddress(given));
  const addresses = await resolveHost(host);
  const tried = addresses.filter((one) => classifyHost(one) !== 'unroutable');
  const [lacksIpv6, ...answers] = await Promise.all([
    tried.some(isIPv6) && lacksIpv6Socket(config, given),
    ...tried.map((one) => probeOwnNode(config, { host: one, port })),
  ]);
  const silent = tried.filter((_, index) => !answers[index]);
  const isAnswering = answers.includes(true);
  const warnings = judgeAddress(config, given, addresses);
  if (addresses.length === 0) warnings.push(explain('errors.address.unresolved', { host }));
  if (lacksIpv6 && silent.some(isIPv6)) warnings.push(explain('errors.address.ipv6Inactive'));
  if (silent.length > 0)
    warnings.push(explain('errors.address.silent', { hosts: silent.join(', '), port: `${port}` }));
  const own = listOwnAddresses().find((one) => isIPv6(one) && isPublic(one));
  const isTested = own === host || (isPublic(host) && addresses.includes(own ?? ''));
  return {
    isAnswering,
    warnings,
    ownIpv6: warnings.length > 0 && !isTested ? (own ?? null) : null,
  };
}
