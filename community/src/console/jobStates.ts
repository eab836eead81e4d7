// The last result and the next attempt of each background job. They have a file of their own,
// because every write to the register is followed by a backup. While that file cannot be written,
// they stay in memory.
import { ignoreRefusal } from '../../../core/src/errors.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { locateRegister, type Register } from '../register/database.js';

export type JobKind = 'source' | 'prices' | 'approval' | 'mail' | 'tasks' | 'upkeep' | 'treasurer';

export interface JobState {
  readonly nextMs: number;
  /** When the last attempt began. */
  readonly lastMs?: number | undefined;
  readonly result?: Explanation | undefined;
  /** Set while the result is a failure. */
  readonly failingSinceMs?: number | undefined;
  /** An attempt has begun, and has not ended. */
  readonly isRunning?: boolean | undefined;
  /** How many attempts in a row the end of the process has cut off. */
  readonly interruptions?: number | undefined;
}

export type JobStates = Readonly<Record<string, JobState>>;

/** By the community's folder. The console's threads pass them with each job and its result. */
export type UnsavedStates = ReadonlyMap<string, JobStates>;
let unsaved = new Map<string, JobStates>();

export const getUnsavedStates = (): UnsavedStates => unsaved;

export function setUnsavedStates(states: UnsavedStates): void {
  unsaved = new Map(states);
}

/** Without a readable file, as after a restore, the jobs begin anew. */
export function readJobStates({ dir }: Register): JobStates {
  try {
    return unsaved.get(dir) ?? { ...JSON.parse(readTextFile(locateRegister(dir).jobs)) };
  } catch {
    return {};
  }
}

export function writeJobState(register: Register, name: string, state: JobState): void {
  const states = { ...readJobStates(register), [name]: state };
  try {
    replaceFile(locateRegister(register.dir).jobs, JSON.stringify(states));
    unsaved.delete(register.dir);
  } catch (error) {
    ignoreRefusal(error);
    unsaved.set(register.dir, states);
  }
}

export interface FailingJob {
  readonly name: string;
  readonly kind: JobKind;
  readonly label: string;
  readonly why: Explanation;
  readonly sinceMs: number;
}

/** Those of `jobs` whose last attempt has failed. The backups report their own failures. */
export function listFailing(
  register: Register,
  jobs: readonly { readonly name: string; readonly kind: JobKind; readonly label?: string }[],
): FailingJob[] {
  const states = readJobStates(register);
  return jobs.flatMap(({ name, kind, label = '' }) => {
    const { result: why, failingSinceMs: sinceMs } = states[name] ?? {};
    const isFailing = why !== undefined && sinceMs !== undefined && kind !== 'upkeep';
    return isFailing ? [{ name, kind, label, why, sinceMs }] : [];
  });
}
