// Drops the receipts of pruned blocks after the retention periods that the operator has set
// (consensus 8.2e), one bundle of the archive at a time. Headers and certificates always stay.
import { decodeReceipts } from '../../../core/src/block.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { isLineOf } from '../../../core/src/receipt.js';
import type { Archive } from './archive.js';
import { readSealed, seal } from './envelope.js';
import { keyIn, SPACE } from './keys.js';
import type { Kv, KvWrite } from './kv.js';

/** `events`: all receipts but those that prove bills. `bills`: those too. */
export type Kept = 'events' | 'bills';

/** How long each is kept; undefined: for ever. */
export type RetentionDays = Readonly<Partial<Record<Kept, number | undefined>>>;

const MARKS = { events: SPACE.eventsFrom, bills: SPACE.billsFrom } as const;
const NOTHING = new Uint8Array(0);

/** The proof of a line needs the hashes of all receipts in its block, so they stay together. */
const hasBills = (bytes: Uint8Array): boolean =>
  decodeReceipts(bytes, true)?.some(({ lines }) =>
    lines.some((line) => isLineOf(line, 'total', NOTHING) || isLineOf(line, 'settlement', NOTHING)),
  ) ?? true;

/** `from`: the first height from which the node has all events. */
export const createDroppedError = (height: bigint, from?: bigint): ProtocolError =>
  new ProtocolError(
    'HISTORY_PRUNED',
    'this node no longer keeps the events of that time: ask for a later time, or another node',
    { height: `${height}`, ...(from !== undefined && { from: `${from}` }) },
  );

/** Whether the receipts of a block outlast the retention period of `dropped`. */
export const isRetained = (receipts: Uint8Array, dropped: Kept): boolean =>
  dropped === 'events' && hasBills(receipts);

export class Retention {
  /** The store never had the first receipts, so its indexes lack their entries. */
  isCopied: boolean;
  readonly #archive: Archive;
  readonly #from: Record<Kept, bigint>;
  #rewritten: Partial<Record<Kept, readonly [bigint, bigint]>> = {};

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
  async drop(kept: Kept, first: bigint, end: bigint): Promise<void> {
    // Before the write: a reader must not take for damage what has just gone.
    this.#from[kept] = end;
    const mark = seal(keyIn(MARKS[kept]), end, NOTHING);
    await this.#archive.dropReceipts(first, (receipts) => isRetained(receipts, kept), mark);
    this.#rewritten[kept] = [this.#rewritten[kept]?.[0] ?? first, end];
  }

  /** For a history that was copied without the receipts below `end` (earlier.ts). */
  noteExpired(end: bigint): readonly KvWrite[] {
    this.isCopied = true;
    if (end > this.#from.bills) this.#from.bills = end;
    return [MARKS.bills, SPACE.copied].map((space) =>
      seal(keyIn(space), this.#from.bills, NOTHING),
    );
  }

  /** The ranges of heights whose bundles were rewritten since the last call. */
  takeRewritten(): readonly (readonly [bigint, bigint])[] {
    const ranges = Object.values(this.#rewritten);
    this.#rewritten = {};
    return ranges;
  }
}
