// A neighbour's part: it fetches the pieces that it lacks from the centre, and decides which copies
// stay. A copy that the new one does not descend from, as after a restore of the centre, is kept as
// a former copy. An erasure ends every copy that still has the member.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  COPY_RESERVE_BYTES,
  FORMER_COPY_DAYS,
  MAX_COPY_BYTES,
  MAX_FORMER_COPIES,
} from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { readTrustedMs } from '../clockGuard/trustedTime.js';
import { readMessage } from '../net/wire.js';
import { type CopyFiles, type HeldCopy, measureFreeBytes } from './files.js';
import {
  computePieceName,
  ERASURE_PREFIX_BYTES,
  type HolderReport,
  listErasurePrefixes,
  type Manifest,
  offerField,
  readManifest,
  requestField,
} from './format.js';

/** Sends a request to one peer. Rejects with PEER_REFUSED. */
export type Ask = (request: Uint8Array) => Promise<Uint8Array>;

/** With less free space than this, the node needs the space of the copies. */
const SURRENDER_BYTES = COPY_RESERVE_BYTES / 4;
/** After this time, a copy for which there was no room is tried again. */
const RETRY_MS = 600_000;

export async function fetchPiece(ask: Ask, name: string): Promise<Uint8Array> {
  const bytes = await ask(encode(requestField, { report: undefined, piece: fromHex(name) }));
  if (computePieceName(bytes) === name) return bytes;
  throw new ProtocolError('WIRE_FORMAT', "a piece of the register's copy does not match its name");
}

const listNames = (id: string, manifest: Manifest | undefined): string[] => [
  id,
  ...(manifest?.pieces.map(({ name }) => toHex(name)) ?? []),
];

const sumBytes = (pieces: Manifest['pieces']): number =>
  pieces.reduce((sum, { bytes }) => sum + bytes, 0);

export class CopyHolder {
  readonly #files: CopyFiles;
  readonly #isWilling: boolean;
  #state: HolderReport['state'];
  #held: HolderReport['held'];
  #hasCopies: boolean;
  #checkedMs = Number.NEGATIVE_INFINITY;
  #tooLarge = { id: '', untilMs: 0 };

  constructor(files: CopyFiles, { isWilling }: { readonly isWilling: boolean }) {
    this.#files = files;
    this.#isWilling = isWilling;
    this.#hasCopies = files.held.read().length > 0;
    this.#state = isWilling ? 'ready' : 'declined';
  }

  get state(): HolderReport['state'] {
    return this.#state;
  }

