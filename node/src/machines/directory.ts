// What the other machines say about themselves (consensus 1.4d, joining 2.4): where they accept
// nodes and homes, and which further machines accept nodes. This node then dials those, uses them
// as relays, and names them to homes.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { isPeerAddress } from '../../../core/src/peerAddress.js';
import type { HomeNodeView } from '../../../rpc/src/methods/invitationForm.js';
import { MAX_ANNOUNCED } from '../net/limits.js';
import type { PeerAddress, PeerKey } from '../net/transport.js';
import { machineCard, type MachineCard, machineCardRequest, readMessage } from '../net/wire.js';
import type { Links } from '../ports.js';

const LOOK_MS = 1000;
/** A peer's own addresses change only with a restart, but it may meet new machines. */
const AGAIN_LOOKS = 15;
const NO_ANSWER = new Uint8Array(0);

export interface DirectoryOptions {
  /** Where other nodes reach this one, if its operator has said so. */
  readonly address: string | undefined;
  /** `isOwnWord`: the machine has named the address itself. */
  readonly onAddress: (peer: PeerAddress, isOwnWord: boolean) => void;
}

/** Addresses are empty where the machine has none. */
export type KnownMachine = Pick<MachineCard, 'name' | 'address' | 'homes'>;

type Asking = Pick<Links, 'connected' | 'findPeersOf' | 'request'>;

const keepAddress = (text: string): string => (isPeerAddress(text) ? text : '');

/** Whether a peer may have a link to a machine that this node cannot ask itself. */
function hasFurtherPeers(links: Asking, peer: PeerKey): boolean {
  const [ours, theirs] = [new Set(links.connected().map(toHex)), links.findPeersOf(peer)];
  // One of the peer's links leads to this node.
  return theirs === undefined || [...theirs].filter((key) => !ours.has(key)).length > 1;
}

export class MachineDirectory {
  readonly #options: DirectoryOptions;
  readonly #known = new Map<PeerKey, KnownMachine>();
  /** The look at which each peer is asked next. */
  readonly #due = new Map<PeerKey, number>();
  #links: Asking | undefined;
  #looks = 0;
  /** Where this node serves homes; it throws if nobody knows the address. */
  findOwnHomes: () => HomeNodeView | undefined = () => undefined;

  constructor(options: DirectoryOptions) {
    this.#options = options;
  }

  find(peer: PeerKey): KnownMachine | undefined {
    return this.#known.get(peer);
  }

  describeSelf(): KnownMachine {
    const address = this.#options.address ?? '';
    try {
      const { name = '', address: homes = '' } = this.findOwnHomes() ?? {};
      return { name, address, homes };
    } catch {
      return { name: '', address, homes: '' };
    }
  }

  /** Returns undefined for other requests. */
  answer(bytes: Uint8Array): Uint8Array | undefined {
    if (readMessage(machineCardRequest, bytes) === undefined) return undefined;
    // The port for homes is not open yet; the peer asks again.
    if (this.#links === undefined) return NO_ANSWER;
    const { name, address, homes } = this.describeSelf();
    const others = this.#links.connected().flatMap((publicKey) => {
      const announced = this.find(toHex(publicKey))?.address;
      return announced ? [{ publicKey, address: announced }] : [];
    });
    return encode(machineCard, { name, address, homes, others: others.slice(0, MAX_ANNOUNCED) });
  }

  /** The peer may have been restarted with other addresses. */
  noteConnected(peer: PeerKey): void {
    this.#due.delete(peer);
  }

  /** Begins to ask, and returns the function that stops it. */
  start(links: Asking): () => void {
    this.#links = links;
    const timer = setInterval(() => {
      this.#looks++;
      for (const peer of links.connected())
        if ((this.#due.get(toHex(peer)) ?? 0) <= this.#looks) void this.#ask(links, peer);
    }, LOOK_MS).unref();
    return () => clearInterval(timer);
  }

  async #ask(links: Asking, peer: PublicKey): Promise<void> {
    const key = toHex(peer);
    const isRepeat = this.#due.has(key) && this.#known.has(key);
    this.#due.set(key, this.#looks + AGAIN_LOOKS);
    if (isRepeat && !hasFurtherPeers(links, key)) return;
    const request = encode(machineCardRequest, { what: 'card' });
    const bytes = await links.request(peer, request).catch(() => NO_ANSWER);
    if (bytes.length === 0) return this.noteConnected(key);
    const card = readMessage(machineCard, bytes);
    if (card !== undefined) this.#take(key, card);
  }

  #take(key: PeerKey, card: MachineCard): void {
    const { onAddress } = this.#options;
    const [address, homes] = [keepAddress(card.address), keepAddress(card.homes)];
    this.#known.set(key, { name: card.name, address, homes });
    if (address !== '') onAddress({ key, address }, true);
    for (const other of card.others)
      if (isPeerAddress(other.address))
        onAddress({ key: toHex(other.publicKey), address: other.address }, false);
  }

  /** Those that are connected come first, because the others may be off. */
  listHomeNodes(): readonly HomeNodeView[] {
    const here = new Set(this.#links?.connected().map(toHex));
    return [...this.#known]
      .filter(([, { homes }]) => homes !== '')
      .sort(([a], [b]) => Number(here.has(b)) - Number(here.has(a)))
      .map(([key, { name, homes }]) => ({
        name: name || homes,
        publicKey: fromHex(key) as PublicKey,
        address: homes,
      }));
  }
}
