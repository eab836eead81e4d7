// Decides whether a store that no node has open can be relied on (reliability D31). A compaction
// gives damaged records new checksums, so after the tables the records themselves are read.
import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { makeDirectory } from '../../../platform/src/directory.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { linksOf, openStoredState } from '../start.js';
import { checkStore } from '../store/check.js';
import { withStore } from '../store/stopped.js';
import { STORE_DIR } from '../store/storeDir.js';
import { describeTables, maskDamagedBlocks, listDamagedTables } from '../store/tables.js';
import type { PackedFile } from './pack.js';
import { linkStoreFile, useStoreFiles } from './store.js';

export interface StoreCheck {
  readonly genesis: Genesis;
  /** The store must have at least this block. */
  readonly height?: bigint;
  /** Checks only what a node needs to go on: the newest blocks and the whole state. */
  readonly isBrief?: boolean;
}

export const isStoreDamage = (error: unknown): error is ProtocolError =>
  error instanceof ProtocolError && error.code === 'STORE_DAMAGED';

/** Without the advice, which depends on who reports it. */
export const describeDamage = (error: ProtocolError): string =>
  (isStoreDamage(error.cause) ? error.cause : error).message;

/**
 * Makes `to` a data directory with these files of a store. LevelDB reads tables under their older
 * ending too, but writes none. Otherwise it would write through the link to a table that the
 * manifest does not name yet.
 */
function linkFiles(dataDir: string, files: readonly PackedFile[], to: string): void {
  const locate = (name: string): string => join(to, STORE_DIR, name.replace(/\.ldb$/, '.sst'));
  rmSync(to, { recursive: true, force: true });
  makeDirectory(join(to, STORE_DIR));
  for (const file of files) linkStoreFile(dataDir, file, locate);
}

/** Makes a store in `to` in which reading a damaged part of these tables gives an error. */
export function cloneMasked(dataDir: string, to: string, tables: readonly string[]): Promise<void> {
  const mask = (file: PackedFile): PackedFile => {
    const name = basename(file.name);
    if (!tables.includes(name)) return file;
    return { ...file, from: maskDamagedBlocks(readTable(join(dataDir, STORE_DIR, name))) };
  };
  return useStoreFiles(dataDir, async (files) => linkFiles(dataDir, files.map(mask), to));
}

/** One with a bad sector counts as empty. */
function readTable(path: string): Buffer {
  try {
    return readBoundedFile(path);
  } catch {
    return Buffer.alloc(0);
  }
}

/** Returns the damage that it finds. Throws WRONG_CHAIN, CHAIN_AHEAD, STORE_LOCKED, STORE_WRITE. */
export async function inspectStore(
  dataDir: string,
  { genesis, height = 0n, isBrief = false }: StoreCheck,
): Promise<string | undefined> {
  const tables = await listDamagedTables(join(dataDir, STORE_DIR));
  if (tables.length > 0 && !isBrief) return describeTables(tables);
  const scratch = join(dataDir, STORE_DIR, 'masked');
  try {
    if (tables.length > 0) await cloneMasked(dataDir, scratch, tables);
    await withStore(tables.length > 0 ? scratch : dataDir, async (store) => {
      const tip = store.tip()?.height ?? 0n;
      if (tip < height)
        throw new ProtocolError('STORE_DAMAGED', `the blocks after ${tip} are missing`);
      if (!isBrief) await store.records.checkAll();
      const { at } = await openStoredState(genesis, store, { log: { info() {} } });
      for (const _ of store.sheets.checkPages(at.base.sheets));
      if (!isBrief) await checkStore(store, { linksOf, depth: Number.POSITIVE_INFINITY });
    });
    return undefined;
  } catch (error) {
    if (!isStoreDamage(error)) throw error;
    return describeDamage(error).replaceAll(scratch, dataDir);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** As `inspectStore`, for the files of a store whose node may be running. */
export async function inspectStoreFiles(
  dataDir: string,
  files: readonly PackedFile[],
  check: StoreCheck,
): Promise<string | undefined> {
  // Inside the store's folder, so that what a crash leaves goes where that is replaced.
  const scratch = join(dataDir, STORE_DIR, 'check');
  try {
    linkFiles(dataDir, files, scratch);
    const damage = await inspectStore(scratch, check);
    return damage?.replaceAll(scratch, dataDir).replaceAll('.sst', '.ldb');
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
