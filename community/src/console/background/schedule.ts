// When each background job is due, by the register's clock, and running one.
import { ignoreRefusal, ProtocolError } from '../../../../core/src/errors.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { ExplainedError, explainError } from '../../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../../messages/src/explanation.js';
import type { Office } from '../../register/office.js';
import { type JobKind, readJobStates, writeJobState } from '../jobStates.js';
import { type BackgroundJob, listJobs, UPKEEP } from './table.js';

type Place = Pick<Office, 'register' | 'config'>;

/** After this time a job stops at its next step, so that the operator's long work has its turn. */
const SLICE_MS = 10_000;

export interface JobRow {
  readonly name: string;
  readonly kind: JobKind;
  readonly title: Explanation;
  /** 0 for work that is done as soon as it is due. */
  readonly everyMs: number;
  readonly lastMs: number | undefined;
  readonly result: Explanation | undefined;
  readonly failingSinceMs: number | undefined;
  readonly nextMs: number;
}

export function listJobRows(office: Place): JobRow[] {
  const [states, nowMs] = [readJobStates(office.register), office.register.now()];
  return listJobs(office).map(({ name, kind, label = '', everyMs, retryMs, notBeforeMs = 0 }) => {
    const { lastMs, result, failingSinceMs, nextMs: plannedMs = 0 } = states[name] ?? {};
    const dueMs = Math.max(plannedMs, notBeforeMs);
    // A clock that was set back must not stop the jobs until it has caught up.
    const isBeyondPlan = dueMs > nowMs + Math.max(everyMs, retryMs, HOUR_MS);
    const nextMs = isBeyondPlan ? nowMs : Math.max(nowMs, dueMs);
    const title = explain('errors.jobs.title', { kind, label });
    return { name, kind, title, everyMs, lastMs, result, failingSinceMs, nextMs };
  });
}

export function listDueJobs(office: Place): string[] {
  const rows = listJobRows(office);
  return rows.flatMap(({ name, nextMs }) => (nextMs <= office.register.now() ? name : []));
}

/** A new or restored community has just been backed up, or has yet to choose where. */
export function planFirstUpkeep({ register }: Place): void {
  if (readJobStates(register)[UPKEEP.name] === undefined)
    writeJobState(register, UPKEEP.name, { nextMs: register.now() + UPKEEP.everyMs });
}

/** Records the job's result, and throws its failure. */
async function runJob(office: Office, job: BackgroundJob): Promise<void> {
  const [{ register }, { name }] = [office, job];
  const [before, lastMs] = [readJobStates(register)[name], register.now()];
  // A job that crashes its thread is not repeated at once.
  writeJobState(register, name, { ...before, nextMs: lastMs + job.retryMs });
  // The slice begins with the first step, because listing a large folder can take a whole one.
  let endMs: number | undefined;
  const hasTime = (): boolean => {
    endMs ??= performance.now() + SLICE_MS;
    return performance.now() < endMs;
  };
  try {
    const { text, hasMore } = await job.run(office, hasTime);
    const nextMs = register.now() + (hasMore ? 0 : job.everyMs);
    writeJobState(register, name, { lastMs, result: text, nextMs });
  } catch (error) {
    writeJobState(register, name, {
      lastMs,
      result: error instanceof ProtocolError ? explainError(error) : explain('errors.console.bug'),
      failingSinceMs: before?.failingSinceMs ?? lastMs,
      nextMs: register.now() + job.retryMs,
    });
    throw error;
  }
}

/** As `runJob`. Throws NOT_FOUND for a job that has nothing to do. */
export async function runNamedJob(office: Office, name: string): Promise<void> {
  const job = listJobs(office).find((one) => one.name === name);
  if (job === undefined) throw new ExplainedError('NOT_FOUND', explain('errors.jobs.unknown'));
  return runJob(office, job);
}

/** For the schedule: the job may have waited behind an operator's step that has done its work. */
export async function runIfListed(office: Office, name: string): Promise<void> {
  const job = listJobs(office).find((one) => one.name === name);
  if (job !== undefined) await runJob(office, job);
}

/** Runs those of the named jobs that have something to do. A failure shows in the job's row. */
export async function tryJobs(office: Office, names: readonly string[]): Promise<void> {
  for (const name of names) await runIfListed(office, name).catch(ignoreRefusal);
}
