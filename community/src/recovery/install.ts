// Replaces the content of a register by that of a recovery copy, in one transaction, so that an
// interrupted recovery leaves the register as it was.
import { join } from 'node:path';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { separateGroup } from '../../../platform/src/fileGroup.js';
import type { PieceFolder } from '../../../node/src/registerCopy/files.js';
import { computePieceName, ERASURE_PREFIX_BYTES } from '../../../node/src/registerCopy/format.js';
import type { RecoveryKeys } from '../../../node/src/registerCopy/sealing.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import { clearCalls } from '../access/apiCalls.js';
import { recordRestore } from '../invoices/runTable.js';
import { applyErasures } from '../office/erase.js';
import { migrate, useRegister } from '../office/openRegister.js';
import { createChecksums, quoteName } from '../register/checksums.js';
import { locateRegister, type Register } from '../register/database.js';
import { addErasures, computeErasureMark } from '../register/erasureList.js';
import { NEEDS_SCRUB_META } from '../register/settings.js';
import { storeSourceFile } from '../register/sources.js';
import {
  type CopyIndex,
  dumpRows,
  insertRows,
  LOCAL_TABLES,
  readSchema,
  SEQUENCES,
} from './contents.js';
import { type FoundCopy, openPiece } from './findCopies.js';

export interface FetchedCopy {
  readonly copy: FoundCopy;
  readonly folder: PieceFolder;
  readonly keys: RecoveryKeys;
  /** The erasures that any copy knows of, since the chosen one may be older than an erasure. */
  readonly erasures: readonly string[];
}

function readContent({ folder, keys }: FetchedCopy, pieces: readonly string[]): Buffer {
  const open = (name: string): Buffer => {
    const piece = readBoundedFile(join(folder.path, name));
    const content = computePieceName(piece) === name ? openPiece(piece, keys) : undefined;
    if (content !== undefined) return content;
    throw new ProtocolError('FILE_FORMAT', 'the copy is damaged: name another one with --copy');
  };
  return Buffer.concat(pieces.map(open));
}

/**
 * Indexes and triggers come after the rows, so that no trigger fires for them. The copy may be of
 * an older release, so the machine's own rows return only after its tables are migrated.
 */
function replaceRows(register: Register, { schema, rows }: CopyIndex, fetched: FetchedCopy): void {
  const own = LOCAL_TABLES.map((table) => ({ table, batches: [...dumpRows(register, table)] }));
  for (const { type, name } of readSchema(register))
    register.exec(`DROP ${type} IF EXISTS ${quoteName(name)}`);
  for (const { type, sql } of schema) if (type === 'table') register.exec(sql);
  for (const { table, pieces } of rows) {
    if (table === SEQUENCES) register.exec(`DELETE FROM ${SEQUENCES}`);
    insertRows(register, table, readContent(fetched, pieces).toString());
  }
  for (const { type, sql } of schema) if (type !== 'table') register.exec(sql);
  migrate(register);
  for (const { table, batches } of own)
    for (const json of batches) insertRows(register, table, json);
  createChecksums(register);
}

function listErasedMarks(register: Register, prefixes: readonly string[]): string[] {
  const erased = new Set(prefixes);
  return register
    .all<{ secret: Uint8Array }>('SELECT secret FROM members')
    .map(computeErasureMark)
    .filter((mark) => erased.has(mark.slice(0, 2 * ERASURE_PREFIX_BYTES)));
}

/** Creates the register if there is none. Its operators and its passwords stay. */
export async function installCopy(dir: string, fetched: FetchedCopy): Promise<void> {
  const index = JSON.parse(readContent(fetched, fetched.copy.summary.index).toString());
  const { sources, groups = [], erasures } = index as CopyIndex;
  const replace = (register: Register): void => {
    register.exec('PRAGMA foreign_keys = OFF');
    register.transact(() => {
      replaceRows(register, index, fetched);
      for (const { hash, pieces } of sources)
        storeSourceFile(register, fromHex(hash) as Uint8Array, readContent(fetched, pieces));
      for (const pieces of groups) {
        const content = pieces.values().map((piece) => readContent(fetched, [piece]));
        for (const { hash, bytes } of separateGroup(content))
          storeSourceFile(register, fromHex(hash) as Uint8Array, bytes);
      }
      recordRestore(register);
      clearCalls(register);
      // This removes the source files that only the replaced register had.
      register.writeMeta(NEEDS_SCRUB_META, true);
      const marks = [...erasures, ...listErasedMarks(register, fetched.erasures)];
      addErasures(locateRegister(dir).erasures, marks);
    });
  };
  await useRegister(dir, replace, { create: true, skipsUpkeep: true });
  await useRegister(dir, applyErasures, { skipsUpkeep: true });
}
