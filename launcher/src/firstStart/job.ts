// The work of a first start. It runs in the background, while the page asks how far it has come.
import { isDeepStrictEqual } from 'node:util';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain, type Reason } from '../../../messages/src/explanation.js';
import type { Launcher } from '../server/steps.js';

export type Stage =
  | 'connecting'
  | 'admission'
  | 'unpacking'
  | 'copy'
  | 'neighbours'
  | 'homes'
  | 'starting'
  | 'backup';

export interface JobStatus {
  /** In the order in which they began; the last is under way. */
  stages: Stage[];
  /** The six digits, while a home waits for admission. */
  digits?: string;
  /** What the user should know, although the work goes on. */
  notes: Explanation[];
  /** Why the work is held up at the moment. */
  delay?: Explanation | undefined;
  /** `remedy` names the decision with which a restore can go on. */
  failure?: { code: string; explanation: Explanation; remedy?: string };
  isDone: boolean;
}

export type Work = (job: Job) => Promise<void>;

export class Job {
  readonly status: JobStatus = { stages: [], notes: [], isDone: false };
  readonly launcher: Launcher;
  readonly #abort = new AbortController();
  readonly #ended: Promise<void>;

  /** `notes` are those of an earlier attempt. */
  constructor(launcher: Launcher, work: Work, notes: readonly Explanation[] = []) {
    this.status.notes.push(...notes);
    this.launcher = launcher;
    this.#ended = work(this).then(
      () => {
        this.status.isDone = true;
      },
      (error: unknown) => this.#fail(error),
    );
  }

  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  begin(stage: Stage): void {
    this.status.stages = [...this.status.stages.filter((one) => one !== stage), stage];
  }

  /** A repeated attempt adds no note twice. */
  note(note: Explanation): void {
    const { notes } = this.status;
    if (!notes.some((other) => isDeepStrictEqual(other, note))) notes.push(note);
  }

  withdraw(reason: Reason): void {
    this.status.notes = this.status.notes.filter((note) => note.reason !== reason);
  }

  async startRole(): Promise<void> {
    this.begin('starting');
    await this.launcher.startRole();
  }

  /** Resolves once the work has ended. Work that cannot be interrupted runs to its end. */
  stop(): Promise<void> {
    this.#abort.abort(new ExplainedError('NOT_READY', explain('errors.firstStart.interrupted')));
    return this.#ended;
  }

  #fail(cause: unknown): void {
    const isKnown = cause instanceof ProtocolError;
    const error = isKnown ? cause : new ExplainedError('RPC_FAULT', explain('errors.console.bug'));
    if (cause !== this.signal.reason)
      this.launcher.log(`First start: ${isKnown ? cause.message : (cause as Error).stack}`);
    const { code, data } = error;
    const remedy = typeof data.remedy === 'string' && { remedy: data.remedy };
    this.status.failure = { code, explanation: explainError(error), ...remedy };
  }
}
