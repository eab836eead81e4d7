// A genesis file is written only where a node would take it. That includes proofs of beacon keys,
// whose curve the commands that only read such a file need not load.
import { isOwnBeaconKey } from '../../../core/src/beaconKey.js';
import {
  type Genesis,
  type GenesisOptions,
  readGenesis,
} from '../../../state/src/genesis/genesis.js';
import { type GenesisJson, listOf, writeGenesisJson } from './genesisFile.js';

/** Reads a file whose validators may be still to come. Throws as `readGenesis`. */
export function readBegun(json: GenesisJson, options?: GenesisOptions): Genesis {
  const isBegun = listOf(json, 'validators').length === 0;
  const standIn = [{ name: 'x', organisation: 'x', publicKey: STAND_IN_KEY }];
  return readGenesis(isBegun ? { ...json, validators: standIn } : json, options);
}

/** Writes the file where a node would take it. Letters have one spelling, whatever was typed. */
export function writeSound(file: string, given: GenesisJson, isNew: boolean): void {
  const json = JSON.parse(JSON.stringify(given).normalize('NFC')) as GenesisJson;
  readBegun(json, { ownsBeaconKey: isOwnBeaconKey });
  writeGenesisJson(file, json, isNew);
}
/** A proper public key that nobody has use for: that of the seed 01 x 32. */
const STAND_IN_KEY = '8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c';
