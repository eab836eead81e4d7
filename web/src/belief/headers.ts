// The headers that the worker believes: of each height that an answer speaks of, and the newest
// (light-clients 3). Each takes one hop from one that is trusted already.
import { type Asked, askWay } from '../../../rpc/src/client/given.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import type { Header } from '../../../core/src/header.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { BelieveOptions, TrustedHeader } from '../../../light/src/believe.js';
import { isStale, type Pace } from '../../../light/src/follow.js';
import {
  createProvider,
  followHeaders,
  formatBlockIds,
  HeaderStore,
  parseBlockIds,
  type TrustPolicy,
} from '../../../client/src/verify/follower.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';
import { givenBy } from './node.js';

export interface Believed {
  readonly header: Header;
  readonly trusted: TrustedHeader;
  /** How many of how many validators signed it, as far as that was checked. */
  readonly signers: number;
  readonly validators: number;
}

/** Answers speak of the newest heights. */
const MAX_KNOWN = 64;
/** Answers with hops to one header; each has at most MAX_LIGHT_HOPS of them. */
const MAX_ASKED = 50;
/** Wall ms that the clock of a reader may be behind. */
const CLOCK_MS = 10_000;

export class Headers {
  readonly #homeChain: HomeChain;
  readonly #believe: BelieveOptions;
  readonly #known = new Map<bigint, Promise<Believed>>();
  readonly #store: HeaderStore;

  constructor(homeChain: HomeChain, kept: TrustedHeader | undefined, unproved?: unknown) {
    const { chainId, consensus } = homeChain.chain;
    this.#homeChain = homeChain;
    this.#believe = { chainId, trustingPeriodMs: BigInt(consensus.trustingPeriodMs) };
    this.#store = new HeaderStore(homeChain.first, parseBlockIds(unproved));
    if (kept) this.#store.add(kept);
  }

  get newest(): TrustedHeader {
    return this.#store.newest;
  }

  /** Verified headers that no node has proved to be in the history of the newest, as JSON. */
  get unproved(): readonly string[] {
    return formatBlockIds(this.#store.unproved);
  }

  /** UTC ms of the newest. */
  get newestMs(): number {
    return this.#homeChain.clock.wallAt(Number(this.newest.time));
  }

  get isStale(): boolean {
    return isStale(this.newest.time, BigInt(Math.floor(this.#homeChain.clock.now())), this.#pace);
  }

  /** Whether there are so much newer blocks that what was true then says nothing of now. */
  isPast(time: bigint): boolean {
    return isStale(time, this.newest.time, this.#pace);
  }

  get #pace(): Pace {
    const { clock, chain } = this.#homeChain;
    return { maxIdleMs: chain.consensus.maxIdleMs, rate: clock.rate };
  }

  /** Throws what the way of the node is refused for. */
  at(node: Asked, height: bigint): Promise<Believed> {
    const known = this.#known.get(height);
    if (known !== undefined) return known;
    const asked = givenBy(node, this.#follow(node, height));
    this.#known.set(height, asked);
    for (const old of this.#known.keys()) {
      if (this.#known.size <= MAX_KNOWN) break;
      this.#known.delete(old);
    }
    asked.catch(() => this.#known.delete(height));
    return asked;
  }

  /** Goes on to the newest header that the node has. */
  async look(node: Asked): Promise<void> {
    const { tip } = await askWay(node, this.newest);
    await this.#homeChain.clock.refresh?.(node);
    if (tip > this.newest.height) await this.at(node, tip);
  }

  async #follow(node: Asked, height: bigint): Promise<Believed> {
    await this.#homeChain.clock.refresh?.(node);
    const policy: TrustPolicy = {
      ...this.#believe,
      now: () => this.#now(),
      maxRequests: MAX_ASKED,
      createError: ({ code, hop }) => new ProtocolError(code, `hop ${hop} of ${node.name}`),
    };
    const provider = createProvider(node);
    const found = await followHeaders({ provider, store: this.#store, policy }, height);
    if (found?.trusted.height !== height)
      throw new ProtocolError(
        'BAD_HEADER',
        `${node.name} sent no verifiable header for height ${height}`,
      );
    const { header, trusted, signers, validators } = found;
    return { header, trusted, signers: signers.length, validators };
  }

  /**
   * Ten seconds of life are nothing beside the clocks of phones; on a chain that runs faster than
   * life they are more than the ten seconds that light-clients 3.2 allows by themselves.
   */
  #now(): bigint {
    const { clock } = this.#homeChain;
    return BigInt(Math.floor(clock.now() + CLOCK_MS * (clock.rate - 1)));
  }
}

export const keptOf = (trusted: TrustedHeader): Json => toJson(trusted);

type Text = Readonly<Record<string, string>>;

/** undefined: it is not what `keptOf` made. */
export function trustedIn(kept: unknown): TrustedHeader | undefined {
  try {
    const { height, hash, time, nextSet } = kept as Text & { readonly nextSet: readonly Text[] };
    const bytes = (hex = '', length = 32): Uint8Array => {
      const found = fromHex(hex, length);
      if (found === undefined) throw new ProtocolError('FILE_FORMAT', 'not hex');
      return found;
    };
    return {
      ...{ height: BigInt(height ?? ''), time: BigInt(time ?? ''), hash: asHash(bytes(hash)) },
      nextSet: nextSet.map(({ id, publicKey }) => ({
        id: bytes(id, 20),
        publicKey: bytes(publicKey),
      })) as unknown as TrustedHeader['nextSet'],
    };
  } catch {
    return undefined;
  }
}
