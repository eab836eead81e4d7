// One request to a node's peer port, made with the one-time key of an invitation (joining 5.2).
import { multiaddr } from '@multiformats/multiaddr';
import { ProtocolError } from '../../../../core/src/errors.js';
import { NO_LISTEN } from '../../../../core/src/peerAddress.js';
import { ANSWER_TIMEOUT_MS, CONNECT_TIMEOUT_MS } from '../limits.js';
import type { PeerAddress } from '../transport.js';
import { Gate } from './gate.js';
import { createHost } from './host.js';
import { peerIdOf } from './keys.js';
import { ask } from './requests.js';

export const GUEST_PROTOCOL = '/busbar/guest/1';

/** The handshake proves that the node has the key `node.key`. Throws PEER_REFUSED. */
export async function askAsGuest(
  seed: Uint8Array,
  node: PeerAddress,
  bytes: Uint8Array,
): Promise<Uint8Array> {
  const gate = new Gate();
  gate.replace([node.key]);
  const host = await createHost({ seed, listen: NO_LISTEN, gate, topic: undefined });
  try {
    await host.start();
    const address = multiaddr(node.address).encapsulate(`/p2p/${peerIdOf(node.key).toString()}`);
    const connection = await host.dial(address, {
      signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS),
    });
    return await ask(connection, bytes, { protocol: GUEST_PROTOCOL, timeoutMs: ANSWER_TIMEOUT_MS });
  } catch (cause) {
    throw new ProtocolError('PEER_REFUSED', (cause as Error).message);
  } finally {
    // libp2p would wait for the connection with a timer that keeps no process running.
    await new Promise((resolve) => setImmediate(resolve));
    for (const connection of host.getConnections())
      connection.abort(new ProtocolError('PEER_REFUSED', 'the guest has left'));
    await host.stop();
  }
}
