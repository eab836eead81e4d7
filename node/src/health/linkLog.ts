// What the log says of links: who came and who went, by name. Two nodes that dial each other at the
// same time have two connections for a moment; the one that goes again tells nothing about the
// network, and neither do dials that fail while a peer is away: both stand at level debug.
import { DUPLICATE, REPLACED } from '../net/libp2p/link.js';
import { OWN_KEY_SEEN } from '../net/libp2p/ownKey.js';
import type { PeerInfo, PeerKey } from '../net/transport.js';
import type { PeerNames } from './peerNames.js';
import type { Log } from '../ports.js';

const QUIET_EVENTS: ReadonlySet<string> = new Set(['dial failed', OWN_KEY_SEEN]);
const QUIET_ENDS: ReadonlySet<string> = new Set([DUPLICATE, REPLACED]);

export class LinkLog {
  readonly #log: Log;
  readonly #nameOf: PeerNames;
  /** Peers whose link was replaced, until the other one stands. */
  readonly #replaced = new Set<PeerKey>();

  constructor(log: Log, nameOf: PeerNames) {
    this.#log = log;
    this.#nameOf = nameOf;
  }

  /** What the transport notes. */
  note(event: string, peer: PeerKey, detail: string): void {
    if (detail === REPLACED) this.#replaced.add(peer);
    const isQuiet = QUIET_EVENTS.has(event) || QUIET_ENDS.has(detail);
    this.#log[isQuiet ? 'debug' : 'info']({ peer: this.#nameOf(peer), detail }, event);
  }

  stands({ key, address, direction }: PeerInfo): void {
    const isQuiet = this.#replaced.delete(key);
    const fields = { peer: this.#nameOf(key), address, direction };
    this.#log[isQuiet ? 'debug' : 'info'](fields, 'peer connected');
  }
}
