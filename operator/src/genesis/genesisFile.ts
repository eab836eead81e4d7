// The genesis file as JSON that a person edits step by step: written only where the whole is read
// without fault, except for the parts that are still to come.
import { existsSync } from 'node:fs';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ADDRESS_LOOKS_LIKE, isPeerAddress } from '../../../core/src/peerAddress.js';
import { publicKeyIn } from '../keys/keyInfo.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { readText } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';

const MAX_GENESIS_BYTES = 64 << 20;

export type GenesisJson = Record<string, unknown>;

export function readGenesisJson(file: string): GenesisJson {
  const json = parseJson(readText(file, MAX_GENESIS_BYTES), file, 'GENESIS');
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new ProtocolError('GENESIS', `${file}: expected an object`, { file });
  return json as GenesisJson;
}

export function writeGenesisJson(file: string, json: GenesisJson, isNew: boolean): void {
  const text = `${JSON.stringify(json, null, 2)}\n`;
  writeText(file, text, { flag: isNew ? 'wx' : 'w', flush: true });
}

/** The list of that name, to be added to. */
export function listOf(json: GenesisJson, name: string): unknown[] {
  const list = json[name] ?? [];
  if (!Array.isArray(list)) throw new ProtocolError('GENESIS', `${name}: expected a list`);
  return list as unknown[];
}

/** Hex as it stands, or the public key of a key file. Throws USAGE, KEY_FILE. */
export function publicKeyHex(text: string, option: string): string {
  if (fromHex(text, 32) !== undefined) return text;
  if (existsSync(text)) return toHex(publicKeyIn(text));
  throw new ProtocolError('USAGE', `${option}: expected 64 lower-case hex digits, or a key file`);
}

/** Throws USAGE for what is no address of a peer. */
export function addressWord(text: string, option: string): string {
  if (isPeerAddress(text)) return text;
  throw new ProtocolError('USAGE', `${option}: ${ADDRESS_LOOKS_LIKE}`);
}
