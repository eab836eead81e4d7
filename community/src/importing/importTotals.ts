// Stores the totals (E31) with which a Swiss grid operator confirms a month. They are never billed,
// so the register keeps no copy of their file (docs/spec/billing.md).
import { randomBytes } from 'node:crypto';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { DataFile } from '../../../formats/src/intervals/read.js';
import { readSdatTotals, SDAT_TOTALS } from '../../../formats/src/intervals/sdat.js';
import type { IntervalSeries } from '../../../formats/src/intervals/series.js';
import { computeDate } from '../../../market/src/sharing/dates.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { readFirstKeptDay } from '../register/settings.js';
import type { Source } from '../register/sources.js';
import { type Calendar, packSeries } from './delivery.js';
import type { FileImport } from './importFile.js';
import { createCounts } from './importPlan.js';
import type { QuestionedFile } from './importQuestions.js';

/** Some grid operators also send totals with each day's unvalidated values, for five days. */
const DAILY_WINDOW_MS = 5 * DAY_MS + HOUR_MS;
const SALT_BYTES = 32;

interface TotalsOptions {
  readonly calendar: Calendar;
  readonly hash: Uint8Array;
  readonly known: Source | undefined;
  readonly isPreview?: boolean | undefined;
}

/** The days of a series that are final: it was made after their month, and is no daily file. */
function listFinalDays(register: Register, calendar: Calendar, series: IntervalSeries) {
  const { values, point: community, direction, quantity, versionMs = register.now() } = series;
  const lengthMs = values.reduce((sum, { durationMs }) => sum + durationMs, 0);
  if (lengthMs <= DAILY_WINDOW_MS || values.some(({ quality }) => quality === 'provisional'))
    return [];
  const madeDay = calendar.findDay(versionMs).day;
  return [...packSeries(calendar, values, community).days]
    .filter(([day]) => day <= madeDay - computeDate(madeDay).dayOfMonth)
    .map(([day, data]) => ({ day, community, direction, quantity, versionMs, data }));
}

function addSource(register: Register, name: string, { hash, known }: TotalsOptions): number {
  const add = "INSERT INTO sources VALUES (NULL, ?, ?, '', ?, '{}', ?, 0, '{}', NULL, NULL)";
  const source =
    known?.id ?? register.run(add, hash, randomBytes(SALT_BYTES), SDAT_TOTALS, register.now()).id;
  register.run('UPDATE sources SET name = ?, withdrawnMs = NULL WHERE id = ?', name, source);
  return source;
}

/** Throws FILE_FORMAT, TOO_LARGE, STORE_WRITE, and then keeps nothing of the file. */
export function importTotals(
  register: Register,
  { name, bytes }: DataFile,
  options: TotalsOptions,
): FileImport | QuestionedFile {
  const { series, notes } = readSdatTotals(name, bytes);
  // The totals less the others' values would be those of an erased member.
  const firstDay = register
    .listErasedSpans()
    .reduce((day, { to }) => Math.max(day, parseDay(to) + 1), readFirstKeptDay(register));
  const rows = series
    .flatMap((one) => listFinalDays(register, options.calendar, one))
    .filter(({ day }) => day >= firstDay);
  const common = { name, format: SDAT_TOTALS, profile: undefined, totals: [] };
  if (options.isPreview === true) return { ...common, isTable: false, questions: [] };
  const source = register.transact(() => {
    const id = rows.length > 0 ? addSource(register, name, options) : undefined;
    for (const { day, community, direction, quantity, versionMs, data } of rows)
      register.run(
        'INSERT OR REPLACE INTO dso_totals VALUES (?, ?, ?, ?, ?, ?, ?)',
        ...[day, community, direction, quantity, id, versionMs, data],
      );
    return id;
  });
  const days = [...new Set(rows.map(({ day }) => day))].sort((a, b) => a - b);
  const span = { from: formatDay(days[0] ?? 0), to: formatDay(days.at(-1) ?? 0) };
  const note =
    source === undefined
      ? explain('errors.meterImport.totalsNotNeeded')
      : explain('errors.meterImport.totals', span);
  return {
    ...common,
    source,
    savedProfile: undefined,
    naming: undefined,
    values: createCounts(),
    unknown: [],
    days,
    isStored: false,
    notes: [note, ...notes],
  };
}
