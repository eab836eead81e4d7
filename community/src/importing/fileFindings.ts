// Lists what is doubtful about a file as a whole: its reading, its points and its times.
import { basename } from 'node:path';
import { readClock } from '../../../bills/src/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { IntervalFile, IntervalSeries } from '../../../formats/src/intervals/series.js';
import { findPointFault, hasSeveralPoints } from '../../../formats/src/table/pointNumber.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { type Calendar, needsSpreading } from './delivery.js';
import { isErasedLayout } from './erasedLayouts.js';
import { findFutureValues, listValuesFrom } from './futureValues.js';
import type { DayDelivery, Selecting } from './importPlan.js';
import type { Finding, ImportAnswers } from './importQuestions.js';
import { listSavedProfiles } from './savedProfiles.js';
import { normalisePoint } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { findSource, parseReading, type Source } from '../register/sources.js';
import { listDeliveries, readQuality, readSlotNumber, SLOT_BYTES } from '../register/values.js';

export const listDoubts = ({ reading }: IntervalFile): Finding[] =>
  (reading?.doubts ?? []).map(({ topic, why, options }) => ({
    kind: topic,
    why,
    options: [...options, '--yes'],
  }));

export function formatTime(register: Register, ms: number): string {
  const clock = new Date(readClock(readSettings(register).zone, ms));
  return clock.toISOString().slice(0, 16).replace('T', ' ');
}

interface ProfileFacts {
  readonly known: Source | undefined;
  /** The mapping was given, and not found by the titles. */
  readonly isMapped?: boolean | undefined;
  readonly saveProfile?: string | undefined;
}

/** Doubts that the reader cannot have, because they come from the history of the profiles. */
export function listProfileFindings(
  register: Register,
  { reading }: IntervalFile,
  { known, isMapped, saveProfile }: ProfileFacts,
): Finding[] {
  if (reading === undefined) return [];
  const { mapping, profile = '' } = reading;
  const ask = (why: Explanation): Finding[] => [
    { kind: 'column', why, options: ['--profile NAME', '--yes'] },
  ];
  if (isMapped !== true && isErasedLayout(register, mapping))
    return ask(explain('errors.meterImport.profileErased'));
  const isRepeated =
    known?.withdrawnMs !== undefined &&
    saveProfile === undefined &&
    listSavedProfiles(register).some(({ name }) => name === profile);
  return isRepeated ? ask(explain('errors.meterImport.withdrawnProfile', { profile })) : [];
}

function hasOtherValue(a: Uint8Array, b: Uint8Array): boolean {
  for (let slot = 0; slot < a.length / SLOT_BYTES; slot++) {
    const hasBoth = readQuality(a, slot) > 0 && readQuality(b, slot) > 0;
    if (hasBoth && readSlotNumber(a, slot) !== readSlotNumber(b, slot)) return true;
  }
  return false;
}

/** Two files that are given to one point, and disagree, are probably those of two households. */
export function listOverlaps(
  register: Register,
  deliveries: readonly DayDelivery[],
  known: Source | undefined,
): Finding[] {
  for (const delivery of deliveries)
    for (const { source, data } of listDeliveries(register, delivery)) {
      const found = source === known?.id ? undefined : findSource(register, source);
      if (found === undefined || parseReading(found).point === undefined) continue;
      if (!hasOtherValue(data, delivery.data)) continue;
      const other = basename(found.name);
      const why = explain('errors.meterImport.overlap', { other, point: delivery.id });
      return [{ kind: 'point', why, options: ['--point NUMBER'] }];
    }
  return [];
}

/** A new point that repeats another file's values of its member may be that meter, renumbered. */
export function listTwins(
  register: Register,
  deliveries: readonly DayDelivery[],
  source = 0,
): Finding[] {
  const sql = `SELECT other.id FROM points AS own JOIN points AS other USING (member, direction)
      JOIN deliveries AS old ON old.point = other.point AND old.direction = own.direction
    WHERE own.point = ?1 AND own.direction = ?2 AND day = ?3 AND data = ?4 AND source != ?5
      AND day <= coalesce(other.lastDay, day)
      AND NOT EXISTS (SELECT 1 FROM deliveries WHERE point = ?1 AND direction = ?2)`;
  for (const { id: point, direction, day, data } of deliveries) {
    const twin = register.get<{ id: string }>(
      sql,
      normalisePoint(point),
      direction,
      day,
      data,
      source,
    );
    if (twin === undefined || data.every((byte, at) => byte === 0 || at % SLOT_BYTES === 0))
      continue;
    const why = explain('errors.meterImport.twin', { point, other: twin.id });
    return [{ kind: 'pointNumber', why, options: ['--yes'] }];
  }
  return [];
}

