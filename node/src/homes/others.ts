// Where other nodes serve homes (joining 2.4): each peer is asked until it says so, and its answer
// goes into invitations and to homes, which then have more than one node to ask. A node of an
// earlier release answers in another form: it serves none.
import type { HomeNodeView } from '../../../rpc/src/methods/invitationForm.js';
import { toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { PeerEvents } from '../parts.js';
import type { Links } from '../ports.js';
import { homesAnswer, homesRequest, readMessage } from '../net/wire.js';

const FIRST_MS = 1000;
const AGAIN_MS = 15_000;
const ADDRESS = /^\/(ip4|ip6|dns4|dns6|dns)\/[^/\s]+\/tcp\/[0-9]{1,5}$/;

export class OtherHomes {
  readonly #known = new Map<string, HomeNodeView>();
  #timer: NodeJS.Timeout | undefined;
  /** Where this node serves homes; undefined: nowhere, or nobody knows the address. */
  own: () => HomeNodeView | undefined = () => undefined;

  /** The same, and answers to peers that ask this. */
  beside<T extends Pick<PeerEvents, 'onRequest'>>(events: T): T {
    const onRequest: PeerEvents['onRequest'] = (peer, bytes) =>
      readMessage(homesRequest, bytes) === undefined
        ? events.onRequest(peer, bytes)
        : encode(homesAnswer, this.#told());
    return { ...events, onRequest };
  }

  #told(): { readonly name: string; readonly address: string } {
    try {
      const { name = '', address = '' } = this.own() ?? {};
      return { name, address };
    } catch {
      // Nobody knows by which address homes reach it.
      return { name: '', address: '' };
    }
  }

  /** Begins to ask; gives the way to stop. */
  ask(links: Pick<Links, 'connected' | 'request'>): () => void {
    const look = (): void => {
      for (const peer of links.connected())
        if (!this.#known.has(toHex(peer))) void this.#askOne(links, peer);
      this.#timer = setTimeout(look, AGAIN_MS).unref();
    };
    this.#timer = setTimeout(look, FIRST_MS).unref();
    return () => clearTimeout(this.#timer);
  }

  async #askOne(links: Pick<Links, 'request'>, peer: PublicKey): Promise<void> {
    try {
      const bytes = await links.request(peer, encode(homesRequest, { homes: true }));
      const told = readMessage(homesAnswer, bytes);
      if (told === undefined || !ADDRESS.test(told.address)) return;
      const { address } = told;
      this.#known.set(toHex(peer), { name: told.name || address, publicKey: peer, address });
    } catch {
      // No answer this time: each peer is asked again in a while.
    }
  }

  /** Those that are connected now first: the others may be away. */
  all(links: Pick<Links, 'connected'>): readonly HomeNodeView[] {
    const here = new Set(links.connected().map(toHex));
    const away = ([key]: readonly [string, HomeNodeView]): number => (here.has(key) ? 0 : 1);
    return [...this.#known].sort((a, b) => away(a) - away(b)).map(([, node]) => node);
  }
}
