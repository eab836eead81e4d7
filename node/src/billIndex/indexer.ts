// Builds the bill index in the background, from the store's first block on, and then follows the
// chain. It works in short slices, and after a restart resumes behind the last stored segment.
import { statfsSync } from 'node:fs';
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../core/src/assert.js';
import { decodeReceipts } from '../../../core/src/block.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { Log, Timers } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { countAccounts } from './accounts.js';
import type { BillIndex } from './billIndex.js';
import { createExcerpt, type StoredBlock } from './excerpt.js';
import { OpenSegment } from './segment.js';

/** How often it looks for new blocks. All durations are wall ms. */
const LOOK_MS = 2000;
/** While it is behind, it works and rests in turn for this long. */
const TURN_MS = 100;
/** It hands the event loop back after a block that ends later than this. */
const SLICE_MS = 4;
const PROGRESS_MS = 30_000;
/** A shorter backlog is not worth a line in the log. */
const LOGGED_BLOCKS = 2000n;
/** A longer one waits for this much space, so that it never takes what new blocks need. */
const MIN_FREE_BYTES = 512 * 1024 * 1024;

export interface IndexerNeeds {
  readonly store: BlockStore;
  readonly bills: BillIndex;
  readonly genesis: Pick<Genesis, 'wallStartMs' | 'chainStartMs' | 'rate'>;
  readonly findChain: () => Chain;
  readonly timers: Timers;
  readonly log: Pick<Log, 'info' | 'warn'>;
  readonly dataDir: string;
  /** While the node catches up, each write of the index would end a batch of blocks early. */
  readonly isBusy?: () => boolean;
  readonly maxSegmentBlocks?: number;
  readonly minFreeBytes?: number;
}

/** Hours begin together in all time zones but a few, which this machine's own zone stands for. */
function computeHourShiftMs({ wallStartMs, chainStartMs, rate }: IndexerNeeds['genesis']): number {
  const aheadMs = rate === 1 ? Number(wallStartMs - chainStartMs) : 0;
  return aheadMs - new Date().getTimezoneOffset() * MINUTE_MS;
}

export class BillIndexer {
  readonly #needs: IndexerNeeds;
  /** The store's first height when the index was opened. */
  #base: bigint | undefined;
  #segment: OpenSegment | undefined;
  /** Set while it logs its progress; on the clock of `performance.now`. */
  #loggedAtMs: number | undefined;
  #cancel: (() => void) | undefined;
  #work: Promise<void> | undefined;
  #lacksSpace = false;
  #isStopped = false;

  constructor(needs: IndexerNeeds) {
    this.#needs = needs;
  }

