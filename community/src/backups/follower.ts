// Runs beside a node that has a register: it watches the register and the node's files, and has
// a thread save them within seconds of a change, at least daily, and at a clean stop. The node's
// thread never waits for that thread, and never touches the backup disk here.
import { dirname, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { listDamage } from '../../../node/src/backup/damage.js';
import { findState, needsRetry, noteProblem, writeState } from '../../../node/src/backup/state.js';
import { findOptionsFile, loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { explainDamage } from '../../../operator/src/doctor/damage.js';
import { isFollowed, isRestoreUnfinished, updateClaim } from './claim.js';
import type { SaveWish } from './continuous.js';
import { computeStamp } from './stamp.js';
import type { FollowerSetup, WorkerReport } from './workerMessages.js';

interface Log {
  warn(fields: object, message: string): void;
}

const TICK_MS = 1000;
const RETRY_TICKS = 3;
const HANGING_TICKS = 30;
const EDIT_TICKS = 10;
/** The thread ends after this pause, which frees its memory. */
const IDLE_TICKS = 60;
const HOUR_MS = 3_600_000;
const STOP_MS = 15_000;

export class BackupFollower {
  readonly #setup: FollowerSetup;
  readonly #dataDir: string;
  #log: Log | undefined;
  #timer: NodeJS.Timeout | undefined;
  #thread: Worker | undefined;
  #saving: Promise<void> | undefined;
  /** Since the thread last reported. */
  #quietTicks = RETRY_TICKS;
  /** What the files and the hour were before the last save that succeeded. */
  #savedStamp = '';
  #isChecking = false;
  #failure = '';
  /** For how long node.toml has been unreadable. */
  #unreadTicks = 0;
  /** An earlier run has logged what was found before. */
  readonly #startMs = Date.now() - 1000 * process.uptime();
  /** The damage of each subject that is in the log. */
  readonly #loggedMs = new Map<string, number>();

  private constructor(config: string, { dataDir }: NodeOptions) {
    this.#setup = { config, dir: dirname(config) };
    this.#dataDir = dataDir;
  }

  /** Call it before the node starts: the claim that it leaves tells the node to log its blocks. */
  static prepare(file: string, options: NodeOptions): BackupFollower | undefined {
    const config = resolve(findOptionsFile(file));
    if (isRestoreUnfinished(dirname(config))) return undefined;
    try {
      if (findState(options.dataDir, 'problem')?.kind === 'hanging')
        writeState(options.dataDir, 'problem', undefined);
      if (isFollowed(config, options)) updateClaim(config, options);
      else if (findState(options.dataDir, 'claim')) writeState(options.dataDir, 'claim', undefined);
    } catch {
      // The node's start fails for the same file or disk, and explains it.
    }
    return isFollowed(config, options) ? new BackupFollower(config, options) : undefined;
  }

  /** Makes a restore point before a start migrates anything. A failing disk stops no start. */
  async saveUnmigrated(): Promise<void> {
    const saving = this.#save('unmigrated', '');
    while (this.#saving !== undefined && this.#quietTicks < HANGING_TICKS) {
      await Promise.race([saving, pause(TICK_MS, undefined, { ref: false })]);
      if (!this.#isChecking) this.#quietTicks += 1;
    }
    if (this.#saving !== undefined) noteProblem(this.#dataDir, { kind: 'hanging' });
  }

  start(log: Log): void {
    this.#log = log;
    this.#timer = setInterval(() => this.#tick(), TICK_MS).unref();
  }

  /** Saves the last changes, unless the disk takes too long. */
  async stop(): Promise<void> {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    const finish = async (): Promise<void> => {
      await this.#saving;
      const stamp = this.#findStamp();
      if (stamp !== undefined && stamp !== findState(this.#dataDir, 'saved')?.stamp)
        await this.#save('changes', stamp);
    };
    let limit: NodeJS.Timeout | undefined;
    await Promise.race([finish(), new Promise((end) => (limit = setTimeout(end, STOP_MS)))]);
    clearTimeout(limit);
    this.#release();
  }

  /** Undefined while node.toml is being edited. */
  #findStamp(): string | undefined {
    const { config, dir } = this.#setup;
    try {
      return computeStamp(config, loadOptions(config), dir);
    } catch {
      return undefined;
    }
  }

  #tick(): void {
    if (this.#isChecking) return;
    this.#quietTicks += 1;
    if (this.#saving !== undefined) {
      if (this.#quietTicks === HANGING_TICKS) noteProblem(this.#dataDir, { kind: 'hanging' });
      return;
    }
    const files = this.#findStamp();
    const stamp = `${files} ${Math.floor(Date.now() / HOUR_MS)}`;
    const isFailing = this.#failure !== '' || needsRetry(this.#dataDir);
    const needsCopy = findState(this.#dataDir, 'log')?.needsCopy === true;
    const isDue =
      isFailing || needsCopy ? this.#quietTicks >= RETRY_TICKS : stamp !== this.#savedStamp;
    // What stays unreadable is no edit. The save repairs it, or reports it.
    this.#unreadTicks = files === undefined ? this.#unreadTicks + 1 : 0;
    if (isDue && (files !== undefined || this.#unreadTicks > EDIT_TICKS))
      void this.#save('due', stamp);
    else if (this.#quietTicks >= IDLE_TICKS) this.#release();
  }

  #release(): void {
    this.#thread?.postMessage(null);
    this.#thread = undefined;
  }

  #save(what: SaveWish['what'], stamp: string): Promise<void> {
    const url = new URL('./backupWorker.js', import.meta.url);
    const resourceLimits = { maxYoungGenerationSizeMb: 8 };
    this.#thread ??= new Worker(url, { workerData: this.#setup, resourceLimits });
    const thread = this.#thread;
    this.#quietTicks = 0;
    this.#saving = new Promise((done) => {
      const onReport = (report: WorkerReport): void => {
        const wasHanging = this.#quietTicks >= HANGING_TICKS;
        if (wasHanging && findState(this.#dataDir, 'problem')?.kind === 'hanging')
          noteProblem(this.#dataDir, undefined);
        this.#quietTicks = 0;
        this.#isChecking = report.kind === 'checking';
        if (report.kind === 'progress' || this.#isChecking) return;
        thread.off('message', onReport).off('error', onError).unref();
        if (report.kind === 'saved') this.#savedStamp = stamp;
        this.#noteOutcome(report);
        this.#saving = undefined;
        done();
      };
      const onError = ({ message }: Error): void => {
        this.#thread = undefined;
        onReport({ kind: 'failed', code: 'OWN_FAULT', message });
      };
      thread.on('message', onReport).on('error', onError).postMessage(what);
    });
    return this.#saving;
  }

  #noteOutcome(report: WorkerReport): void {
    const before = this.#failure;
    this.#failure = report.kind === 'failed' ? report.code : '';
    // The node logs what is wrong with the disk, and a busy register is tried again.
    if (report.kind === 'failed' && !['BACKUP_FAILING', 'NOT_READY'].includes(report.code)) {
      noteProblem(this.#dataDir, { kind: 'unwritable', cause: report.code });
      if (report.code !== before)
        this.#log?.warn({ code: report.code, error: report.message }, 'the backup failed');
    }
    if (this.#log === undefined) return;
    for (const damage of listDamage(this.#dataDir)) {
      const { subject, foundMs } = damage;
      if (foundMs <= (this.#loggedMs.get(subject) ?? this.#startMs)) continue;
      this.#loggedMs.set(subject, foundMs);
      const error = explainDamage(damage).map(formatEnglish).join(' ');
      if (error !== '') this.#log.warn({ subject, error }, 'stored data were damaged');
    }
  }
}
