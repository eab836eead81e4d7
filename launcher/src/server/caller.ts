// Who sent a request to the launcher, and by which name.
import type { IncomingMessage } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { TLSSocket } from 'node:tls';

export interface Caller {
  readonly address: string;
  /** As the browser wrote it, with the port. */
  readonly host: string;
  /** Without port and brackets; empty if `host` is malformed. */
  readonly hostName: string;
  /** A program on this machine, and no proxy for others. */
  readonly isLocal: boolean;
  /** Nobody on the network can read the request. */
  readonly isProtected: boolean;
  readonly isIngress: boolean;
  /** A page of another site sent it. */
  readonly isForeign: boolean;
  /** The bearer token; empty if there is none. */
  readonly token: string;
  /** Home Assistant's id of the user. */
  readonly user: string | undefined;
}

/** Domains under which nobody on the internet can register a name. */
const PRIVATE_NAME =
  /^[^.]+$|\.(local|localhost|localdomain|lan|home|internal|home\.arpa|fritz\.box)$/;

/** A site that points its own name at this machine (DNS rebinding) sends that name. */
export const isKnownHost = (name: string, allowed: readonly string[]): boolean =>
  isIP(name) !== 0 ||
  PRIVATE_NAME.test(name) ||
  name === hostname().toLowerCase() ||
  allowed.includes(name);

export const isLoopback = (address: string | undefined): boolean =>
  address === '127.0.0.1' || address === '::1';

/** Without the prefix that an IPv6 socket gives to IPv4 peers, and without a zone. */
export const readPeerAddress = ({ remoteAddress = '' }: Socket): string =>
  remoteAddress.replace(/^::ffff:(?=\d+\.)|%.*$/g, '');

function parseHostName(host: string): string {
  const isPlain = /^[\w.:[\]-]{1,260}$/.test(host) && URL.canParse(`http://${host}`);
  return isPlain ? new URL(`http://${host}`).hostname.replace(/^\[|\]$/g, '') : '';
}

const readToken = ({ headers }: IncomingMessage): string =>
  /^Bearer (\S{1,256})$/i.exec(headers.authorization ?? '')?.[1] ?? '';

const readList = (header: string | string[] | undefined): readonly string[] =>
  header === undefined ? [] : String(header).split(/ *, */);

/** A proxy on this machine may say whom it speaks for, as it may to the console itself. */
export function describeCaller(request: IncomingMessage): Caller {
  const { headers, socket } = request;
  const { host = '', origin } = headers;
  const peer = readPeerAddress(socket);
  const forwarded = isLoopback(peer) ? readList(headers['x-forwarded-for']).at(-1) : undefined;
  const protocol = isLoopback(peer) ? headers['x-forwarded-proto'] : undefined;
  return {
    address: (forwarded ?? peer).slice(0, 64),
    host,
    hostName: parseHostName(host),
    isLocal: isLoopback(peer) && forwarded === undefined,
    isProtected:
      protocol === undefined
        ? socket instanceof TLSSocket || isLoopback(peer)
        : protocol === 'https',
    isIngress: false,
    isForeign: origin !== undefined && origin !== `https://${host}` && origin !== `http://${host}`,
    token: readToken(request),
    user: undefined,
  };
}

/**
 * Home Assistant appends the browser's address, and its Supervisor that of Home Assistant. A proxy
 * in front may change the host, so the origin cannot be compared with it. Another site's preflight
 * carries no cookie, and so never passes the Supervisor.
 */
export function describeIngressCaller(request: IncomingMessage): Caller {
  const { headers } = request;
  const host = readList(headers['x-forwarded-host'])[0] ?? headers.host ?? '';
  return {
    address: (readList(headers['x-forwarded-for']).at(-2) ?? 'ingress').slice(0, 64),
    host,
    hostName: parseHostName(host),
    isLocal: false,
    isProtected: headers['x-forwarded-proto'] === 'https',
    isIngress: true,
    isForeign: /^(cross|same)-site$/.test(String(headers['sec-fetch-site'])),
    token: readToken(request),
    user: /^[\w-]{1,64}$/.exec(String(headers['x-remote-user-id'] ?? ''))?.[0],
  };
}
