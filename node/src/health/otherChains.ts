// Which peers have another genesis file (consensus 1.4b): the gate lets them in, because their keys
// are the same, and all they say is about another chain. Nothing on the wire is new for it, so it
// works with peers of any release: before block 1 the hash of a tip is the id of the chain
// (light-clients 1.5), later it is a block that is here too, or the peer is asked for its block 1,
// and for its newest where it has begun with a snapshot.
import { decodeBlock } from '../../../core/src/block.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { PeerNames } from './peerNames.js';
import type { Links, Log } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { readMessage, type StatusWire, syncAnswer, syncRequest } from '../net/wire.js';

export interface OtherChainsNeeds {
  readonly chainId: Hash;
  readonly store: Pick<BlockStore, 'heightOf'>;
  readonly links: Pick<Links, 'request'>;
  readonly log: Log;
  readonly nameOf: PeerNames;
  /** A peer turned out to be on another chain: what it has told before counts no more. */
  readonly onOther: (peer: PublicKey) => void;
}

/** Digits of a chain id in messages: enough to compare two. */
const DIGITS = 16;
export const shortChain = (id: Uint8Array): string => toHex(id).slice(0, DIGITS);

export class OtherChains {
  readonly #needs: OtherChainsNeeds;
  /** Chain of each peer, as far as it is known. */
  readonly #chains = new Map<string, Hash>();
  readonly #asking = new Map<string, Promise<void>>();

  constructor(needs: OtherChainsNeeds) {
    this.#needs = needs;
  }

  /** Its chain, where that is known to be another one. */
  chainOf(peer: PublicKey): Hash | undefined {
    const chain = this.#chains.get(toHex(peer));
    return chain === undefined || equalBytes(chain, this.#needs.chainId) ? undefined : chain;
  }

  /**
   * A peer has told where it stands. `ifOwn` is called unless that is on another chain: at once, or
   * when the peer has answered; who does not answer is believed.
   */
  status(peer: PublicKey, told: StatusWire, ifOwn: () => void): void {
    const isKnown = this.#chains.has(toHex(peer)) && this.chainOf(peer) === undefined;
    const chain = this.#tellsOf(told);
    if (chain !== undefined) this.#learn(peer, chain);
    if (chain === undefined && !isKnown)
      void this.#ask(peer, told.tipHeight).then(() => this.chainOf(peer) ?? ifOwn());
    else if (this.chainOf(peer) === undefined) ifOwn();
  }

  /** The chain of a tip; undefined where its block is not here. */
  #tellsOf({ tipHeight, tipHash }: StatusWire): Hash | undefined {
    const { store, chainId } = this.#needs;
    if (tipHeight === 0n) return tipHash;
    return store.heightOf(tipHash) === tipHeight ? chainId : undefined;
  }

  /** One question at a time to a peer. */
  #ask(peer: PublicKey, tipHeight: bigint): Promise<void> {
    const name = toHex(peer);
    const asking =
      this.#asking.get(name) ??
      this.#question(peer, [1n, tipHeight]).finally(() => this.#asking.delete(name));
    this.#asking.set(name, asking);
    return asking;
  }

  /** Any block of the peer tells; the first height at which it has one counts. */
  async #question(peer: PublicKey, heights: readonly bigint[]): Promise<void> {
    try {
      for (const from of heights) {
        const question = encode(syncRequest, { from, count: 1 });
        const answer = readMessage(syncAnswer, await this.#needs.links.request(peer, question));
        const [first] = answer?.blocks ?? [];
        const block = first && decodeBlock(first.block);
        if (block !== undefined) return this.#learn(peer, block.head.chainId);
      }
    } catch {
      // It is asked again when it tells its status again.
    }
  }

  #learn(peer: PublicKey, chain: Hash): void {
    const before = this.chainOf(peer);
    this.#chains.set(toHex(peer), chain);
    const other = this.chainOf(peer);
    if (other === undefined || (before !== undefined && equalBytes(before, other))) return;
    const { log, nameOf, chainId, onOther } = this.#needs;
    log.error(
      {
        code: 'WRONG_CHAIN',
        peer: nameOf(toHex(peer)),
        chain: toHex(chainId),
        other: toHex(other),
      },
      'a peer has a different genesis file',
    );
    onOther(peer);
  }
}