  start(afterMs = 0): void {
    if (this.#isStopped) return;
    const { timers, log } = this.#needs;
    this.#cancel = timers.after(afterMs, () => {
      this.#work = this.indexSome().then(
        (isBehind) => this.start(isBehind ? TURN_MS : LOOK_MS),
        (error: Error) => log.warn({ error: error.message }, 'indexing bills stopped'),
      );
    });
  }

  /** When it resolves, the store may be closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    await this.#work;
  }

  /** Indexes at least one block if any is due. Returns whether more are due. */
  async indexSome(turnMs = TURN_MS): Promise<boolean> {
    const { store } = this.#needs;
    const tip = store.tip();
    if (tip === undefined) return false;
    await this.#open(tip.base);
    try {
      await store.bills.trim();
      if (this.#needs.isBusy?.() || !this.#checkSpace(tip.height)) return false;
      this.#logProgress(tip.height);
      await this.#indexBelow(tip.height, turnMs);
    } catch (error) {
      if (store.bills.damage === undefined) throw error;
    }
    this.#logProgress(tip.height);
    return this.#current.next < tip.height || store.bills.damage !== undefined;
  }

  #checkSpace(tip: bigint): boolean {
    if (tip - this.#current.next < LOGGED_BLOCKS) return true;
    const { dataDir, log, minFreeBytes = MIN_FREE_BYTES } = this.#needs;
    const { bavail, bsize } = statfsSync(dataDir);
    const lacksSpace = bavail * bsize < minFreeBytes;
    if (lacksSpace && !this.#lacksSpace) log.warn({}, 'the bill index waits for disk space');
    this.#lacksSpace = lacksSpace;
    return !lacksSpace;
  }

  /** An excerpt has the hash of the next block, so the newest block has to wait. */
  async #indexBelow(tip: bigint, turnMs: number): Promise<void> {
    const startedMs = performance.now();
    let pausedMs = startedMs;
    while (this.#current.next < tip && !this.#isStopped) {
      await this.#indexBlock();
      const nowMs = performance.now();
      if (nowMs - startedMs >= turnMs) return;
      if (nowMs - pausedMs < SLICE_MS) continue;
      await pause();
      pausedMs = performance.now();
    }
  }

  get #current(): OpenSegment {
    return present(this.#segment, 'the index is open');
  }

  /** Starts again if the index is damaged, or the store has gained its earlier history. */
  async #open(base: bigint): Promise<void> {
    const { bills, log, store } = this.#needs;
    if (base === this.#base && store.bills.damage === undefined) return;
    const isResumed =
      this.#base === undefined &&
      (await this.#resume().catch((error) => store.bills.noteDamage(error)));
    this.#base = base;
    if (isResumed) return;
    const error = store.bills.damage?.message;
    if (error !== undefined) log.warn({ error }, 'the bill index is damaged; building it again');
    await bills.clear();
    this.#begin(base, 0);
  }

  async #resume(): Promise<boolean> {
    const { bills, store } = this.#needs;
    const accountCount = await countAccounts(store.bills);
    if (!(await bills.load(accountCount))) return false;
    this.#begin(bills.findLastHeight() + 1n, accountCount);
    return true;
  }

  #begin(first: bigint, accountCount: number): void {
    const hourShiftMs = computeHourShiftMs(this.#needs.genesis);
    const records = this.#needs.store.bills;
    this.#segment = new OpenSegment({ records, first, accountCount, hourShiftMs });
  }

  async #indexBlock(): Promise<void> {
    const block = await this.#readBlock(this.#current.next);
    if (this.#current.isFull(block.timeMs, this.#needs.maxSegmentBlocks))
      await this.#closeSegment();
    if (this.#current.add(block, this.#needs.findChain())) await this.#writeExcerpt(block);
  }

  async #closeSegment(): Promise<void> {
    const { store, bills } = this.#needs;
    const segment = this.#current;
    for (const height of segment.listMissingExcerpts())
      await this.#writeExcerpt(await this.#readBlock(height));
    // The marks must show the blocks that had lost their receipts when the segment read them.
    await store.bills.trim();
    // Synced: a power cut must not keep the segment's record and lose that of a household.
    await store.bills.write(segment.listRecords(), { sync: true });
    bills.addSegment({ first: segment.first, last: segment.next - 1n });
    this.#begin(segment.next, segment.accountCount);
  }

  async #writeExcerpt(block: StoredBlock): Promise<void> {
    const { store } = this.#needs;
    const records = store.bills;
    if (block.height < records.findFirst('bills')) return;
    await pause();
    const next = await store.archive.read(() => store.header(block.height + 1n));
    const nextHash = headerHash(present(next, 'a stored block has its header'));
    const excerpt = createExcerpt(block, nextHash, (account) =>
      this.#current.findStoredNumber(account),
    );
    await records.write(excerpt, { sync: false });
  }

  async #readBlock(height: bigint): Promise<StoredBlock> {
    const { store } = this.#needs;
    const { header, receipts } = await store.archive.read(() => ({
      receipts: store.receipts(height),
      header: present(store.header(height), 'a stored block has its header'),
    }));
    return {
      height,
      header,
      timeMs: present(decodeHeader(header), 'a stored header decodes').time,
      receipts: receipts ? present(decodeReceipts(receipts, true), 'stored receipts decode') : [],
    };
  }

  #logProgress(tip: bigint): void {
    const { log } = this.#needs;
    const { next } = this.#current;
    const data = { height: String(next - 1n), tip: String(tip) };
    const nowMs = performance.now();
    if (next >= tip) {
      if (this.#loggedAtMs !== undefined) log.info(data, 'the bill index is complete');
      this.#loggedAtMs = undefined;
      return;
    }
    const isDue =
      this.#loggedAtMs === undefined
        ? tip - next >= LOGGED_BLOCKS
        : nowMs - this.#loggedAtMs >= PROGRESS_MS;
    if (!isDue) return;
    log.info(data, 'building the bill index; until then, old statements take longer');
    this.#loggedAtMs = nowMs;
  }
}
