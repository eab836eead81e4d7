// The files of a store, also while its node runs: what they would be after a crash at one moment.
// LevelDB never changes a table, only appends to logs and the manifest, and deletes a file only
// after a change of the manifest. So files that were opened under one manifest belong together.
import {
  closeSync,
  existsSync,
  fstatSync,
  linkSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { assert } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { STORE } from './files.js';
import { type PackedFile, readChunks } from './pack.js';

const MAX_TRIES = 50;
const AGAIN_MS = 100;

function readManifest(folder: string) {
  const current = readFileSync(join(folder, 'CURRENT'));
  const name = current.toString().trim();
  return { current, name, bytes: readFileSync(join(folder, name)) };
}

/** Undefined if the store changed its files meanwhile. The caller closes `descriptors`. */
function openFiles(folder: string, descriptors: number[]): readonly PackedFile[] | undefined {
  try {
    const manifest = readManifest(folder);
    // Opening LOCK would release the lock of a node in this process.
    const names = readdirSync(folder).filter((name) => /^\d+\.(ldb|sst|log)$/.test(name));
    // Newest first: once a log has begun, the one before it is complete.
    names.sort((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10));
    const files = names.map((name): PackedFile => {
      const descriptor = openSync(join(folder, name), 'r');
      descriptors.push(descriptor);
      return { name: `${STORE}/${name}`, from: { descriptor, size: fstatSync(descriptor).size } };
    });
    const after = readManifest(folder);
    if (after.name !== manifest.name || !after.bytes.equals(manifest.bytes)) return undefined;
    return [
      { name: `${STORE}/CURRENT`, from: manifest.current },
      { name: `${STORE}/${manifest.name}`, from: manifest.bytes },
      ...files,
    ];
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    throw new ProtocolError('STORE_DAMAGED', `the blocks cannot be read: ${message}`);
  }
}

/** LevelDB deletes a manifest only after CURRENT has named the next one. */
function checkCurrent(folder: string): void {
  const path = join(folder, 'CURRENT');
  const name = existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  if (name === undefined || existsSync(join(folder, name.trim()))) return;
  if (name === readFileSync(path, 'utf8'))
    throw new ProtocolError('STORE_DAMAGED', `${path} names a file that does not exist`);
}

/** Calls `save` with the files; none before the first start. Throws NOT_READY, STORE_DAMAGED. */
export async function useStoreFiles<Result>(
  dataDir: string,
  save: (files: readonly PackedFile[]) => Promise<Result>,
): Promise<Result> {
  const folder = join(dataDir, 'store');
  if (!existsSync(folder)) return save([]);
  for (let i = 0; i < MAX_TRIES; i++) {
    const descriptors: number[] = [];
    try {
      const files = openFiles(folder, descriptors);
      if (files !== undefined) return await save(files);
    } finally {
      for (const descriptor of descriptors) closeSync(descriptor);
    }
    checkCurrent(folder);
    await setTimeout(AGAIN_MS);
  }
  throw new ProtocolError('NOT_READY', `${folder} keeps changing its files: try again later`);
}

/** Gives one of those files a second name, which takes no space where the disk has hard links. */
export function linkStoreFile(
  dataDir: string,
  { name, from }: PackedFile,
  locate: (name: string, size: number) => string,
): void {
  assert(!('path' in from), "a store's files are open");
  const target = locate(basename(name), 'size' in from ? from.size : from.length);
  try {
    if ('size' in from) {
      linkSync(join(dataDir, 'store', basename(name)), target);
      return;
    }
  } catch {
    // A compaction may just have deleted the file, but it is still open.
  }
  writeFileSync(target, 'size' in from ? Buffer.concat([...readChunks(from)]) : from, {
    flush: true,
  });
}
