// Holds an HTTP request to its client's memory quota, for the servers of node, home and console.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { RPC_MAX_BODY_BYTES } from '../../../core/src/limits.js';
import { UNREAD_PATIENCE_MS } from './drain.js';
import type { Claim, MemoryQuota } from './memoryQuota.js';

export interface HttpExchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The server's limit. One client gets three quarters of it. */
  readonly maxConnections: number;
}

function takeConnection(quota: MemoryQuota, { request, maxConnections }: HttpExchange): boolean {
  const { socket } = request;
  if (quota.connections.has(socket)) return true;
  if (quota.connections.size >= (maxConnections * 3) / 4) {
    quota.reportLimit();
    return false;
  }
  // An injected request has no socket that would close.
  if (socket.destroyed !== false) return true;
  quota.connections.add(socket);
  socket.once('close', () => quota.connections.delete(socket));
  return true;
}

/**
 * Call it before the body is read. The claim lasts until the response has left or the connection
 * has closed. Resolves with undefined if the request is to be refused with RPC_LIMIT.
 */
export async function admitHttp(
  quota: MemoryQuota,
  exchange: HttpExchange,
): Promise<Claim | undefined> {
  const { request, response } = exchange;
  // A pipelined response has no socket yet, and would not learn that the connection has closed.
  if (response.socket === null) return void request.socket.destroy();
  if (!takeConnection(quota, exchange)) return void response.setHeader('connection', 'close');
  const { 'content-length': length = 0, 'transfer-encoding': encoding } = request.headers;
  const bytes = Math.min(encoding === undefined ? Number(length) : Infinity, RPC_MAX_BODY_BYTES);
  const untilMs = performance.now() + quota.patienceMs;
  const isGone = (): boolean => request.socket.destroyed || performance.now() >= untilMs;
  const claim = quota.tryToAdmit(bytes) ?? (await quota.admit(bytes, isGone));
  if (claim === undefined) return undefined;
  if (request.socket.destroyed) return void claim.release();
  response.once('close', claim.release);
  return claim;
}

/** Ends the connection if the client stops reading, because its claim would never end. */
export function expectReading(response: ServerResponse): void {
  response.socket?.setTimeout(UNREAD_PATIENCE_MS);
}
