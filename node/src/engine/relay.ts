// Forwards proposals, votes and Opens to centres and validators that have no link to the signer,
// such as those behind home routers (consensus 3a.5). In a full mesh it sends nothing.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { membersOf } from '../net/admitted.js';
import type { PulseWire, StatusWire } from '../net/wire.js';
import type { Links } from '../ports.js';
import type { Executor } from './executor.js';

/** Of the nodes between two others, so many forward; more would only send duplicates. */
const MAX_FORWARDERS = 3;

export interface RelayNeeds {
  readonly ownKey: PublicKey;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly links: Pick<Links, 'findPeersOf' | 'send'>;
}

/** A message whose signature has been verified. */
export interface SignedFrame {
  readonly signer: PublicKey;
  readonly frame: number;
  readonly bytes: Uint8Array;
  readonly height: bigint;
  readonly round: number;
  /** Tells a prevote from a precommit; 0 for other messages. */
  readonly step: number;
}

const isNewer = (a: SignedFrame, b: SignedFrame): boolean =>
  a.height > b.height || (a.height === b.height && a.round > b.round);

export class Relay {
  readonly #needs: RelayNeeds;
  readonly #self: string;
  /** Each signer's newest message of each kind. */
  readonly #newest = new Map<string, SignedFrame>();
  /** The last status of each peer that was answered on its present link. */
  readonly #answered = new Map<string, string>();
  #members: { readonly height: bigint; readonly keys: Map<string, PublicKey> } | undefined;

  constructor(needs: RelayNeeds) {
    this.#needs = needs;
    this.#self = toHex(needs.ownKey);
  }

  /** Only what comes from its signer is forwarded, so no message travels in a circle. */
  forward(from: PublicKey, message: SignedFrame): void {
    const members = this.#listMembers();
    const signer = toHex(message.signer);
    if (!equalBytes(from, message.signer) || !members.has(this.#self) || !members.has(signer))
      return;
    const slot = `${signer}/${message.frame}/${message.step}`;
    const last = this.#newest.get(slot);
    if (last !== undefined && !isNewer(message, last)) return;
    // The bytes are a view of a network buffer, which must not be kept alive.
    this.#newest.set(slot, { ...message, bytes: message.bytes.slice() });
    for (const [name, key] of members)
      if (this.#isForwarder(signer, name))
        this.#needs.links.send(key, message.frame, message.bytes);
  }

  /** A peer that has just reached a height, or is stuck in it, may have missed its messages. */
  answerStatus(peer: PublicKey, { height, round, step }: StatusWire): void {
    const name = toHex(peer);
    const status = `${height}/${round}/${step}`;
    if (!this.#listMembers().has(name) || this.#answered.get(name) === status) return;
    this.#answered.set(name, status);
    this.#resend(peer, height);
  }

  /** An idle peer sends no status, for example after catching up, but it still sends pulses. */
  answerPulse(peer: PublicKey, { tipHeight }: PulseWire): void {
    if (this.#listMembers().has(toHex(peer))) this.#resend(peer, tipHeight + 1n);
  }

  #resend(peer: PublicKey, height: bigint): void {
    for (const message of this.#newest.values())
      if (message.height === height && this.#isForwarder(toHex(message.signer), toHex(peer)))
        this.#needs.links.send(peer, message.frame, message.bytes);
  }

  /** What was sent on the peer's earlier link may be lost. */
  noteConnected(peer: PublicKey): void {
    this.#answered.delete(toHex(peer));
  }

  #isForwarder(signer: string, receiver: string): boolean {
    if (receiver === signer || receiver === this.#self) return false;
    const { links } = this.#needs;
    const ofReceiver = links.findPeersOf(receiver);
    if (ofReceiver === undefined || ofReceiver.has(signer)) return false;
    const ofSigner = links.findPeersOf(signer);
    const members = this.#listMembers();
    const before = [...ofReceiver].filter(
      (key) => key < this.#self && members.has(key) && ofSigner?.has(key) === true,
    );
    return before.length < MAX_FORWARDERS;
  }

  #listMembers(): ReadonlyMap<string, PublicKey> {
    const { executor } = this.#needs;
    const { height } = executor.at.parent;
    if (this.#members?.height === height) return this.#members.keys;
    const keys = new Map(membersOf(executor.world()).map((key) => [toHex(key), key]));
    this.#members = { height, keys };
    for (const [slot, message] of this.#newest)
      if (message.height <= height) this.#newest.delete(slot);
    return keys;
  }
}
