// Files that an operator has dropped on the console. They hold personal data, so they wait inside
// the register's folder and are deleted within the hour, or by an erasure.
import { createHash, type Hash } from 'node:crypto';
import { createWriteStream, existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ProtocolError } from '../../../../core/src/errors.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { createDirectories } from '../../../../platform/src/directory.js';
import { locateRegister, type Register } from '../../register/database.js';
import { createToken } from '../../access/links.js';
import type { Upload } from '../../importing/uploads.js';
import { MAX_UPLOAD_BYTES, MAX_UPLOADS, UPLOAD_LIFE_MS } from './limits.js';

/** Four bytes each stay below the 255 bytes that file systems allow. */
const MAX_STEM_CHARS = 50;
const MAX_EXTENSION_CHARS = 10;

const locateUploads = ({ dir }: Register): string => locateRegister(dir).uploads;

function cleanName(given: string): string {
  const name = given.replace(/^.*[/\\]/s, '').replace(/\p{C}|^\.+/gu, '_') || 'file';
  const extension = extname(name);
  const stem = [...name.slice(0, name.length - extension.length)].slice(0, MAX_STEM_CHARS);
  return [...stem, ...[...extension].slice(0, MAX_EXTENSION_CHARS)].join('');
}

export function clearUploads(register: Register): void {
  rmSync(locateUploads(register), { recursive: true, force: true });
}

async function* receive(chunks: AsyncIterable<Uint8Array>, hash?: Hash): AsyncIterable<Uint8Array> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    checkUploadSize(bytes);
    hash?.update(chunk);
    yield chunk;
  }
}

/** Throws TOO_LARGE. */
export function checkUploadSize(bytes: number): void {
  if (bytes <= MAX_UPLOAD_BYTES) return;
  const mebibytes = MAX_UPLOAD_BYTES >> 20;
  throw new ExplainedError('TOO_LARGE', explain('errors.console.uploadTooLarge', { mebibytes }));
}

const ID_CHARS = 32;
/** By folder. */
const expiries = new Map<string, NodeJS.Timeout>();

function removeUpload(folder: string): void {
  expiries.delete(folder);
  rmSync(folder, { recursive: true, force: true });
}

/** Moves the upload to an id that follows from its name and content, and returns that. */
function identifyByContent(folder: string, hash: Hash): string {
  const id = hash.digest('base64url').slice(0, ID_CHARS);
  const target = join(folder, '..', id);
  if (existsSync(target)) removeUpload(folder);
  else renameSync(folder, target);
  return id;
}

interface UploadOptions {
  readonly name: string;
  /** A script that runs again then repeats the same call, as its idempotency key requires. */
  readonly isByContent: boolean;
}

/** Returns the upload's id. Throws TOO_LARGE, STORE_WRITE. */
export async function saveUpload(
  register: Register,
  body: Readable,
  { name, isByContent }: UploadOptions,
): Promise<string> {
  let id = createToken();
  const folder = join(locateUploads(register), id);
  try {
    createDirectories(folder);
    if (readdirSync(locateUploads(register)).length > MAX_UPLOADS) {
      const why = explain('errors.console.tooManyUploads', { count: MAX_UPLOADS });
      throw new ExplainedError('TOO_LARGE', why);
    }
    const file = createWriteStream(join(folder, cleanName(name)), { mode: 0o600 });
    const hash = isByContent ? createHash('sha256').update(`${cleanName(name)}/`) : undefined;
    await pipeline(body, (chunks) => receive(chunks, hash), file);
    if (hash !== undefined) id = identifyByContent(folder, hash);
  } catch (error) {
    removeUpload(folder);
    if (error instanceof ProtocolError) throw error;
    const { code = '' } = error as NodeJS.ErrnoException;
    throw new ExplainedError('STORE_WRITE', explain('errors.console.uploadNotStored', { code }));
  }
  const kept = join(locateUploads(register), id);
  clearTimeout(expiries.get(kept));
  expiries.set(kept, setTimeout(removeUpload, UPLOAD_LIFE_MS, kept).unref());
  return id;
}

/** Throws NOT_FOUND. */
export function findUpload(register: Register, id: string): Upload {
  const folder = join(locateUploads(register), id);
  try {
    const [name] = /^[\w-]{32}$/.test(id) ? readdirSync(folder) : [];
    if (name !== undefined) return { name, path: join(folder, name) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  throw new ExplainedError('NOT_FOUND', explain('errors.console.uploadExpired'));
}
