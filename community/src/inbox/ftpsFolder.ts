// A folder on an FTP server with explicit TLS as a source, as the Swiss data hub offers it.
import { posix } from 'node:path';
import { Writable } from 'node:stream';
import type { Client, FileInfo } from 'basic-ftp';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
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
/** The replies that are about one file or folder (RFC 959, 4.2.2). */
const REFUSALS: readonly unknown[] = [450, 451, 501, 550, 551, 553];

const { certificate, ...server } = createServerFields(FTP_PORT);
export const ftpsFolderSettings = z.strictObject({
  kind: z.literal('ftps'),
  ...server,
  directory: z.string().trim().max(MAX_SETTING_CHARS).default(''),
  certificate,
});
type Settings = z.output<typeof ftpsFolderSettings>;

const isRefusal = (error: unknown): boolean => REFUSALS.includes(readReplyCode(error));

const refuse = (why: Explanation): ExplainedError => new ExplainedError('FILE_FORMAT', why);

const encodeForServer = (path: string): string => encodePath(path).toString('latin1');

/** Only a change of folder shows a refusal: vsftpd answers LIST as if it had succeeded. */
async function listFolder(client: Client, folder: string): Promise<FileInfo[] | Explanation> {
  if (folder === '') return client.list();
  const home = await client.pwd();
  let entries: FileInfo[] | Explanation;
  try {
    await client.cd(encodeForServer(folder));
    entries = await client.list();
  } catch (error) {
    if (!isRefusal(error)) {
      // The connection must not be used again from the wrong folder.
      client.close();
      throw error;
    }
    entries = explain('errors.inbox.unreadableFolder', { code: String(readReplyCode(error)) });
  }
  await client.cd(home).catch((error: unknown) => {
    client.close();
    throw error;
  });
  return entries;
}

/** A server does not reliably tell whether a link leads out of the folder. */
function findFault(name: string, entry: FileInfo): Explanation | undefined {
  if (/[/\p{Cc}]/u.test(name)) return explain('errors.inbox.badName');
  if (entry.isSymbolicLink) return explain('errors.inbox.serverLink');
  return entry.isFile || entry.isDirectory ? undefined : explain('errors.intervals.notRegularFile');
}

/** Paths are relative to the source's folder. */
async function listFiles(client: Client): Promise<FolderFile[]> {
  const [files, folders]: [FolderFile[], string[]] = [[], ['']];
  for (const folder of folders) {
    const entries = await listFolder(client, folder);
    if (!Array.isArray(entries)) {
      files.push(describeFault(folder, refuse(entries)));
      continue;
    }
    for (const entry of entries) {
      const name = decodeName(Buffer.from(entry.name, 'latin1'));
      if (NO_ARRIVAL.test(name)) continue;
      const [path, fault] = [posix.join(folder, name), findFault(name, entry)];
      const [{ size, rawModifiedAt }, modifiedMs] = [entry, entry.modifiedAt?.getTime() ?? 0];
      if (fault !== undefined) files.push(describeFault(path, refuse(fault)));
      else if (entry.isDirectory) folders.push(path);
      else files.push({ path, size, stamp: `${size} ${rawModifiedAt}`, modifiedMs });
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
  await client.downloadTo(sink, encodeForServer(path)).catch((error: unknown) => {
    throw isRefusal(error) ? refuse(explain('errors.inbox.fileWithheld')) : error;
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
  // Latin-1 carries the bytes of any name unchanged. Passwords and the settings' folder are UTF-8.
  const run = <Result>(task: (client: Client) => Promise<Result>): Promise<Result> =>
    session.run(async (client) => {
      client.ftp.encoding = 'latin1';
      try {
        return await task(client);
      } finally {
        client.ftp.encoding = 'utf8';
      }
    });
  try {
    yield* work({
      maxBytes: MAX_DELIVERY_BYTES,
      list: () => run(listFiles),
      load: (path) => run((client) => download(client, path)),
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
