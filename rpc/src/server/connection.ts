// One WebSocket, or one stream of a home: requests in, answers and events out. What a slow or
// greedy client costs is bounded: connections, calls under way, memory (memoryQuota.ts),
// subscriptions. A client that is ahead of its answers is not read from, so that nothing piles up.
import {
  RPC_MAX_BODY_BYTES,
  RPC_MAX_CALLS,
  RPC_MAX_SOCKETS,
  RPC_PING_MS,
} from '../../../core/src/limits.js';
import type { ClientSession } from './access.js';
import type { Dispatch } from './dispatch.js';
import { drained, isFull, type Reader } from './drain.js';
import { faultText, refusal } from '../protocol/envelope.js';
import type { Claim, Unread } from './memoryQuota.js';
import type { Subscriber } from './method.js';
import type { NodePort } from './ports.js';
import { createSubscriptions } from './subscriptions.js';

/** What is used of a socket of `ws`; textStream.ts has the same. */
export interface ClientSocket extends Unread {
  readonly OPEN: number;
  readonly readyState: number;
  readonly isPaused: boolean;
  send(text: string | Buffer, options: { readonly binary: false }): void;
  /** Only a home's stream has this. */
  sendWith?(text: string | Buffer, bytes: Uint8Array): void;
  close(code: number, reason: string): void;
  terminate(): void;
  pause(): void;
  resume(): void;
  ping(): void;
  on(event: 'pong' | 'close' | 'error', listener: () => void): unknown;
  on(event: 'message', listener: (data: string | Buffer, isBinary: boolean) => void): unknown;
}

/** What one connection may have under way; above it, no more is read of it. */
export interface AheadLimits {
  readonly calls: number;
  readonly bytes: number;
}

const RPC_AHEAD: AheadLimits = { calls: RPC_MAX_CALLS, bytes: RPC_MAX_BODY_BYTES };

export interface ConnectionNeeds {
  readonly port: NodePort;
  readonly session: ClientSession;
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
/** A paused socket still delivers the rest of one read, which holds fewer valid requests. */
const MAX_INBOX = 4096;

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

export function createConnection(socket: ClientSocket, needs: ConnectionNeeds): void {
  const { port, session, patienceMs } = needs;
  const { memory } = session;
  let sentBytes = 0;
  const send = (text: string | Buffer, bytes?: Uint8Array): void => {
    if (socket.readyState !== socket.OPEN) return;
    sentBytes += Buffer.byteLength(text) + (bytes?.length ?? 0);
    if (bytes === undefined) socket.send(text, { binary: false });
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
    isTight: () => memory.isTight(),
    drop,
    patienceMs,
  };
  socket.on('error', () => socket.terminate());
  // It went before it was looked at: no `close` would give its place back.
  if (socket.readyState !== socket.OPEN) return socket.terminate();
  if (memory.sockets.size >= RPC_MAX_SOCKETS)
    return drop(`more than ${RPC_MAX_SOCKETS} WebSockets with the same token`);
  memory.sockets.add(socket);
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
    memory.sockets.delete(socket);
    subscriptions.close();
  });
  serveRequests(socket, { needs, reader, send, subscriber: subscriptions });
}

interface Serving {
  readonly needs: ConnectionNeeds;
  readonly reader: Reader;
  readonly send: (text: string | Buffer, bytes?: Uint8Array) => void;
  readonly subscriber: Subscriber;
}

function serveRequests(socket: ClientSocket, { needs, reader, send, subscriber }: Serving): void {
  const { session, most = RPC_AHEAD } = needs;
  /** Requests that wait for the client's memory, in order and not yet decoded. */
  const inbox: (string | Buffer)[] = [];
  let [calls, bytes] = [0, 0];
  const isAhead = (): boolean =>
    inbox.length > 0 || calls >= most.calls || bytes >= most.bytes || isFull(reader);
  const respond = async (text: string, claim: Claim): Promise<void> => {
    let attached: Uint8Array | undefined;
    const attach = (own: Uint8Array): boolean => {
      if (socket.sendWith === undefined || attached !== undefined) return attached === own;
      if (!claim.mayKeep(own.length)) return false;
      claim.add(own.length);
      attached = own;
      return true;
    };
    const reply = await needs.dispatch(text, { session, subscriber, attach, claim });
    if (reply !== undefined) send(reply, attached);
    // From here on the socket counts it.
    claim.release();
  };
  const answer = async (data: string | Buffer, claim: Claim): Promise<void> => {
    calls += 1;
    bytes += data.length;
    if (isAhead()) socket.pause();
    await respond(String(data), claim);
    while (isFull(reader)) {
      socket.pause();
      if (!(await drained(reader))) return;
    }
    calls -= 1;
    bytes -= data.length;
    if (!isAhead()) socket.resume();
  };
  const serveInbox = async (): Promise<void> => {
    for (let next = inbox[0]; next !== undefined; next = inbox[0]) {
      let claim = session.memory.tryToAdmit(next.length);
      if (claim === undefined) socket.pause();
      claim ??= await session.memory.admit(next.length, () => !reader.isOpen());
      if (claim === undefined) return void inbox.splice(0);
      inbox.shift();
      void answer(next, claim);
    }
    if (!isAhead()) socket.resume();
  };
  socket.on('message', (data, isBinary) => {
    if (socket.readyState !== socket.OPEN) return;
    if (isBinary) reader.drop('only text messages are accepted');
    else if (inbox.length >= MAX_INBOX) reader.drop('too many messages are waiting');
    else if (inbox.push(data) === 1) void serveInbox();
  });
}
