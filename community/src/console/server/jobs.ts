// Runs long work, one job at a time, in a thread of its own, so that the console keeps answering.
import { rm } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { nativeModule } from '../../../../platform/src/crypto/native.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { createToken } from '../../access/links.js';
import { getUnsavedStates, setUnsavedStates } from '../jobStates.js';
import {
  JOB_POLL_MS,
  JOB_RESULT_LIFE_MS,
  JOB_THREAD_IDLE_MS,
  MAX_JOB_THREAD_BYTES,
  MAX_WAITING_JOBS,
} from './limits.js';
import {
  BACKGROUND,
  type ConsoleSetup,
  type JobMessage,
  type JobRequest,
  type Outcome,
  type Progress,
  RESOURCE_LIMITS,
} from './messages.js';
import { describeFailure } from './perform.js';

export interface Job {
  readonly id: string;
  readonly operator: string;
  readonly outcome: Promise<Outcome>;
  isRunning?: true;
  progress?: Progress;
}

export class Jobs {
  readonly #setup: ConsoleSetup;
  readonly #known = new Map<string, Job>();
  #queue: Promise<unknown> = Promise.resolve();
  #waiting = 0;
  #thread: Worker | undefined;
  #idle: NodeJS.Timeout | undefined;
  /** The process's resident memory before the thread started. */
  #bytesBefore = 0;

  constructor(setup: ConsoleSetup) {
    this.#setup = setup;
  }

  /** Throws RPC_LIMIT. */
  checkRoom(): void {
    if (this.#waiting >= MAX_WAITING_JOBS)
      throw new ExplainedError('RPC_LIMIT', explain('errors.console.tooManyJobs'));
  }

  /** `checkTurn` can refuse the job when its turn has come. Throws RPC_LIMIT. */
  start(request: JobRequest, checkTurn?: () => void): Job {
    this.checkRoom();
    this.#waiting++;
    const outcome = this.#queue
      .then(() => checkTurn?.())
      .then(() => this.#run(request, job))
      .catch(describeFailure);
    const job: Job = { id: createToken(), operator: request.operator, outcome };
    this.#known.set(job.id, job);
    this.#queue = outcome.then((result) => {
      this.#waiting--;
      this.#forgetLater(job.id, result);
    });
    return job;
  }

  /** Throws NOT_FOUND. */
  find(id: string, operator: string): Job {
    const job = this.#known.get(id);
    if (job?.operator === operator) return job;
    throw new ExplainedError('NOT_FOUND', explain('errors.console.jobExpired'));
  }

  /** Undefined while the job is still running. An outcome is handed out once. */
  async poll(job: Job): Promise<Outcome | undefined> {
    const pause = new Promise<undefined>((resolve) => setTimeout(resolve, JOB_POLL_MS, undefined));
    const outcome = await Promise.race([job.outcome, pause]);
    if (outcome !== undefined) this.forget(job);
    return outcome;
  }

  forget({ id }: Job): void {
    this.#known.delete(id);
  }

  /** Lets the thread end by itself: ending it by force could interrupt native code. */
  async close(): Promise<void> {
    await this.#queue;
    clearTimeout(this.#idle);
    const thread = this.#release();
    if (thread !== undefined) await new Promise((resolve) => thread.once('exit', resolve));
  }

  #forgetLater(id: string, outcome: Outcome): void {
    const path = outcome.kind === 'stream' ? outcome.path : undefined;
    const forget = (): void => {
      this.#known.delete(id);
      if (path !== undefined) rm(path, () => {});
    };
    setTimeout(forget, JOB_RESULT_LIFE_MS).unref();
  }

  #release(): Worker | undefined {
    const thread = this.#thread;
    this.#thread = undefined;
    thread?.postMessage(null);
    return thread;
  }

  #startThread(): Worker {
    this.#bytesBefore = process.memoryUsage.rss();
    const options = { workerData: this.#setup, resourceLimits: RESOURCE_LIMITS };
    const thread = new Worker(new URL('./jobWorker.js', import.meta.url), options);
    const forget = (): void => {
      if (this.#thread === thread) this.#thread = undefined;
    };
    // An import or a close of 500 members leaves over 100 MiB with the C library.
    thread.once('exit', () => nativeModule()?.releaseMemory?.());
    return thread.on('error', forget).on('exit', forget);
  }

  async #run(request: JobRequest, job: Job): Promise<Outcome> {
    job.isRunning = true;
    clearTimeout(this.#idle);
    // An idle node does not keep a thread that only a background job has needed.
    const isPassing = request.name === BACKGROUND && this.#thread === undefined;
    this.#thread ??= this.#startThread();
    const thread = this.#thread;
    let stopListening = (): void => {};
    try {
      const outcome = await new Promise<Outcome>((resolve, reject) => {
        const onMessage = (message: JobMessage): void => {
          if ('outcome' in message) {
            setUnsavedStates(message.unsaved);
            resolve(message.outcome);
          } else job.progress = message.progress;
        };
        thread.on('message', onMessage).on('error', reject).on('exit', reject);
        stopListening = () =>
          thread.off('message', onMessage).off('error', reject).off('exit', reject);
        thread.postMessage({ ...request, unsaved: getUnsavedStates() });
      });
      // Large work leaves fonts and garbage behind that later work would pile onto.
      const grownBytes = process.memoryUsage.rss() - this.#bytesBefore;
      const isLarge = outcome.kind === 'stream' || grownBytes > MAX_JOB_THREAD_BYTES;
      if (isLarge || (isPassing && this.#waiting === 1)) this.#release();
      return outcome;
    } finally {
      stopListening();
      this.#idle = setTimeout(() => this.#release(), JOB_THREAD_IDLE_MS);
    }
  }
}
