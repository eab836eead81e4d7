// What the sources with a folder share: which of its files are new and complete.
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { MAX_FOLDER_ENTRIES, SETTLE_MS } from './limits.js';
import type { Access, DeliveredFile, Delivery } from './source.js';

export interface FolderFile {
  readonly path: string;
  readonly size: number;
  /** It changes whenever the file does. */
  readonly stamp: string;
  /** 0 if the server does not tell. */
  readonly modifiedMs: number;
  /** Why this entry, which may be a subfolder, cannot be read. */
  readonly fault?: ProtocolError;
}

export interface Folder {
  readonly maxBytes: number;
  list(): Promise<FolderFile[]>;
  /** Throws NOT_FOUND or TOO_LARGE for a fault of this file, and FILE_FORMAT if that may pass. */
  load(path: string): Promise<Uint8Array>;
}

const SYSTEM_NAMES = [
  ...['Thumbs\\.db', 'desktop\\.ini', '.*[:\\uf03a]Zone\\.Identifier', '__MACOSX', 'Icon\\r'],
  ...['[#@]recycle', '\\$RECYCLE\\.BIN', 'RECYCLER', 'Network Trash Folder', 'Temporary Items'],
  ...['#snapshot', '@Recently-Snapshot', '@eaDir', '@tmp'],
  ...['System Volume Information', 'lost\\+found'],
];

/**
 * Names that are no arrival: those under which browsers, mail and transfer programs write a file
 * before they rename it, and those that a system or a NAS keeps for itself, such as a recycle bin.
 */
export const NO_ARRIVAL = new RegExp(
  `^[.~]|\\.(part|partial|filepart|crdownload|download|tmp)$|^(${SYSTEM_NAMES.join('|')})$`,
  'i',
);

// A name need not be UTF-8. In a path, each high byte of such a name is a private character.
const ESCAPE = 0xf700;
const ESCAPED = /([\uf780-\uf7ff]+)/;

export const decodeName = (name: Buffer): string =>
  isUtf8(name)
    ? name.toString()
    : String.fromCharCode(...Array.from(name, (byte) => (byte < 0x80 ? byte : ESCAPE + byte)));

/** Latin-1 keeps only the low byte of each character. */
export const encodePath = (path: string): Buffer =>
  Buffer.concat(
    path.split(ESCAPED).map((part, at) => Buffer.from(part, at % 2 ? 'latin1' : 'utf8')),
  );

const formatName = (path: string): string =>
  path
    .split(ESCAPED)
    .map((part, at) => (at % 2 ? Buffer.from(part, 'latin1').toString('latin1') : part))
    .join('');

export const describeFault = (path: string, fault: ProtocolError): FolderFile => ({
  path,
  size: 0,
  stamp: fault.code,
  modifiedMs: 0,
  fault,
});

/** Throws TOO_LARGE. */
export function checkEntryCount(count: number): void {
  if (count <= MAX_FOLDER_ENTRIES) return;
  const why = explain('errors.inbox.tooManyFiles', { max: MAX_FOLDER_ENTRIES });
  throw new ExplainedError('TOO_LARGE', why);
}

export const refuseSize = (maxBytes: number): ProtocolError =>
  new ExplainedError('TOO_LARGE', explain('errors.inbox.tooLarge', { mebibytes: maxBytes >> 20 }));

/** A path may name a member, so the mark has only its hash. */
const createMark = ({ path, stamp }: FolderFile): Delivery['mark'] => ({
  key: createHash('sha256').update(path).digest('base64url'),
  value: stamp,
});

export const selectUnmarked = (
  files: readonly FolderFile[],
  readMark: Access['readMark'],
): FolderFile[] => files.filter((file) => readMark(createMark(file).key) !== file.stamp);

async function loadFile(folder: Folder, file: FolderFile): Promise<DeliveredFile> {
  const { path, size, stamp, fault } = file;
  const name = formatName(path);
  const error = size > folder.maxBytes ? refuseSize(folder.maxBytes) : fault;
  if (error !== undefined) return { name, id: stamp, error };
  try {
    return { name, bytes: await folder.load(path) };
  } catch (error) {
    if (error instanceof ProtocolError) return { name, id: stamp, error };
    throw error;
  }
}

/** Delivers the files that are the same in two listings, oldest first. */
export async function* deliverSettled(
  folder: Folder,
  earlier: readonly FolderFile[],
  later: readonly FolderFile[],
): AsyncIterable<Delivery> {
  const stamps = new Map(earlier.map(({ path, stamp }) => [path, stamp]));
  const settled = later
    .filter(({ path, stamp }) => stamps.get(path) === stamp)
    .sort((a, b) => a.modifiedMs - b.modifiedMs || (a.path < b.path ? -1 : 1));
  for (const entry of settled) {
    const file = await loadFile(folder, entry);
    const needsRetry = 'error' in file && file.error.code === 'FILE_FORMAT';
    yield { files: [file], mark: createMark(entry), needsRetry };
  }
}

export async function* deliverFolder(
  folder: Folder,
  readMark: Access['readMark'],
): AsyncIterable<Delivery> {
  const earlier = selectUnmarked(await folder.list(), readMark);
  if (earlier.length === 0) return;
  await sleep(SETTLE_MS);
  yield* deliverSettled(folder, earlier, selectUnmarked(await folder.list(), readMark));
}
