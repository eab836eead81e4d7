// Validators that are connected but cannot vote say so to their peers (consensus 3a.6), so that
// every node can count who votes. This serves reports only; no rule depends on it.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { networkOf } from '../../../state/src/draw.js';
import type { Committer } from '../engine/commit.js';
import type { Executor } from '../engine/executor.js';
import { holdsNotice, readMessage } from '../net/wire.js';
import type { Links, Timers } from '../ports.js';
import type { Signer } from '../signer/signer.js';

export interface VotersNeeds {
  readonly signer: Pick<Signer, 'publicKey'>;
  readonly executor: Pick<Executor, 'world'>;
  readonly committer: Pick<Committer, 'onFinal'>;
  readonly links: Pick<Links, 'connected' | 'findPeersOf' | 'request'>;
  readonly timers: Timers;
  readonly findOwnHold: () => string | undefined;
}

/** Reasons by the validator's key in hex. */
type Holds = ReadonlyMap<string, string>;

const LOOK_MS = 2500;
/** A notice can be lost while a link is replaced, so one that names a hold is repeated. */
const REPEAT_LOOKS = 2;
const REASON = /^[A-Za-z_]+$/;

export class Voters {
  readonly #needs: VotersNeeds;
  readonly #self: string;
  readonly #heard = new Map<string, Holds>();
  /** The last notice to each peer; a peer that has had none assumes that nobody is held. */
  readonly #told = new Map<string, string>();
  readonly #sending = new Set<string>();
  #looks = 0;
  #cancel: (() => void) | undefined;
  #stopListening: (() => void) | undefined;

  constructor(needs: VotersNeeds) {
    this.#needs = needs;
    this.#self = toHex(needs.signer.publicKey);
  }

  /** Why a validator cannot vote. For one without a link, the word of another validator counts. */
  findHold(key: string): string | undefined {
    if (key === this.#self) return this.#needs.findOwnHold();
    const peers = this.#needs.links.connected().map(toHex);
    const witnesses = peers.includes(key) ? [key] : peers;
    return witnesses.map((peer) => this.#heard.get(peer)?.get(key)).find(Boolean);
  }

  /** Other requests are ignored. */
  take(peer: PublicKey, bytes: Uint8Array): void {
    const notice = readMessage(holdsNotice, bytes);
    if (notice === undefined) return;
    const from = toHex(peer);
    const isValidator = this.#listValidators().includes(from);
    const holds = notice.holds
      .map(({ publicKey, reason }) => [toHex(publicKey), reason] as const)
      .filter(([key, reason]) => REASON.test(reason) && (isValidator || key === from));
    this.#heard.set(from, new Map(holds));
  }

  noteConnected(peer: PublicKey): void {
    this.#heard.delete(toHex(peer));
    this.#told.delete(toHex(peer));
    this.announce();
  }

  start(): void {
    this.#stopListening = this.#needs.committer.onFinal(() => {
      if (this.#told.size > 0) this.announce();
    });
    this.#look();
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#stopListening?.();
  }

  #look(): void {
    this.#cancel = this.#needs.timers.after(LOOK_MS, () => this.#look());
    this.announce(++this.#looks % REPEAT_LOOKS === 0);
  }

  #listValidators(): readonly string[] {
    const { validators } = networkOf(this.#needs.executor.world());
    return validators.map(({ publicKey }) => toHex(publicKey));
  }

  /** Tells each peer of this node's hold, and of those of validators that the peer cannot hear. */
  announce(isRepeat = false): void {
    const { links, findOwnHold } = this.#needs;
    const peers = links.connected().map(toHex);
    if (this.#cancel === undefined || peers.length === 0) return;
    const known = this.#listValidators().flatMap((key) => {
      const told = peers.includes(key) ? this.#heard.get(key)?.get(key) : undefined;
      const reason = key === this.#self ? findOwnHold() : told;
      return reason === undefined ? [] : [[key, reason] as const];
    });
    for (const peer of this.#told.keys()) if (!peers.includes(peer)) this.#told.delete(peer);
    for (const peer of peers) {
      const isNews = (key: string): boolean =>
        key === this.#self || (key !== peer && links.findPeersOf(peer)?.has(key) === false);
      const holds = known.filter(([key]) => isNews(key));
      const isChanged = holds.join() !== (this.#told.get(peer) ?? '');
      if (isChanged || (isRepeat && holds.length > 0)) void this.#tell(peer, holds);
    }
  }

  /** One notice at a time travels to a peer, so that none overtakes another. */
  async #tell(peer: string, holds: readonly (readonly [string, string])[]): Promise<void> {
    if (this.#sending.has(peer)) return;
    this.#sending.add(peer);
    const notice = encode(holdsNotice, {
      what: 'holds',
      holds: holds.map(([key, reason]) => ({ publicKey: fromHex(key) as PublicKey, reason })),
    });
    const answer = await this.#needs.links
      .request(fromHex(peer) as PublicKey, notice)
      .catch(() => undefined);
    this.#sending.delete(peer);
    // A node that is still starting answers with no bytes. The next look tries again.
    if (answer === undefined || answer.length === 0) return;
    if (holds.length === 0) this.#told.delete(peer);
    else this.#told.set(peer, holds.join());
    this.announce();
  }
}
