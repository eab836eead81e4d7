// Events of a chain, over as many connections as it takes: after a break it goes on from the last
// cursor, at the same node or the next in the list. What a socket is, the caller says (`ws` in
// Node, WebSocket in a browser).
import type { ProtocolError } from '../../../core/src/errors.js';
import { RPC_PING_MS } from '../../../core/src/limits.js';
import { errorOf } from './http.js';
import type { Json } from '../protocol/encode.js';

/** The least of a WebSocket; both `ws` and browsers have it. */
export interface Socket {
  onopen: ((event: never) => void) | null;
  onmessage: ((event: never) => void) | null;
  onclose: ((event: never) => void) | null;
  onerror: ((event: never) => void) | null;
  send(text: string): void;
  close(): void;
  /** Of `ws`: without waiting for a peer that is gone. */
  terminate?(): void;
}

/** Where the node that answers calls at a URL tells of events. */
export const socketUrlOf = (url: string): string =>
  `${url.replace(/^http/, 'ws').replace(/\/+$/, '')}/ws`;

export interface FollowedEvent {
  /** "height:index" */
  readonly cursor: string;
  readonly topic: string;
  readonly data: Readonly<Record<string, Json>>;
}

export interface FollowOptions {
  /** A new connection; the argument counts the attempts, so that a caller may take turns. */
  connect(attempt: number): Socket;
  readonly topics: readonly string[];
  /** Goes on after this event; undefined: from the next block. */
  readonly cursor?: string | undefined;
  /** After a break it goes on from the next block, and the events in between are lost. */
  readonly skipsGaps?: boolean;
  onEvent(event: FollowedEvent): void;
  /** The node refuses the subscription; following has ended. */
  onRefused?(error: ProtocolError): void;
  /**
   * A connection ended, or none came about; the next is tried by itself. `isNew`: no node has said
   * anything yet.
   */
  onBreak?(isNew: boolean): void;
  /** A node has accepted the subscription after a break. */
  onResume?(): void;
  /** Wall ms between attempts. */
  readonly retryMs?: number;
  /** After so many wall ms without a sign of the node a new connection is made. */
  readonly silenceMs?: number;
}

interface Message {
  readonly id?: unknown;
  readonly result?: { readonly cursor?: string; readonly reverts?: string };
  readonly error?: { readonly code: number; readonly message: string };
  readonly method?: string;
  readonly params?: FollowedEvent;
}

const SUBSCRIBE = 1;
const ARE_YOU_THERE = 2;
const requestOf = (id: number, method: string, params: object): string =>
  JSON.stringify({ jsonrpc: '2.0', id, method, params });

/** Starts to follow; gives the way to stop. */
export function followEvents(options: FollowOptions): () => void {
  const follower = new Follower(options);
  follower.open();
  return () => follower.stop();
}

class Follower {
  readonly #options: FollowOptions;
  #cursor: string | undefined;
  /** Only a stepped chain gives this. With it, the node moves a cursor back after a revert. */
  #reverts: string | undefined;
  #attempt = 0;
  /** The cursor is one that a node gave: a node that does not have it yet will. */
  #isTold = false;
  #isNew = true;
  /** The connection that counts; what an earlier one still says does not. */
  #socket: Socket | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #looking: ReturnType<typeof setInterval> | undefined;

  constructor(options: FollowOptions) {
    this.#options = options;
    this.#cursor = options.cursor;
  }

  open(): void {
    const now = this.#options.connect(this.#attempt++);
    this.#socket = now;
    const { topics } = this.#options;
    let isOpen = false;
    let looks = 0;
    now.onopen = () => {
      isOpen = true;
      const cursor = this.#options.skipsGaps ? undefined : this.#cursor;
      const params = { topics, cursor, reverts: this.#reverts };
      now.send(requestOf(SUBSCRIBE, 'events_subscribe', params));
    };
    now.onmessage = ({ data }: { readonly data: unknown }) => {
      looks = 0;
      if (this.#socket === now) this.#take(JSON.parse(String(data)) as Message);
    };
    now.onerror = () => now.close();
    now.onclose = () => {
      if (this.#socket === now) this.#again();
    };
    // A router may forget a connection without a word to either side, and a chain may have no news.
    const look = (): void => {
      looks += 1;
      if (looks === 2 && isOpen) now.send(requestOf(ARE_YOU_THERE, 'node_status', {}));
      if (looks > 2) this.#again();
    };
    this.#looking = setInterval(look, (this.#options.silenceMs ?? RPC_PING_MS) / 3);
  }

  stop(): void {
    clearTimeout(this.#retry);
    clearInterval(this.#looking);
    const last = this.#socket;
    this.#socket = undefined;
    last?.close();
  }

  /** Leaves the connection for a new one. */
  #again(): void {
    const { onBreak, retryMs = 500 } = this.#options;
    clearInterval(this.#looking);
    const left = this.#socket;
    this.#socket = undefined;
    this.#retry = setTimeout(() => this.open(), retryMs);
    if (left?.terminate !== undefined) left.terminate();
    else left?.close();
    onBreak?.(this.#isNew);
  }

  #take(message: Message): void {
    this.#isNew = false;
    if (message.id === ARE_YOU_THERE) return;
    if (message.error !== undefined) {
      const error = errorOf(message.error);
      // It passes: the next attempt comes with the next connection. Without an id it is the
      // connection that the node ends, and not the subscription that it refuses.
      const isPassing = this.#isTold && (error.code === 'NOT_FOUND' || message.id === null);
      if (isPassing || error.data.retryAfterMs !== undefined) return this.#again();
      this.stop();
      this.#options.onRefused?.(error);
    } else if (message.id === SUBSCRIBE) {
      this.#cursor = message.result?.cursor ?? this.#cursor;
      this.#reverts = message.result?.reverts;
      this.#isTold = true;
      if (this.#attempt > 1) this.#options.onResume?.();
    } else if (message.method === 'event' && message.params !== undefined) {
      this.#cursor = message.params.cursor;
      this.#options.onEvent(message.params);
    }
  }
}
