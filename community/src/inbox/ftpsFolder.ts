// A folder on an FTP server with explicit TLS as a source, as the Swiss data hub offers it.
import { posix } from 'node:path';
import { Writable } from 'node:stream';
import type { Client } from 'basic-ftp';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  checkEntryCount,
  deliverFolder,
  type Folder,
  type FolderFile,
  refuseSize,
  UNFINISHED,
} from './folderFiles.js';
import { FtpsSession, findLoginWaitMs, readReplyCode } from './ftpsLogin.js';
import { MAX_DELIVERY_BYTES } from './limits.js';
import {
  type Access,
  createServerFields,
  explainServerFailure,
  MAX_SETTING_CHARS,
  type SourceKind,
} from './source.js';

const FTP_PORT = 21;
const NOT_LOGGED_IN = 530;
const FILE_UNAVAILABLE = 550;

const { certificate, ...server } = createServerFields(FTP_PORT);
export const ftpsFolderSettings = z.strictObject({
  kind: z.literal('ftps'),
  ...server,
  directory: z.string().trim().max(MAX_SETTING_CHARS).default(''),
  certificate,
});
type Settings = z.output<typeof ftpsFolderSettings>;

/** Paths are relative to the source's folder. A subfolder that the server hides is left out. */
async function listFiles(client: Client): Promise<FolderFile[]> {
  const [files, folders]: [FolderFile[], string[]] = [[], ['']];
  for (const folder of folders) {
    const entries = await client.list(folder).catch((error: unknown) => {
      if (folder !== '' && readReplyCode(error) === FILE_UNAVAILABLE) return [];
      throw error;
    });
    for (const { name, size, rawModifiedAt, modifiedAt, isFile, isDirectory } of entries) {
      if (UNFINISHED.test(name) || /[/\p{Cc}]/u.test(name)) continue;
      const [path, modifiedMs] = [posix.join(folder, name), modifiedAt?.getTime() ?? 0];
      if (isDirectory) folders.push(path);
      if (isFile) files.push({ path, size, stamp: `${size} ${rawModifiedAt}`, modifiedMs });
    }
    checkEntryCount(files.length + folders.length);
  }
  return files;
}

async function download(client: Client, path: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const sink = new Writable({
    write(chunk: Uint8Array, _, done) {
      size += chunk.length;
      chunks.push(chunk);
      done(size > MAX_DELIVERY_BYTES ? refuseSize(MAX_DELIVERY_BYTES) : undefined);
    },
  });
  await client.downloadTo(sink, path).catch((error: unknown) => {
    if (readReplyCode(error) !== FILE_UNAVAILABLE) throw error;
    throw new ExplainedError('NOT_FOUND', explain('errors.inbox.fileWithheld'));
  });
  return Buffer.concat(chunks);
}

async function* useFolder<Item>(
  settings: Settings,
  { dir, password }: Access,
  work: (folder: Folder) => AsyncIterable<Item>,
): AsyncIterable<Item> {
  const { host, port } = settings;
  const session = new FtpsSession(dir, { ...settings, password });
  try {
    yield* work({
      maxBytes: MAX_DELIVERY_BYTES,
      list: () => session.run(listFiles),
      load: (path) => session.run((client) => download(client, path)),
    });
  } catch (error) {
    throw explainServerFailure(error, { host, port, password }, (cause) => ({
      text: cause.message,
      isLogin: readReplyCode(cause) === NOT_LOGGED_IN,
    }));
  } finally {
    session.end();
  }
}

export const FTPS_FOLDER: SourceKind<Settings> = {
  describe: ({ user, host, directory }) => posix.join(`${user} (${host})`, directory),
  findWaitMs: (settings, dir) => findLoginWaitMs(dir, settings),
  probe: (settings, access) =>
    Array.fromAsync(
      useFolder(settings, access, async function* (folder) {
        yield explain('errors.inbox.filesFound', { count: (await folder.list()).length });
      }),
    ),
  deliver: (settings, access) =>
    useFolder(settings, access, (folder) => deliverFolder(folder, access.readMark)),
};
