// The free space on the disk of the store, and the one threshold at which a node warns about it.
import { existsSync, statfsSync } from 'node:fs';
import type { Cause } from '../../../rpc/src/methods/diagnosisForm.js';

const GB = 1e9;
/** A disk is nearly full below both limits, so that neither a small nor a large one warns early. */
const LOW_SHARE = 0.1;
const LOW_BYTES = 5 * GB;

export function measureDisk(dir: string): { freeBytes: number; sizeBytes: number } {
  const { bavail, blocks, bsize } = statfsSync(dir);
  return { freeBytes: bavail * bsize, sizeBytes: blocks * bsize };
}

export function explainLowDisk(dir: string): readonly Cause[] {
  // The store reports a folder that has gone.
  if (!existsSync(dir)) return [];
  const { freeBytes, sizeBytes } = measureDisk(dir);
  if (freeBytes >= Math.min(LOW_SHARE * sizeBytes, LOW_BYTES)) return [];
  const detail =
    `only ${(freeBytes / GB).toFixed(1)} GB are free on the disk of ${dir}: free some space. ` +
    'On a full disk this node stops, and loses nothing';
  return [{ code: 'disk', detail }];
}
