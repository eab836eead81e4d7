// Starts the role that the folder holds, and keeps the reason while it cannot run. The launcher
// outlives such a failure, so that its page can explain it, and tries again by itself.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { readJsonIfThere, writeJsonDurably } from '../../../home/src/folder/durable.js';
import { staySmall } from '../../../home/src/run/small.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { EXIT_OWN_FAULT } from '../../../node/src/process/lastResort.js';
import type { Problem } from './api.js';
import { findRole } from './folders.js';
import { describeProblem } from './respond.js';
import { locateRole, renameRole } from './setAside.js';
import type { Ending, RoleOptions, RunningRole } from './role.js';

const FIRST_RETRY_MS = 15_000;
/** Also how long a role must run for its start to count as a success. */
const LAST_RETRY_MS = 5 * 60_000;
/** After this many runs in a row that ended early, the next start waits. */
const MAX_SHORT_RUNS = 3;

export type Status = 'waiting' | 'starting' | 'running' | 'failed';

interface Owner {
  /** Ends the process. */
  readonly exit: (status: number) => void;
  /** Starts again as a new process would. Never rejects. */
  readonly retry: () => Promise<void>;
}

export class Runner {
  status: Status = 'waiting';
  problem: Problem | undefined;
  running: RunningRole | undefined;
  readonly #options: Omit<RoleOptions, 'onDelay'>;
  readonly #owner: Owner;
  /** Counts the starts since the last long run or clean stop. */
  readonly #shortRunsFile: string;
  #starting: Promise<void> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #retryMs = FIRST_RETRY_MS;

  constructor(options: Omit<RoleOptions, 'onDelay'>, owner: Owner) {
    this.#options = options;
    this.#owner = owner;
    this.#shortRunsFile = join(options.folders.access, 'short-runs.json');
  }

  /** Shows a problem instead of starting, if the last processes all ended soon after the start. */
  holdBackCrashLoop(): boolean {
    const count = this.#readShortRuns();
    if (count < MAX_SHORT_RUNS) return false;
    this.#retryMs = LAST_RETRY_MS;
    this.#fail(
      new ExplainedError('NOT_READY', explain('errors.launcher.keepsStopping', { count })),
    );
    return true;
  }

  /** Resolves once the role's page answers. Throws why it does not. */
  start(): Promise<void> {
    this.#starting ??= new Promise<void>((resolve, reject) => {
      const onDelay = (error: unknown): void => {
        this.report(error);
        reject(error);
      };
      this.#run(onDelay).then(resolve, (error: unknown) => {
        this.#writeShortRuns(0);
        this.#fail(error);
        reject(error);
      });
    });
    return this.running === undefined ? this.#starting : Promise.resolve();
  }

  report(error: unknown): void {
    const problem = describeProblem(error, this.#options.log);
    if (problem.message !== this.problem?.message)
      this.#options.log(`Busbar cannot run at present: ${problem.code}: ${problem.message}`);
    this.status = 'failed';
    this.problem = problem;
  }

  /** A failure no longer counts once its choice has been taken back. */
  refresh(): void {
    if (this.status !== 'failed' || findRole(this.#options.folders) !== null) return;
    clearTimeout(this.#timer);
    this.status = 'waiting';
    this.problem = undefined;
  }

  /** True for a role that has failed and holds no file open, and for a home that has retired. */
  get canSetAside(): boolean {
    const { folders } = this.#options;
    const role = findRole(folders);
    // The folder that `--dir` names may be a mount point, and holds the launcher's own files.
    if (role === null || locateRole(folders, role) === folders.dir) return false;
    if (this.running !== undefined) return this.running.isRetired?.() === true;
    const runsElsewhere = this.problem?.code === 'STORE_LOCKED';
    return this.status === 'failed' && this.#starting === undefined && !runsElsewhere;
  }

  /** Renames the role's folder, so that the first start asks again. Throws CONFLICT. */
  async setAside(): Promise<void> {
    const { folders, log } = this.#options;
    const [role, running] = [findRole(folders), this.running];
    if (role === null || !this.canSetAside)
      throw new ExplainedError('CONFLICT', explain('errors.launcher.cannotSetAside'));
    clearTimeout(this.#timer);
    this.running = undefined;
    try {
      if (running !== undefined) await running.stop();
      log(`The folder was set aside as ${renameRole(folders, role)}.`);
    } catch (error) {
      this.#fail(error);
      throw error;
    }
    rmSync(folders.mqttOffered, { force: true });
    this.#writeShortRuns(0);
    this.#starting = undefined;
    this.#retryMs = FIRST_RETRY_MS;
    this.status = 'waiting';
    this.problem = undefined;
  }

  /** A role that is still starting is cut short, as by a power cut. Resolves with the status. */
  async stop(): Promise<number> {
    clearTimeout(this.#timer);
    const status = (await this.running?.stop()) ?? 0;
    if (status === 0) this.#writeShortRuns(0);
    return status;
  }

  async #run(onDelay: RoleOptions['onDelay']): Promise<void> {
    clearTimeout(this.#timer);
    const role = findRole(this.#options.folders);
    if (role === null) throw new ExplainedError('NOT_FOUND', explain('errors.launcher.noRole'));
    if (this.status !== 'failed') this.status = 'starting';
    this.#writeShortRuns(this.#readShortRuns() + 1);
    if (role === 'home') staySmall();
    const start =
      role === 'home'
        ? (await import('./homeRole.js')).startHomeRole
        : (await import('./nodeRole.js')).startNodeRole;
    const running = await start({ ...this.#options, onDelay });
    this.running = running;
    this.status = 'running';
    this.problem = undefined;
    this.#timer = setTimeout(() => {
      this.#retryMs = FIRST_RETRY_MS;
      this.#writeShortRuns(0);
    }, LAST_RETRY_MS);
    void running.ended.then((ending) => this.running === running && this.#end(ending));
  }

  #end(ending: Ending): void {
    clearTimeout(this.#timer);
    this.running = undefined;
    if ('exit' in ending) {
      if (ending.exit === 0) this.#writeShortRuns(0);
      this.#owner.exit(ending.exit);
    } else {
      this.#fail(ending.error);
      if (!(ending.error instanceof ProtocolError)) this.#owner.exit(EXIT_OWN_FAULT);
    }
  }

  #fail(error: unknown): void {
    this.report(error);
    this.#starting = undefined;
    this.#timer = setTimeout(this.#owner.retry, this.#retryMs);
    this.#retryMs = Math.min(2 * this.#retryMs, LAST_RETRY_MS);
  }

  #readShortRuns(): number {
    try {
      return z.int().catch(0).parse(readJsonIfThere(this.#shortRunsFile));
    } catch {
      return 0;
    }
  }

  #writeShortRuns(count: number): void {
    try {
      if (count === 0) rmSync(this.#shortRunsFile, { force: true });
      else writeJsonDurably(this.#shortRunsFile, count);
    } catch {
      // The role reports a full disk itself.
    }
  }
}
