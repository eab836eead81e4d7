// Files that a script has asked for and can then fetch. They hold personal data, so they wait among
// the uploads, which an erasure and each start of the console delete.
import { rmSync } from 'node:fs';
import { type FileHandle, open, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { createDirectories } from '../../../../platform/src/directory.js';
import { createToken } from '../../access/links.js';
import { locateRegister, type Register } from '../../register/database.js';
import type { FileLink } from '../route.js';
import { checkOperation, type Grant } from './grants.js';
import { DOWNLOAD_LIFE_MS, MAX_DOWNLOADS, MAX_DOWNLOADS_BYTES } from './limits.js';
import type { Outcome } from './messages.js';
import type { Operation } from './operations.js';

type FileOutcome = Extract<Outcome, { kind: 'file' | 'stream' }>;

export class Downloads {
  readonly #folder: string;
  /** Oldest first. */
  readonly #waiting = new Map<string, { link: FileLink; operation: Operation }>();
  #bytes = 0;

  constructor({ dir }: Register) {
    this.#folder = join(locateRegister(dir).uploads, 'downloads');
  }

  async add(file: FileOutcome, operation: Operation): Promise<FileLink> {
    const id = createToken();
    const path = join(this.#folder, id);
    createDirectories(this.#folder);
    if (file.kind === 'stream') await rename(file.path, path);
    else await writeFile(path, file.bytes, { mode: 0o600 });
    const { size } = await stat(path);
    for (const old of this.#waiting.keys()) {
      if (this.#waiting.size < MAX_DOWNLOADS && this.#bytes + size <= MAX_DOWNLOADS_BYTES) break;
      this.#remove(old);
    }
    const link = { name: file.name, type: file.type, size, url: `api/download/${id}` };
    this.#waiting.set(id, { link, operation });
    this.#bytes += size;
    setTimeout((expired) => this.#remove(expired), DOWNLOAD_LIFE_MS, id).unref();
    return link;
  }

  /** For a token that could have asked for the file. Throws NOT_FOUND, and as `checkOperation`. */
  async open(id: string, grant: Grant): Promise<{ link: FileLink; file: FileHandle }> {
    const found = this.#waiting.get(id);
    if (found !== undefined) checkOperation(grant, found.operation);
    const file = found && (await open(join(this.#folder, id)).catch(() => undefined));
    if (found !== undefined && file !== undefined) return { link: found.link, file };
    throw new ProtocolError('NOT_FOUND', 'this download has expired: call its method again');
  }

  #remove(id: string): void {
    this.#bytes -= this.#waiting.get(id)?.link.size ?? 0;
    this.#waiting.delete(id);
    rmSync(join(this.#folder, id), { force: true });
  }
}
