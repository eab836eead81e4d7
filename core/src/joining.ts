// What a home joins with (joining 2, 3): the invitation as text, the statement that the keys of the
// home sign, and the digits by which two people see that they speak of the same keys. Who may join,
// and when, is said elsewhere.
import { bech32m } from '@scure/base';
import {
  bin,
  bool,
  encode,
  encodeWire,
  type Field,
  list,
  oneOf,
  record,
  str,
  tryDecode,
  u64,
  type ValueOf,
} from './codec/codec.js';
import { energyWh, hash, publicKey } from './fields.js';
import { type Hash, sha256 } from './hash.js';
import type { PublicKey } from './ids.js';
import { MAX_DIRECT_MESSAGE_BYTES } from './limits.js';
import { MAX_METER_NUMBER_CHARS } from './meterNumber.js';

/** Nodes that an invitation names: its text has to fit a QR code in a terminal of 80 columns. */
export const MAX_INVITATION_NODES = 3;
const MAX_TEXT_BYTES = 2048;

const secret = bin({ length: 32 });
const nodes = list(record('node', { publicKey, address: str(200) }), MAX_INVITATION_NODES);
/** A header that the home believes from the start. */
const checkpoint = record('checkpoint', { height: u64, hash });

const invitationField = record('invitation', {
  chainId: hash,
  checkpoint,
  /** The first one keeps the invitation. */
  nodes,
  /** Seed of the one-time key. */
  secret,
  /** UTC ms. */
  expiresMs: u64,
});
export type Invitation = ValueOf<typeof invitationField>;

const recoveryField = record('recovery', {
  chainId: hash,
  checkpoint,
  nodes,
  /** Seeds of the keys of home and meter. */
  owner: secret,
  meter: secret,
});

/** Bytes as text that people may copy: a slip of the pen is noticed, capitals mean the same. */
interface TextForm<T> {
  print(value: T): string;
  /** The value that stands in a text, on one line or several; undefined where there is none. */
  read(text: string): T | undefined;
}

const LETTERS = '[02-9ac-hj-np-z]';

function textForm<T>(prefix: string, field: Field<T>): TextForm<T> {
  const place = new RegExp(`${prefix}1(?:${LETTERS}|[ \\t]*\\r?\\n[ \\t]*(?=${LETTERS}))+`, 'i');
  return {
    print: (value) => bech32m.encode(prefix, bech32m.toWords(encode(field, value)), false),
    read(text) {
      const plain = place.exec(text)?.[0].replace(/\s/g, '') ?? '';
      const decoded = bech32m.decodeUnsafe(plain, MAX_TEXT_BYTES);
      if (decoded?.prefix !== prefix) return undefined;
      const bytes = bech32m.fromWordsUnsafe(decoded.words);
      return bytes ? tryDecode(field, bytes, { maxBytes: MAX_TEXT_BYTES }) : undefined;
    },
  };
}

export const INVITATION = textForm('busbar', invitationField);
export const RECOVERY = textForm('busbarhome', recoveryField);

/** With this text a neighbour's machine joins as a full node (joining 5.1). */
const machineInvitationField = record('machine invitation', {
  chainId: hash,
  centre: record('node', { publicKey, address: str(200) }),
  secret,
});
export type MachineInvitation = ValueOf<typeof machineInvitationField>;
export const MACHINE_INVITATION = textForm('busbarnode', machineInvitationField);

export const machineRequest = record('machine request', { publicKey });
export const machineAnswer = record('machine answer', {
  status: oneOf('waiting', 'admitted', 'used', 'expired', 'refused'),
  /** The genesis file in UTF-8, once the machine is admitted. */
  genesis: bin({ maxLength: MAX_DIRECT_MESSAGE_BYTES }),
});
export type MachineAnswer = ValueOf<typeof machineAnswer>;

const statementField = record('join', {
  /** Public half of the one-time key. */
  invitation: publicKey,
  home: publicKey,
  meter: publicKey,
  /** As printed on the meter. */
  number: str(MAX_METER_NUMBER_CHARS),
  /** The connection of the house, watts. */
  maxImportW: u64,
  maxExportW: u64,
  green: bool,
  /** Registers of the meter at `readMs`, UTC ms. */
  importWh: energyWh,
  exportWh: energyWh,
  readMs: u64,
});
export type JoinStatement = ValueOf<typeof statementField> & {
  /** For the hash of a number that is not plain. */
  readonly salt?: Uint8Array | undefined;
};

/** What both keys of a home sign: ["join", chainId, fields], then the salt if there is one. */
export function joinBytes(chainId: Hash, statement: JoinStatement): Uint8Array {
  const fields = statementField.toWire(statement) as readonly (string | bigint | number)[];
  const { salt } = statement;
  return encodeWire(['join', chainId, ...fields, ...(salt === undefined ? [] : [salt])]);
}

const DIGITS = 1_000_000;

/** Six digits made of both keys: the household reads them to the operator. */
export function joinDigits(chainId: Hash, home: PublicKey, meter: PublicKey): string {
  const digest = sha256(encodeWire(['join digits', chainId, home, meter]));
  const value = new DataView(digest.buffer, digest.byteOffset).getUint32(0) % DIGITS;
  const text = value.toString().padStart(6, '0');
  return `${text.slice(0, 3)} ${text.slice(3)}`;
}
