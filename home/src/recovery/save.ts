// Makes the recovery file of a home that has joined, and knows whether the last one is up to date.
import { z } from 'zod';
import { fromHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';
import { readKeys } from '../folder/keys.js';
import { homePaths } from '../folder/paths.js';
import { type HomeSettings, readSettings } from '../folder/settings.js';
import type { HomeNode } from '../../../client/src/nodes.js';
import { readNodes } from '../link/knownNodes.js';
import { formatRecoveryFile, type Recovery, type RecoveryFile } from './file.js';
import { collectSettings, computeDigest, type SavedSettings } from './settings.js';

const recordForm = z.object({ savedMs: z.number(), digest: z.string() });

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
export function recordSaved(dir: string, settings: SavedSettings): void {
  writeJsonDurably(homePaths(dir).recovery, {
    savedMs: Date.now(),
    digest: computeDigest(settings),
  });
}

/** `password`: of keys that have one. Throws KEY_FILE, FILE_FORMAT, STORE_WRITE. */
export function createRecoveryFile(dir: string, password?: string): RecoveryFile {
  const keys = readKeys(dir, password);
  const home = readSettings(dir);
  const settings = collectSettings(dir);
  const chain = describeChain(home, readNodes(dir));
  const file = formatRecoveryFile({ name: home.name, dir, chain, keys, settings });
  recordSaved(dir, settings);
  return file;
}

export interface RecoveryState {
  /** Wall ms; undefined: no file with settings was ever made. */
  readonly savedMs: number | undefined;
  readonly isCurrent: boolean;
}

export function readRecoveryState(dir: string): RecoveryState {
  const { savedMs, digest } =
    recordForm.safeParse(readJsonIfThere(homePaths(dir).recovery)).data ?? {};
  return { savedMs, isCurrent: digest === computeDigest(collectSettings(dir)) };
}
