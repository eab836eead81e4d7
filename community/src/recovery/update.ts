// Brings the centre's own recovery copy up to date, from which the neighbours fetch theirs. It
// reads the register batch by batch, and encrypts only the batches that have changed.
import { createHash } from 'node:crypto';
import { deflateRawSync } from 'node:zlib';
import { equalBytes, fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { COPY_RESERVE_BYTES, MAX_COPY_BYTES, MAX_COPY_PIECES } from '../../../core/src/limits.js';
import { findSoundFile, joinGroup } from '../../../platform/src/fileGroup.js';
import { type CopyFiles, measureFreeBytes } from '../../../node/src/registerCopy/files.js';
import { ERASURE_PREFIX_BYTES, manifestField } from '../../../node/src/registerCopy/format.js';
import { seal } from '../../../node/src/registerCopy/sealing.js';
import { CHECKSUMS, checkRows, TRIGGER_PREFIX } from '../register/checksums.js';
import { locateRegister, type Register } from '../register/database.js';
import { computeErasureMark, findErasures } from '../register/erasureList.js';
import { listKeptGroups } from '../register/sources.js';
import { findRecoveryKey } from './code.js';
import {
  COPY_FORMAT,
  type CopyIndex,
  type CopySummary,
  dumpRows,
  LOCAL_TABLES,
  measureProgress,
  readSchema,
  SEQUENCES,
} from './contents.js';

const PIECE_BYTES = 1 << 20;

/** What the thread that updates the copy starts with. */
export interface CopySetup {
  /** The folder that holds the register's folder. */
  readonly dir: string;
  readonly dataDir: string;
  readonly url: string | undefined;
}

type Piece = [name: string, bytes: number];
type Community = Pick<CopySummary, 'url'>;

class Sealer {
  /** The pieces of this copy, by a hash of their content and the key. */
  readonly sealed: Record<string, Piece[]> = {};
  readonly #files: CopyFiles;
  readonly #publicKey: Uint8Array;
  readonly #before: Readonly<Record<string, Piece[]>>;
  readonly #present: ReadonlySet<string>;
  #pieces = 0;
  #bytes = 0;

  constructor(files: CopyFiles, publicKey: Uint8Array, present: ReadonlySet<string>) {
    this.#files = files;
    this.#publicKey = publicKey;
    this.#before = files.sealed.read();
    this.#present = present;
  }

  #computeKey(text: string): string {
    return createHash('sha256').update(this.#publicKey).update(text).digest('hex');
  }

  #findPieces(key: string): Piece[] | undefined {
    const before = this.#before[key];
    const isKept = before?.every(([name]) => this.#present.has(name)) === true;
    return this.sealed[key] ?? (isKept ? before : undefined);
  }

  /** Whether `add` would not have to read the content. */
  has(text: string): boolean {
    return this.#findPieces(this.#computeKey(text)) !== undefined;
  }

  /** Returns the names of the pieces. With `read`, `text` only identifies the content. */
  async add(
    text: string,
    read = (): Iterable<Uint8Array> => [Buffer.from(text)],
  ): Promise<string[]> {
    const key = this.#computeKey(text);
    const pieces = this.#findPieces(key) ?? (await this.#seal(read()));
    this.sealed[key] = pieces;
    this.#pieces += pieces.length;
    for (const [, bytes] of pieces) this.#bytes += bytes;
    if (this.#pieces > MAX_COPY_PIECES || this.#bytes > MAX_COPY_BYTES)
      throw new ProtocolError('TOO_LARGE', 'the register is too large for a recovery copy');
    return pieces.map(([name]) => name);
  }

  async #seal(blocks: Iterable<Uint8Array>): Promise<Piece[]> {
    const pieces: Piece[] = [];
    for (const block of blocks)
      for (let at = 0; at < block.length; at += PIECE_BYTES) {
        if ((await measureFreeBytes(this.#files.dataDir)) < COPY_RESERVE_BYTES)
          throw new ProtocolError('STORE_WRITE', 'the disk has no room for the recovery copy');
        const piece = seal(deflateRawSync(block.subarray(at, at + PIECE_BYTES)), this.#publicKey);
        pieces.push([await this.#files.ownPieces.add(piece), piece.length]);
      }
    return pieces;
  }
}

async function sealSources(register: Register, sealer: Sealer) {
  const [sources, groups]: [CopyIndex['sources'][number][], string[][]] = [[], []];
  for (const group of listKeptGroups(register)) {
    if (group.isFull) groups.push(await sealer.add(`group ${group.stamp}`, () => joinGroup(group)));
    else
      for (const hash of group.hashes) {
        const key = `source ${hash}`;
        const bytes = sealer.has(key) ? Buffer.alloc(0) : findSoundFile(group.folder, hash);
        if (bytes) sources.push({ hash, pieces: await sealer.add(key, () => [bytes]) });
      }
  }
  return { sources, groups };
}

/** The summary is sealed last. */
async function sealRegister(register: Register, sealer: Sealer, community: Community) {
  checkRows(register);
  // Every change sends the schema again, and a recovery creates these many triggers anyway.
  const schema = readSchema(register).filter(({ name }) => !name.startsWith(TRIGGER_PREFIX));
  const isCopied = (name: string): boolean => name !== CHECKSUMS && !LOCAL_TABLES.includes(name);
  const tables = schema.flatMap(({ type, name }) => (type === 'table' ? [name] : []));
  const rows: CopyIndex['rows'][number][] = [];
  for (const table of [...tables.filter(isCopied), SEQUENCES])
    for (const json of dumpRows(register, table))
      rows.push({ table, pieces: await sealer.add(json) });
  const imported = await sealSources(register, sealer);
  const erasures = findErasures(locateRegister(register.dir).erasures);
  const index: CopyIndex = { schema, rows, ...imported, erasures };
  const summary: CopySummary = {
    format: COPY_FORMAT,
    ...community,
    members: register.get<{ count: number }>('SELECT count(*) AS count FROM members')?.count ?? 0,
    progress: measureProgress(register),
    index: await sealer.add(JSON.stringify(index)),
  };
  await sealer.add(JSON.stringify(summary));
}

/**
 * The marks of members who are really gone from the rows being read. An erasure writes its mark
 * just before it commits, and a copy must not claim an erasure that it lacks.
 */
function listCompletedErasures(register: Register): Uint8Array {
  const marks = findErasures(locateRegister(register.dir).erasures);
  const members = register.all<{ secret: Uint8Array }>('SELECT secret FROM members');
  const present = new Set(members.map(computeErasureMark));
  const prefixes = marks
    .filter((mark) => !present.has(mark))
    .map((mark) => mark.slice(0, 2 * ERASURE_PREFIX_BYTES));
  return fromHex(prefixes.join('')) as Uint8Array;
}

async function writeCopy(register: Register, files: CopyFiles, community: Community) {
  const { own, ownPieces } = files;
  // The first read fixes the rows that the copy holds, so a later date would promise too much.
  const startMs = BigInt(register.now());
  const key = findRecoveryKey(register);
  const erasures = listCompletedErasures(register);
  const publicKey = fromHex(key?.publicKey ?? '') as Uint8Array;
  const sealer = new Sealer(files, publicKey, await ownPieces.list());
  if (key !== undefined) await sealRegister(register, sealer, community);
  const pieces = Object.values(sealer.sealed).flat();
  let { id } = own.read();
  const last = await ownPieces.findManifest(id);
  const encodeManifest = (madeMs: bigint): Uint8Array =>
    encode(manifestField, {
      madeMs,
      erasures,
      pieces: pieces.map(([name, bytes]) => ({ name: fromHex(name) as Uint8Array, bytes })),
    });
  if (last === undefined || !equalBytes(encode(manifestField, last), encodeManifest(last.madeMs))) {
    id = await ownPieces.add(encodeManifest(startMs));
    ownPieces.sync();
  }
  files.sealed.write(sealer.sealed);
  own.write({ id });
  await ownPieces.keepOnly(new Set([id ?? '', ...pieces.map(([name]) => name)]));
}

/** Nothing else may use `register` meanwhile. Throws TOO_LARGE, STORE_WRITE, FILE_FORMAT. */
export async function updateCopy(
  register: Register,
  files: CopyFiles,
  community: Community,
): Promise<void> {
  register.exec('BEGIN');
  try {
    await writeCopy(register, files, community);
  } catch (error) {
    const { id } = files.own.read();
    const last = await files.ownPieces.findManifest(id);
    const names = last?.pieces.map(({ name }) => toHex(name)) ?? [];
    await files.ownPieces.keepOnly(new Set([id ?? '', ...names]));
    const { code } = error as { readonly code?: string };
    const isFull = code === 'STORE_WRITE' || code === 'ENOSPC';
    files.own.write({
      id,
      failure: isFull ? 'noRoom' : code === 'TOO_LARGE' ? 'tooLarge' : 'other',
    });
    throw error;
  } finally {
    register.exec('ROLLBACK');
  }
}
