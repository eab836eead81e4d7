// Values of heralds (consensus 4.5b): the own one is sent when its height opens, those of others
// are kept for the block after. A check may take 20 ms, so it waits until the height is decided and
// nobody waits for this node. What a value does to the draws is for core and state.
import { type BeaconKey, heraldBytes } from '../../../core/src/beaconKey.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { Header } from '../../../core/src/header.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { heraldAfter, isValueOf } from '../../../state/src/beacon/herald.js';
import { HERALD, type Herald } from '../../../state/src/beacon/tables.js';
import type { Executor } from '../engine/executor.js';
import type { Links, NodeClock, Timers } from '../ports.js';
import type { SignatureMemory } from '../engine/signatures.js';
import { beaconMessage, type BeaconWire, FRAMES } from '../net/wire.js';

export interface HeraldNeeds {
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly links: Pick<Links, 'connected' | 'send'>;
  readonly timers: Timers;
  readonly clock: Pick<NodeClock, 'monotonicMs'>;
  /** Of this node; none: it is never a herald. */
  readonly beaconKey?: BeaconKey | undefined;
  readonly beacons: SignatureMemory<Uint8Array>;
}

/** A quorum has precommitted this block: honest validators among it have checked the value. */
export function trustHeraldValue(
  { executor, beacons }: Pick<HeraldNeeds, 'executor' | 'beacons'>,
  { height, beaconProof }: Pick<Header, 'height' | 'beaconProof'>,
): void {
  const herald = executor.world().get(HERALD, '');
  if (herald === undefined || herald.height + 1n !== height || beaconProof.length === 0) return;
  const message = heraldBytes(executor.at.chain.chainId, herald.height, herald.beacon);
  beacons.trust(herald.beaconKey, message, beaconProof);
}

interface Told extends BeaconWire {
  readonly sinceMs: number;
  readonly isOwn: boolean;
}

export class Heralds {
  readonly #needs: HeraldNeeds;
  /** What was told of the tip and the two heights after it: one value of each peer, by its key. */
  #told = new Map<string, Told>();
  /** The value of the tip, once its signature was checked: the next block carries it. */
  #good: Told | undefined;
  #cancel: (() => void) | undefined;

  constructor(needs: HeraldNeeds) {
    this.#needs = needs;
  }

  /** The height after the tip has opened for this node. */
  opened(): void {
    const { executor, beaconKey, timers } = this.#needs;
    if (beaconKey === undefined) return;
    const herald = heraldAfter(executor.world(), executor.at);
    if (herald === undefined || !equalBytes(herald.beaconKey, beaconKey.publicKey)) return;
    // After what this node has to say on the block.
    timers.after(0, () => this.#tell(herald, beaconKey));
  }

  #tell(herald: Herald, key: BeaconKey): void {
    const { executor, beacons, clock } = this.#needs;
    const { height, beacon } = herald;
    const message = heraldBytes(executor.at.chain.chainId, height, beacon);
    const value = key.sign(message);
    beacons.trust(key.publicKey, message, value);
    this.#keep('', { height, value, sinceMs: clock.monotonicMs(), isOwn: true });
    this.#broadcast({ height, value });
  }

  #broadcast(told: BeaconWire): void {
    for (const peer of this.#needs.links.connected()) this.#send(peer, told);
  }

  #send(peer: PublicKey, told: BeaconWire): void {
    this.#needs.links.send(peer, FRAMES.beacon, encode(beaconMessage, told));
  }

  /** A value that a peer passes on. Only its first one for a height counts. */
  take(peer: PublicKey, { height, value }: BeaconWire): void {
    const told = { height, value: value.slice(), sinceMs: this.#needs.clock.monotonicMs() };
    this.#keep(toHex(peer), { ...told, isOwn: false });
  }

  #keep(from: string, told: Told): void {
    const tip = this.#needs.executor.at.parent.height;
    const name = `${told.height}/${from}`;
    if (told.height < tip || told.height > tip + 2n || this.#told.has(name)) return;
    this.#told.set(name, told);
    if (told.height === tip) this.#checkSoon();
  }

  /** A block has become final. */
  final(): void {
    const { executor, beacons } = this.#needs;
    const tip = executor.at.parent.height;
    this.#told = new Map([...this.#told].filter(([, { height }]) => height >= tip));
    beacons.forget();
    if (this.#told.size > 0) this.#checkSoon();
  }

  #checkSoon(): void {
    this.#cancel?.();
    this.#cancel = this.#needs.timers.after(0, () => this.#check());
  }

  /** Finds the value of the tip among those that were told, and passes it on once. */
  #check(): Told | undefined {
    const { executor, beacons } = this.#needs;
    const { chain, parent } = executor.at;
    if (this.#good?.height === parent.height) return this.#good;
    const herald = executor.world().get(HERALD, '');
    if (herald?.height !== parent.height) return undefined;
    const by = { chainId: chain.chainId, verify: beacons.verify };
    for (const [name, told] of this.#told) {
      if (told.height !== parent.height) continue;
      if (!isValueOf(herald, told.value, by)) {
        // Its place stays taken: who tells another one is not asked again.
        this.#told.set(name, { ...told, height: -1n });
        continue;
      }
      this.#good = told;
      if (!told.isOwn) this.#broadcast(told);
      return told;
    }
    return undefined;
  }

  /** What the next block carries (consensus 4.5a). */
  get next(): Uint8Array | undefined {
    return this.#check()?.value;
  }

  /**
   * Whether a block after the tip lacks a value that was here `driftMs` before it was proposed
   * (consensus 6.3).
   */
  isLeftOutBy({ beaconProof }: Pick<Header, 'beaconProof'>, proposedMs: number): boolean {
    if (beaconProof.length > 0) return false;
    const { driftMs } = this.#needs.executor.at.chain.consensus;
    const told = this.#check();
    return told !== undefined && proposedMs - told.sinceMs >= driftMs;
  }

  believe(head: Pick<Header, 'height' | 'beaconProof'>): void {
    trustHeraldValue(this.#needs, head);
  }

  /** A peer that has just connected and told where it is may have missed it. */
  greet(peer: PublicKey): void {
    for (const told of this.#told.values())
      if (told.isOwn || told === this.#good) this.#send(peer, told);
  }

  stop(): void {
    this.#cancel?.();
  }
}
