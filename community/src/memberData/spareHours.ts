// The hours in which the community usually generates more than it shares. The hint gives two hours
// of the clock for a week or more, and no amounts.
import { computeGridEnergy, subtractEnergy } from '../../../core/src/excess.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { createLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { rowsOf } from '../../../bills/src/statement/span.js';
import type { Register } from '../register/database.js';
import { readSettings } from '../register/settings.js';
import { listDays, listRuns, readSums } from '../sharing/frozen.js';
import { Cache } from '../register/cache.js';

export interface SpareHours {
  /** On the local clock; the end is excluded. */
  readonly fromHour: number;
  readonly untilHour: number;
  /** The last of the days that it is based on. */
  readonly lastDay: string;
}

/** Whether there was power to spare, by the hour of the clock. */
type SpareDay = ReadonlySet<number>;

const HOURS = 24;
const MIN_DAYS = 7;
const SHARING_DAYS = 14;
/** Less than this would not run a washing machine. */
const MIN_SPARE_WH = 500;

/** The longest run of hours that had power to spare on most of the days. */
export function findSpareHours(days: readonly SpareDay[], lastDay: number): SpareHours | undefined {
  if (days.length < MIN_DAYS) return undefined;
  let [best, fromHour] = [{ fromHour: 0, untilHour: 0 }, 0];
  for (let hour = 0; hour < HOURS; hour++) {
    if (2 * days.filter((day) => day.has(hour)).length <= days.length) fromHour = hour + 1;
    else if (hour + 1 - fromHour > best.untilHour - best.fromHour)
      best = { fromHour, untilHour: hour + 1 };
  }
  return best.untilHour === 0 ? undefined : { ...best, lastDay: formatDay(lastDay) };
}

function readSharingDay(register: Register, run: number, day: number): SpareDay | undefined {
  const sums = readSums(register, { run, day });
  if (sums === undefined) return undefined;
  const { zone, intervalMs } = readSettings(register);
  const { measured, shared } = sums.generation;
  const spareWh = new Array<number>(HOURS).fill(0);
  for (const [i, minute] of createLocalDay(zone, day, intervalMs).clockMinutes.entries()) {
    const hour = Math.floor(minute / 60);
    spareWh[hour] = (spareWh[hour] ?? 0) + Number((measured[i] ?? 0n) - (shared[i] ?? 0n)) / 1000;
  }
  return new Set(spareWh.flatMap((wh, hour) => (wh >= MIN_SPARE_WH ? hour : [])));
}

const sharingHints = new Cache<{ readonly hint: SpareHours | undefined }>(1);

/** From the last billed days. Open days are not published, so they stay out. */
export function findSharingSpareHours(register: Register): SpareHours | undefined {
  const runs = listRuns(register).filter(({ isClosed }) => isClosed);
  const known = sharingHints.find(register, runs.length);
  if (known !== undefined) return known.hint;
  const versions = runs.flatMap((run) => listDays(run).map((day) => ({ run: run.run, day })));
  const days = versions
    .slice(-SHARING_DAYS)
    .flatMap(({ run, day }) => readSharingDay(register, run, day) ?? []);
  const isHourly = readSettings(register).intervalMs <= HOUR_MS;
  const hint = isHourly ? findSpareHours(days, runs.at(-1)?.lastDay ?? 0) : undefined;
  return sharingHints.save(register, runs.length, { hint }).hint;
}

export interface PrepaidCommunity {
  readonly register: Register;
  readonly client: RpcClient;
  readonly zone: string;
  readonly aheadMs: number;
}

/** The node withholds the export of fewer than three homes, and then there is no hint. */
async function fetchPrepaidDay(of: PrepaidCommunity, day: number): Promise<SpareDay> {
  const rows = rowsOf({ from: formatDay(day), to: formatDay(day), zone: of.zone });
  const edges = [...rows.map(({ fromMs }) => fromMs), rows.at(-1)?.toMs ?? 0];
  const at = edges.map((ms) => String(Math.max(0, ms - of.aheadMs)));
  const { sums } = await of.client.call('community_totals', { at });
  const hasSpare = (i: number): boolean => {
    const [from, to] = [sums[i], sums[i + 1]];
    if (!from?.exportWh || !to?.exportWh) return false;
    return computeGridEnergy(subtractEnergy(to, from)).exportWh >= MIN_SPARE_WH;
  };
  return new Set(rows.flatMap((row, i) => (hasSpare(i) ? Number(row.of.slice(11, 13)) : [])));
}

const prepaidDays = new Cache<Promise<SpareDay>>(4 * MIN_DAYS);

/** From the week that ends with `lastDay`. */
export async function fetchPrepaidSpareHours(
  of: PrepaidCommunity,
  lastDay: number,
): Promise<SpareHours | undefined> {
  const days: SpareDay[] = [];
  for (const day of listDays({ firstDay: Math.max(0, lastDay - MIN_DAYS + 1), lastDay })) {
    const entry = { key: day, version: of.zone };
    days.push(await prepaidDays.share(of.register, entry, () => fetchPrepaidDay(of, day)));
  }
  return findSpareHours(days, lastDay);
}
