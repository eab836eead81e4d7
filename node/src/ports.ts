// The least that the loop needs of the world: time, timers, links to peers, a place to stop.
import type { ProtocolError } from '../../core/src/errors.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { Clock, Revert } from '../../rpc/src/client/clock.js';
import type { NetCounter } from './net/transport.js';

export interface NodeClock {
  /** Never goes back; for durations. */
  monotonicMs(): number;
  /** Chain time now (consensus 5.1). */
  chainNowMs(): bigint;
  /** The timers of consensus, if the clock is stepped. Upkeep still runs in real time. */
  readonly stepped?: Timers | undefined;
  readonly lastRevert?: Revert | undefined;
}

export type Timers = Pick<Clock, 'after'>;

/** Direct streams to admitted peers and gossip of transactions; see net/transport.ts. */
export interface Links {
  /** False where the peer is not connected or its buffer is full. */
  send(peer: PublicKey, frame: number, bytes: Uint8Array): boolean;
  broadcast(frame: number, bytes: Uint8Array): number;
  /** Whether a part of such a frame is here, and the rest on its way. */
  isArriving(frame: number): boolean;
  /** Gossips a batch; gives the number of peers it went to. */
  publish(bytes: Uint8Array): Promise<number>;
  request(peer: PublicKey, bytes: Uint8Array): Promise<Uint8Array>;
  connected(): readonly PublicKey[];
  /** Whom a peer says that it is connected to, by keys in hex; undefined if that is not known. */
  findPeersOf(peer: string): ReadonlySet<string> | undefined;
}

export interface Log {
  debug(data: object, message: string): void;
  info(data: object, message: string): void;
  warn(data: object, message: string): void;
  error(data: object, message: string): void;
}

/** What takes time. */
export type Span = 'finality' | 'execute' | 'build' | 'verify' | 'signState';

/** What the parts count; metrics.ts turns it into numbers. */
export interface Counters {
  took(span: Span, ms: number): void;
  accepted(source: 'client' | 'peer'): void;
  vote(step: 'prevote' | 'precommit'): void;
  /** Somebody signed what contradicts itself. */
  misbehaviour(): void;
  /** A block came by sync. */
  synced(): void;
  net(counter: NetCounter, by: number): void;
  finalBlock(facts: { readonly txs: number; readonly round: number; readonly bytes: number }): void;
  diskWrite(ms: number): void;
  refused(code: string): void;
  nilVote(code: string): void;
  /** One call of JSON-RPC: its method ("" where there is none of that name) and code. */
  rpcCall(method: string, code: string): void;
  rpcRequest(ms: number): void;
  /** Connections of homes that stand now. */
  homes(connected: number): void;
  homeRefused(code: string): void;
}

/** The node cannot go on: it stops cleanly with an exit code (74: a write failed). */
export type Stop = (error: ProtocolError) => void;
