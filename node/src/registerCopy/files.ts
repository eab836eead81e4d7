// The files of the register's copies in a node's data directory: those that it made as the centre,
// and those that it holds as a neighbour.
import { createReadStream, existsSync } from 'node:fs';
import { readdir, rename, rm, statfs, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { MAX_DIRECT_MESSAGE_BYTES } from '../../../core/src/limits.js';
import { makeDirectory, replaceFile, syncDirectory } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { computePieceName, HOLDER_STATES, type Manifest, readManifest } from './format.js';

/** A small JSON file. One that is missing or damaged counts as `empty`. */
class StateFile<State> {
  readonly path: string;
  readonly #form: z.ZodType<State>;
  readonly #empty: State;

  constructor(path: string, form: z.ZodType<State>, empty: State) {
    this.path = path;
    this.#form = form;
    this.#empty = empty;
  }

  read(): State {
    try {
      return this.#form.parse(JSON.parse(readTextFile(this.path)));
    } catch {
      return this.#empty;
    }
  }

  /** Leaves the file alone if nothing has changed. Throws STORE_WRITE. */
  write(state: State): void {
    const text = JSON.stringify(this.#form.parse(state));
    if (text === JSON.stringify(this.read())) return;
    makeDirectory(dirname(this.path));
    replaceFile(this.path, text);
  }
}

export class PieceFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  async list(): Promise<Set<string>> {
    return new Set(existsSync(this.path) ? await readdir(this.path) : []);
  }

  /** Undefined if it is missing. A damaged piece is deleted, so that it is made or fetched anew. */
  async find(name: string): Promise<Uint8Array | undefined> {
    const path = join(this.path, name);
    const stream = createReadStream(path, { end: MAX_DIRECT_MESSAGE_BYTES });
    const bytes = await buffer(stream).catch(() => undefined);
    if (bytes === undefined || computePieceName(bytes) === name) return bytes;
    await rm(path, { force: true });
    return undefined;
  }

  async findManifest(id: string | undefined): Promise<Manifest | undefined> {
    return id === undefined ? undefined : readManifest(await this.find(id));
  }

  /** Returns the piece's name, which is durable after `sync`. */
  async add(bytes: Uint8Array): Promise<string> {
    const name = computePieceName(bytes);
    const path = join(this.path, name);
    makeDirectory(this.path);
    await writeFile(`${path}.part`, bytes, { mode: 0o600, flush: true });
    await rename(`${path}.part`, path);
    return name;
  }

  sync(): void {
    syncDirectory(this.path);
  }

  async keepOnly(names: ReadonlySet<string>): Promise<void> {
    for (const name of await this.list())
      if (!names.has(name)) await rm(join(this.path, name), { force: true });
  }
}

export async function measureFreeBytes(dir: string): Promise<number> {
  const { bavail, bsize } = await statfs(dir);
  return bavail * bsize;
}

const id = z.string().regex(/^[0-9a-f]{64}$/);

const ownForm = z.object({
  id: id.optional(),
  /** Why the last update failed; the copy may then be older than the register. */
  failure: z.enum(['noRoom', 'tooLarge', 'other']).optional(),
});
export type OwnCopy = z.output<typeof ownForm>;

const holderForm = z.object({
  /** The copies that this machine has given to the holder, and that it may still have. */
  given: z.array(id),
  state: z.enum(HOLDER_STATES),
  held: z.object({ id, madeMs: z.number(), erasures: z.int(), pieces: z.int() }).optional(),
  formerCopies: z.int(),
});
export type HolderRecord = z.output<typeof holderForm>;

/** Oldest first. Only the last one can lack `replacedMs`. */
const heldForm = z.array(z.object({ id, replacedMs: z.number().optional() }));
export type HeldCopy = z.output<typeof heldForm>[number];

export function openCopyFiles(dataDir: string) {
  const locate = (name: string): string => join(dataDir, 'register-copy', name);
  const pieceNames = z.record(z.string(), z.array(z.tuple([id, z.int()])));
  return {
    dataDir,
    ownPieces: new PieceFolder(locate('own')),
    own: new StateFile(locate('own.json'), ownForm, {}),
    /** The name and size of the pieces that a content was sealed into, by a hash of it. */
    sealed: new StateFile(locate('sealed.json'), pieceNames, {}),
    /** By public key. */
    holders: new StateFile(locate('holders.json'), z.record(z.string(), holderForm), {}),
    /** The copy from which this machine's register was recovered. */
    origin: new StateFile(locate('origin.json'), z.object({ id: id.optional() }), {}),
    heldPieces: new PieceFolder(locate('held')),
    held: new StateFile(locate('held.json'), heldForm, []),
  };
}
export type CopyFiles = ReturnType<typeof openCopyFiles>;
