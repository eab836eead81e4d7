// Keeps the block log of a continuous backup level with the chain, and says what is wrong with the
// backup (reliability D30). It has one request to the backup disk under way at most, so a disk that
// hangs takes one thread of the pool and nothing else.
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { largest } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Log } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { recordDamage } from './damage.js';
import type { BackupKey } from './encryption.js';
import type { LoggedBlock } from './logFile.js';
import { LogWriter, SEGMENT_BYTES } from './logWriter.js';
import { locateChain, measureSpace, prepareWriting } from './repository.js';
import {
  BackupError,
  type BackupProblem,
  classifyFailure,
  describeBackupProblem,
  findState,
  isStateDamaged,
  type States,
  writeState,
} from './state.js';

const TICK_MS = 1000;
/** How long a block waits for the backup disk, which may have to spin up. */
const MAX_WAIT_MS = 5000;
const HANGING_TICKS = 15;
/** The log is read back so often. */
const CHECK_TICKS = 3600;

export interface BlockLogNeeds {
  readonly dataDir: string;
  readonly store: BlockStore;
  readonly log: Pick<Log, 'info' | 'warn'>;
}

export type DecidedBlock = LoggedBlock & { readonly hash: Hash };

/** A community with continuous backups leaves a claim in the data directory before it starts. */
export const openBlockLog = (needs: BlockLogNeeds): BlockLog | undefined =>
  findState(needs.dataDir, 'claim') && new BlockLog(needs);

