// Who may connect at all (consensus 1.4): the peer id is proven by the handshake, and nothing else
// is spoken with a key that is not admitted. Who is admitted is decided by the chain's state.
import type { PeerKey } from '../transport.js';
import { Heard, type RawConnection } from './heard.js';
import { type PeerId, peerKeyOf } from './keys.js';

export class Gate {
  /** libp2p shows the connection below the encryption to the gate alone. */
  readonly heard = new Heard();
  /** Whether an admitted peer that dials finds a place. */
  hasRoomFor: (key: PeerKey) => boolean = () => true;
  /** Whether a key that is not admitted may connect in order to ask to join. */
  isInvited: (key: PeerKey) => boolean = () => false;
  /** Whether this node has a link with the peer that passes through no relay. */
  isDirect: (key: PeerKey) => boolean = () => false;
  /** Whether any key may connect in order to be asked for blocks (strangers.ts). */
  isOpenToStrangers = false;
  #admitted: ReadonlySet<PeerKey> = new Set();

  /** The keys that lost their admission and those that gained it. */
  replace(keys: Iterable<PeerKey>): { revoked: readonly PeerKey[]; gained: readonly PeerKey[] } {
    const before = this.#admitted;
    const after = new Set(keys);
    this.#admitted = after;
    return {
      revoked: [...before].filter((key) => !after.has(key)),
      gained: [...after].filter((key) => !before.has(key)),
    };
  }

  admits(key: PeerKey | undefined): boolean {
    return key !== undefined && this.#admitted.has(key);
  }

  /** For libp2p's `connectionGater`. */
  readonly gater = {
    denyDialPeer: (peerId: PeerId): boolean => this.#denies(peerId),
    denyInboundEncryptedConnection: (peerId: PeerId, raw: RawConnection): boolean =>
      this.#deniesOver(raw, peerId)
        ? !this.isOpenToStrangers && !this.isInvited(peerKeyOf(peerId) ?? '')
        : !this.hasRoomFor(peerKeyOf(peerId) ?? ''),
    denyOutboundEncryptedConnection: (peerId: PeerId, raw: RawConnection): boolean =>
      this.#deniesOver(raw, peerId),
    // Only admitted peers have links, so no guest can use the relay or be reached through it.
    denyInboundRelayReservation: (peerId: PeerId): boolean => this.#denies(peerId),
    denyOutboundRelayedConnection: (from: PeerId, to: PeerId): boolean =>
      ![from, to].every((peerId) => this.isDirect(peerKeyOf(peerId) ?? '')),
    denyInboundRelayedConnection: (_relay: PeerId, from: PeerId): boolean => this.#denies(from),
    // libp2p refuses private addresses by default in some builds; ours are configured by hand.
    denyDialMultiaddr: (): boolean => false,
  };

  #deniesOver(raw: RawConnection, peerId: PeerId): boolean {
    const denies = this.#denies(peerId);
    if (!denies) this.heard.watch(raw);
    return denies;
  }

  #denies(peerId: Parameters<typeof peerKeyOf>[0]): boolean {
    return !this.admits(peerKeyOf(peerId));
  }
}
