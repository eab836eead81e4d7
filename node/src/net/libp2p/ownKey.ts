// Two nodes with one key cannot talk: libp2p ends such a connection as soon as it knows who is
// there, and tells nobody. The handshake has proven the key by then, and that is the message.
import { noise } from '@chainsafe/libp2p-noise';
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr';
import { toHex } from '../../../../core/src/bytes.js';
import { publicKeyOf } from '../../../../core/src/ed25519.js';
import { Gate } from './gate.js';
import { createHost } from './host.js';
import { P2P_CODE, peerKeyOf } from './keys.js';
import { saveStackTraces } from './noiseLengths.js';

/** What the transport notes when somebody proves the own key. */
export const OWN_KEY_SEEN = 'own key seen';

/** The last message of the handshake has to be read before the socket is torn down, ms. */
const LAST_WORD_MS = 200;
const KNOCK_MS = 2000;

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

/** Without the key that it may name: nobody dials his own. undefined: it is none (format 1). */
function placeOf(address: string): Multiaddr | undefined {
  try {
    return multiaddr(address).decapsulateCode(P2P_CODE);
  } catch {
    return undefined;
  }
}

/**
 * Shows the key to whoever listens there; true where that one has the same. Nothing is learnt where
 * there is no socket to be had.
 */
export async function knock(seed: Uint8Array, address: string): Promise<boolean> {
  const place = placeOf(address);
  if (place === undefined) return false;
  let isSame = false;
  const host = await createHost({
    seed,
    listen: '/ip4/127.0.0.1/tcp/0',
    gate: new Gate(),
    topic: undefined,
    onOwnKey: () => {
      isSame = true;
    },
  });
  try {
    await host.start();
    await host.dial(place, { signal: AbortSignal.timeout(KNOCK_MS) });
  } catch {
    // The usual case: nobody listens there, so nobody else has the key.
  }
  await host.stop();
  return isSame;
}