  /** Frees space that the node needs. Once a day it reads the copies back, and ends old ones. */
  async maintain(): Promise<void> {
    const { held, heldPieces, dataDir } = this.#files;
    const hasPieces = this.#state === 'incomplete' || this.#hasCopies;
    if (hasPieces && this.#isWilling && (await measureFreeBytes(dataDir)) < SURRENDER_BYTES) {
      // A full disk cannot take the new list before the pieces are gone.
      await heldPieces.keepOnly(new Set());
      this.#state = 'noRoom';
      await this.#keep([]);
    }
    if (performance.now() - this.#checkedMs < DAY_MS) return;
    // The clock alone must not end a copy, which may be the only newer register.
    const nowMs = Math.min(Date.now(), readTrustedMs(dataDir) ?? Date.now());
    const isWanted = ({ replacedMs = Number.POSITIVE_INFINITY }: HeldCopy): boolean =>
      this.#isWilling && nowMs - replacedMs < FORMER_COPY_DAYS * DAY_MS;
    await this.#keep(held.read().filter(isWanted));
    const id = this.#findCurrent()?.id;
    for (const name of id === undefined ? [] : listNames(id, await heldPieces.findManifest(id)))
      if ((await heldPieces.find(name)) === undefined) this.#state = 'incomplete';
    this.#checkedMs = performance.now();
  }

  /** Takes the centre's newest copy, and returns whether that was a new one. */
  async update(ask: Ask): Promise<boolean> {
    const { held, heldPieces } = this.#files;
    const formerCopies = held.read().filter(({ replacedMs }) => replacedMs !== undefined).length;
    const report = { state: this.#state, held: this.#held, formerCopies };
    const answer = await ask(encode(requestField, { report, piece: undefined }));
    const offer = readMessage(offerField, answer);
    if (offer?.id === undefined || !this.#isWilling) return false;
    const id = toHex(offer.id);
    if (id === this.#findCurrent()?.id && this.#state === 'ready') return false;
    if (id === this.#tooLarge.id && performance.now() < this.#tooLarge.untilMs) return false;
    const bytes = (await heldPieces.find(id)) ?? (await fetchPiece(ask, id));
    const manifest = readManifest(bytes);
    if (manifest === undefined || sumBytes(manifest.pieces) > MAX_COPY_BYTES)
      throw new ProtocolError('WIRE_LIMIT', "the register's copy is malformed or too large");
    // An interrupted transfer leaves pieces behind, of which only this copy's are of use.
    await this.#keep(held.read(), listNames(id, manifest));
    const isWhole = await this.#fetchMissing(ask, manifest);
    this.#state = isWhole ? 'ready' : 'noRoom';
    if (!isWhole) {
      this.#tooLarge = { id, untilMs: performance.now() + RETRY_MS };
      await this.#keep(await this.#dropErased(held.read(), manifest));
      return false;
    }
    await heldPieces.add(bytes);
    heldPieces.sync();
    const others = held
      .read()
      .filter((one) => one.id !== id && !(offer.follows && one.replacedMs === undefined));
    await this.#keep([...(await this.#retire(others, manifest)), { id }]);
    return true;
  }

  /** On a machine that has become the centre, its own copies take the place of the offers. */
  async followOwnCopy(): Promise<void> {
    const { held, own, ownPieces } = this.#files;
    const manifest = this.#hasCopies ? await ownPieces.findManifest(own.read().id) : undefined;
    if (manifest !== undefined) await this.#keep(await this.#retire(held.read(), manifest));
  }

  #findCurrent(): HeldCopy | undefined {
    return this.#files.held.read().find(({ replacedMs }) => replacedMs === undefined);
  }

  /** False if the disk has no room for them. */
  async #fetchMissing(ask: Ask, { pieces }: Manifest): Promise<boolean> {
    const { heldPieces, dataDir } = this.#files;
    const present = await heldPieces.list();
    const missing = pieces.filter(({ name }) => !present.has(toHex(name)));
    if (missing.length === 0) return true;
    if ((await measureFreeBytes(dataDir)) - sumBytes(missing) < COPY_RESERVE_BYTES) return false;
    for (const { name, bytes } of missing) {
      const piece = await fetchPiece(ask, toHex(name));
      if (piece.length !== bytes)
        throw new ProtocolError('WIRE_FORMAT', 'a piece has another size than its manifest says');
      await heldPieces.add(piece);
    }
    return true;
  }

  /** Returns the copies that have content, and nobody whom `newest` knows as erased. */
  async #dropErased(copies: readonly HeldCopy[], newest: Manifest): Promise<HeldCopy[]> {
    const erased = listErasurePrefixes(newest);
    const kept: HeldCopy[] = [];
    for (const copy of copies) {
      const manifest = await this.#files.heldPieces.findManifest(copy.id);
      if (manifest === undefined || manifest.pieces.length === 0) continue;
      const known = new Set(listErasurePrefixes(manifest));
      if (erased.every((prefix) => known.has(prefix))) kept.push(copy);
    }
    return kept;
  }

  /** The oldest stay, so that repeated restores cannot push out the copy from before the first. */
  async #retire(copies: readonly HeldCopy[], newest: Manifest): Promise<HeldCopy[]> {
    const kept = await this.#dropErased(copies, newest);
    return kept
      .filter((_, i) => i < MAX_FORMER_COPIES - 1 || i === kept.length - 1)
      .map(({ id, replacedMs = Date.now() }) => ({ id, replacedMs }));
  }

  /** Records the copies, and then deletes all pieces but theirs and the `spared`. */
  async #keep(copies: HeldCopy[], spared: readonly string[] = []): Promise<void> {
    const { held, heldPieces } = this.#files;
    held.write(copies);
    this.#hasCopies = copies.length > 0;
    const names = new Set(spared);
    this.#held = undefined;
    for (const { id, replacedMs } of copies) {
      const manifest = await heldPieces.findManifest(id);
      for (const name of listNames(id, manifest)) names.add(name);
      if (manifest === undefined || replacedMs !== undefined) continue;
      this.#held = {
        id: fromHex(id) as Uint8Array,
        madeMs: manifest.madeMs,
        erasures: manifest.erasures.length / ERASURE_PREFIX_BYTES,
        pieces: manifest.pieces.length,
      };
    }
    await heldPieces.keepOnly(names);
  }
}
