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
import { MAX_DELIVERY_BYTES, SERVER_TIMEOUT_MS } from './limits.js';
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

const readCode = (error: unknown): unknown => (error as { code?: unknown }).code;

/** Paths are relative to the source's folder. A subfolder that the server hides is left out. */
async function listFiles(client: Client): Promise<FolderFile[]> {
  const [files, folders]: [FolderFile[], string[]] = [[], ['']];
  for (const folder of folders) {
    const entries = await client.list(folder).catch((error: unknown) => {
      if (folder !== '' && readCode(error) === FILE_UNAVAILABLE) return [];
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
    if (readCode(error) !== FILE_UNAVAILABLE) throw error;
    throw new ExplainedError('NOT_FOUND', explain('errors.inbox.fileWithheld'));
  });
  return Buffer.concat(chunks);
}

async function* useFolder<Item>(
  settings: Settings,
  { password }: Access,
  work: (folder: Folder) => AsyncIterable<Item>,
): AsyncIterable<Item> {
  const { host, port, user, directory } = settings;
  // In the bundled program, a CommonJS library has only its default export.
  const { Client } = (await import('basic-ftp')).default;
  // A server must not send the data connection to another host.
  const client = new Client(SERVER_TIMEOUT_MS, { allowSeparateTransferHost: false });
  try {
    const secureOptions = settings.certificate === '' ? {} : { ca: settings.certificate };
    await client.access({ host, port, user, password, secure: true, secureOptions });
    if (directory !== '') await client.cd(directory);
    yield* work({
      maxBytes: MAX_DELIVERY_BYTES,
      list: () => listFiles(client),
      load: (path) => download(client, path),
    });
  } catch (error) {
    throw explainServerFailure(error, { host, port, password }, (cause) => ({
      text: cause.message,
      isLogin: readCode(cause) === NOT_LOGGED_IN,
    }));
  } finally {
    client.close();
  }
}

export const FTPS_FOLDER: SourceKind<Settings> = {
  describe: ({ user, host, directory }) => posix.join(`${user} (${host})`, directory),
  probe: (settings, access) =>
    Array.fromAsync(
      useFolder(settings, access, async function* (folder) {
        yield explain('errors.inbox.filesFound', { count: (await folder.list()).length });
      }),
    ),
  deliver: (settings, access) =>
    useFolder(settings, access, (folder) => deliverFolder(folder, access.readMark)),
};
