// Turns the readings that a node has verified into interval values of the register (meters-and-grid
// "Live readings"). It runs in the node's process, so it never waits for the register's lock.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasFallen, type LiveBatch, type LiveReading } from '../../../core/src/liveReadings.js';
import { isSameNumber } from '../../../core/src/meterNumber.js';
import { createLocalDay, findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { findRegisterDir } from './registerDir.js';
import type { Register } from '../register/database.js';
import { MAX_INTERVAL_MICRO_KWH } from '../register/limits.js';
import { coversDay, listMemberPoints, type Point } from '../register/points.js';
import { hasRegister, openRegister } from './openRegister.js';
import { findSettings, readFirstKeptDay, type Settings } from '../register/settings.js';
import {
  LIVE_SOURCE,
  listDeliveries,
  NO_VERSION,
  QUALITIES,
  SLOT_BYTES,
  saveDelivery,
} from '../register/values.js';

const HOUR_MS = 3_600_000n;
const MICRO_KWH_PER_WH = 1000n;
/** An interval with more than this multiple of the connection's capacity is a meter's fault. */
const MAX_OVERLOAD = 2n;

interface Step {
  readonly before: LiveReading;
  readonly after: LiveReading;
}

/** The points with the meter's number; if none has it, the member's only one in each direction. */
function selectPoints(points: readonly Point[], number: string): readonly Point[] {
  const named = points.filter(({ id }) => isSameNumber(id, number));
  if (named.length > 0) return named;
  const isAlone = (point: Point): boolean =>
    points.every(({ id, direction }) => direction !== point.direction || id === point.id);
  return points.every(isAlone) ? points : [];
}

/** Throws NOT_FOUND. Messages go to the sender and name no number. */
function findMeterPoints(register: Register, { account, stored }: LiveBatch) {
  const row = register.get<{ member: number; number?: string }>(
    `SELECT id AS member, (SELECT number FROM hashed_meters WHERE stored = ?) AS number
     FROM members WHERE account = ?`,
    ...[stored, account],
  );
  const points = row && selectPoints(listMemberPoints(register, row.member), row.number ?? stored);
  if (row !== undefined && points?.length) return { member: row.member, points };
  throw new ProtocolError(
    'NOT_FOUND',
    `the register has no metering point for the meter of ${account}: the operator has to add it`,
  );
}

/** The steps that span exactly one interval and that the connection can have carried. */
function listSteps({ readings, maxPowerW }: LiveBatch, { intervalMs }: Settings): Step[] {
  const maxWh = (MAX_OVERLOAD * maxPowerW * BigInt(intervalMs)) / HOUR_MS;
  const isPlausible = (wh: bigint): boolean =>
    wh <= maxWh && wh * MICRO_KWH_PER_WH <= MAX_INTERVAL_MICRO_KWH;
  return readings
    .slice(1)
    .map((after, i) => ({ before: readings[i] ?? after, after }))
    .filter(
      ({ before, after }) =>
        after.endMs - before.endMs === BigInt(intervalMs) &&
        isPlausible(after.importWh - before.importWh) &&
        isPlausible(after.exportWh - before.exportWh),
    );
}

interface PointDay {
  readonly point: Point;
  readonly calendar: ReturnType<typeof createLocalDay>;
}

function storeDay(register: Register, { point, calendar }: PointDay, steps: readonly Step[]): void {
  const { id, direction } = point;
  const series = { id, direction, day: calendar.day, quantity: 'metered' } as const;
  const slots = calendar.clockMinutes.length;
  const data = new Uint8Array(slots * SLOT_BYTES);
  data.set(listDeliveries(register, series).find((one) => one.source === LIVE_SOURCE)?.data ?? []);
  const name = direction === 'consumption' ? 'importWh' : 'exportWh';
  for (const { before, after } of steps) {
    const slot = (Number(before.endMs) - calendar.startMs) / calendar.intervalMs;
    if (!Number.isInteger(slot) || slot < 0 || slot >= slots) continue;
    data[slot * SLOT_BYTES] = QUALITIES.indexOf('provisional');
    const microKwh = (after[name] - before[name]) * MICRO_KWH_PER_WH;
    new DataView(data.buffer).setBigUint64(slot * SLOT_BYTES + 1, microKwh);
  }
  saveDelivery(register, series, { source: LIVE_SOURCE, versionMs: NO_VERSION, data });
}

function findNewest(register: Register, member: number, stored: string): LiveReading | undefined {
  const sql = 'SELECT endMs, importWh, exportWh FROM live_meters WHERE member = ? AND stored = ?';
  const row = register.get<Record<keyof LiveReading, number>>(sql, member, stored);
  if (row === undefined) return undefined;
  const { endMs, importWh, exportWh } = row;
  return { endMs: BigInt(endMs), importWh: BigInt(importWh), exportWh: BigInt(exportWh) };
}

/** Returns the end of the meter's newest reading. Throws READING_REPLAYED, READING_FALLING. */
function storeBatch(register: Register, settings: Settings, batch: LiveBatch): bigint {
  const { member, points } = findMeterPoints(register, batch);
  const newest = findNewest(register, member, batch.stored);
  const [first, last] = [batch.readings[0], batch.readings.at(-1)];
  if (first === undefined || last === undefined) return newest?.endMs ?? 0n;
  if (newest !== undefined && (first.endMs < newest.endMs || last.endMs === newest.endMs))
    throw new ProtocolError('READING_REPLAYED', 'the register has these readings or later ones');
  if (first.endMs === newest?.endMs && hasFallen(newest, first))
    throw new ProtocolError('READING_FALLING', 'a register shows less than the stored reading');
  const steps = listSteps(batch, settings);
  const days = new Set(
    steps.map(({ before }) => findLocalDay(settings.zone, Number(before.endMs))),
  );
  for (const day of days) {
    if (day < readFirstKeptDay(register)) continue;
    const calendar = createLocalDay(settings.zone, day, settings.intervalMs);
    for (const point of points)
      if (coversDay(point, day)) storeDay(register, { point, calendar }, steps);
  }
  register.run(
    'INSERT OR REPLACE INTO live_meters VALUES (?, ?, ?, ?, ?)',
    ...[member, batch.stored, last.endMs, last.importWh, last.exportWh],
  );
  return last.endMs;
}

/** Opens the register beside a node's configuration file once it exists. */
export function createLiveSink(config: string): (batch: LiveBatch) => bigint {
  let opened: Register | undefined;
  const open = (): Register | undefined => {
    const dir = findRegisterDir({ config });
    if (dir === undefined || !hasRegister(dir)) return undefined;
    const register = openRegister(dir, { skipsUpkeep: true });
    register.exec('PRAGMA busy_timeout = 0');
    return register;
  };
  return (batch) => {
    opened ??= open();
    const register = opened;
    const settings = register && findSettings(register);
    if (register === undefined || settings === undefined)
      throw new ProtocolError('NOT_SUPPORTED', 'this node has no register of a sharing community');
    const store = (): bigint => storeBatch(register, settings, batch);
    return batch.readings.length === 0 ? register.read(store) : register.transact(store);
  };
}
