// Follows a chain's headers for a light client (light-clients 3.5): it requests hops from a
// provider, verifies them from a header in a store, and adds what it verified to that store. The
// home program, the web UI and a member's page differ in provider, store and policy.
import type { ProtocolError } from '../../../core/src/errors.js';
import type { BelieveOptions, TrustedHeader } from '../../../light/src/believe.js';
import {
  follow,
  type Hop,
  lasting,
  type Refused,
  type SignedHeader,
} from '../../../light/src/follow.js';

/**
 * Returns unverified hops from a trusted header to a height, or else to the newest header, and the
 * newest height that the source claims. One response may cover only a part of the way.
 */
export type HeaderProvider = (
  from: TrustedHeader,
  height?: bigint,
) => Promise<{ readonly hops: readonly Hop[]; readonly tip: bigint }>;

export interface TrustPolicy extends BelieveOptions {
  /** Chain time in ms. It is read after each response. */
  readonly now: () => bigint;
  /** How many responses one call may take; no limit unless given. */
  readonly maxRequests?: number;
  readonly createError: (refused: Refused) => ProtocolError;
}

export interface VerifiedHeader extends SignedHeader {
  readonly trusted: TrustedHeader;
  /** The size of the set that the signers belong to. */
  readonly validators: number;
}

const MAX_STORED = 64;

/** Trusted headers in memory. The root is never dropped: all others can be reached from it. */
export class HeaderStore {
  readonly #root: TrustedHeader;
  /** In ascending height. */
  readonly #later: TrustedHeader[] = [];

  constructor(root: TrustedHeader) {
    this.#root = root;
  }

  get newest(): TrustedHeader {
    return this.#later.at(-1) ?? this.#root;
  }

  findBelow(height: bigint): TrustedHeader {
    return this.#later.filter((one) => one.height < height).at(-1) ?? this.#root;
  }

  /** The first header of a height stays. */
  add(header: TrustedHeader): void {
    const { height } = header;
    if (height <= this.#root.height || this.#later.some((one) => one.height === height)) return;
    this.#later.splice(this.#later.filter((one) => one.height < height).length, 0, header);
    if (this.#later.length >= MAX_STORED) this.#later.shift();
  }
}

export interface Follower {
  readonly provider: HeaderProvider;
  readonly store: HeaderStore;
  readonly policy: TrustPolicy;
}

/**
 * Verifies headers up to a height, or else up to the provider's newest. Returns the last one, which
 * a provider can leave short of the height or beyond it, or undefined if it sent none. Nothing of
 * a response is stored unless all its hops hold.
 */
export async function followHeaders(
  { provider, store, policy }: Follower,
  height?: bigint,
): Promise<VerifiedHeader | undefined> {
  const { maxRequests = Number.POSITIVE_INFINITY } = policy;
  let from = height === undefined ? store.newest : store.findBelow(height);
  let verified: VerifiedHeader | undefined;
  for (let requests = 0; requests < maxRequests; requests++) {
    const { hops, tip } = await provider(from, height);
    const way = follow(from, hops, policy.now(), lasting(from, hops, policy));
    if (way.code !== 'ok') throw policy.createError(way);
    const last = way.believed.at(-1);
    if (last === undefined) break;
    from = way.trusted;
    store.add(from);
    verified = { ...last, trusted: from, validators: hops.at(-1)?.set.length ?? 0 };
    if (from.height >= (height ?? tip)) break;
  }
  return verified;
}
