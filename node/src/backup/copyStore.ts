// Makes a copy of the store for a repository, and decides whether it is sound (reliability D31).
import { join, relative } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { findStoreDamage, recordDamage } from './damage.js';
import { DATA } from './files.js';
import type { Manifest, StoredFile, Unlocked } from './manifest.js';
import { hasContent, repairFiles } from './repair.js';
import type { PackedFile } from './pack.js';
import { useStoreFiles } from './store.js';

export interface Verifying {
  readonly dataDir: string;
  readonly genesis: Genesis;
  /** The store has at least this block. */
  readonly height: bigint;
  readonly from: Unlocked;
  /** The newest copy that was verified. */
  readonly sound: Manifest | undefined;
  readonly store: (files: readonly PackedFile[]) => Manifest;
  /** Called with true before a step that reports no progress, and with false in the others. */
  readonly onStep: (isSilent: boolean) => void;
}

/** A faulty read would otherwise be kept as sound, and later be written over the sound table. */
const isCopied = (files: readonly PackedFile[], stored: readonly StoredFile[]): boolean =>
  files.every(({ from }, i) => {
    const file = stored[i];
    return !('descriptor' in from) || (file !== undefined && hasContent(from.descriptor, file));
  });

/**
 * Repairs the tables that the sound copy has, copies the store, and reads all its records. It notes
 * what it finds. Throws STORE_DAMAGED if the files cannot even be listed.
 */
export async function copyAndVerify(verifying: Verifying): Promise<Manifest> {
  const { dataDir, from, sound, onStep } = verifying;
  const locate = (name: string): string => join(dataDir, relative(DATA, name));
  const { repaired } = repairFiles(sound?.files ?? [], {
    from,
    locate,
    onFile: () => onStep(false),
  });
  recordDamage(dataDir, 'store', { repaired });
  // Commands that only save a change need not load the rules.
  const { inspectStoreFiles } = await import('./checkStore.js');
  return useStoreFiles(dataDir, async (files) => {
    const manifest = verifying.store(files);
    if (files.length === 0) return manifest;
    onStep(true);
    try {
      const damage = await inspectStoreFiles(dataDir, files, verifying);
      if (damage !== undefined) recordDamage(dataDir, 'store', { remaining: [damage] });
      // A compaction may have dropped a damaged record that a later one had replaced.
      else if (findStoreDamage(dataDir) !== undefined)
        recordDamage(dataDir, 'store', { repaired: 1, remaining: [] });
      return { ...manifest, isVerified: damage === undefined && isCopied(files, manifest.files) };
    } catch (error) {
      // An unfinished repair of the clock, for example, says nothing about the disk.
      if (error instanceof ProtocolError) return manifest;
      throw error;
    } finally {
      onStep(false);
    }
  });
}
