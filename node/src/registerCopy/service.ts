// The protocol by which the register's encrypted copy travels (docs/operators/backup.md). Each
// node asks the chain's current centre for its newest copy: now and then, and soon after the centre
// has announced one. Any admitted peer may read the copies of another, for a recovery: only the
// recovery code opens them.
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { RegisterCopySource } from '../../../rpc/src/methods/view.js';
import type { PeerKey, PeerService, ServiceLinks } from '../net/transport.js';
import { readMessage } from '../net/wire.js';
import type { Log } from '../ports.js';
import { type CopyFiles, openCopyFiles } from './files.js';
import { COPY_PROTOCOL, type HolderReport, listField, offerField, requestField } from './format.js';
import { type Ask, CopyHolder, fetchPiece } from './holder.js';

const POLL_MS = 2000;
/** A holder asks this often by itself, because announcements can be lost. */
const PAUSE_MS = 60_000;

export interface CopyServiceOptions {
  readonly dataDir: string;
  readonly self: PeerKey;
  readonly log: Log;
  /** Whether this node has a register, of which it offers copies while it is the centre. */
  readonly hasRegister: boolean;
  /** Whether it holds copies for the centre. */
  readonly isWilling: boolean;
}

export class RegisterCopyService implements PeerService, RegisterCopySource {
  readonly protocol = COPY_PROTOCOL;
  readonly #options: CopyServiceOptions;
  readonly #files: CopyFiles;
  readonly #holder: CopyHolder;
  #links: ServiceLinks | undefined;
  #findCentre: (() => PeerKey | undefined) | undefined;
  #timer: NodeJS.Timeout | undefined;
  #round: Promise<void> = Promise.resolve();
  /** A new connection, or a new state of the holder, ends the pause early. */
  #pause: { readonly situation: string; readonly untilMs: number } | undefined;
  #announcedId: string | undefined;
  #lastCode = '';

  constructor(options: CopyServiceOptions) {
    this.#options = options;
    this.#files = openCopyFiles(options.dataDir);
    this.#holder = new CopyHolder(this.#files, options);
  }

  attach(links: ServiceLinks): void {
    this.#links = links;
  }

  /** `findCentre` names the centre of the newest final block. */
  start(findCentre: () => PeerKey | undefined): void {
    this.#findCentre = findCentre;
    const schedule = (): void => {
      if (this.#findCentre !== undefined) this.#timer = setTimeout(run, POLL_MS).unref();
    };
    const run = (): void => {
      this.#round = this.#poll()
        .catch((error: Error) => this.#logFailure(error))
        .then(schedule);
    };
    schedule();
  }

  /** Resolves once the round under way has ended, which closing the transport hastens. */
  stop(): Promise<void> {
    this.#findCentre = undefined;
    clearTimeout(this.#timer);
    return this.#round;
  }

  async answer(peer: PeerKey, bytes: Uint8Array): Promise<Uint8Array> {
    const request = readMessage(requestField, bytes);
    if (request === undefined) throw new ProtocolError('WIRE_FORMAT', 'not a request for a copy');
    if (request.report !== undefined) return this.#offer(peer, request.report);
    const { own, ownPieces, held, heldPieces } = this.#files;
    if (request.piece === undefined) {
      if (peer === this.#findCentre?.()) this.#pause = undefined;
      const ids = [own.read(), ...held.read()].flatMap(({ id }) => (id ? [fromHex(id)] : []));
      return encode(listField, { ids: ids as Uint8Array[] });
    }
    const name = toHex(request.piece);
    const piece = (await ownPieces.find(name)) ?? (await heldPieces.find(name));
    if (piece !== undefined) return piece;
    throw new ProtocolError('NOT_FOUND', "this node lacks that piece of the register's copy");
  }

  async listCopies(): Promise<{ holder: Uint8Array; id: Uint8Array }[]> {
    const keys = [this.#options.self, ...(this.#links?.listPeers() ?? []).map(({ key }) => key)];
    const request = encode(requestField, { report: undefined, piece: undefined });
    const listAt = async (key: PeerKey) => {
      const answer = await this.#createAsk(key)(request).catch(() => undefined);
      const ids = (answer && readMessage(listField, answer)?.ids) ?? [];
      return ids.map((id) => ({ holder: fromHex(key) as Uint8Array, id }));
    };
    return (await Promise.all(keys.map(listAt))).flat();
  }

  readPiece(holder: Uint8Array, name: Uint8Array): Promise<Uint8Array> {
    return fetchPiece(this.#createAsk(toHex(holder)), toHex(name));
  }

  #createAsk(peer: PeerKey): Ask {
    if (peer === this.#options.self) return (request) => this.answer(peer, request);
    return (request) => present(this.#links, 'the transport has started').ask(peer, request);
  }

  /**
   * What a holder was given is recorded outside the register and its backups. A centre that was
   * restored therefore does not know the holder's copy, and the holder keeps it.
   */
  #offer(peer: PeerKey, { held, ...report }: HolderReport): Uint8Array {
    const { self, hasRegister } = this.#options;
    if (!hasRegister || this.#findCentre?.() !== self)
      throw new ProtocolError('NOT_ALLOWED', 'this node is not the centre that has the register');
    const { own, holders, origin } = this.#files;
    const [{ id }, all] = [own.read(), holders.read()];
    const heldId = held === undefined ? '' : toHex(held.id);
    const follows = [...(all[peer]?.given ?? []), origin.read().id].includes(heldId);
    const given = [...new Set([...(follows ? [heldId] : []), ...(id === undefined ? [] : [id])])];
    const copy = held && { ...held, id: heldId, madeMs: Number(held.madeMs) };
    holders.write({ ...all, [peer]: { ...report, given, held: copy } });
    return encode(offerField, { id: id === undefined ? undefined : fromHex(id), follows });
  }

  async #poll(): Promise<void> {
    await this.#holder.maintain();
    const centre = this.#findCentre?.();
    if (centre === this.#options.self) return this.#announce();
    const peer = this.#links?.listPeers().find(({ key }) => key === centre);
    if (peer === undefined) return;
    const situation = `${peer.connectedSinceMs} ${this.#holder.state}`;
    if (this.#pause?.situation === situation && performance.now() < this.#pause.untilMs) return;
    this.#pause = { situation, untilMs: performance.now() + PAUSE_MS };
    let requests = 0;
    const ask: Ask = (request) => {
      // After a transfer, the next poll reports the result or repeats what has failed.
      if (++requests > 1) this.#pause = undefined;
      return this.#createAsk(peer.key)(request);
    };
    // The second request only tells the centre that its copy has arrived.
    if (await this.#holder.update(ask)) await this.#holder.update(ask);
    this.#lastCode = '';
  }

  /** The announcement is a request for the peers' lists. */
  async #announce(): Promise<void> {
    const { id } = this.#files.own.read();
    if (id !== this.#announcedId) void this.listCopies();
    this.#announcedId = id;
    await this.#holder.followOwnCopy();
  }

  /** A refusal is routine: the centre has gone, or has replaced the copy meanwhile. */
  #logFailure(error: Error): void {
    const isRoutine = error instanceof ProtocolError && error.code === 'PEER_REFUSED';
    const { code = error.name } = error as NodeJS.ErrnoException;
    if (isRoutine || code === this.#lastCode) return;
    this.#lastCode = code;
    this.#options.log.warn({ error: error.message }, "the register's copy could not be stored");
  }
}
