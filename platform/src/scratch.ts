// Temporary folders whose files need not survive a power cut, so that writes to them skip the sync.
// Only a new, empty folder with a random name can become one, and only for the thread that creates
// it: no option, variable or file turns off the syncs of an existing node or home. Another process
// may find a file missing while it is being replaced.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';

export interface ScratchFolder {
  readonly path: string;
  /** Deletes the folder with all its files. */
  readonly remove: () => void;
}

/** Absolute paths, each with a separator at its end. */
const scratchPaths = new Set<string>();

export function createScratchFolder(prefix: string): ScratchFolder {
  const path = resolve(mkdtempSync(join(tmpdir(), prefix)));
  scratchPaths.add(path + sep);
  const remove = (): void => {
    scratchPaths.delete(path + sep);
    rmSync(path, { recursive: true, force: true });
  };
  return { path, remove };
}

/** False only for a scratch folder and what it contains. */
export function needsSync(path: string): boolean {
  for (const folder of scratchPaths) if ((resolve(path) + sep).startsWith(folder)) return false;
  return true;
}
