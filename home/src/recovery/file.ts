// The text of a recovery file (home 1.1): a few lines for people, the keys, and optionally the
// settings. Each of the two blocks is encrypted by itself, so damaged settings cost no keys.
import { hkdfSync } from 'node:crypto';
import { deflateSync, inflateSync } from 'node:zlib';
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Invitation, MAX_INVITATION_NODES, RECOVERY } from '../../../core/src/joining.js';
import { MAX_RECOVERY_FILE_BYTES, MAX_RECOVERY_SETTINGS_BYTES } from '../../../core/src/limits.js';
import {
  formatRecoveryCode,
  parseRecoveryCode,
  RECOVERY_SECRET_BYTES,
} from '../../../core/src/recoveryCode.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { decryptBytes, encryptBytes } from '../../../platform/src/keyfile.js';
import type { HomeKeys } from '../folder/keys.js';

export interface Recovery {
  /** Of the home. */
  readonly name: string;
  readonly dir: string;
  readonly chain: Pick<Invitation, 'chainId' | 'checkpoint' | 'nodes'>;
  readonly keys: HomeKeys;
  /** As `collectSettings` returns them; absent: the file has only the keys. */
  readonly settings?: object;
}

export interface RecoveryFile {
  /** A file name without a directory. */
  readonly name: string;
  readonly text: string;
}

const KEYS = 'ENCRYPTED BUSBAR HOME KEYS';
const SETTINGS = 'ENCRYPTED BUSBAR HOME SETTINGS';
/** Releases up to 0.10.0 encrypted nothing. */
const PLAIN_SETTINGS = 'BUSBAR HOME SETTINGS';

/** Part of the format. A passphrase of 128 bits is not guessed, however quick a guess is. */
const SCRYPT_N = 2 ** 12;

/** Tells the files of different keys apart, so that none is written over. */
export const formatKeyTag = ({ owner }: HomeKeys): string => toHex(publicKeyOf(owner)).slice(0, 6);

/**
 * It follows from the owner's key, so it is stored nowhere, and a household writes down one
 * passphrase for all its files.
 */
export function derivePassphrase({ owner }: HomeKeys): string {
  const secret = hkdfSync('sha256', owner, '', 'busbar home recovery file', RECOVERY_SECRET_BYTES);
  return formatRecoveryCode(new Uint8Array(secret));
}

/** The passphrase as `derivePassphrase` spells it; undefined if it has a typing error. */
export function normalisePassphrase(typed: string): string | undefined {
  const secret = parseRecoveryCode(typed);
  return secret && formatRecoveryCode(secret);
}

function formatBlock(label: string, plain: Uint8Array, keys: HomeKeys): readonly string[] {
  const encrypted = Buffer.from(encryptBytes(plain, derivePassphrase(keys), SCRYPT_N));
  const lines = encrypted.toString('base64').match(/.{1,76}/g) ?? [];
  return ['', `-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`];
}

function packSettings(settings: object): Uint8Array {
  const json = Buffer.from(JSON.stringify(settings));
  const packed = deflateSync(json);
  if (json.length <= MAX_RECOVERY_SETTINGS_BYTES && packed.length <= MAX_RECOVERY_FILE_BYTES / 2)
    return packed;
  const why = 'the files that home.json names are too large for a recovery file: use smaller ones';
  throw new ProtocolError('FILE_FORMAT', why);
}

/** Throws FILE_FORMAT. */
export function formatRecoveryFile({ name, dir, chain, keys, settings }: Recovery): RecoveryFile {
  const { chainId, checkpoint } = chain;
  const nodes = chain.nodes.slice(0, MAX_INVITATION_NODES);
  const printed = utf8ToBytes(RECOVERY.print({ chainId, checkpoint, nodes, ...keys }));
  const lines = [
    `Recovery file of ${name}, the home in ${dir}, on chain ${toHex(chainId).slice(0, 8)}.`,
    "It opens only with this home's passphrase. Keep the two in different places.",
    'On a new computer, once the old one is off, choose "Restore" on the first page of Busbar,',
    'or run:  busbar home recover THIS-FILE',
    ...formatBlock(KEYS, printed, keys),
    ...(settings === undefined ? [] : formatBlock(SETTINGS, packSettings(settings), keys)),
  ];
  return { name: `home-recovery-${formatKeyTag(keys)}.txt`, text: `${lines.join('\n')}\n` };
}

export interface ParsedRecovery extends Pick<Recovery, 'chain' | 'keys'> {
  readonly name: string | undefined;
  /** Unchecked JSON; null: the block is damaged; undefined: there is none. */
  readonly settings: unknown;
}

function findBlock(text: string, label: string): Uint8Array | undefined {
  const begin = `-----BEGIN ${label}-----`;
  const start = text.lastIndexOf(begin);
  const [block = ''] = text.slice(start + begin.length).split('-----END', 1);
  return start < 0 ? undefined : Buffer.from(block, 'base64');
}

/** A file that is cut off within its keys needs none, because it restores nothing. */
export const needsPassphrase = (text: string): boolean => text.includes(`-----END ${KEYS}-----`);

export const isRecoveryFile = (text: string): boolean =>
  needsPassphrase(text) || RECOVERY.read(text) !== undefined;

function unpackSettings(packed: Uint8Array = new Uint8Array()): unknown {
  try {
    const options = { maxOutputLength: MAX_RECOVERY_SETTINGS_BYTES };
    return JSON.parse(inflateSync(packed, options).toString());
  } catch {
    return null;
  }
}

interface Blocks {
  readonly printed: string;
  readonly settings: unknown;
}

function refusePassphrase(fault: 'missing' | 'mistyped' | 'wrong'): never {
  throw new ExplainedError('KEY_FILE', explain('errors.homeRecovery.passphrase', { fault }));
}

function readEncrypted(text: string, typed = ''): Blocks {
  if (typed.trim() === '') refusePassphrase('missing');
  const passphrase = normalisePassphrase(typed) ?? refusePassphrase('mistyped');
  const [keys, settings] = [findBlock(text, KEYS), findBlock(text, SETTINGS)];
  const printed = (keys && decryptBytes(keys, passphrase, SCRYPT_N)) ?? refusePassphrase('wrong');
  return {
    printed: Buffer.from(printed).toString(),
    settings: settings && unpackSettings(decryptBytes(settings, passphrase, SCRYPT_N)),
  };
}

function readPlain(text: string): Blocks {
  const settings = findBlock(text, PLAIN_SETTINGS);
  return { printed: text, settings: settings && unpackSettings(settings) };
}

/** Returns undefined if the text has no complete keys. Throws KEY_FILE for the passphrase. */
export function parseRecoveryFile(text: string, passphrase?: string): ParsedRecovery | undefined {
  if (text.length > MAX_RECOVERY_FILE_BYTES) return undefined;
  const blocks = needsPassphrase(text) ? readEncrypted(text, passphrase) : readPlain(text);
  const found = RECOVERY.read(blocks.printed);
  if (found === undefined) return undefined;
  const { owner, meter, ...chain } = found;
  return {
    name: /^Recovery (?:file )?of (.{1,64}), the home in /m.exec(text)?.[1],
    chain,
    keys: { owner, meter },
    settings: blocks.settings,
  };
}
