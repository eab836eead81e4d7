// Signatures of heralds by the native module. In JavaScript every eighth block waits for one.
import { BEACON_SIGNATURE_BYTES } from '../../../core/src/beaconBytes.js';
import { BEACON_SUITE, type BlsBackend } from '../../../core/src/beaconKey.js';
import { nativeModule } from '../../../platform/src/crypto/native.js';

const SUITE = Buffer.from(BEACON_SUITE);

export function nativeBls(): BlsBackend | undefined {
  const native = nativeModule();
  if (native === undefined) return undefined;
  return {
    verify: (key, message, signature) => native.verifyBeacon(key, message, signature, SUITE),
    sign(secret, message) {
      const signature = new Uint8Array(BEACON_SIGNATURE_BYTES);
      native.signBeacon(secret, message, SUITE, signature);
      return signature;
    },
  };
}
