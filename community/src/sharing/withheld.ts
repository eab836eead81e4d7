// The intervals whose sums a run keeps off the chain, because they would show a member's values
// (market-sharing 4.9). The register keeps the whole sums, and what bills carry in their place.
import type { WithheldSide } from '../../../bills/src/sharing/bill.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import {
  formatReferences,
  hashWithheld,
  parseReferences,
} from '../../../bills/src/sharing/withheld.js';
import { largest, least } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { encodeWire } from '../../../core/src/codec/codec.js';
import { sha256 } from '../../../core/src/hash.js';
import { supports } from '../../../core/src/rules.js';
import {
  COVERAGE_STEPS,
  DIRECTIONS,
  type Direction,
  MAX_COVERAGE,
} from '../../../core/src/sharing.js';
import { withholdIntervals } from '../../../core/src/sharingCommitments.js';
import { computeReference } from '../../../market/src/sharing/references.js';
import { SHARING_WITHHELD } from '../../../state/src/markets/sharing/tables.js';
import type { Register } from '../register/database.js';
import { type Books, readLeaf } from './books.js';
import { createCalendars, MIN_HIDING_MEMBERS } from './days.js';
import { type DayVersion, type FrozenSums, listDays, type Run, readSums } from './frozen.js';

/** A run of which the chain has a day already is frozen again as it was the first time. */
export async function mayWithhold(books: Books, run: number): Promise<boolean> {
  const { client, market } = books;
  const { version } = await client.call('chain_parameters', {});
  if (!supports(Number(version), 'sharingWithheld')) return false;
  if ((await readLeaf(books, SHARING_WITHHELD, { market, run })) !== undefined) return true;
  const { days } = await client.call('sharing_run', { market, run: String(run), sumsOnly: true });
  return days.length === 0;
}

export function computeReferences(
  { key, consumption, generation }: FrozenSums,
  direction: Direction,
  intervals: readonly number[],
): string {
  const day = { key, hasFractions: consumption.fractionPpm > 0n };
  const compute = (at: number) =>
    computeReference(day, direction, {
      consumption: consumption.measured[at] ?? 0n,
      generation: generation.measured[at] ?? 0n,
      shared: generation.shared[at] ?? 0n,
    });
  return formatReferences(new Map(intervals.map((at) => [at, compute(at)])));
}

export interface WithheldDay extends DayVersion {
  readonly intervals: readonly number[];
  readonly sums: FrozenSums;
  /** Of the members who hold the day's points, so that a repeated close has the same salt. */
  readonly secrets: readonly Uint8Array[];
}

export function saveWithheld(register: Register, withheld: WithheldDay): void {
  const { run, day, intervals, sums, secrets } = withheld;
  for (const direction of intervals.length > 0 ? DIRECTIONS : []) {
    const sql = 'SELECT salt FROM run_withheld WHERE run = ? AND direction = ? LIMIT 1';
    const salt =
      register.get<{ salt: Uint8Array }>(sql, run, direction)?.salt ??
      sha256(encodeWire(['sharing-references', direction, run, secrets.map(toHex).sort()]));
    register.run(
      'INSERT INTO run_withheld VALUES (?, ?, ?, ?, ?)',
      ...[run, day, direction, salt, computeReferences(sums, direction, intervals)],
    );
  }
}

export function findWithheld(register: Register, version: DayVersion, direction: Direction) {
  const sql = 'SELECT entries FROM run_withheld WHERE run = ? AND day = ? AND direction = ?';
  return register.get<{ entries: string }>(sql, version.run, version.day, direction)?.entries;
}

export function listWithheldIntervals(register: Register, version: DayVersion): number[] {
  const entries = findWithheld(register, version, 'consumption');
  return entries === undefined ? [] : [...parseReferences(entries).keys()];
}

/** The sums as the chain has them. Undefined once retention has deleted the day. */
export function readPublicSums(register: Register, version: DayVersion): FrozenSums | undefined {
  const [sums, intervals] = [readSums(register, version), listWithheldIntervals(register, version)];
  return (
    sums && {
      key: sums.key,
      consumption: withholdIntervals(sums.consumption, intervals),
      generation: withholdIntervals(sums.generation, intervals),
    }
  );
}

/** One for each direction; none if the run withholds nothing. */
export function listWithheldSides(register: Register, run: number): WithheldSide[] {
  type Row = { day: number; salt: Uint8Array; entries: string };
  const sql = 'SELECT * FROM run_withheld WHERE run = ? AND direction = ? ORDER BY day';
  return DIRECTIONS.flatMap((direction) => {
    const rows = register.all<Row>(sql, run, direction);
    const days = rows.map(({ day, entries }) => ({ day: formatDay(day), references: entries }));
    return rows[0] ? [{ run: String(run), direction, salt: toHex(rows[0].salt), days }] : [];
  });
}

/** Over fewer days, the mean would be close to single values. */
const MIN_COVERAGE_DAYS = 7;

/** For each hour of the clock, how far generation covered consumption in the withheld intervals. */
function computeCoverage({ register, settings }: Books, run: Run): number[] {
  const days = listDays(run);
  const sql = `SELECT count(DISTINCT member) AS count FROM run_points
    WHERE day = ? AND run = ? AND direction = 'consumption'`;
  const consumers = register.get<{ count: number }>(sql, run.lastDay, run.run)?.count ?? 0;
  if (days.length < MIN_COVERAGE_DAYS || consumers < MIN_HIDING_MEMBERS) return [];
  const hours = Array.from({ length: 24 }, () => ({ consumption: 0n, generation: 0n }));
  const findCalendar = createCalendars(settings);
  for (const day of days) {
    const version = { run: run.run, day };
    const sums = readSums(register, version);
    for (const at of listWithheldIntervals(register, version)) {
      const hour = hours[Math.floor((findCalendar(day).clockMinutes[at] ?? 0) / 60)];
      for (const direction of DIRECTIONS)
        if (hour) hour[direction] += sums?.[direction].measured[at] ?? 0n;
    }
  }
  return hours.map(({ consumption, generation }) =>
    Number(
      least((generation * BigInt(COVERAGE_STEPS)) / largest(consumption, 1n), BigInt(MAX_COVERAGE)),
    ),
  );
}

/** The fields of `sharingWithheld`; undefined if the run withholds nothing. */
export function describeWithheld(books: Books, run: Run) {
  const [consumption, generation] = listWithheldSides(books.register, run.run).map(hashWithheld);
  if (consumption === undefined || generation === undefined) return undefined;
  return { consumption, generation, coverage: computeCoverage(books, run) };
}
