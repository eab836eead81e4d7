// What the console says about the chain's retention (docs/operators/prepaid.md).
import {
  type RetentionPeriods,
  RETENTION_VOTE_DAYS,
  isRetentionValid,
} from '../../../core/src/retention.js';
import { fetchHistory } from '../register/history.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Office } from '../register/office.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { finalTime } from '../../../operator/src/signing/submit.js';
import { findAheadMs } from '../memberData/prepaid.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { findPeriodEnd } from '../invoices/span.js';
import { largest } from '../../../core/src/amount.js';
import { readCommunity } from '../register/community.js';
import { readSetting } from '../register/settingTable.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { configOf } from '../../../client/src/marketConfig.js';

const WARNING_DAYS = 7;

export interface ExpiryDelay {
  readonly reason: 'invoices' | 'parked' | 'disputed';
  /** The first day that cannot be deleted, as 2026-04-30. */
  readonly day: string;
}

/** The time of the newest block on a wall clock. */
export const fetchWallMs = async (client: RpcClient): Promise<number> =>
  Number(await finalTime(client)) + findAheadMs(await client.call('chain_parameters', {}));

/** What keeps data on some node beyond its retention, or will do so within a week. */
export async function findExpiryDelay({
  register,
  client,
}: Office): Promise<ExpiryDelay | undefined> {
  const { nodeDays, hold, firstMs } = await fetchHistory(client);
  if (nodeDays === 0 || !hold || hold.reason === 'open' || hold.reason === 'vote') return undefined;
  const parameters = await client.call('chain_parameters', {});
  if (!parameters.markets.some(takesMeters)) return undefined;
  const { zone } = readCommunity(register);
  const sinceMs = Number(largest(BigInt(hold.since), firstMs)) + findAheadMs(parameters);
  const [day, today] = [findLocalDay(zone, sinceMs), findLocalDay(zone, await fetchWallMs(client))];
  if (today < day + nodeDays - WARNING_DAYS) return undefined;
  // Nobody can invoice a period before its end. `day` is usually the last one that is billed.
  const months = readSetting(register, 'months');
  const firstDay = readSetting(register, 'firstDay') ?? 0;
  const isOverdue = today > findPeriodEnd(Math.max(day + 1, firstDay), months) + WARNING_DAYS;
  if (hold.reason === 'invoices' && !isOverdue) return undefined;
  return { reason: hold.reason, day: formatDay(day) };
}

/** What will go if the proposal passes at `nowMs`. */
export function explainRetention(periods: RetentionPeriods, nowMs: number): Explanation {
  const { centreDays, nodeDays } = periods;
  if (nodeDays === 0) return explain('errors.proposal.retentionEnds');
  const firstDay = Math.floor(nowMs / DAY_MS) + RETENTION_VOTE_DAYS;
  const explainPart = (days: number): Explanation =>
    explain('errors.proposal.retentionPart', { days, day: formatDay(firstDay - days) });
  return explain('errors.proposal.retention', {
    day: formatDay(firstDay),
    centre: explainPart(centreDays),
    others: explainPart(nodeDays),
  });
}

/** Throws NOT_SUPPORTED, USAGE. */
export async function checkPeriods(
  { client }: Pick<Office, 'client'>,
  given: RetentionPeriods,
): Promise<void> {
  const { version, markets } = await client.call('chain_parameters', {});
  if (!supports(Number(version), 'retention'))
    throw new ExplainedError('NOT_SUPPORTED', explain('errors.retention.oldRules'));
  if (isRetentionValid(given, markets.map(configOf))) return;
  const limits = markets.filter(takesMeters).map(({ params }) => Number(params.correctionDays));
  const why = explain('errors.retention.badDays', { least: Math.max(1, ...limits) });
  throw new ExplainedError('USAGE', why);
}
