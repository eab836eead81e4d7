// Turns the difference between two snapshots of a community's terms into notices, each with the old
// value, the new one and the date.
import { largest } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { LeastNotice } from '../../../core/src/leastNotice.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { MeterSums } from '../../../state/src/tables/accounts.js';
import type { Notice, NoticeEntry } from '../notices/notices.js';
import {
  type Announcement,
  announceMarkets,
  asText,
  asTime,
  type Comparison,
  formatDifferences,
} from './marketChanges.js';
import type { Machine } from './snapshot.js';
import { listTariffDifferences } from './tariffChanges.js';

/** A meter that may feed in or draw more than this is no usual household, and is named apart. */
const LARGE_METER_W = 50_000n;
/** The subject under which the meters of usual households add up. */
const USUAL_METERS = 'usual';
/** Enough of an account id to tell a new key from the old one. */
const ACCOUNT_DIGITS = 10;

/** The sentences say "off", "none" or "for good" in place of 0. */
const asSetting = (value: number) => asText(value === 0 ? 'none' : value);

function announceTariff({ old, next }: Comparison): Announcement[] {
  if (old.tariff === undefined || next.tariff === undefined) return [];
  const differences = listTariffDifferences(old.tariff, next.tariff);
  if (differences.length === 0 && next.tariff.fromDay >= old.tariff.fromDay) return [];
  const day = new Date(Math.min(next.tariff.fromDay * DAY_MS, Date.UTC(9999, 0)));
  const values = {
    day: asText(day.toISOString().slice(0, 10)),
    changes: asText(formatDifferences(differences) || 'none'),
  };
  return [{ kind: 'sharingTariff', values }];
}

function announceSettings({ old, next, nowMs }: Comparison): Announcement[] {
  const found: Announcement[] = [];
  const findDays = ({ days, next: shorter }: LeastNotice): number => shorter?.days ?? days;
  if (findDays(old.notice) !== findDays(next.notice)) {
    const [before, after] = [asText(findDays(old.notice)), asText(findDays(next.notice))];
    const from = asTime(next.notice.next?.fromMs ?? nowMs);
    found.push({ kind: 'leastNotice', values: { before, after, from } });
  }
  if (old.checkpointMinutes !== next.checkpointMinutes) {
    const [before, after] = [asSetting(old.checkpointMinutes), asSetting(next.checkpointMinutes)];
    found.push({ kind: 'countersigning', values: { before, after } });
  }
  const [was, is] = [old.retention, next.retention];
  if (was.centreDays !== is.centreDays || was.nodeDays !== is.nodeDays) {
    const values = {
      centreBefore: asSetting(was.centreDays),
      centre: asSetting(is.centreDays),
      nodesBefore: asSetting(was.nodeDays),
      nodes: asSetting(is.nodeDays),
    };
    found.push({ kind: 'retention', values });
  }
  return found;
}

function announceMachines({ old, next }: Comparison): Announcement[] {
  const listOthers = (all: readonly Machine[], known: readonly Machine[]): string =>
    all
      .filter(({ account }) => !known.some((one) => one.account === account))
      .map(({ name, account }) => `${name} (${account.slice(0, ACCOUNT_DIGITS)}…)`)
      .join(', ') || 'none';
  return (['centres', 'validators'] as const).flatMap((role) => {
    const [joined, left] = [listOthers(next[role], old[role]), listOthers(old[role], next[role])];
    if (joined === 'none' && left === 'none') return [];
    const values = {
      role: asText(role),
      joined: asText(joined),
      left: asText(left),
      before: asText(old[role].length),
      after: asText(next[role].length),
    };
    return [{ kind: 'validators', values }];
  });
}

/** The sums of an entry that the owner has not acknowledged yet. */
function readSums(entry: NoticeEntry | undefined): MeterSums {
  const read = (name: string): bigint => BigInt(entry?.values[name]?.value ?? 0);
  return { meters: read('meters'), importW: read('importW'), exportW: read('exportW') };
}

function announceMeters(
  { old, next }: Comparison,
  standing: readonly NoticeEntry[],
): Announcement[] {
  const [was, is] = [old.meters, next.meters];
  if (was === undefined || is === undefined || old.market !== next.market) return [];
  const subtract = (side: 'joined' | 'left', name: keyof MeterSums): bigint =>
    largest(is[side][name] - was[side][name], 0n);
  // Older rules have only the count, which says nothing about capacities.
  const uncounted =
    BigInt(is.count - was.count) - subtract('joined', 'meters') + subtract('left', 'meters');
  return (['joined', 'left'] as const).flatMap((side) => {
    const unknown = largest(side === 'joined' ? uncounted : -uncounted, 0n);
    const meters = subtract(side, 'meters') + unknown;
    if (meters === 0n) return [];
    const [importW, exportW] = [subtract(side, 'importW'), subtract(side, 'exportW')];
    const kind = side === 'joined' ? 'metersJoined' : 'metersLeft';
    const isLarge = largest(importW, exportW) > meters * LARGE_METER_W;
    const subject = isLarge ? undefined : unknown > 0n ? 'count' : USUAL_METERS;
    const earlier = readSums(standing.find((one) => one.kind === kind && one.subject === subject));
    const values = {
      meters: asText(earlier.meters + meters),
      importW: asText(earlier.importW + importW),
      exportW: asText(earlier.exportW + exportW),
      importKw: asText(printMinimal(earlier.importW + importW, 3)),
      exportKw: asText(printMinimal(earlier.exportW + exportW, 3)),
      capacity: asText(subject === 'count' ? 'unknown' : 'known'),
      total: asText(is.count),
    };
    return [{ kind, values, ...(subject !== undefined && { subject }) }];
  });
}

/**
 * `standing` are the entries that the owner has not acknowledged, to which meters add up. Any other
 * change gets an entry of its own, so that a later one cannot hide its values.
 */
export const listAnnouncements = (given: Comparison, standing: readonly NoticeEntry[]): Notice[] =>
  [
    ...announceMarkets(given),
    ...announceTariff(given),
    ...announceSettings(given),
    ...announceMachines(given),
    ...announceMeters(given, standing),
  ].map((one, i) => ({
    atMs: given.nowMs,
    subject: `${given.nowMs}.${standing.length + i}`,
    ...one,
  }));
