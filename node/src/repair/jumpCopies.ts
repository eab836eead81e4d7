// A clock repair needs a state from before the wrong date, which a node without its first blocks
// cannot compute again (consensus 5.4b). Before a block that is dated well after its parent, such a
// node therefore keeps hard links to its store's files. LevelDB only appends to a file, so each
// link has the length of that moment in its name.
import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BlockStore } from '../store/store.js';
import type { Executor } from '../engine/executor.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { Log } from '../ports.js';
import { STORE_DIR } from '../store/storeDir.js';
import { findExpiry, readRetention } from '../../../state/src/retention/expiry.js';
import { hasRetention } from '../ownRetention.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import { timeOf } from '../store/prune.js';
import { linkStoreFile, useStoreFiles } from '../backup/store.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';

/** A chain that is ahead by less catches up with its date soon enough. */
const MIN_JUMP_MS = 3_600_000;
const MAX_COPIES = 3;
const KEPT_DAYS = 14;

export interface JumpCopyNeeds {
  readonly dataDir: string;
  readonly genesis: Genesis;
  readonly store: BlockStore;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly log: Pick<Log, 'warn'>;
}

/** Inside the store's folder, so that the copies go where that is deleted or replaced. */
const locate = (dataDir: string, name: bigint | 'part' | '' = ''): string =>
  join(dataDir, STORE_DIR, 'before-jump', `${name}`);

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

/** The height of each copy, ascending. */
export function listJumpCopies(dataDir: string): readonly bigint[] {
  const names = existsSync(locate(dataDir)) ? readdirSync(locate(dataDir)) : [];
  return names
    .filter((name) => /^\d+$/.test(name))
    .map(BigInt)
    .sort((a, b) => Number(a - b));
}

async function keepCopy({ dataDir, store, log }: JumpCopyNeeds, height: bigint): Promise<void> {
  await store.flush();
  const part = locate(dataDir, 'part');
  try {
    for (const old of [part, locate(dataDir, height)]) remove(old);
    makeDirectory(part);
    await useStoreFiles(dataDir, async (files) => {
      for (const file of files)
        linkStoreFile(dataDir, file, (name, size) => join(part, `${name}@${size}`));
    });
    syncDirectory(part);
    renameSync(part, locate(dataDir, height));
    syncDirectory(locate(dataDir));
    // An older copy also serves for all later jumps, so the oldest stay.
    for (const old of listJumpCopies(dataDir).slice(MAX_COPIES - 1, -1))
      remove(locate(dataDir, old));
  } catch (error) {
    log.warn({ error: (error as Error).message }, 'could not keep a copy for a clock repair');
  }
}

/** Call it before the block of this time is stored. Undefined if there is nothing to wait for. */
export function keepBeforeJump(needs: JumpCopyNeeds, timeMs: bigint): Promise<void> | undefined {
  const { executor, store, genesis } = needs;
  const { parent, chain } = executor.at;
  const leastMs = Math.max(MIN_JUMP_MS, 2 * chain.consensus.maxIdleMs) * genesis.rate;
  if (timeMs - parent.timeMs <= leastMs) return undefined;
  const { invoicedMs } = readRetention({ world: executor.world(), chain });
  const isNeeded = hasRetention(executor) && (invoicedMs > 0n || (store.firstBlock() ?? 1n) > 1n);
  return isNeeded ? keepCopy(needs, parent.height) : undefined;
}

/** Deletes the copies that are old, or whose next block has expired. */
export function dropJumpCopies({ dataDir, store, executor }: JumpCopyNeeds): void {
  const { parent, chain } = executor.at;
  remove(locate(dataDir, 'part'));
  for (const height of listJumpCopies(dataDir).filter((one) => one < parent.height)) {
    const { dueMs } = findExpiry({ world: executor.world(), chain }, parent.timeMs, KEPT_DAYS);
    if (height + 1n < (store.firstBlock() ?? 0n) || timeOf(store, height + 1n) < dueMs)
      remove(locate(dataDir, height));
  }
}

/** Makes a store in `target`. Its files are real copies, because LevelDB will write to them. */
export function restoreJumpCopy(dataDir: string, height: bigint, target: string): void {
  makeDirectory(join(target, STORE_DIR));
  for (const link of readdirSync(locate(dataDir, height))) {
    const [name = '', length] = link.split('@');
    const bytes = readBoundedFile(join(locate(dataDir, height), link)).subarray(0, Number(length));
    writeFileSync(join(target, STORE_DIR, name), bytes, { flush: true });
  }
}
