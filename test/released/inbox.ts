// A `sharing` community that was stopped in the middle of its correspondence. keepInbox.ts records
// it, and releasedInbox.gate.test.ts continues it.
import type { TestConsole } from '../../community/test/console.js';
import type { Message } from '../../community/test/mockGrid.js';
import type { Recorded } from './community.js';

export const INBOX_ARCHIVE = 'inbox/sharing';
/** Each member has one metering point, and one file a day. Together they fill a group of 512. */
export const MEMBERS = 14;
export const DAYS = 38;
/** The member whose registration the grid operator has not answered yet. */
export const NEWCOMER = MEMBERS + 1;

export interface RecordedInbox extends Recorded {
  /** The addresses of the members whose letters the provider's limit left in the queue. */
  readonly queued: readonly string[];
  /** What the grid operator sent after the community had stopped. */
  readonly outstanding: readonly Message[];
  /** Of EDA's mailbox. */
  readonly password: string;
}

/** Runs the job of EDA's mailbox until it has fetched everything. */
export async function fetchMailbox(site: TestConsole): Promise<void> {
  const { job: name = '' } = await site.call('eda_get', {});
  for (let hasMore: unknown = true; hasMore;) {
    await site.call('jobs_run', { name });
    const { jobs } = await site.call('jobs_list', {});
    hasMore = jobs.find((job) => job.name === name)?.result?.values.hasMore;
  }
}

export const readNewcomerState = async (site: TestConsole): Promise<string | undefined> =>
  (await site.call('eda_points', { member: NEWCOMER })).points[0]?.state;
