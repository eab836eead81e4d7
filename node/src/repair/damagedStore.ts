// Before a node starts, replaces its damaged store by one that is made from the backup and from
// the blocks that are still sound (reliability D18). No block may be lost on the way.
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { syncDirectory } from '../../../platform/src/directory.js';
import { withWayOut } from '../../../platform/src/trouble.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { type Assembled, assembleStore } from '../backup/assemble.js';
import { describeDamage, inspectStore, isStoreDamage } from '../backup/checkStore.js';
import { findDamage, findStoreDamage, recordDamage } from '../backup/damage.js';
import { findBackupKey } from '../backup/lock.js';
import { classifyFailure, findState } from '../backup/state.js';
import type { Log, Stop } from '../ports.js';
import { openStoredState, type StoredState } from '../start.js';
import { openStore } from '../store/open.js';
import { locateUncheckedMark } from '../store/stateWatch.js';
import { hasStore } from '../store/stopped.js';
import type { BlockStore } from '../store/store.js';
import { STORE_DIR } from '../store/storeDir.js';
import { describeTables, listDamagedTables } from '../store/tables.js';

const PROGRESS_BLOCKS = 10_000n;
const BEFORE_REBUILD = 'before-rebuild';
const KEPT_MS = 7 * DAY_MS;

export interface Opening {
  readonly genesis: Genesis;
  readonly dataDir: string;
  readonly log: Log;
  readonly stop: Stop;
}

interface Opened {
  readonly store: BlockStore;
  readonly stored: StoredState;
}

/** A store that is accepted has this name until it is in its place. */
const locateRebuilt = (dataDir: string): string => join(dataDir, `${STORE_DIR}.rebuilt`);

/** The height that the store had reached by the backup's notes, which lie on the same disk. */
function findNotedHeight(dataDir: string): bigint {
  const [claim, log] = [findState(dataDir, 'claim'), findState(dataDir, 'log')];
  return claim && log?.name === basename(claim.repository) ? BigInt(log.height) : 0n;
}

/** Every step can be repeated after a crash. */
function swapStores(dataDir: string): void {
  if (hasStore(dataDir)) {
    rmSync(join(dataDir, BEFORE_REBUILD), { recursive: true, force: true });
    renameSync(join(dataDir, STORE_DIR), join(dataDir, BEFORE_REBUILD));
  }
  renameSync(locateRebuilt(dataDir), join(dataDir, STORE_DIR));
  syncDirectory(dataDir);
  recordDamage(dataDir, 'store', { repaired: 1, remaining: [] });
}

/** The damaged store stays for a week, and then goes because its blocks would never expire. */
export function dropReplacedStore(dataDir: string): void {
  if (Date.now() - (findDamage(dataDir, 'store')?.foundMs ?? 0) > KEPT_MS)
    rmSync(join(dataDir, BEFORE_REBUILD), { recursive: true, force: true });
}

/** Returns whether the store was replaced. */
async function rebuild(opening: Opening, damage: string, isUsable: boolean): Promise<boolean> {
  const { genesis, dataDir, log } = opening;
  const repository = findState(dataDir, 'claim')?.repository;
  const target = `${locateRebuilt(dataDir)}.part`;
  const remove = (): void => rmSync(target, { recursive: true, force: true });
  log.warn({ code: 'STORE_DAMAGED', error: damage }, 'the store is damaged, and is being rebuilt');
  let found: Assembled | undefined;
  try {
    remove();
    found = await assembleStore({
      genesis,
      dataDir,
      target,
      backup: repository ? { repository, key: findBackupKey(dataDir) } : undefined,
      hasOwnStore: true,
      needsSoundCopy: isUsable,
      onProgress(height) {
        if (height % PROGRESS_BLOCKS === 0n) log.info({ height: `${height}` }, 'rebuilding');
      },
    });
  } catch (error) {
    if (!(error instanceof ProtocolError) && classifyFailure(error) === undefined) throw error;
    log.warn({ error: (error as Error).message }, 'the store could not be rebuilt');
    return false;
  }
  if (!found || found.height < found.newestHeight || found.height < findNotedHeight(dataDir)) {
    remove();
    const error =
      repository && !existsSync(repository)
        ? "the backup's disk is missing: connect it, and start again"
        : 'a part of the store has no sound copy, here or in a backup';
    log.warn({ error }, 'the store could not be rebuilt');
    return false;
  }
  renameSync(target, locateRebuilt(dataDir));
  swapStores(dataDir);
  log.warn({ height: `${found.height}` }, 'the store was rebuilt with all blocks: check the disk');
  return true;
}

/**
 * For damage that is on record, which a start may not notice. Returns it if the newest blocks or
 * the state stay damaged.
 */
async function repairNoted(opening: Opening): Promise<string | undefined> {
  const { genesis, dataDir } = opening;
  const unusable = await inspectStore(dataDir, { genesis, isBrief: true });
  if (unusable !== undefined)
    return (await rebuild(opening, unusable, false)) ? undefined : unusable;
  // Without a backup nothing can repair an old block, and the watch will report it again.
  const damage = findState(dataDir, 'claim') && (await inspectStore(dataDir, { genesis }));
  if (damage === undefined) recordDamage(dataDir, 'store', { remaining: [] });
  else await rebuild(opening, damage, true);
  return undefined;
}

/** Some damage makes LevelDB abort the process at every start. Returns whether that is likely. */
async function checkAfterAbort(dataDir: string): Promise<boolean> {
  const mark = locateUncheckedMark(dataDir);
  const tables = existsSync(mark) ? await listDamagedTables(join(dataDir, STORE_DIR)) : [];
  if (tables.length > 0) recordDamage(dataDir, 'store', { remaining: [describeTables(tables)] });
  try {
    if (hasStore(dataDir)) writeFileSync(mark, '');
  } catch {
    // Opening the store says what is wrong with the disk.
  }
  return tables.length > 0;
}

async function open(opening: Opening): Promise<Opened> {
  const { genesis, dataDir, stop } = opening;
  const store = await openStore(dataDir, (error) => {
    if (isStoreDamage(error))
      recordDamage(dataDir, 'store', { remaining: [describeDamage(error)] });
    stop(error);
  });
  try {
    return { store, stored: await openStoredState(genesis, store, opening) };
  } catch (error) {
    await store.close();
    throw withWayOut(error, dataDir);
  }
}

/** Throws as `openStore` and `openStoredState`. */
export async function openRepairedStore(opening: Opening): Promise<Opened> {
  const { dataDir } = opening;
  if (existsSync(locateRebuilt(dataDir))) swapStores(dataDir);
  const wouldAbort = await checkAfterAbort(dataDir);
  const left = findStoreDamage(dataDir) && (await repairNoted(opening));
  // Otherwise it tries: the node may go on for long without the damaged part.
  if (left && wouldAbort) throw withWayOut(new ProtocolError('STORE_DAMAGED', left), dataDir);
  let opened: Opened;
  try {
    opened = await open(opening);
  } catch (error) {
    if (!isStoreDamage(error)) throw error;
    recordDamage(dataDir, 'store', { remaining: [describeDamage(error)] });
    if (left || !(await rebuild(opening, describeDamage(error), false))) throw error;
    return open(opening);
  }
  // Damage to the end of LevelDB's log takes the newest blocks away without an error.
  const height = opened.store.tip()?.height;
  if (height === undefined || height >= findNotedHeight(dataDir)) return opened;
  await opened.store.close();
  await rebuild(opening, `the blocks after ${height} are missing`, true);
  return open(opening);
}
