// Reads and writes what billing runs have frozen in the register: runs, and their days with each
// point's values. A correction stores a day again under its own run, and the earlier version stays.
import { decode, encode, record, type ValueOf } from '../../../core/src/codec/codec.js';
import { MAX_TX_BYTES } from '../../../core/src/limits.js';
import { DAY_FIELDS } from '../../../core/src/sharing.js';
import type { DayOpening } from '../../../core/src/sharingCommitments.js';
import { computeMeasured } from '../../../market/src/sharing/allocate.js';
import type { PointValues, SharingKey } from '../../../market/src/sharing/model.js';
import type { Register, SqlValue } from '../register/database.js';

export interface Run {
  readonly run: number;
  readonly firstDay: number;
  readonly lastDay: number;
  readonly key: SharingKey;
  /** The numbers of the tariff versions used, ascending. */
  readonly tariffs: readonly number[];
  /** The id of the last file that had been imported when the run was frozen. */
  readonly lastSource: number;
  /** The first day of the earliest run that it corrects; otherwise its own first day. */
  readonly firstCorrectedDay: number;
  /** False from the freeze until the chain has all of the run. */
  readonly isClosed: boolean;
}

/** One member's point on one day, before the allocation. */
export interface HeldPoint extends PointValues {
  readonly member: number;
}

export interface FrozenPoint extends HeldPoint, DayOpening {
  /** Empty in a correction, whose values are not committed. */
  readonly blinding: Uint8Array;
  /** Computed after the freeze, which therefore blocks imports only briefly. */
  readonly commitment?: Uint8Array | undefined;
}

const daySums = record('frozen day', DAY_FIELDS);
export type FrozenSums = ValueOf<typeof daySums>;

/** One version of a day: the run that billed or corrected it. */
export interface DayVersion {
  readonly run: number;
  readonly day: number;
}

export function listRuns(register: Register): Run[] {
  type Row = Omit<Run, 'tariffs' | 'isClosed'> & { tariffs: string; isClosed: number };
  return register.all<Row>('SELECT * FROM runs ORDER BY run').map((row) => ({
    ...row,
    tariffs: JSON.parse(row.tariffs) as number[],
    isClosed: row.isClosed === 1,
  }));
}

export function saveRun(register: Register, run: Run): void {
  register.run(
    'INSERT OR REPLACE INTO runs VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
    ...[run.run, run.firstDay, run.lastDay, run.key, JSON.stringify(run.tariffs)],
    ...[run.lastSource, run.firstCorrectedDay, Number(run.isClosed)],
  );
}

export const findUnfinishedRun = (register: Register): Run | undefined =>
  listRuns(register).find(({ isClosed }) => !isClosed);

export const listDays = ({ firstDay, lastDay }: Pick<Run, 'firstDay' | 'lastDay'>): number[] =>
  Array.from({ length: Math.max(0, lastDay - firstDay + 1) }, (_, i) => firstDay + i);

const VALUE_BYTES = 8;

function packValues(values: readonly bigint[]): Uint8Array {
  const view = new DataView(new ArrayBuffer(values.length * VALUE_BYTES));
  for (const [i, value] of values.entries()) view.setBigUint64(i * VALUE_BYTES, value);
  return new Uint8Array(view.buffer);
}

function unpackValues(bytes: Uint8Array): bigint[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const values: bigint[] = [];
  for (let at = 0; at < bytes.length; at += VALUE_BYTES) values.push(view.getBigUint64(at));
  return values;
}

/** A day's sum stays far below 2^53. */
export function sumPackedValues(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let sum = 0;
  for (let at = 0; at < bytes.length; at += VALUE_BYTES)
    sum += view.getUint32(at) * 2 ** 32 + view.getUint32(at + 4);
  return sum;
}

export function saveDay(
  register: Register,
  { run, day }: DayVersion,
  content: { readonly sums: FrozenSums; readonly points: readonly FrozenPoint[] },
): void {
  register.run('INSERT INTO run_days VALUES (?, ?, ?, 0)', day, run, encode(daySums, content.sums));
  for (const point of content.points)
    register.run(
      'INSERT INTO run_points VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL, ?)',
      ...[day, run, point.member, point.id, point.direction, point.key],
      ...[point.fractionPpm, point.rank, point.factorPpm, point.group],
      ...[packValues(point.metered), point.delivered && packValues(point.delivered)],
      ...[packValues(point.shared), point.blinding, point.resolution],
    );
}

export interface PointCommitment extends Pick<FrozenPoint, 'day' | 'direction' | 'id'> {
  readonly commitment: Uint8Array;
}

export function saveCommitments(
  register: Register,
  run: number,
  points: readonly PointCommitment[],
): void {
  for (const { day, direction, id, commitment } of points)
    register.run(
      'UPDATE run_points SET commitment = ? WHERE day = ? AND run = ? AND direction = ? AND id = ?',
      ...[commitment, day, run, direction, id],
    );
}

/** An interval of a point's day in which the billed share is not the one that the DSO booked. */
export type DifferingShare = readonly [interval: bigint, billed: bigint, booked: bigint];

export function saveAcceptedShares(
  register: Register,
  { day, member, direction, id }: FrozenPoint,
  shares: readonly DifferingShare[],
): void {
  register.run(
    'INSERT INTO accepted_shares VALUES (?, ?, ?, ?, ?)',
    ...[member, day, direction, id, packValues(shares.flat())],
  );
}

