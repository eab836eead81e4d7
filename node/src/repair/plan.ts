// Finds the blocks of a store that are dated in the future, and whether they can be annulled.
import { join } from 'node:path';
import type { Annulment } from '../../../core/src/annulment.js';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader, type Header } from '../../../core/src/header.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { openFileDevice } from '../signer/device.js';
import { LockFile } from '../signer/lockFile.js';
import { LOCK_FILE } from '../signer/signer.js';
import type { BlockStore } from '../store/store.js';
import { largest } from '../../../core/src/amount.js';
import { listJumpCopies } from './jumpCopies.js';

const readHeader = (store: BlockStore, height: bigint): Header =>
  present(decodeHeader(present(store.header(height), 'a stored height')), 'a stored header');

/** The height of the copy from which a repair starts; 0 for genesis. Throws HISTORY_PRUNED. */
export function findRepairStart(store: BlockStore, dataDir: string, firstHeight: bigint): bigint {
  const firstBlock = store.firstBlock() ?? 1n;
  if (firstBlock <= 1n) return 0n;
  const copy = listJumpCopies(dataDir).findLast((height) => height < firstHeight);
  if (copy !== undefined && copy + 1n >= firstBlock) return copy;
  throw new ProtocolError(
    'HISTORY_PRUNED',
    `this node's blocks begin at ${firstBlock}, and it has no copy of its store from before the ` +
      'wrong date: repair another node, let this one finish its history first (snapshotSync), ' +
      'or wait for the date of the newest block',
  );
}

/** A lock stands for a signed precommit (consensus 6.1a), so its block has to become final. */
function checkNoLock(dataDir: string, tip: bigint): void {
  const file = new LockFile(openFileDevice(join(dataDir, LOCK_FILE)));
  const height = file.newest?.height ?? 0n;
  file.close();
  if (height <= tip) return;
  throw new ProtocolError(
    'NOT_READY',
    `the node was stopped while it signed block ${height}: start it, stop it after a few ` +
      'seconds, and run this command again',
  );
}

export interface Planning {
  readonly genesis: Genesis;
  readonly dataDir: string;
  /** Chain ms. */
  readonly nowMs: bigint;
}

/** Undefined if no block is in the future. Throws NOT_SUPPORTED, NOT_READY, HISTORY_PRUNED. */
export function planAnnulment(store: BlockStore, given: Planning): Annulment | undefined {
  const { genesis, dataDir, nowMs } = given;
  const lastHeight = store.tip()?.height ?? 0n;
  const floor = genesis.annulled?.at(-1)?.lastHeight ?? 0n;
  if (lastHeight <= floor || readHeader(store, lastHeight).time <= nowMs) return undefined;
  const lowest = largest(floor + 1n, store.tip()?.base ?? 1n);
  let firstHeight = lastHeight + 1n;
  while (firstHeight > lowest && readHeader(store, firstHeight - 1n).time > nowMs) firstHeight--;
  if (firstHeight === 1n)
    throw new ProtocolError(
      'NOT_SUPPORTED',
      "even the first block is dated after this machine's clock: correct the clock or, if it " +
        'is right, set up a new community',
    );
  findRepairStart(store, dataDir, firstHeight);
  checkNoLock(dataDir, lastHeight);
  return { firstHeight, lastHeight, timeMs: nowMs };
}
