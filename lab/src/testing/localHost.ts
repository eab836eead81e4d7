// Links a home with nodes of the same process. Streams in memory replace TCP, Noise and yamux; the
// node's listener still decides what the home's key may request, and the home verifies every proof.
import type { HomeNode } from '../../../client/src/nodes.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { HOME_MAX_ANSWER_BYTES, HOME_MAX_TEXT_BYTES } from '../../../core/src/limits.js';
import { type Host, unreachable } from '../../../home/src/link/host.js';
import type { HomeListener } from '../../../node/src/homes/homes.js';
import type { HomeConnection } from '../../../node/src/net/libp2p/homeHost.js';
import { TextStream } from '../../../rpc/src/server/textStream.js';
import { MemoryStream } from './memoryStream.js';

/** Returns undefined for a node that is not running. */
export type FindListener = (node: HomeNode) => HomeListener | undefined;

class LocalConnection implements HomeConnection {
  readonly key: string;
  readonly address = 'memory';
  isOpen = true;
  readonly #listener: HomeListener;
  readonly #streams = new Set<MemoryStream>();

  constructor(key: string, listener: HomeListener) {
    this.key = key;
    this.#listener = listener;
    listener.enter(this);
  }

  openStream(): TextStream {
    const [near, far] = MemoryStream.createPair();
    const stream = new TextStream(near, { maxBytes: HOME_MAX_ANSWER_BYTES });
    this.#streams.add(far);
    far.addEventListener('close', () => this.#streams.delete(far));
    // A home in this process cannot vanish, so it passes every check for silence.
    const heard = (): number => performance.now();
    this.#listener.listen(this, new TextStream(far, { maxBytes: HOME_MAX_TEXT_BYTES, heard }));
    return stream;
  }

  readonly end = (): void => {
    if (!this.isOpen) return;
    this.isOpen = false;
    for (const stream of this.#streams) stream.abort();
    this.#listener.leave(this);
  };
}

/** `seed`: of the home's Ed25519 key. */
export function createLocalHost(seed: Uint8Array, findListener: FindListener): Host {
  const key = toHex(publicKeyOf(seed));
  const connections = new Map<string, LocalConnection>();
  let isClosed = false;
  return {
    async open(node) {
      const listener = isClosed ? undefined : findListener(node);
      if (listener === undefined) throw unreachable(`${node.name} does not answer`);
      const known = connections.get(node.publicKey);
      const connection = known?.isOpen ? known : new LocalConnection(key, listener);
      connections.set(node.publicKey, connection);
      return connection.openStream();
    },
    leave: ({ publicKey }) => connections.get(publicKey)?.end(),
    async close() {
      isClosed = true;
      for (const connection of connections.values()) connection.end();
    },
  };
}