export function listAcceptedShares(register: Register, point: FrozenPoint): DifferingShare[] {
  const rows = register.all<{ shares: Uint8Array }>(
    'SELECT shares FROM accepted_shares WHERE member = ? AND day = ? AND direction = ? AND id = ?',
    ...[point.member, point.day, point.direction, point.id],
  );
  const values = rows.flatMap(({ shares }) => unpackValues(shares));
  return Array.from({ length: values.length / 3 }, (_, i) => {
    const [interval = 0n, billed = 0n, booked = 0n] = values.slice(3 * i, 3 * i + 3);
    return [interval, billed, booked];
  });
}

function selectSums(register: Register, table: string, { run, day }: DayVersion) {
  const sql = `SELECT sums FROM ${table} WHERE day = ? AND run = ?`;
  const row = register.get<{ sums: Uint8Array }>(sql, day, run);
  return row && decode(daySums, row.sums, { maxBytes: MAX_TX_BYTES });
}

/** Undefined once retention has deleted the day. */
export const readSums = (register: Register, version: DayVersion): FrozenSums | undefined =>
  selectSums(register, 'run_days', version);

export const readPendingSums = (register: Register, version: DayVersion): FrozenSums | undefined =>
  selectSums(register, 'pending_sums', version);

export function savePendingSums(register: Register, { run, day }: DayVersion, sums: FrozenSums) {
  const sql = 'INSERT OR REPLACE INTO pending_sums VALUES (?, ?, ?)';
  register.run(sql, day, run, encode(daySums, sums));
}

type PointRow = Omit<FrozenPoint, 'metered' | 'delivered' | 'measured' | 'shared'> & {
  readonly metered: Uint8Array;
  readonly delivered: Uint8Array | undefined;
  readonly shared: Uint8Array;
};

function selectPoints(register: Register, where: string, ...values: SqlValue[]): FrozenPoint[] {
  const sql = `SELECT * FROM run_points WHERE ${where} ORDER BY day, direction, id`;
  return register.all<PointRow>(sql, ...values).map((row) => {
    const factorPpm = BigInt(row.factorPpm);
    const metered = unpackValues(row.metered);
    const resolution = row.resolution === undefined ? undefined : BigInt(row.resolution);
    return {
      measured: computeMeasured({ metered, factorPpm, resolution }, row.key),
      ...row,
      resolution,
      fractionPpm: BigInt(row.fractionPpm),
      factorPpm,
      metered,
      delivered: row.delivered && unpackValues(row.delivered),
      shared: unpackValues(row.shared),
    };
  });
}

/** Without the points of erased members. */
export const readDayPoints = (register: Register, { run, day }: DayVersion): FrozenPoint[] =>
  selectPoints(register, 'day = ? AND run = ?', day, run);

export const isSameList = (a: readonly bigint[] = [], b: readonly bigint[] = []): boolean =>
  a.length === b.length && a.every((value, i) => value === b[i]);

/** A point's day as its run published it. Undefined if it was added later, or is erased. */
export const findCommittedPoint = (
  register: Register,
  { run }: Run,
  { day, id, direction }: { readonly day: number; readonly id: string; readonly direction: string },
): FrozenPoint | undefined =>
  selectPoints(
    register,
    'day = ? AND run = ? AND direction = ? AND id = ?',
    day,
    run,
    direction,
    id,
  )[0];

/** Whether a stored point has the values and shares that its run committed. */
export function hasCommittedShares(register: Register, run: Run, point: FrozenPoint): boolean {
  if (point.blinding.length > 0) return true;
  const first = findCommittedPoint(register, run, point);
  return isSameList(first?.metered, point.metered) && isSameList(first?.shared, point.shared);
}

/**
 * A member's points on the days of a run, as they stood after the run `asOf`: by default as first
 * billed, and otherwise with the corrections up to that run.
 */
export const readMemberPoints = (
  register: Register,
  member: number,
  { run, asOf = run.run }: { readonly run: Run; readonly asOf?: number },
): FrozenPoint[] =>
  selectPoints(
    register,
    `member = ? AND day BETWEEN ? AND ? AND run =
       (SELECT max(run) FROM run_days WHERE run_days.day = run_points.day AND run_days.run <= ?)`,
    ...[member, run.firstDay, run.lastDay, asOf],
  );

/** The versions of all days that a run billed or corrected, and that are still kept. */
export const listVersions = (register: Register, run: number): DayVersion[] =>
  register.all<DayVersion>('SELECT run, day FROM run_days WHERE run = ? ORDER BY day', run);

export function findNewestVersion(register: Register, day: number): DayVersion {
  const sql = 'SELECT max(run) AS run FROM run_days WHERE day = ?';
  return { day, run: register.get<{ run?: number }>(sql, day)?.run ?? 0 };
}

/** The newest version of each frozen day for which values have arrived since. */
export const listTouchedDays = (register: Register): DayVersion[] =>
  register.all<DayVersion>(
    'SELECT max(run) AS run, day FROM run_days WHERE isTouched = 1 GROUP BY day ORDER BY day',
  );

export const isTouched = (register: Register, day: number): boolean =>
  register.get('SELECT 1 FROM run_days WHERE day = ? AND isTouched = 1', day) !== undefined;

/** Whether retention has left all days of the run. */
export const hasAllDays = (register: Register, { run, firstDay }: Run): boolean =>
  register.get('SELECT 1 FROM run_days WHERE day = ? AND run = ?', firstDay, run) !== undefined;
