// Two nodes with one key cannot talk: libp2p ends such a connection as soon as it knows who is
// there, and tells nobody. The handshake has proven the key by then, and that is the message.
import { noise } from '@chainsafe/libp2p-noise';
import { toHex } from '../../../../core/src/bytes.js';
import { publicKeyOf } from '../../../../core/src/ed25519.js';
import { peerKeyOf } from './keys.js';
import { saveStackTraces } from './noiseLengths.js';

/** What the transport notes when somebody proves the own key. */
export const OWN_KEY_SEEN = 'own key seen';

/** The last message of the handshake has to be read before the socket is torn down, ms. */
const LAST_WORD_MS = 200;

/** Noise, as libp2p wants it, that tells of a remote side with the key of this node. */
export function watchedNoise(
  seed: Uint8Array,
  onOwnKey: () => void = () => undefined,
): ReturnType<typeof noise> {
  const self = toHex(publicKeyOf(seed));
  const create = noise();
  return (components) => {
    const inner = create(components);
    const [secureInbound, secureOutbound] = [inner.secureInbound, inner.secureOutbound];
    inner.secureInbound = async (connection, options) => {
      const secured = await secureInbound.call(inner, connection, options);
      saveStackTraces(secured.connection);
      if (peerKeyOf(secured.remotePeer) === self) onOwnKey();
      return secured;
    };
    inner.secureOutbound = async (connection, options) => {
      const secured = await secureOutbound.call(inner, connection, options);
      saveStackTraces(secured.connection);
      if (peerKeyOf(secured.remotePeer) !== self) return secured;
      onOwnKey();
      await new Promise((resolve) => setTimeout(resolve, LAST_WORD_MS));
      return secured;
    };
    return inner;
  };
}
