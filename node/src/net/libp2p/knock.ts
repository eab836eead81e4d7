// Asks whether another process runs with this node's key; how the handshake tells: ownKey.ts.
import { multiaddr, type Multiaddr } from '@multiformats/multiaddr';
import { Gate } from './gate.js';
import { createHost } from './host.js';
import { P2P_CODE } from './keys.js';

const KNOCK_MS = 2000;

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
