// Writes to the treasurer at most once a day, and only if something needs them that they have not
// been told, or were told a week ago (docs/operators/monthly-approval.md).
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { parseDay } from '../../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { ExplainedError, explainError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { rehearseApproval } from '../../approval/preview.js';
import { readBillingStatus } from '../../billing/runs.js';
import type { MonthNews, TreasurerNews } from './treasurerWords.js';
import { openMailer } from '../../mail/smtp.js';
import { findToday, readCommunity } from '../../register/community.js';
import { defineMeta } from '../../register/database.js';
import { readMailSettings } from '../../register/mailSettings.js';
import type { Office } from '../../register/office.js';
import { checkDate } from '../../register/trustedDate.js';
import { listAttention } from '../attention.js';
import type { FailingJob } from '../jobStates.js';

const toldSchema = z.object({
  /** Of the last mail. */
  day: z.number(),
  /** How many of each matter it reported. One that has ended is removed. */
  counts: z.record(z.string(), z.number()),
});
const TOLD_META = defineMeta('treasurerMail', toldSchema);

const REPEAT_DAYS = 7;
/** The last values of a month may take this long to arrive. */
const PATIENCE_DAYS = 5;
/** A server that is away for a moment needs nobody. */
const FAILING_MS = HOUR_MS;

/** The kinds of attention that cannot wait until the treasurer next opens the console. */
const MATTERS = [
  ...(['damage', 'repaired'] as const),
  ...(['backupFailing', 'oldBackup', 'backupDamage', 'returned', 'endedMandates'] as const),
  ...(['bankFiles', 'notices', 'mails', 'toIssue', 'inbox', 'silent', 'silentPoints'] as const),
  ...(['edaRequests', 'edaPoints', 'edaRevoked', 'tasks'] as const),
];

/** Undefined while the open period is not over, or its data may still arrive. */
async function inspectMonth(office: Office): Promise<MonthNews | undefined> {
  const { next } = await readBillingStatus(office, { onlyNewest: true });
  if (!next?.isOver) return undefined;
  const isLate = findToday(office.register) > parseDay(next.to) + PATIENCE_DAYS;
  try {
    const { preview } = await rehearseApproval(office, next.to);
    const [obstacle] = preview.billing.obstacles;
    if (obstacle === undefined) return { ...next, preview };
    // It is the last obstacle, and ends by itself.
    if (obstacle === 'unvalidated') return undefined;
    const wait = explain('errors.approval.obstacle', { obstacle });
    return isLate ? { ...next, preview, wait } : undefined;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return isLate ? { ...next, wait: explainError(error) } : undefined;
  }
}

async function gatherNews(office: Office, failing: readonly FailingJob[]): Promise<TreasurerNews> {
  const { register } = office;
  const attention = await listAttention(office, [], Number.POSITIVE_INFINITY);
  const matters = attention.flatMap(({ kind, count, names }) => {
    const known = MATTERS.find((one) => one === kind);
    return known === undefined ? [] : [{ kind: known, count, names }];
  });
  const failures = failing.filter(
    ({ kind, sinceMs }) => kind !== 'treasurer' && register.now() - sinceMs >= FAILING_MS,
  );
  const month = await inspectMonth(office);
  // The letters of a month that is ready tell members their payment anyway.
  const isReady = month !== undefined && month.wait === undefined;
  return {
    month,
    matters: matters.filter(({ kind }) => !(isReady && kind === 'notices')),
    failures,
  };
}

/** The register must keep no name of a member whom it has erased. */
const hashName = (name: string): string =>
  createHash('sha256').update(name).digest('hex').slice(0, 6);

const countNews = ({ month, matters, failures }: TreasurerNews): Record<string, number> =>
  Object.fromEntries([
    ...(month ? [[`${month.wait ? 'late' : 'ready'} ${month.to}`, 1]] : []),
    ...matters.map(({ kind, count }) => [kind, count]),
    ...matters.flatMap(({ kind, names }) => names.map((name) => [`${kind} ${hashName(name)}`, 1])),
    ...failures.map(({ name }) => [`job ${name}`, 1]),
  ]);

/** Throws NOT_READY if the mail did not leave. */
export async function writeToTreasurer(
  office: Office,
  failing: readonly FailingJob[],
): Promise<'sent' | 'sentToday' | 'nothing'> {
  const { register } = office;
  const [today, stored] = [findToday(register), register.readMeta(TOLD_META)];
  const told = stored ?? { day: 0, counts: {} };
  await checkDate(office);
  const news = await gatherNews(office, failing);
  const counts = countNews(news);
  const write = (value: typeof told): void =>
    register.transact(() => register.writeMeta(TOLD_META, value));
  const isRepeatDue = Math.abs(today - told.day) >= REPEAT_DAYS;
  const isNew = ([key, n]: [string, number]): boolean => isRepeatDue || n > (told.counts[key] ?? 0);
  if (told.day === today || !Object.entries(counts).some(isNew)) {
    // What has ended is forgotten, also on the day of a mail, so that the next of its kind is new.
    const left = Object.entries(told.counts).flatMap(([key, n]) =>
      key in counts ? [[key, Math.min(n, counts[key] ?? 0)]] : [],
    );
    const next = { ...told, counts: Object.fromEntries(left) };
    if (JSON.stringify(next.counts) !== JSON.stringify(told.counts)) write(next);
    return told.day === today ? 'sentToday' : 'nothing';
  }
  const [settings, community] = [readMailSettings(register), readCommunity(register)];
  // It loads the catalogues of all languages, which the console's server does not need.
  const { composeTreasurerMail } = await import('./treasurerWords.js');
  const mail = composeTreasurerMail(office, news);
  const mailer = await openMailer(settings, community);
  try {
    // After a crash, the day has had its mail, but the next day's reports everything again.
    write({ day: today, counts: {} });
    const { state, message } = await mailer.send(mail);
    const hasLeft = state === 'mailed' || state === 'uncertain';
    write(hasLeft ? { day: today, counts } : told);
    if (hasLeft) return 'sent';
    throw new ExplainedError('NOT_READY', explain('errors.mail.treasurerRefused', { message }));
  } finally {
    mailer.close();
  }
}
