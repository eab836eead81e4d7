// A folder on this machine as a source. It is polled, because file events do not work on network
// shares.
import { existsSync, lstatSync, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { isAbsolute, join, sep } from 'node:path';
import { z } from 'zod';
import { readBytes } from '../../../formats/src/files/read.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  checkEntryCount,
  deliverFolder,
  type Folder,
  type FolderFile,
  UNFINISHED,
} from './folderFiles.js';
import { MAX_DELIVERY_BYTES } from './limits.js';
import { type Access, MAX_SETTING_CHARS, type SourceKind } from './source.js';

export const localFolderSettings = z.strictObject({
  kind: z.literal('folder'),
  path: z.string().trim().min(1).max(MAX_SETTING_CHARS),
});
type Settings = z.output<typeof localFolderSettings>;

/** Ends with a separator, so that it begins the paths within it and no others. */
const resolveLinks = (path: string): string =>
  join(existsSync(path) ? realpathSync(path) : path, sep);

/** Undefined for an entry that has gone, and for a link that leads nowhere or to itself. */
function inspectEntry(path: string, mayFollow: (path: string) => boolean): Stats | undefined {
  try {
    const own = lstatSync(path);
    return own.isSymbolicLink() && mayFollow(path) ? statSync(path) : own;
  } catch {
    return undefined;
  }
}

/**
 * A path that `mayFollow` refuses is listed as a file, so that its refusal is reported. Throws
 * NOT_FOUND if the folder itself cannot be read. A subfolder such as lost+found may not.
 */
function listFiles(root: string, mayFollow: (path: string) => boolean): FolderFile[] {
  const [files, folders, seen]: [FolderFile[], string[], Set<string>] = [[], [root], new Set()];
  for (const folder of folders) {
    try {
      // Links may form a loop.
      if (seen.size === seen.add(realpathSync(folder)).size) continue;
      for (const name of readdirSync(folder).filter((one) => !UNFINISHED.test(one))) {
        const path = join(folder, name);
        const stats = inspectEntry(path, mayFollow);
        if (stats?.isDirectory()) folders.push(path);
        if (!stats?.isFile() && !stats?.isSymbolicLink()) continue;
        const { size, ctimeMs, mtimeMs } = stats;
        files.push({ path, size, stamp: `${size} ${ctimeMs}`, modifiedMs: mtimeMs });
      }
    } catch (cause) {
      const { code = '' } = cause as NodeJS.ErrnoException;
      if (folder === root)
        throw new ExplainedError('NOT_FOUND', explain('errors.inbox.noFolder', { folder, code }));
    }
    checkEntryCount(files.length + folders.length);
  }
  return files;
}

export const openLocalFolder = (
  root: string,
  maxBytes: number,
  mayFollow: (path: string) => boolean = () => true,
): Folder => ({
  maxBytes,
  list: async () => listFiles(root, mayFollow),
  async load(path) {
    if (mayFollow(path)) return readBytes(path, maxBytes);
    throw new ExplainedError('NOT_FOUND', explain('errors.inbox.linkOutside'));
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
