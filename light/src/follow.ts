// From a trusted header to the newest by the hops that a node offers (light-clients 3.5), what two
// nodes contradict each other in (3.3), and when a client cannot know (3.6).
import { equalBytes } from '../../core/src/bytes.js';
import { sameSet } from '../../core/src/validators.js';
import {
  type BelievedHeader,
  type BelieveOptions,
  believeHeader,
  type Disbelief,
  type GivenHeader,
  type GivenSet,
  overlapsEnough,
  trustedFrom,
  type TrustedHeader,
} from './believe.js';

/** One header of the way. */
export interface Hop extends GivenHeader {
  /** Set of the height after; that of its own height unless given. */
  readonly next?: GivenSet | undefined;
}

/** A believed header with the bytes that show it to others. */
export interface SignedHeader extends Omit<BelievedHeader, 'code'> {
  readonly headerBytes: Uint8Array;
  readonly certificateBytes: Uint8Array;
}

export interface Followed {
  readonly code: 'ok';
  /** To go on from, and to keep. */
  readonly trusted: TrustedHeader;
  /** Headers on the way; the last is the newest. None where no hop was given. */
  readonly believed: readonly SignedHeader[];
}

/** Which hop was refused, from 0, and why. Nothing of the way counts. */
export interface Refused {
  readonly code: Disbelief;
  readonly hop: number;
}

/** Believes one hop after the other at the time `now` (chain ms), or refuses the way. */
export function follow(
  from: TrustedHeader,
  hops: readonly Hop[],
  now: bigint,
  options: BelieveOptions,
): Followed | Refused {
  let trusted = from;
  const believed: SignedHeader[] = [];
  for (const [place, hop] of hops.entries()) {
    const belief = believeHeader(hop, trusted, now, options);
    if (belief.code !== 'ok') return { code: belief.code, hop: place };
    const next = trustedFrom(belief, hop.next ?? hop);
    if ('code' in next) return { code: next.code, hop: place };
    const { header, hash, signers } = belief;
    const bytes = { headerBytes: hop.header, certificateBytes: hop.certificate };
    believed.push({ header, hash, signers, ...bytes });
    trusted = next;
  }
  return { code: 'ok', trusted, believed };
}

/** A trusting period without an end. */
export const NEVER = 1n << 62n;
/** The present of a verifier that reads no clock: no header is from its future. */
export const FAR_FUTURE = 1n << 60n;

/** Such a genesis file does not say when its chain began, so nobody can tell how old it is. */
export const isOfUnknownAge = ({ height, time }: Pick<TrustedHeader, 'height' | 'time'>): boolean =>
  height === 0n && time === 0n;

export const withoutExpiry = (options: BelieveOptions): BelieveOptions => ({
  ...options,
  trustingPeriodMs: NEVER,
});

/**
 * Keys of validators that have left could be in anybody's hands after the trusting period. As long
 * as none has left, trust has no end (light-clients 4.4).
 */
export const lasting = (
  from: TrustedHeader,
  sets: readonly Pick<Hop, 'set' | 'next'>[],
  options: BelieveOptions,
): BelieveOptions =>
  isOfUnknownAge(from) || keepsValidators(from, sets) ? withoutExpiry(options) : options;

/**
 * Whether the validators stay the same, except that others may join a sole validator. That one
 * signs the larger set itself, whereas a third of a larger set could add keys of its own.
 */
export function keepsValidators(
  from: TrustedHeader,
  hops: readonly Pick<Hop, 'set' | 'next'>[],
): boolean {
  if (hops.every(({ set }) => sameSet(set, from.nextSet))) return true;
  const sets = hops.flatMap(({ set, next }) => [set, next?.set ?? set]).slice(0, -1);
  return sets.every((set, index) => {
    const before = sets[index - 1] ?? from.nextSet;
    return before.length === 1 ? overlapsEnough(set, before) : sameSet(set, before);
  });
}

/** Evidence that more than f validators are faulty: both headers, to keep, to show and to send. */
export interface Conflict {
  readonly code: 'CONFLICT';
  readonly height: bigint;
  readonly headers: readonly [SignedHeader, SignedHeader];
}

/** The first height at which two believed ways differ (3.3). */
export function findConflict(
  a: readonly SignedHeader[],
  b: readonly SignedHeader[],
): Conflict | undefined {
  const others = new Map(b.map((signed) => [signed.header.height, signed]));
  for (const one of a) {
    const { height } = one.header;
    const other = others.get(height);
    if (other !== undefined && !equalBytes(one.hash, other.hash))
      return { code: 'CONFLICT', height, headers: [one, other] };
  }
  return undefined;
}

export interface Pace {
  /** Parameter maxIdleMs, wall ms. */
  readonly maxIdleMs: number;
  /** Chain ms in a ms of life, from the genesis file. */
  readonly rate: number;
}

/**
 * Whether a header is so old that newer ones must exist: a client that gets no newer one cannot
 * know what is true now. That names no culprit: the chain may stand still, or the line to it.
 */
export const isStale = (time: bigint, now: bigint, { maxIdleMs, rate }: Pace): boolean =>
  now - time > 3n * BigInt(maxIdleMs) * BigInt(rate);
