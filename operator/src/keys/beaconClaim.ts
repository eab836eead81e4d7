// The beacon key of a validator (consensus 4.5f) as `busbar keys show` prints it and the genesis
// file has it. It is made of the secret of the node's key: an encrypted file has to be opened.
import { beaconKeyOf, claimOf } from '../../../core/src/beaconKey.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { readKeyFile, type ReadKeyOptions } from '../../../platform/src/keyfile.js';

/** With the names that they have in the genesis file. */
export interface BeaconJson {
  readonly beaconKey: string;
  readonly beaconProof: string;
}

/** Of a node with this Ed25519 seed. */
export function beaconJsonOf(seed: Uint8Array): BeaconJson {
  const { beaconKey, beaconProof } = claimOf(publicKeyOf(seed), beaconKeyOf(seed));
  return { beaconKey: toHex(beaconKey), beaconProof: toHex(beaconProof) };
}

/** Throws KEY_FILE where the file cannot be opened. */
export const beaconJsonIn = (path: string, options: ReadKeyOptions): BeaconJson =>
  beaconJsonOf(readKeyFile(path, options).secret);
