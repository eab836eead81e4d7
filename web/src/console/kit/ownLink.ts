// Links to the console's server that also work for other devices in the operator's network.
import { connection } from './api.js';

/** An operator who came through `busbar run` over TLS has such an address: that of this page. */
const findPageOrigin = (): string | undefined =>
  location.protocol === 'https:' && location.pathname === '/console/' ? location.origin : undefined;

const isLoopback = (url: string): boolean =>
  /^(localhost|127\.0\.0\.1|\[::1\])$/.test(new URL(url).hostname);

/** Without a public address, the server names its loopback port. */
export function rebaseLink(link: string, origin: string | undefined = findPageOrigin()): string {
  const { hostname, pathname, hash } = new URL(link);
  return hostname === '127.0.0.1' && origin !== undefined ? origin + pathname + hash : link;
}

export interface OwnAddress {
  /** `container`: other devices can connect, but only the operator knows to which address. */
  readonly kind: 'network' | 'container' | 'local';
  readonly origin: string | undefined;
}

/** Null without `busbar run`. */
async function fetchLauncherHeader(name: string): Promise<string | null> {
  const response = await fetch(`${connection.base}ping`);
  // A response that nobody reads keeps its request open.
  await response.text();
  return response.headers.get(name);
}

/** Asks `busbar run`, because an operator at its own machine uses an address that others cannot. */
export async function fetchOwnAddress(): Promise<OwnAddress> {
  const origin = findPageOrigin();
  if (origin !== undefined && !isLoopback(origin)) return { kind: 'network', origin };
  const address = await fetchLauncherHeader('busbar-launcher');
  if (address?.startsWith('https:')) return { kind: 'network', origin: decodeURI(address) };
  if (address === 'unknown') return { kind: 'container', origin: location.origin };
  return { kind: 'local', origin };
}

export interface SharedLink {
  readonly url: string;
  /** Who can open it. With `container`, as with `local`, only this computer can. */
  readonly reach: OwnAddress['kind'] | 'public';
}

/** Gives a link for another person the address that reaches furthest. */
export async function shareLink(link: string): Promise<SharedLink> {
  if (!isLoopback(link)) return { url: link, reach: 'public' };
  const { kind, origin } = await fetchOwnAddress();
  const url = rebaseLink(link, origin);
  return { url, reach: kind === 'network' && isLoopback(url) ? 'local' : kind };
}

/** Where a proxy probably reaches the pages; empty if only the operator can know. */
export async function fetchUpstream(publicUrl: string, localUrl: string): Promise<string> {
  const upstream = await fetchLauncherHeader('busbar-upstream');
  if (upstream !== 'unknown') return upstream ?? new URL(localUrl).origin;
  const { origin = '' } = await fetchOwnAddress();
  return origin === new URL(publicUrl).origin ? '' : origin;
}
