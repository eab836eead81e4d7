// The launcher's ports: one that speaks both TLS and plain HTTP, and one for Home Assistant.
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_LAUNCHER_CONNECTIONS_PER_ADDRESS } from './limits.js';
import type { Identity } from '../../../home/src/phones/certificate.js';
import { listening } from '../../../home/src/serve/listener.js';
import {
  HEADERS_TIMEOUT_MS,
  MAX_CONNECTIONS,
} from '../../../community/src/console/server/limits.js';
import { isLoopback, readPeerAddress } from './caller.js';

/** The first byte of a TLS handshake. */
const TLS_HANDSHAKE = 0x16;
/** A backup of several gigabytes may arrive over Wi-Fi. */
const REQUEST_TIMEOUT_MS = 2 * 3_600_000;

export interface ServerOptions {
  readonly listener: RequestListener;
  readonly admits: (address: string) => boolean;
}

function createHttpServer(listener: RequestListener): Server {
  const timeouts = { headersTimeout: HEADERS_TIMEOUT_MS, requestTimeout: REQUEST_TIMEOUT_MS };
  const server = createServer(timeouts, listener);
  server.maxConnections = MAX_CONNECTIONS;
  // If the command fails after this port is open, the process must still end.
  return server.unref();
}

export const createIngressServer = ({ listener, admits }: ServerOptions): Server =>
  createHttpServer(listener).on('connection', (socket: Socket) => {
    if (!admits(socket.remoteAddress ?? '')) socket.destroy();
  });

/** Returns a function that says whether a new connection is within its address's share. */
function createConnectionCounter(): (socket: Socket, address: string) => boolean {
  const counts = new Map<string, number>();
  const change = (address: string, by: number): number => {
    const count = (counts.get(address) ?? 0) + by;
    if (count === 0) counts.delete(address);
    else counts.set(address, count);
    return count;
  };
  return (socket, address) => {
    socket.once('close', () => change(address, -1));
    return change(address, 1) <= MAX_LAUNCHER_CONNECTIONS_PER_ADDRESS || isLoopback(address);
  };
}

/** People type an address without `https://`, so the port must answer plain HTTP too. */
export function createMainServer({ listener, admits }: ServerOptions, identity: Identity) {
  const server = createHttpServer(listener);
  const handlers = server.listeners('connection');
  const serveHttp = (socket: Socket): void => {
    for (const handle of handlers) handle.call(server, socket);
  };
  const tls = createTlsServer({ ...identity, handshakeTimeout: HEADERS_TIMEOUT_MS }, serveHttp);
  tls.on('tlsClientError', (_, socket) => socket.destroy());
  const isWithinShare = createConnectionCounter();
  server.removeAllListeners('connection').on('connection', (socket: Socket) => {
    const address = readPeerAddress(socket);
    const drop = (): void => void socket.destroy();
    if (!admits(address) || !isWithinShare(socket, address)) return drop();
    socket.on('error', drop).once('end', drop).setTimeout(HEADERS_TIMEOUT_MS, drop);
    socket.once('data', (first: Buffer) => {
      socket.off('end', drop).off('timeout', drop).setTimeout(0).pause().unshift(first);
      if (first[0] === TLS_HANDSHAKE) return void tls.emit('connection', socket);
      serveHttp(socket);
      socket.resume();
    });
  });
  return { server, setIdentity: (next: Identity): void => tls.setSecureContext(next) };
}

/** Returns the port. Throws CONFIG, naming the command's `option`. */
export async function listen(
  server: Server,
  { host, port }: { readonly host: string; readonly port: number },
  option: string,
): Promise<number> {
  const failure = await listening(server, { host, port });
  if (failure === undefined) return (server.address() as AddressInfo).port;
  const isHostWrong = failure === 'EADDRNOTAVAIL' || failure === 'EAFNOSUPPORT';
  const advice = `choose another with ${isHostWrong ? '--host' : option}`;
  throw new ProtocolError('CONFIG', `cannot listen on ${host}:${port} (${failure}): ${advice}`);
}
