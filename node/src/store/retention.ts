// Drops the receipts of expired blocks (retention 4), one bundle at a time, and knows
// which receipts a store lacks (consensus 8.2e). Headers and certificates always stay.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Archive } from './archive.js';
import { readSealed, seal } from './envelope.js';
import { keyIn, SPACE } from './keys.js';
import type { Kv, KvWrite } from './kv.js';

/** `bills`: all receipts. `events`: all but those that prove bills, in stores up to 0.10.0. */
export type Kept = 'events' | 'bills';

const MARKS = { events: SPACE.eventsFrom, bills: SPACE.billsFrom } as const;
const NOTHING = new Uint8Array(0);

/** `from`: the first height from which the node has all events. */
export const createDroppedError = (height: bigint, from?: bigint): ProtocolError =>
  new ProtocolError(
    'HISTORY_PRUNED',
    'this node no longer keeps the events of that time: ask for a later time, or another node',
    { height: `${height}`, ...(from !== undefined && { from: `${from}` }) },
  );

export class Retention {
  /** The store never had the first receipts, so its indexes lack their entries. */
  isCopied: boolean;
  readonly #archive: Archive;
  readonly #from: Record<Kept, bigint>;
  #rewritten: readonly [bigint, bigint] | undefined;

  constructor(kv: Kv, archive: Archive) {
    this.#archive = archive;
    this.isCopied = kv.get(keyIn(SPACE.copied)) !== undefined;
    const read = (kept: Kept): bigint => readSealed(kv, keyIn(MARKS[kept]))?.height ?? 0n;
    this.#from = { events: read('events'), bills: read('bills') };
  }

  /** The first height from which all of them are here; 0 if none were dropped. */
  findFirst(kept: Kept): bigint {
    const { events, bills } = this.#from;
    return kept === 'events' && events > bills ? events : bills;
  }

  /** Whether missing receipts of a height were dropped, and are no damage. */
  mayLack(height: bigint): boolean {
    return height < this.findFirst('events');
  }

  /** `first` and `end` are those of the next bundle, all of whose blocks are pruned. */
  async drop(first: bigint, end: bigint): Promise<void> {
    // Before the write: a reader must not take for damage what has just gone.
    this.#from.bills = end;
    await this.#archive.dropReceipts(first, seal(keyIn(MARKS.bills), end, NOTHING));
    this.#rewritten = [this.#rewritten?.[0] ?? first, end];
  }

  /** For a history that was copied without the receipts below `end` (earlier.ts). */
  noteExpired(end: bigint): readonly KvWrite[] {
    this.isCopied = true;
    if (end > this.#from.bills) this.#from.bills = end;
    return [MARKS.bills, SPACE.copied].map((space) =>
      seal(keyIn(space), this.#from.bills, NOTHING),
    );
  }

  /** The range of heights whose bundles were rewritten since the last call. */
  takeRewritten(): readonly [bigint, bigint] | undefined {
    const range = this.#rewritten;
    this.#rewritten = undefined;
    return range;
  }
}
