// Where centres and validators listen now: asked of the peers that are linked, so that a node may
// move without another genesis file (consensus 1.4a). What a peer tells is a place to try: who is
// there proves its key, as everybody does.
import { fromHex, toHex } from '../../../../core/src/bytes.js';
import { decode, encode, list, record, str, u32 } from '../../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { publicKey } from '../../../../core/src/fields.js';
import type { PublicKey } from '../../../../core/src/ids.js';
import { isPeerAddress, MAX_ADDRESS_CHARS } from '../../../../core/src/peerAddress.js';
import { ANSWER_TIMEOUT_MS, ASK_AFTER_TICKS, MAX_ADDRESSES_BYTES, MAX_LINKS } from '../limits.js';
import type { PeerAddress, PeerInfo, PeerKey } from '../transport.js';

export const ADDRESSES_PROTOCOL = '/busbar/addresses/1';

/** Where the asker listens, as its links see its host, and whom it looks for. */
const question = record('question for addresses', {
  port: u32,
  missing: list(publicKey, MAX_LINKS),
});
const answer = list(
  record('address of a peer', { publicKey, address: str(MAX_ADDRESS_CHARS) }),
  MAX_LINKS,
);
const LIMITS = { maxBytes: MAX_ADDRESSES_BYTES };

export interface AddressesOptions {
  readonly self: PeerKey;
  /** Centres and validators: nobody else is looked for. */
  readonly members: () => ReadonlySet<PeerKey>;
  readonly links: () => readonly PeerInfo[];
  /** Full nodes do without most of them (places.ts): of those they never ask. */
  readonly isEnoughWithout: (member: PeerKey) => boolean;
  /** Where this node listens. */
  readonly port: () => number;
  readonly ask: (peer: PeerKey, bytes: Uint8Array, timeoutMs: number) => Promise<Uint8Array>;
  readonly hear: (peer: PeerAddress) => void;
}

const isLoopback = (address: string): boolean =>
  /^\/(ip4\/127\.|ip6\/::1\/|dns[46]?\/localhost\/)/.test(address);
/** Of what the socket shows: the host, whatever port the peer dialled from. */
const hostOf = (address: string): string => address.split('/').slice(0, 3).join('/');

export class Addresses {
  readonly #options: AddressesOptions;
  /** Ports on which peers say that they listen. */
  readonly #ports = new Map<PeerKey, number>();
  #ticks = 0;
  #turn = 0;

  constructor(options: AddressesOptions) {
    this.#options = options;
  }

  #missing(): readonly PeerKey[] {
    const { self, members, links, isEnoughWithout } = this.#options;
    // A direct link is better than a relayed one, so the search goes on.
    const linked = new Set([
      self,
      ...links().flatMap(({ key, isRelayed }) => (isRelayed ? [] : key)),
    ]);
    return [...members()]
      .filter((key) => !linked.has(key) && !isEnoughWithout(key))
      .slice(0, MAX_LINKS);
  }

  /** A new link is told where this node listens, and asked. */
  onLinked(peer: PeerKey): void {
    this.#ports.delete(peer);
    void this.#ask(peer);
  }

  /** While somebody is missing, one peer after the other is asked. */
  tick(): void {
    if (++this.#ticks % ASK_AFTER_TICKS !== 0 || this.#missing().length === 0) return;
    const peers = this.#options.links();
    const next = peers[this.#turn++ % Math.max(peers.length, 1)];
    if (next !== undefined) void this.#ask(next.key);
  }

  async #ask(peer: PeerKey): Promise<void> {
    const { ask, port } = this.#options;
    const missing = this.#missing().map((key) => fromHex(key) as PublicKey);
    try {
      const bytes = await ask(peer, encode(question, { port: port(), missing }), ANSWER_TIMEOUT_MS);
      this.#take(peer, decode(answer, bytes, LIMITS));
    } catch (error) {
      // The peer went away: the next one is asked in its time.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  #take(from: PeerKey, told: readonly { publicKey: PublicKey; address: string }[]): void {
    const { links, hear } = this.#options;
    const teller = links().find(({ key }) => key === from);
    if (teller === undefined) return;
    const missing = new Set(this.#missing());
    for (const { publicKey: key, address } of told) {
      // Loopback of another machine is not ours.
      const isHere = !isLoopback(address) || isLoopback(teller.address);
      if (missing.has(toHex(key)) && isPeerAddress(address) && isHere)
        hear({ key: toHex(key), address });
    }
  }

  /**
   * What this node tells: where those of its links listen for whom the peer asks. Where a home has
   * its node is nobody's business.
   */
  async answer(peer: PeerKey, bytes: Uint8Array): Promise<Uint8Array> {
    const { port, missing } = decode(question, bytes, LIMITS);
    this.#ports.set(peer, port);
    const { links, members } = this.#options;
    const wanted = new Set(missing.map(toHex).filter((key) => members().has(key)));
    const known = links().flatMap((link) => {
      const address = wanted.has(link.key) && !link.isRelayed ? this.#addressOf(link) : undefined;
      return address === undefined ? [] : [{ publicKey: fromHex(link.key) as PublicKey, address }];
    });
    return encode(answer, known);
  }

  #addressOf({ key, address, direction }: PeerInfo): string | undefined {
    const port = this.#ports.get(key);
    const dialled = address.split('/').slice(0, 5).join('/');
    const at = direction === 'outbound' ? dialled : `${hostOf(address)}/tcp/${port ?? 0}`;
    return isPeerAddress(at) ? at : undefined;
  }
}
