// The background jobs of a running console (docs/operators/monthly-approval.md). A job is listed
// only while the community has a use for it.
import { HOUR_MS, MINUTE_MS } from '../../../../core/src/time.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../../messages/src/explanation.js';
import { continueApproval, isApprovalDue } from '../../approval/approve.js';
import { keepUp } from '../../billing/runs.js';
import { loadEda } from '../../eda/load.js';
import { fetchSource } from '../../inbox/fetch.js';
import { findNextLoginMs, listSources, type Source, nameSource } from '../../inbox/sources.js';
import type { PrepareMail } from '../../mail/queue.js';
import { readQueueStatus, sendQueued } from '../../mail/resume.js';
import { checkNotMoved, requireCentreRole } from '../../neighbours/centreRole.js';
import { findOwnKey } from '../../neighbours/invitations.js';
import type { Register } from '../../register/database.js';
import { findEdaSettings } from '../../register/edaTables.js';
import { readTreasurerAddress } from '../../register/mailSettings.js';
import type { Office } from '../../register/office.js';
import { findSettings } from '../../register/settings.js';
import { checkDate } from '../../register/trustedDate.js';
import { openBooks } from '../../sharing/books.js';
import { fetchMissingPrices, findPriceSource } from '../../sharing/fetchedPrices.js';
import { prepareViews } from '../prepareViews.js';
import { type FailingJob, type JobKind, listFailing } from '../jobStates.js';
import { continueTasks, hasConfirmedTasks } from '../tasks.js';
import { writeToTreasurer } from './treasurerMail.js';

export interface JobResult {
  readonly text: Explanation;
  /** The job has stopped to let other work have its turn. */
  readonly hasMore?: boolean;
}

export interface BackgroundJob {
  /** Its kind, or for a source `source ID`. */
  readonly name: string;
  readonly kind: JobKind;
  /** Of its source. */
  readonly label?: string;
  /** The pause after a success; 0 for work that is done as soon as it is due. */
  readonly everyMs: number;
  /** The longest pause after a failure. */
  readonly retryMs: number;
  readonly notBeforeMs?: number | undefined;
  /** A job of many steps ends once `hasTime` returns false. */
  run(office: Office, hasTime: () => boolean): Promise<JobResult>;
}

const RETRY_MS = 15 * MINUTE_MS;
const DONE: JobResult = { text: explain('errors.jobs.done') };

/** A failure is the views' to report, when they meet it. */
function tryToPrepareViews(register: Register): void {
  try {
    prepareViews(register);
  } catch {
    // The job's own work is done.
  }
}

/** For what reaches a member or the bank. */
async function checkMayAct(office: Office): Promise<void> {
  await requireCentreRole(office.client, findOwnKey(office.config));
  await checkDate(office);
}

export const UPKEEP: BackgroundJob = {
  name: 'upkeep',
  kind: 'upkeep',
  everyMs: HOUR_MS,
  retryMs: HOUR_MS,
  async run(office) {
    await keepUp(office);
    // This catches up with all other changes, such as edits and erasures by retention.
    tryToPrepareViews(office.register);
    return DONE;
  },
};

/** After EDA's mailbox has been read, so that no request asks for what has arrived. */
async function sendToGridOperator(
  office: Office,
  { id }: Source,
  hasNews: boolean,
): Promise<number> {
  const settings = findEdaSettings(office.register);
  if (settings?.source !== id) return 0;
  await checkMayAct(office);
  const { planRequests, sendRequests } = await loadEda();
  planRequests(office.register, settings, hasNews);
  return sendRequests(office.register, settings);
}

const createSourceJob = (source: Source): BackgroundJob => ({
  name: nameSource(source.id),
  kind: 'source',
  label: source.label,
  everyMs: 15 * MINUTE_MS,
  retryMs: RETRY_MS,
  async run(office, hasTime) {
    await checkNotMoved(office.client, findOwnKey(office.config));
    const eda = findEdaSettings(office.register) && (await loadEda());
    const messages = eda?.openMessageReader(office.register);
    const { hasMore, ...counts } = await fetchSource(office, source, hasTime, messages);
    if (counts.imported + counts.waiting > 0 && !hasMore) tryToPrepareViews(office.register);
    const sent = hasMore ? 0 : await sendToGridOperator(office, source, counts.imported > 0);
    return { text: explain('errors.jobs.fetched', { ...counts, sent, hasMore }), hasMore };
  },
});

const PRICES: BackgroundJob = {
  name: 'prices',
  kind: 'prices',
  everyMs: HOUR_MS,
  retryMs: HOUR_MS,
  async run({ register, client, config }) {
    const source = findPriceSource(config);
    const books = await openBooks(register, client);
    const count = source && (await fetchMissingPrices(books, { config, source }));
    if (count !== undefined) return { text: explain('errors.jobs.prices', { count }) };
    return { text: explain('errors.jobs.indexUnused', { name: source?.index ?? '' }) };
  },
};

const MAIL: BackgroundJob = {
  name: 'mail',
  kind: 'mail',
  everyMs: 0,
  retryMs: RETRY_MS,
  async run(office, hasTime) {
    await checkMayAct(office);
    const prepareConsent: PrepareMail = async (mail) =>
      (await loadEda()).prepareConsentMail(office.register, mail);
    const { mailed, left } = await sendQueued(office, hasTime, prepareConsent);
    const { pause, isStalled } = readQueueStatus(office.register);
    if (pause && isStalled) throw new ExplainedError('NOT_READY', pause.why);
    return { text: pause?.why ?? explain('errors.jobs.mailed', { mailed, left }) };
  },
};

const APPROVAL: BackgroundJob = {
  name: 'approval',
  kind: 'approval',
  everyMs: 0,
  retryMs: RETRY_MS,
  async run(office) {
    await checkMayAct(office);
    await continueApproval(office);
    return DONE;
  },
};

const TASKS: BackgroundJob = {
  name: 'tasks',
  kind: 'tasks',
  everyMs: RETRY_MS,
  retryMs: RETRY_MS,
  async run(office) {
    await checkMayAct(office);
    return { text: explain('errors.jobs.tasks', { count: await continueTasks(office) }) };
  },
};

const TREASURER: BackgroundJob = {
  name: 'treasurer',
  kind: 'treasurer',
  everyMs: 3 * HOUR_MS,
  retryMs: HOUR_MS,
  async run(office) {
    await checkNotMoved(office.client, findOwnKey(office.config));
    const outcome = await writeToTreasurer(office, listFailingJobs(office));
    return { text: explain('errors.jobs.treasurer', { outcome }) };
  },
};

/** Of jobs that are due together, the first runs first: data arrive before they are reported. */
export function listJobs({
  register,
  config,
}: Pick<Office, 'register' | 'config'>): BackgroundJob[] {
  const { waiting, pause } = readQueueStatus(register);
  return [
    ...listSources(register).map((source) => ({
      ...createSourceJob(source),
      notBeforeMs: findNextLoginMs(register, source),
    })),
    ...(findSettings(register) && findPriceSource(config) ? [PRICES] : []),
    ...(isApprovalDue(register) ? [APPROVAL] : []),
    ...(waiting > 0 ? [{ ...MAIL, notBeforeMs: pause?.untilMs }] : []),
    ...(hasConfirmedTasks(register) ? [TASKS] : []),
    UPKEEP,
    ...(readTreasurerAddress(register) === '' ? [] : [TREASURER]),
  ];
}

export const listFailingJobs = (office: Pick<Office, 'register' | 'config'>): FailingJob[] =>
  listFailing(office.register, listJobs(office));
