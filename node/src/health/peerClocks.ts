// How far this machine's clock is from those of its peers (consensus 5.3), by their statuses, each
// compared when it arrived. For people and alarms; no rule asks.
import { compareIntegers, magnitude } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';

/** Whose clock is wrong, as far as the peers tell. */
export interface ClockFault {
  /** This machine's: at least as many peers contradict it as agree. Else those of `peers`. */
  readonly isOwn: boolean;
  /** Own clock less that of the peer in the middle, wall ms. */
  readonly offsetMs: bigint;
  /** Whose clocks differ from the own one. */
  readonly peers: readonly PublicKey[];
}

/** In the middle, or the upper of two. */
const median = (values: readonly bigint[]): bigint | undefined =>
  [...values].sort(compareIntegers)[values.length >> 1];

export class PeerClocks {
  /** Own clock less the peer's, chain ms, by peer. */
  readonly #ahead = new Map<string, bigint>();
  /** The same by the newest message alone. */
  readonly #newest = new Map<string, bigint>();

  /** The smaller of the last two differences counts: a busy node reads a message late. */
  note(peer: PublicKey, clocks: { readonly ownMs: bigint; readonly peerMs: bigint }): void {
    const name = toHex(peer);
    const now = clocks.ownMs - clocks.peerMs;
    const before = this.#newest.get(name) ?? now;
    this.#newest.set(name, now);
    this.#ahead.set(name, magnitude(before) < magnitude(now) ? before : now);
  }

  forget(peer: PublicKey): void {
    this.#ahead.delete(toHex(peer));
    this.#newest.delete(toHex(peer));
  }

  /** Own clock against the median of these peers', wall ms; undefined where none has told. */
  offsetMs(connected: readonly PublicKey[], rate: number): bigint | undefined {
    const middle = median(connected.flatMap((key) => this.#ahead.get(toHex(key)) ?? []));
    return middle === undefined ? undefined : middle / BigInt(rate);
  }

  /** `mostMs`: by so much clocks may differ, wall ms. */
  fault(
    connected: readonly PublicKey[],
    by: { readonly rate: number; readonly mostMs: number },
  ): ClockFault | undefined {
    const mostMs = BigInt(by.mostMs * by.rate);
    const known = connected.filter((key) => this.#ahead.has(toHex(key)));
    const aheadOf = (key: PublicKey): bigint => this.#ahead.get(toHex(key)) ?? 0n;
    const peers = known.filter((key) => magnitude(aheadOf(key)) > mostMs);
    const middle = median(peers.map(aheadOf));
    if (middle === undefined) return undefined;
    const isOwn = 2 * peers.length > known.length;
    return { isOwn, offsetMs: middle / BigInt(by.rate), peers };
  }
}
