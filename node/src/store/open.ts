// The store in a data directory. One process at a time: LevelDB's lock file holds the second off.
import { join } from 'node:path';
import { makeDirectory } from '../../../platform/src/directory.js';
import { withWayOut } from '../../../platform/src/trouble.js';
import { openLevel } from './level.js';
import { BlockStore, type OnFatal } from './store.js';
import { STORE_DIR } from './storeDir.js';

/** Throws STORE_LOCKED, STORE_WRITE or STORE_DAMAGED. Call `checkStore` before believing it. */
export async function openStore(dataDir: string, onFatal: OnFatal): Promise<BlockStore> {
  makeDirectory(dataDir);
  const kv = await openLevel(join(dataDir, STORE_DIR)).catch((error: unknown) => {
    throw withWayOut(error, dataDir);
  });
  try {
    return new BlockStore(kv, (error) => onFatal(withWayOut(error, dataDir) as typeof error));
  } catch (error) {
    await kv.close();
    throw withWayOut(error, dataDir);
  }
}
