// When each background job is due, by the register's clock, and running one.
import { ignoreRefusal } from '../../../../core/src/errors.js';
import { HOUR_MS, MINUTE_MS } from '../../../../core/src/time.js';
import { ExplainedError, explainError } from '../../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../../messages/src/explanation.js';
import { checkNotDamaged } from '../../register/damage.js';
import type { Office } from '../../register/office.js';
import { findCodedError } from '../failure.js';
import { type JobKind, readJobStates, writeJobState } from '../jobStates.js';
import { type BackgroundJob, listJobs, UPKEEP } from './table.js';

type Place = Pick<Office, 'register' | 'config'>;

/** After this time a job stops at its next step, so that the operator's long work has its turn. */
const SLICE_MS = 10_000;
/** A job that so many crashes in a row have cut off may be their cause, and so has to wait. */
const MAX_INTERRUPTIONS = 3;
/** The Swiss data hub allows one login in this time. */
const FIRST_RETRY_MS = MINUTE_MS;
/** A full disk, and a node that is starting, stopping or busy. */
const LOCAL_CODES: readonly string[] = ['STORE_WRITE', 'RPC_UNREACHABLE', 'RPC_LIMIT'];
/** One checks a damaged register again, and the other reports it. */
const JOBS_DESPITE_DAMAGE: readonly JobKind[] = ['upkeep', 'treasurer'];

interface Failure {
  readonly code?: string | undefined;
  /** Undefined for a bug. */
  readonly explanation?: Explanation | undefined;
}

type FailedAttempt = Failure & { readonly lastMs: number };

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

/** At the console's start, makes the jobs due that were cut off or have failed. */
export function resumeJobs({ register }: Place): void {
  const nowMs = register.now();
  for (const [name, { isRunning, ...state }] of Object.entries(readJobStates(register))) {
    if (!isRunning && state.failingSinceMs === undefined) continue;
    const count = (state.interruptions ?? 0) + Number(isRunning === true);
    const failure = {
      result: explain('errors.jobs.cutOff', { count }),
      failingSinceMs: state.failingSinceMs ?? nowMs,
    };
    const next = count < MAX_INTERRUPTIONS ? { nextMs: nowMs } : failure;
    writeJobState(register, name, { ...state, ...next, interruptions: count });
  }
}

/**
 * A fault of this machine is tried again soon, in pauses that double. Any other waits in full,
 * because a server may lock out a client that repeats a wrong password.
 */
function recordFailure(
  { register }: Place,
  { name, retryMs }: BackgroundJob,
  { code = '', explanation: result = explain('errors.console.bug'), lastMs }: FailedAttempt,
): void {
  const { failingSinceMs = lastMs } = readJobStates(register)[name] ?? {};
  const nowMs = register.now();
  const isLocal = LOCAL_CODES.includes(code) || result.reason === 'errors.neighbours.roleUnknown';
  const pauseMs = isLocal ? Math.max(FIRST_RETRY_MS, nowMs - failingSinceMs) : retryMs;
  const nextMs = nowMs + Math.min(pauseMs, retryMs);
  writeJobState(register, name, { lastMs, result, failingSinceMs, nextMs });
}

/** Records the failure of a job whose thread has crashed, or has not come to start it. */
export function recordLostJob(office: Place, name: string, failure: Failure): void {
  const { isRunning } = readJobStates(office.register)[name] ?? {};
  const job = listJobs(office).find((one) => one.name === name);
  if (job !== undefined && (isRunning || listDueJobs(office).includes(name)))
    recordFailure(office, job, { ...failure, lastMs: office.register.now() });
}

/** Records the job's result, and throws its failure. */
async function runJob(office: Office, job: BackgroundJob): Promise<void> {
  const [{ register }, { name }] = [office, job];
  const [before, lastMs] = [readJobStates(register)[name], register.now()];
  // The schedule must not start it a second time meanwhile. After a crash, `resumeJobs` frees it.
  writeJobState(register, name, { ...before, isRunning: true, nextMs: lastMs + job.retryMs });
  // The slice begins with the first step, because listing a large folder can take a whole one.
  let endMs: number | undefined;
  const hasTime = (): boolean => {
    endMs ??= performance.now() + SLICE_MS;
    return performance.now() < endMs;
  };
  try {
    if (!JOBS_DESPITE_DAMAGE.includes(job.kind)) checkNotDamaged(register);
    const { text, hasMore } = await job.run(office, hasTime);
    const nextMs = register.now() + (hasMore ? 0 : job.everyMs);
    writeJobState(register, name, { lastMs, result: text, nextMs });
  } catch (error) {
    const coded = findCodedError(error);
    const explanation = coded && explainError(coded);
    recordFailure(office, job, { code: coded?.code, explanation, lastMs });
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
