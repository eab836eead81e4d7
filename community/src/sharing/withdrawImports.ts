// Takes imports back. Closed days keep what was billed, and the next close corrects them like any
// other change of values (docs/operators/importing.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { describeImport, type ImportEntry, listSourceDays } from '../importing/importList.js';
import { listPoints, normalisePoint, type PointName } from '../register/points.js';
import { removeValues } from '../importing/removeValues.js';
import { listSavedProfiles } from '../importing/savedProfiles.js';
import { findSource, type Source, sweepSourceFiles } from '../register/sources.js';
import {
  chooseDelivery,
  type Delivery,
  isSameSlot,
  LIVE_SOURCE,
  readDayDeliveries,
  readSlotNumber,
  type SeriesDay,
  SLOT_BYTES,
} from '../register/values.js';
import { createBilledLookUp } from './billedValues.js';
import { createHoldLookUp } from './corrections.js';
import { findUnfinishedRun } from './frozen.js';

interface Changes {
  /** Other files' or a live meter's values come into force. */
  restored: number;
  /** No value is left. */
  missing: number;
}

export interface PointChanges extends PointName, Changes {
  readonly firstDay: string;
  lastDay: string;
}

export interface Withdrawal {
  readonly imports: readonly ImportEntry[];
  /** Of the values in force that the imports supply. */
  readonly values: Readonly<Changes & { unchanged: number }>;
  /** Only those that change. */
  readonly points: readonly PointChanges[];
  /** Those that change, and that the next close corrects. */
  readonly closedDays: readonly string[];
  /** The saved profiles that read the imports, and that go on reading such files. */
  readonly profiles: readonly string[];
  /** Other imports that keep some of the same values in force. */
  readonly duplicates: readonly Pick<ImportEntry, 'id' | 'name' | 'values'>[];
  /** Why the imports cannot be withdrawn now. */
  readonly obstacle: Explanation | undefined;
}

function selectSources(register: Register, ids: readonly number[]): Source[] {
  return [...new Set(ids)].map((id) => {
    const source = findSource(register, id);
    if (source !== undefined) return source;
    throw new ExplainedError(
      'NOT_FOUND',
      explain('errors.meterImport.noSuchImport', { id: String(id) }),
    );
  });
}

function compareDay(deliveries: readonly Delivery[], ids: ReadonlySet<number>) {
  const rest = deliveries.filter(({ source }) => !ids.has(source));
  const gaps: number[] = [];
  let [restored, unchanged] = [0, 0];
  for (let slot = 0; slot < (deliveries[0]?.data.length ?? 0) / SLOT_BYTES; slot++) {
    const before = chooseDelivery(deliveries, slot);
    if (before === undefined || !ids.has(before.source)) continue;
    const after = chooseDelivery(rest, slot);
    if (after === undefined) gaps.push(slot);
    else if (isSameSlot(before.data, after.data, slot)) unchanged++;
    else restored++;
  }
  return { gaps, restored, unchanged };
}

/** Counts, by source, the values that stay in force and that the withdrawn imports have too. */
function countDuplicates(
  counts: Map<number, number>,
  deliveries: readonly Delivery[],
  ids: ReadonlySet<number>,
): void {
  const own = deliveries.filter(({ source }) => ids.has(source));
  const rest = deliveries.filter(({ source }) => !ids.has(source) && source !== LIVE_SOURCE);
  for (let slot = 0; slot < (rest[0]?.data.length ?? 0) / SLOT_BYTES; slot++) {
    const after = chooseDelivery(rest, slot);
    const value = after === undefined ? 0 : readSlotNumber(after.data, slot);
    // Unrelated files agree on zeros.
    if (value === 0 || !own.some(({ data }) => readSlotNumber(data, slot) === value)) continue;
    for (const { source, data } of rest)
      if (readSlotNumber(data, slot) === value) counts.set(source, (counts.get(source) ?? 0) + 1);
  }
}

