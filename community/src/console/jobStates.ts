// The last result and the next attempt of each background job. They have a file of their own,
// because every write to the register is followed by a backup.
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
}

export type JobStates = Readonly<Record<string, JobState>>;

/** Without a readable file, as after a restore, the jobs begin anew. */
export function readJobStates({ dir }: Register): JobStates {
  try {
    return { ...JSON.parse(readTextFile(locateRegister(dir).jobs)) };
  } catch {
    return {};
  }
}

/** Throws STORE_WRITE. */
export function writeJobState(register: Register, name: string, state: JobState): void {
  const states = { ...readJobStates(register), [name]: state };
  replaceFile(locateRegister(register.dir).jobs, JSON.stringify(states));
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