export class BlockLog {
  #onTick: () => void = () => undefined;
  /** What is wrong with the backup, of the blocks or of the register, with its remedy. */
  trouble: string | undefined;
  readonly #needs: BlockLogNeeds;
  /** What the state files said last. */
  readonly #kept: Partial<States> = {};
  #writer: LogWriter | undefined;
  /** The newest block, which the store may not have yet. */
  #decided: DecidedBlock | undefined;
  #problem: BackupProblem | undefined;
  #needsCopy = false;
  #running: Promise<void> | undefined;
  #ticks = 0;
  #progressTick = 0;
  #checkedTick = 0;
  #hasReleased = false;
  #isStopped = false;
  #reported = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(needs: BlockLogNeeds) {
    this.#needs = needs;
  }

  /** `onTick` runs every second, to look at what the backup's thread has found. */
  start(onTick: () => void): void {
    this.#onTick = onTick;
    this.#tick();
  }

  #tick(): void {
    this.#ticks += 1;
    if (this.#running !== undefined && this.#ticks - this.#progressTick > HANGING_TICKS)
      this.#problem = { kind: 'hanging' };
    this.#report();
    this.#onTick();
    void this.#run();
    this.#timer = setTimeout(() => this.#tick(), TICK_MS).unref();
  }

  /** When it resolves, the store may be closed. */
  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    if (this.#problem === undefined) await this.#wait();
    this.#report();
    this.#isStopped = true;
  }

  /** For a block that others have too. */
  add(block: DecidedBlock): void {
    this.#decided = block;
    void this.#run();
  }

  /**
   * Resolves when the backup holds the block, or has failed. Throws BACKUP_FAILING if the first
   * block after a start shows that the node's folder is an old copy.
   */
  async hold(block: DecidedBlock): Promise<void> {
    this.add(block);
    const kind = this.#problem?.kind;
    if (kind !== 'behind' && kind !== 'hanging') await this.#wait();
    if (this.#problem?.kind === 'ahead' && !this.#hasReleased) {
      this.#report();
      throw new BackupError(this.#kept.claim?.repository ?? '', this.#problem);
    }
    this.#hasReleased = true;
  }

  #wait(): Promise<void> {
    return new Promise((resolve) => {
      const limit = setTimeout(() => {
        this.#problem ??= { kind: 'behind' };
        resolve();
      }, MAX_WAIT_MS);
      void this.#run().then(() => {
        clearTimeout(limit);
        resolve();
      });
    });
  }

  /** The run under way also writes what is decided meanwhile. It never rejects. */
  #run(): Promise<void> {
    this.#running ??= this.#work();
    return this.#running;
  }

  async #work(): Promise<void> {
    try {
      do {
        this.#progressTick = this.#ticks;
      } while ((await this.#step()) || this.#isBehind());
      this.#problem = undefined;
    } catch (error) {
      this.#problem = classifyFailure(error) ?? { kind: 'unwritable', cause: String(error) };
      if (!['full', 'ahead', 'behind'].includes(this.#problem.kind)) this.#writer = undefined;
    }
    this.#running = undefined;
  }

  #isBehind(): boolean {
    return !this.#isStopped && this.#writer !== undefined && this.#writer.end < this.#findNewest();
  }

  #findTip(): bigint {
    return this.#needs.store.findDurableHeight();
  }

  #findNewest(): bigint {
    return largest(this.#decided?.height ?? 0n, this.#findTip());
  }

  /** The backup cannot hold these two files, so a damaged one is written again from memory. */
  #keepState<Name extends 'claim' | 'key'>(name: Name): States[Name] | undefined {
    const { dataDir } = this.#needs;
    const found = findState(dataDir, name);
    const kept = this.#kept[name] as States[Name] | undefined;
    if (found === undefined && kept !== undefined && isStateDamaged(dataDir, name)) {
      writeState(dataDir, name, kept);
      recordDamage(dataDir, 'files', { repaired: 1 });
      return kept;
    }
    Object.assign(this.#kept, { [name]: found });
    return found;
  }

  /** Appends some blocks. Returns true if the log has to be opened again. */
  async #step(): Promise<boolean> {
    const { dataDir } = this.#needs;
    this.#keepState('key');
    const claim = this.#keepState('claim');
    if (claim === undefined || this.#isStopped) {
      this.#writer = undefined;
      return false;
    }
    const key = await prepareWriting(dataDir, claim);
    const writer = await this.#openWriter(locateChain(claim), key);
    if (this.#isStopped) return false;
    if (this.#isAhead(writer)) throw new BackupError(claim.repository, { kind: 'ahead' });
    const blocks = this.#collect(writer.end + 1n);
    this.#needsCopy = !writer.hasCopy || blocks === undefined;
    if (blocks === undefined) throw new BackupError(claim.repository, { kind: 'behind' });
    if (blocks.length === 0) return false;
    if ((await measureSpace(dataDir, claim.repository)).spareBytes <= 0)
      throw new BackupError(claim.repository, { kind: 'full' });
    writer.endSegmentBefore(this.#needs.store.firstBlock() ?? 0n);
    if (await writer.append(blocks)) {
      if (this.#problem !== undefined) this.#problem = { kind: 'behind' };
      return false;
    }
    this.#writer = undefined;
    return true;
  }

  async #openWriter(chain: string, key: BackupKey): Promise<LogWriter> {
    const isSame = this.#writer?.chain === chain && isDeepStrictEqual(this.#writer.key, key);
    const before = isSame ? this.#writer : undefined;
    if (before !== undefined && this.#ticks - this.#checkedTick < CHECK_TICKS) {
      if (this.#needsCopy) await before.skipToCopy();
      return before;
    }
    const writer = await LogWriter.open(chain, this.#findTip(), key);
    if (writer.end < (before?.end ?? writer.highest)) {
      recordDamage(this.#needs.dataDir, 'backup', { repaired: 1 });
      this.#needs.log.warn(
        { height: `${writer.end + 1n}` },
        "the backup's block log is damaged, and is written again from this height",
      );
    }
    this.#checkedTick = this.#ticks;
    this.#writer = writer;
    return writer;
  }

  /** After a crash the log may have one block more than the store, which is then decided again. */
  #isAhead(writer: LogWriter): boolean {
    const { end, highest, unchecked } = writer;
    const tip = this.#findTip();
    if (end > tip + 1n || highest > tip + 1n) return true;
    if (unchecked === undefined || end > this.#findNewest()) return false;
    const isOwn =
      this.#decided?.height === end
        ? equalBytes(this.#decided.hash, unchecked)
        : this.#needs.store.heightOf(unchecked) === end;
    if (isOwn) writer.unchecked = undefined;
    return !isOwn;
  }

  /** Undefined if the blocks are archived or pruned by now, so that a copy has to bring them. */
  #collect(first: bigint): LoggedBlock[] | undefined {
    const { store } = this.#needs;
    const blocks: LoggedBlock[] = [];
    if (first < store.archive.end) return undefined;
    for (let height = first, bytes = 0; height <= this.#findNewest(); height++) {
      const decided = this.#decided?.height === height ? this.#decided : undefined;
      const block = decided?.block ?? store.block(height);
      const certificate = decided?.certificate ?? store.certificate(height);
      if (block === undefined || certificate === undefined) return undefined;
      blocks.push({ height, block, certificate });
      bytes += block.length;
      if (bytes >= SEGMENT_BYTES) break;
    }
    return blocks;
  }

  #report(): void {
    const { dataDir, log } = this.#needs;
    const problem = this.#problem ?? findState(dataDir, 'problem');
    const folder = (this.#kept.claim ?? findState(dataDir, 'claim'))?.repository ?? '';
    const trouble = problem && describeBackupProblem(folder, problem);
    if (trouble !== this.trouble && trouble === undefined) log.info({}, 'the backup works again');
    else if (trouble !== this.trouble)
      log.warn({ code: 'BACKUP_FAILING', error: trouble }, 'the backup is not up to date');
    this.trouble = trouble;
    const state = {
      name: basename(folder),
      height: `${this.#findTip()}`,
      needsCopy: this.#needsCopy,
      problem: this.#problem,
    };
    if (JSON.stringify(state) === this.#reported) return;
    try {
      writeState(dataDir, 'log', state);
      this.#reported = JSON.stringify(state);
    } catch {
      // The node's own disk is full, which the store reports. The next tick tries again.
    }
  }
}
