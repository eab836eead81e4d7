// One WebSocket, or one stream of a home: requests in, answers and events out. What a slow or
// greedy client costs is bounded: connections, calls under way, bytes that wait for it,
// subscriptions. A client that is ahead of its answers is not read from, so that nothing piles up.
import {
  RPC_MAX_BODY_BYTES,
  RPC_MAX_CALLS,
  RPC_MAX_SOCKETS,
  RPC_PING_MS,
} from '../../../core/src/limits.js';
import type { Session, Unread } from './access.js';
import type { Dispatch } from './dispatch.js';
import { drained, isFull, type Reader } from './drain.js';
import { faultText, refusal } from '../protocol/envelope.js';
import type { NodePort } from './ports.js';
import { createSubscriptions } from './subscriptions.js';

/** What is used of a socket of `ws`; textStream.ts has the same. */
export interface ClientSocket extends Unread {
  readonly OPEN: number;
  readonly readyState: number;
  readonly isPaused: boolean;
  send(text: string): void;
  /** Only a home's stream has this. */
  sendWith?(text: string, bytes: Uint8Array): void;
  close(code: number, reason: string): void;
  terminate(): void;
  pause(): void;
  resume(): void;
  ping(): void;
  on(event: 'pong' | 'close' | 'error', listener: () => void): unknown;
  on(event: 'message', listener: (data: unknown, isBinary: boolean) => void): unknown;
}

/** What one connection may have under way; above it, no more is read of it. */
export interface AheadLimits {
  readonly calls: number;
  readonly bytes: number;
  /** Of answers that all connections of the session have not read; above it, one more ends this. */
  readonly unread?: number;
}

const RPC_AHEAD: AheadLimits = { calls: RPC_MAX_CALLS, bytes: RPC_MAX_BODY_BYTES };

export interface ConnectionNeeds {
  readonly port: NodePort;
  readonly session: Session;
  readonly dispatch: Dispatch;
  readonly onBug?: ((error: unknown, where: string) => void) | undefined;
  /** Of a client that reads nothing, ms; tests make it short. */
  readonly patienceMs?: number | undefined;
  /** Between questions whether it is there, ms; likewise. */
  readonly pingMs?: number | undefined;
  readonly most?: AheadLimits;
}

/** WebSocket close code "try again later". */
const CLOSE_LIMIT = 1013;
/** For the answer to a close: a client that reads nothing gives none. */
const CLOSING_MS = 2000;

/**
 * Ends a client that went without a word, as behind a pulled cable: the system would keep its
 * connection for hours, and 64 of them lock a token out.
 */
function endWhenGone(
  socket: ClientSocket,
  { pingMs, sentBytes }: { readonly pingMs: number; readonly sentBytes: () => number },
): void {
  let isThere = true;
  let waiting = 0;
  let taken = 0;
  socket.on('pong', () => {
    isThere = true;
  });
  const timer = setInterval(() => {
    const before = { waiting, taken };
    waiting = socket.bufferedAmount;
    taken = sentBytes() - waiting;
    // No answer is read while the socket is not; and a slow client has more to read before it.
    // Where nothing waited it is the system that took what was sent, for a client that may be gone.
    if (socket.isPaused || (before.waiting > 0 && taken > before.taken)) isThere = true;
    if (!isThere) return socket.terminate();
    isThere = false;
    socket.ping();
  }, pingMs);
  // It is the socket that keeps a process running.
  timer.unref();
  socket.on('close', () => clearInterval(timer));
}

function hasRoom({ sockets }: Session, replyBytes: number, most: AheadLimits): boolean {
  const unread = [...sockets].reduce((sum, one) => sum + one.bufferedAmount, 0);
  return unread === 0 || unread + replyBytes <= (most.unread ?? Number.POSITIVE_INFINITY);
}

export function createConnection(socket: ClientSocket, needs: ConnectionNeeds): void {
  const { port, session, patienceMs, most = RPC_AHEAD } = needs;
  let sentBytes = 0;
  const send = (text: string, bytes?: Uint8Array): void => {
    if (socket.readyState !== socket.OPEN) return;
    sentBytes += Buffer.byteLength(text) + (bytes?.length ?? 0);
    if (bytes === undefined) socket.send(text);
    else socket.sendWith?.(text, bytes);
  };
  const drop = (why: string): void => {
    send(faultText(null, refusal('RPC_LIMIT', why)));
    socket.close(CLOSE_LIMIT, `RPC_LIMIT: ${why}`.slice(0, 120));
    setTimeout(() => socket.terminate(), CLOSING_MS).unref();
  };
  const reader: Reader = {
    isOpen: () => socket.readyState === socket.OPEN,
    waiting: () => socket.bufferedAmount,
    drop,
    patienceMs,
  };
  socket.on('error', () => socket.terminate());
  // It went before it was looked at: no `close` would give its place back.
  if (socket.readyState !== socket.OPEN) return socket.terminate();
  if (session.sockets.size >= RPC_MAX_SOCKETS)
    return drop(`more than ${RPC_MAX_SOCKETS} WebSockets with the same token`);
  session.sockets.add(socket);
  endWhenGone(socket, { pingMs: needs.pingMs ?? RPC_PING_MS, sentBytes: () => sentBytes });
  const subscriptions = createSubscriptions({
    port,
    send,
    reader,
    budget: session.reads,
    filter: () => port.eventsFor(session),
    onBug: (error) => needs.onBug?.(error, 'event'),
  });
  socket.on('close', () => {
    session.sockets.delete(socket);
    subscriptions.close();
  });
  let [calls, bytes] = [0, 0];
  const isAhead = (): boolean => calls >= most.calls || bytes >= most.bytes || isFull(reader);
  const answer = async (text: string): Promise<void> => {
    calls += 1;
    bytes += text.length;
    if (isAhead()) socket.pause();
    let attached: Uint8Array | undefined;
    const attach = (own: Uint8Array): boolean =>
      socket.sendWith !== undefined && (attached ??= own) === own;
    const reply = await needs.dispatch(text, { session, subscriber: subscriptions, attach });
    if (reply !== undefined && !hasRoom(session, reply.length + (attached?.length ?? 0), most))
      return drop('too many responses are unread');
    if (reply !== undefined) send(reply, attached);
    while (isFull(reader)) {
      socket.pause();
      if (!(await drained(reader))) return;
    }
    calls -= 1;
    bytes -= text.length;
    if (!isAhead()) socket.resume();
  };
  socket.on('message', (data, isBinary) => {
    if (socket.readyState !== socket.OPEN) return;
    if (isBinary) drop('only text messages are accepted');
    else void answer(String(data));
  });
}