function listRemains(
  register: Register,
  imports: readonly ImportEntry[],
  counts: ReadonlyMap<number, number>,
): Pick<Withdrawal, 'profiles' | 'duplicates'> {
  const saved = listSavedProfiles(register).map(({ name }) => name);
  const others = selectSources(
    register,
    [...counts.keys()].sort((a, b) => a - b),
  );
  return {
    profiles: saved.filter((name) => imports.some(({ profile }) => profile === name)),
    duplicates: others.map(({ id, name }) => ({ id, name, values: counts.get(id) ?? 0 })),
  };
}

/** Only reads. Throws NOT_FOUND. */
export function previewWithdrawal(register: Register, ids: readonly number[]): Withdrawal {
  return register.read(() => {
    const imports = selectSources(register, ids).map((source) => describeImport(register, source));
    const days = [...new Set(ids.flatMap((id) => listSourceDays(register, id)))];
    const [chosen, findBilled] = [new Set(ids), createBilledLookUp(register)];
    const duplicates = new Map<number, number>();
    const holders = listPoints(register);
    const findHold = createHoldLookUp(holders);
    const printed = new Map(holders.map(({ id }) => [normalisePoint(id), id]));
    const values = { restored: 0, missing: 0, unchanged: 0 };
    const [points, closedDays] = [new Map<string, PointChanges>(), new Set<string>()];
    const run = findUnfinishedRun(register)?.run;
    let obstacle = run === undefined ? undefined : explain('errors.office.runUnfinished', { run });
    const sql = `SELECT DISTINCT point AS id, direction, quantity, day FROM deliveries
      WHERE day = ? AND source IN (SELECT value FROM json_each(?)) ORDER BY point`;
    for (const day of days.sort((a, b) => a - b)) {
      const [date, findDeliveries] = [formatDay(day), readDayDeliveries(register, day)];
      for (const series of register.all<SeriesDay>(sql, day, JSON.stringify(ids))) {
        const deliveries = findDeliveries(series, series.quantity) ?? [];
        const { gaps, restored, unchanged } = compareDay(deliveries, chosen);
        values.unchanged += unchanged;
        countDuplicates(duplicates, deliveries, chosen);
        if (restored + gaps.length === 0) continue;
        const [id, { direction }] = [printed.get(series.id) ?? series.id, series];
        const none = { id, direction, restored: 0, missing: 0, firstDay: date, lastDay: date };
        const point = points.get(`${direction} ${id}`) ?? none;
        points.set(`${direction} ${id}`, point);
        point.lastDay = date;
        for (const changes of [values, point]) {
          changes.restored += restored;
          changes.missing += gaps.length;
        }
        const billed = findBilled(series);
        if (billed.length > 0) closedDays.add(date);
        // A correction would count the gap as 0, which is a guess.
        if (gaps.some((slot) => (billed[slot] ?? 0n) > 0n) && findHold(series, day) !== 'left')
          obstacle ??= explain('errors.meterImport.billedGap', { point: id, day: date });
      }
    }
    return {
      imports,
      values,
      points: [...points.values()],
      closedDays: [...closedDays],
      ...listRemains(register, imports, duplicates),
      obstacle,
    };
  });
}

/** The copy of a file stays only if a run has published its hash. */
const MARK_WITHDRAWN = `UPDATE sources SET withdrawnMs = ?, extract = NULL,
  reading = json_remove(reading,
    '$.mapping', '$.point', '$.sheet', '$.otherNames', '$.isConfirmed'),
  isStored = isStored AND id IN (SELECT source FROM run_sources)
  WHERE id = ? AND withdrawnMs IS NULL`;

/** Withdraws all or none. Throws NOT_FOUND, and CONFLICT for an obstacle. */
export function withdrawImports(register: Register, ids: readonly number[]): Withdrawal {
  const withdrawal = register.transact(() => {
    const preview = previewWithdrawal(register, ids);
    if (preview.obstacle !== undefined) throw new ExplainedError('CONFLICT', preview.obstacle);
    for (const { id } of preview.imports) {
      register.run(
        `INSERT INTO withdrawn_points
         SELECT source, point, min(day) FROM deliveries WHERE source = ? GROUP BY point`,
        id,
      );
      removeValues(register, id);
      register.run(MARK_WITHDRAWN, register.now(), id);
    }
    return preview;
  });
  sweepSourceFiles(register);
  return withdrawal;
}
