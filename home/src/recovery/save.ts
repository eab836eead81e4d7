// Makes the recovery file of a home that has joined, and knows whether the last one is up to date.
import { z } from 'zod';
import { fromHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { readKeys } from '../folder/keys.js';
import { homePaths } from '../folder/paths.js';
import { type HomeSettings, readSettings } from '../folder/settings.js';
import type { HomeNode } from '../../../client/src/nodes.js';
import { readNodes } from '../link/knownNodes.js';
import {
  derivePassphrase,
  formatRecoveryFile,
  normalisePassphrase,
  type Recovery,
  type RecoveryFile,
} from './file.js';
import { collectSettings, computeDigest, type SavedSettings } from './settings.js';

const recordForm = z.object({
  savedMs: z.number(),
  digest: z.string(),
  isEncrypted: z.boolean().default(false),
});

/** The longest address that the keys' part of the file can hold. */
const MAX_ADDRESS_BYTES = 200;

export function describeChain(
  { chainId, checkpoint }: HomeSettings,
  nodes: readonly HomeNode[],
): Recovery['chain'] {
  const { height = '0', hash = chainId } = checkpoint ?? {};
  return {
    chainId: fromHex(chainId) as Hash,
    checkpoint: { height: BigInt(height), hash: fromHex(hash) as Hash },
    nodes: nodes
      .filter(({ address }) => Buffer.byteLength(address) <= MAX_ADDRESS_BYTES)
      .map(({ publicKey, address }) => ({ publicKey: fromHex(publicKey) as PublicKey, address })),
  };
}

/** Throws STORE_WRITE. */
export function recordSaved(dir: string, settings: SavedSettings, isEncrypted: boolean): void {
  writeJsonDurably(homePaths(dir).recovery, {
    savedMs: Date.now(),
    digest: computeDigest(settings),
    isEncrypted,
  });
}

/** `password`: of keys that have one. Throws KEY_FILE. */
export const readPassphrase = (dir: string, password?: string): string =>
  derivePassphrase(readKeys(dir, password));

/**
 * The caller shows that it has the passphrase, so that nobody keeps a file which they cannot open.
 * Throws KEY_FILE, FILE_FORMAT, STORE_WRITE.
 */
export function createRecoveryFile(
  dir: string,
  passphrase: string,
  password?: string,
): RecoveryFile {
  const keys = readKeys(dir, password);
  if (normalisePassphrase(passphrase) !== derivePassphrase(keys))
    throw new ExplainedError('KEY_FILE', explain('errors.homeRecovery.otherPassphrase'));
  const home = readSettings(dir);
  const settings = collectSettings(dir);
  const chain = describeChain(home, readNodes(dir));
  const file = formatRecoveryFile({ name: home.name, dir, chain, keys, settings });
  recordSaved(dir, settings, true);
  return file;
}

export interface RecoveryState {
  /** Wall ms; undefined: no file with settings was ever made. */
  readonly savedMs: number | undefined;
  readonly isCurrent: boolean;
  /** The newest file is one without a passphrase, and so not current. */
  readonly isUnencrypted: boolean;
}

export function readRecoveryState(dir: string): RecoveryState {
  const { savedMs, digest, isEncrypted } =
    recordForm.safeParse(readJsonIfThere(homePaths(dir).recovery)).data ?? {};
  const isCurrent = isEncrypted === true && digest === computeDigest(collectSettings(dir));
  return { savedMs, isCurrent, isUnencrypted: isEncrypted === false };
}
