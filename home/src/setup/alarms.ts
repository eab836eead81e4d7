// Serves a home's alarms and notices to its page.
import { basename } from 'node:path';
import type { HomeEvents } from '../../../client/src/events.js';
import {
  computeEntryId,
  NOTICE_LEVELS,
  type NoticeEntry,
} from '../../../client/src/notices/notices.js';
import { readOtherChain } from '../belief/conflict.js';
import { readIfThere } from '../folder/durable.js';
import { homePaths } from '../folder/paths.js';
import { type BillAlarm, type Checks, readAlarm } from '../run/auditing.js';
import type { Alarms, ListedNotice } from './householdMethods.js';

function readFinding(path: string | undefined): { name: string; text: string } | undefined {
  const text = path === undefined ? undefined : readIfThere(path);
  return path === undefined || text === undefined ? undefined : { name: basename(path), text };
}

export const listNotices = (entries: readonly NoticeEntry[]): ListedNotice[] =>
  entries.map((entry) => ({
    id: computeEntryId(entry),
    kind: entry.kind,
    level: NOTICE_LEVELS[entry.kind],
    atMs: `${entry.atMs}`,
    amount: `${entry.amount}`,
    energyWh: `${entry.energyWh}`,
    count: entry.count,
    values: entry.values,
  }));

export const showBillAlarm = (alarm: BillAlarm): Alarms['bill'] => ({
  count: alarm.count,
  differences: alarm.differences.map(({ subject, expected, found, isLimit, startMs }) => ({
    subject,
    isLimit: isLimit === true,
    expected: `${expected}`,
    found: `${found}`,
    startMs: startMs?.toString(),
  })),
  file: readFinding(alarm.file),
});

export function listAlarms(
  dir: string,
  { standing }: Pick<HomeEvents, 'standing'>,
  checks: Checks,
): Alarms {
  const paths = homePaths(dir);
  const alarm = readAlarm(paths.alarm);
  const shorter = standing.has('shorterChain') ? paths.shorter : undefined;
  const path = standing.has('twoHeaders') ? paths.conflict : shorter;
  return {
    agreedMs: checks.agreedMs?.toString(),
    omissions: [...checks.omissions],
    confirmation: checks.confirmation,
    bill: alarm && showBillAlarm(alarm),
    chain:
      path === undefined ? undefined : { other: readOtherChain(path), file: readFinding(path) },
  };
}
