// Gives the background jobs that are due to the thread for long work, one at a time.
import { setTimeout as sleep } from 'node:timers/promises';
import { pruneCalls } from '../../access/apiCalls.js';
import type { Office } from '../../register/office.js';
import { listDueJobs, planFirstUpkeep, recordLostJob, resumeJobs } from '../background/schedule.js';
import type { ServerOptions } from './app.js';
import type { Jobs } from './jobs.js';
import { SCHEDULE_TICK_MS } from './limits.js';
import { BACKGROUND } from './messages.js';
import { describeFailure, perform } from './perform.js';

interface Parts extends Pick<ServerOptions, 'log'> {
  readonly office: Office;
  readonly jobs: Jobs;
}

/** After a failure, the next upkeep tries again. */
const pruneWhenFree = ({ register }: Office): Promise<unknown> =>
  perform(() => register.waitUntilFree().then(() => pruneCalls(register)));

async function startJob({ office, jobs, log }: Parts, name: string): Promise<void> {
  if (name === 'upkeep') await pruneWhenFree(office);
  const start = async () => jobs.start({ name: BACKGROUND, params: name, operator: '' }).outcome;
  const outcome = await start().catch(describeFailure);
  if (outcome.kind !== 'failure') return;
  const what = name === 'upkeep' ? 'the backup or the release of old blocks' : 'a background job';
  const fields = { job: name, code: outcome.code, error: outcome.stack ?? outcome.message };
  log({ level: 'error', fields, message: `${what} failed and will be tried again` });
  await perform(() => recordLostJob(office, name, outcome));
}

/** Returns a function that stops the schedule. A job that has begun goes on. */
export function startScheduler(parts: Parts): () => void {
  const [stop, { office }] = [new AbortController(), parts];
  const { signal } = stop;
  const listDue = (): string[] => {
    try {
      return signal.aborted ? [] : listDueJobs(office);
    } catch {
      // A mistake in node.toml or a damaged register shows in every request.
      return [];
    }
  };
  async function follow(): Promise<void> {
    await perform(() => resumeJobs(office));
    await perform(() => planFirstUpkeep(office));
    await pruneWhenFree(office);
    for (let pauseMs = listDue().length > 0 ? 0 : SCHEDULE_TICK_MS; !signal.aborted;) {
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
      const due = listDue();
      // Two slices of a long job have the other jobs between them.
      for (const name of due) if (listDue().includes(name)) await startJob(parts, name);
      pauseMs = listDue().length > 0 ? 0 : SCHEDULE_TICK_MS;
    }
  }
  void follow();
  return () => stop.abort();
}
