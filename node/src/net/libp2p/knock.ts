// Asks whether another process runs with this node's key; how the handshake tells: ownKey.ts.
import { multiaddr, type Multiaddr } from '@multiformats/multiaddr';
import { NO_LISTEN } from '../../../../core/src/peerAddress.js';
import { Gate } from './gate.js';
import { createHost } from './host.js';
import { P2P_CODE } from './keys.js';

const KNOCK_MS = 2000;
/** A timeout does not show that nobody listens: either machine may be busy. A refusal does. */
const MAX_KNOCKS = 3;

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
    // A listener could get the port that is dialled, and would pass for another process.
    listen: NO_LISTEN,
    gate: new Gate(),
    topic: undefined,
    onOwnKey: () => {
      isSame = true;
    },
  });
  try {
    await host.start();
    for (let knocks = 1; ; knocks++) {
      const signal = AbortSignal.timeout(KNOCK_MS);
      // The usual case is a refusal: nobody listens there, so nobody else has the key.
      await host.dial(place, { signal }).catch(() => undefined);
      if (isSame || !signal.aborted || knocks === MAX_KNOCKS) break;
    }
  } catch {
    // No socket could be opened, so nothing is learnt.
  }
  await host.stop();
  return isSame;
}