interface PointFacts extends Pick<Selecting, 'findHolders' | 'keepUnknown'> {
  readonly contested: ReadonlySet<string>;
}

export function listPointFindings(
  register: Register,
  file: IntervalFile,
  { findHolders, keepUnknown, contested }: PointFacts,
): Finding[] {
  const { country } = readCommunity(register);
  const naming = file.reading?.naming;
  return [...new Set(file.series.map(({ point }) => point))].flatMap((point): Finding[] => {
    const isUnheld = findHolders(point).length === 0;
    if (isUnheld && (naming === 'fileName' || naming === 'title')) {
      const isContested = contested.has(point);
      const why = explain('errors.meterImport.whoseFile', { name: point, naming, isContested });
      return [{ kind: 'point', why, options: ['--point NUMBER'] }];
    }
    if (isUnheld && keepUnknown && hasSeveralPoints(point)) {
      const why = explain('errors.meterImport.severalPoints', { point });
      return [{ kind: 'point', why, options: ['--point NUMBER'] }];
    }
    const why = findPointFault(point, country);
    const isNote = !(isUnheld && keepUnknown);
    return why === undefined ? [] : [{ kind: 'pointNumber', why, options: ['--yes'], isNote }];
  });
}

/** Undefined if no value needs to be spread. */
export function findLongValues(
  calendar: Calendar,
  series: readonly IntervalSeries[],
): Finding | undefined {
  for (const one of series) {
    const lengthsMs = one.bounds && [...one.bounds.lengthsMs];
    if (lengthsMs?.every((ms) => calendar.intervalMs % ms === 0)) continue;
    const { point, values } = one;
    const long = values.find((value) => needsSpreading(calendar, value));
    if (long === undefined) continue;
    const why = explain('errors.meterImport.longValues', {
      point,
      minutes: long.durationMs / MINUTE_MS,
      intervalMinutes: calendar.intervalMs / MINUTE_MS,
    });
    return { kind: 'spread', why, options: ['--spread'] };
  }
  return undefined;
}

interface FutureFacts extends ImportAnswers {
  readonly calendar: Calendar;
  /** The series that may be stored, and those of them that are not stored yet. */
  readonly series: Readonly<Record<'all' | 'fresh', readonly IntervalSeries[]>>;
  /** Of an earlier import of the file, whose choice stays unless the operator makes another. */
  readonly earlier: { readonly untilMs?: number | undefined } | undefined;
  /** Reads the file again, and throws at the first value that starts after that time. */
  readonly readUntil?: ((latestMs: number) => unknown) | undefined;
}

function findLine({ readUntil }: FutureFacts, startMs: number): number | undefined {
  try {
    readUntil?.(startMs - 1);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    if (typeof error.data.line === 'number') return error.data.line;
  }
  return undefined;
}

/** Decides from when on values are left out. While a question is open, that is the proposal. */
export function judgeFuture(
  register: Register,
  facts: FutureFacts,
): { untilMs: number | undefined; findings: Finding[]; notes: Explanation[] } {
  const { calendar, series, earlier, future } = facts;
  if (future === 'keep') return { untilMs: undefined, findings: [], notes: [] };
  const nowMs = register.now();
  const found = findFutureValues(future ? series.all : series.fresh, { calendar, nowMs });
  const late = found?.late && found.late.startMs < (earlier?.untilMs ?? Infinity) && found.late;
  const cuts = future === 'omit' || late || series.fresh.length === series.all.length;
  const untilMs = earlier?.untilMs ?? (cuts ? found?.untilMs : undefined);
  if (untilMs === undefined) return { untilMs, findings: [], notes: [] };
  const { zone } = readSettings(register);
  const formatMoment = (ms: number): string => `${formatTime(register, ms)} ${zone}`;
  const count = series.all.reduce((sum, one) => sum + listValuesFrom(one, untilMs).length, 0);
  const omitted = explain('errors.meterImport.futureOmitted', {
    count,
    time: formatMoment(untilMs),
  });
  const notes = count > 0 ? [omitted] : [];
  if (!late || future === 'omit') return { untilMs, findings: [], notes };
  const values = {
    line: String(findLine(facts, late.startMs) ?? 'none'),
    point: late.point,
    time: formatMoment(late.startMs),
    now: formatMoment(nowMs),
    count: late.count,
  };
  const why = explain('errors.meterImport.future', values);
  const options = ['--future omit', '--future keep'];
  return { untilMs, findings: [{ kind: 'future', why, options }], notes };
}
