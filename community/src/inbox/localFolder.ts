// A folder on this machine as a source. It is polled, because file events do not work on network
// shares.
import {
  closeSync,
  constants,
  lstatSync,
  openSync,
  readdirSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { isAbsolute, join, sep } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import {
  checkEntryCount,
  decodeName,
  deliverFolder,
  describeFault,
  encodePath,
  type Folder,
  type FolderFile,
  NO_ARRIVAL,
  refuseSize,
} from './folderFiles.js';
import { MAX_DELIVERY_BYTES } from './limits.js';
import { type Access, MAX_SETTING_CHARS, type SourceKind } from './source.js';

export const localFolderSettings = z.strictObject({
  kind: z.literal('folder'),
  path: z.string().trim().min(1).max(MAX_SETTING_CHARS),
});
type Settings = z.output<typeof localFolderSettings>;

/** Ends with a separator, so that it begins the paths within it and no others. Only to compare. */
function resolveLinks(path: string): string {
  try {
    return join(realpathSync.native(encodePath(path), 'latin1'), sep);
  } catch {
    return join(encodePath(path).toString('latin1'), sep);
  }
}

const readCode = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';

const refuseFile = (error: unknown): ProtocolError =>
  new ExplainedError(
    'FILE_FORMAT',
    explain('errors.inbox.unreadableFile', { code: readCode(error) }),
  );

const refuseLink = (): ProtocolError =>
  new ExplainedError('NOT_FOUND', explain('errors.inbox.linkOutside'));

/** Undefined for an entry that has gone. */
function inspectEntry(
  path: string,
  mayFollow: (path: string) => boolean,
): FolderFile | 'folder' | undefined {
  let isLink = false;
  try {
    const own = lstatSync(encodePath(path), { throwIfNoEntry: false });
    if (own === undefined) return undefined;
    isLink = own.isSymbolicLink();
    const stats = isLink ? statSync(encodePath(path)) : own;
    if (isLink && !mayFollow(path)) return describeFault(path, refuseLink());
    if (stats.isDirectory()) return 'folder';
    const { size, ctimeMs, mtimeMs } = stats;
    if (stats.isFile()) return { path, size, stamp: `${size} ${ctimeMs}`, modifiedMs: mtimeMs };
    const why = explain('errors.intervals.notRegularFile');
    return describeFault(path, new ExplainedError('FILE_FORMAT', why));
  } catch (error) {
    if (!isLink) return describeFault(path, refuseFile(error));
    const why = explain('errors.inbox.brokenLink', { code: readCode(error) });
    return describeFault(path, new ExplainedError('FILE_FORMAT', why));
  }
}

/** Throws NOT_FOUND if the folder itself cannot be read, and TOO_LARGE. */
function listFiles(root: string, mayFollow: (path: string) => boolean): FolderFile[] {
  const [files, folders, seen]: [FolderFile[], string[], Set<string>] = [[], [root], new Set()];
  for (const folder of folders) {
    // Links may form a loop.
    if (seen.size === seen.add(resolveLinks(folder)).size) continue;
    let names: string[] = [];
    try {
      names = readdirSync(encodePath(folder), 'buffer').map(decodeName);
    } catch (error) {
      const code = readCode(error);
      if (folder === root)
        throw new ExplainedError('NOT_FOUND', explain('errors.inbox.noFolder', { folder, code }));
      const why = explain('errors.inbox.unreadableFolder', { code });
      files.push(describeFault(folder, new ExplainedError('FILE_FORMAT', why)));
    }
    for (const name of names.filter((one) => !NO_ARRIVAL.test(one))) {
      const entry = inspectEntry(join(folder, name), mayFollow);
      if (entry === 'folder') folders.push(join(folder, name));
      else if (entry !== undefined) files.push(entry);
    }
    checkEntryCount(files.length + folders.length);
  }
  return files;
}

function loadFile(path: string, maxBytes: number): Uint8Array {
  let fd: number | undefined;
  try {
    // A pipe that has taken the file's place must not block.
    fd = openSync(encodePath(path), constants.O_RDONLY | constants.O_NONBLOCK);
    return readBoundedFile(fd, maxBytes);
  } catch (error) {
    throw error instanceof ProtocolError ? refuseSize(maxBytes) : refuseFile(error);
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

export const openLocalFolder = (
  root: string,
  maxBytes: number,
  mayFollow: (path: string) => boolean = () => true,
): Folder => ({
  maxBytes,
  list: async () => listFiles(root, mayFollow),
  async load(path) {
    if (mayFollow(path)) return loadFile(path, maxBytes);
    throw refuseLink();
  },
});

/**
 * The inbox must not take in the community's keys or its own copies, and whoever may write into
 * the folder must not bring other files of this machine onto the page. Throws USAGE.
 */
function openChecked({ path }: Settings, { dir }: Access): Folder {
  if (!isAbsolute(path)) throw new ExplainedError('USAGE', explain('errors.inbox.relativePath'));
  const [given, own] = [resolveLinks(path), resolveLinks(dir)];
  if (given.startsWith(own) || own.startsWith(given))
    throw new ExplainedError('USAGE', explain('errors.inbox.ownFolder'));
  return openLocalFolder(path, MAX_DELIVERY_BYTES, (one) => resolveLinks(one).startsWith(given));
}

export const LOCAL_FOLDER: SourceKind<Settings> = {
  describe: ({ path }) => path,
  async probe(settings, access) {
    const { length: count } = await openChecked(settings, access).list();
    return [explain('errors.inbox.filesFound', { count })];
  },
  deliver: (settings, access) => deliverFolder(openChecked(settings, access), access.readMark),
};
