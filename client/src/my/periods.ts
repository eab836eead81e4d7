// The delivery periods of a home as its owner looks at them, or days of them: what the meter
// counted, what was settled, what is expected. Energies of forecasts are guesses, all others exact.
import { ProtocolError } from '../../../core/src/errors.js';
import { MY_MAX_PERIODS } from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Outlook } from '../agent/outlook.js';
import type { Past, Registers } from '../agent/past.js';
import type { Billed } from '../trading/bill.js';
import { listDayStarts } from '../../../bills/src/calendar.js';
import type { MyHomeAnswer, MyPeriod } from './my.js';
import type { PoolOutlook } from '../agent/pool.js';
import { type Charges, formatCharges, sumCharges } from './loss.js';

export interface PeriodsOptions {
  /** Chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly nowMs: number;
  readonly periodMs: number;
  readonly by: 'day' | undefined;
  /** The chain settles no period of this home before this chain ms; default: 0. */
  readonly billedFromMs?: number | undefined;
  readonly past: Past;
  /** What the meter showed last. */
  readonly shown: Registers | undefined;
  readonly bills: readonly Billed[];
  readonly outlook: Outlook | undefined;
  readonly aside: ((startMs: number) => Aside) | undefined;
}

/** Behind the meter of the home. */
export interface Aside {
  readonly roofWh?: bigint | undefined;
  /** Above 0: out of the battery. */
  readonly batteryWh?: bigint | undefined;
}

interface Period extends Aside, Charges {
  readonly pool?: PoolOutlook | undefined;
  readonly startMs: number;
  readonly state: MyPeriod['state'];
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  /** undefined: not settled. */
  readonly money: bigint | undefined;
  readonly gridOnly: bigint | undefined;
}

export function periodsOf(
  options: PeriodsOptions,
  { timeZone }: Pick<MyHomeAnswer['chain'], 'timeZone'>,
): readonly MyPeriod[] {
  const { periodMs, by } = options;
  checkSpan(options, by === 'day' ? DAY_MS : periodMs);
  if (by === 'day') return daysIn(options, timeZone).map(shown);
  return singleIn(options).map((period) => {
    const expected = estimateRest(options, period);
    const isMeasured = period.state === 'counted' || period.state === 'running';
    const isPending = isMeasured && period.startMs >= (options.billedFromMs ?? 0);
    return { ...shown(period), ...(expected && { expected }), ...(isPending && { isPending }) };
  });
}

/** Net import of a whole unsettled period, Wh; undefined: settled or unknown. */
function estimateImportWh(options: PeriodsOptions, period: Period): number | undefined {
  const { outlook, periodMs, nowMs } = options;
  const { state, startMs } = period;
  const netWh = Number(period.importWh - period.exportWh);
  if (state === 'counted' || state === 'planned') return netWh;
  if (state !== 'running') return undefined;
  // Only coming periods have a forecast, so the next one stands in for what is not measured yet.
  const surplusWh = outlook?.expected(startMs + periodMs, nowMs);
  const measured = netWh === 0 ? 0 : ((options.shown?.endMs ?? nowMs) - startMs) / periodMs;
  if (surplusWh !== undefined) return netWh - surplusWh * (1 - measured);
  return measured > 0 ? netWh / measured : undefined;
}

/** Splits what the contracts leave between pool and grid, by the home's usual share. */
function estimateRest(options: PeriodsOptions, period: Period): MyPeriod['expected'] {
  const importWh = estimateImportWh(options, period);
  if (importWh === undefined || options.outlook === undefined) return undefined;
  const restWh = Math.round(importWh) - Number(period.boughtWh - period.soldWh);
  const share = options.outlook.estimateShare(restWh > 0 ? 'buy' : 'sell', period.startMs);
  const sharedWh = Math.round(restWh * share);
  return { sharedWh: String(sharedWh), gridWh: String(restWh - sharedWh) };
}

/** Throws RPC_LIMIT: the answer would be too long. */
export function checkSpan(
  { fromMs, toMs }: Pick<PeriodsOptions, 'fromMs' | 'toMs'>,
  stepMs: number,
): void {
  if ((toMs - fromMs) / stepMs > MY_MAX_PERIODS || toMs > MAX_TIME_MS)
    throw new ProtocolError('RPC_LIMIT', `request at most ${MY_MAX_PERIODS} periods or days`, {
      limit: MY_MAX_PERIODS,
    });
}

/** Of a date in JavaScript. */
const MAX_TIME_MS = 8_640_000_000_000_000;

/** What is known of single periods, by their start. */
interface Known {
  readonly bills: ReadonlyMap<number, Billed>;
  readonly counted: ReadonlyMap<number, { readonly importWh: number; readonly exportWh: number }>;
  /** Of the oldest of them. */
  readonly firstMs: number;
}

function knownIn({ past, periodMs, bills, fromMs, toMs }: PeriodsOptions): Known {
  const all = past.of(periodMs);
  const counted = all.filter(({ startMs }) => startMs >= fromMs && startMs < toMs);
  const firstMs = Math.min(all[0]?.startMs ?? Infinity, ...bills.map(({ startMs }) => startMs));
  return {
    bills: new Map(bills.map((one) => [one.startMs, one])),
    counted: new Map(counted.map((one) => [one.startMs, one])),
    firstMs,
  };
}

function singleIn(options: PeriodsOptions): readonly Period[] {
  const { fromMs, toMs, periodMs } = options;
  const known = knownIn(options);
  const periods: Period[] = [];
  for (let at = Math.ceil(fromMs / periodMs) * periodMs; at < toMs; at += periodMs) {
    const found = periodAt(options, known, at);
    if (found !== undefined) periods.push({ ...found, ...options.aside?.(at) });
  }
  return periods;
}

/** undefined: of a time before the home, or one that nobody can tell of. */
function periodAt(options: PeriodsOptions, known: Known, startMs: number): Period | undefined {
  const { nowMs, periodMs, outlook } = options;
  const bill = known.bills.get(startMs);
  const counted = known.counted.get(startMs);
  if (bill !== undefined) return settled(bill, counted);
  const traded = outlook?.tradedFor(startMs) ?? { soldWh: 0n, boughtWh: 0n };
  const open = { startMs, ...traded, money: undefined, gridOnly: undefined };
  if (counted !== undefined) return { ...open, state: 'counted', ...wholeWh(counted) };
  if (startMs > nowMs) {
    const netWh = outlook?.expected(startMs, nowMs);
    if (netWh === undefined) return undefined;
    const energy = { importWh: Math.max(0, -netWh), exportWh: Math.max(0, netWh) };
    return { ...open, state: 'planned', pool: outlook?.estimatePool(startMs), ...wholeWh(energy) };
  }
  if (startMs + periodMs > nowMs)
    return { ...open, state: 'running', ...sinceStart(options, startMs) };
  return startMs < known.firstMs ? undefined : { ...open, state: 'missing', ...NOTHING };
}

const NOTHING = { importWh: 0n, exportWh: 0n };

const wholeWh = ({ importWh, exportWh }: { importWh: number; exportWh: number }) => ({
  importWh: BigInt(Math.round(importWh)),
  exportWh: BigInt(Math.round(exportWh)),
});

function settled(bill: Billed, counted: Parameters<typeof wholeWh>[0] | undefined): Period {
  const { startMs, soldWh, boughtWh, money, gridOnly, isGuess } = bill;
  const energy = counted === undefined ? NOTHING : wholeWh(counted);
  return {
    ...{ startMs, soldWh, boughtWh, money, gridOnly },
    state: isGuess === true ? 'substitute' : 'settled',
    importWh: bill.importWh ?? energy.importWh,
    exportWh: bill.exportWh ?? energy.exportWh,
    forfeited: bill.forfeited,
    penalties: bill.penalties,
  };
}

/** What has flowed in the period that runs. */
function sinceStart({ past, shown }: PeriodsOptions, startMs: number) {
  const [first] = past.since(startMs - 1);
  if (first?.endMs !== startMs || shown === undefined) return NOTHING;
  const since = {
    importWh: shown.importWh - first.importWh,
    exportWh: shown.exportWh - first.exportWh,
  };
  // A new meter counts from its own beginning.
  return since.importWh < 0n || since.exportWh < 0n ? NOTHING : since;
}

/** Days of which anything is known; what is planned is in none. */
function daysIn(options: PeriodsOptions, timeZone: string): readonly Period[] {
  const { fromMs, toMs, nowMs } = options;
  const untilMs = Math.min(toMs, nowMs);
  if (untilMs <= fromMs) return [];
  const single = singleIn({ ...options, toMs: untilMs });
  const starts = listDayStarts(timeZone, Math.max(fromMs, single[0]?.startMs ?? untilMs), untilMs);
  let next = 0;
  return starts.slice(1).flatMap((endMs, i) => {
    const of: Period[] = [];
    for (; next < single.length && (single[next] as Period).startMs < endMs; next++)
      of.push(single[next] as Period);
    return of.length === 0 ? [] : [sumOf(of, starts[i] as number, endMs > nowMs)];
  });
}

function sumOf(of: readonly Period[], startMs: number, isToday: boolean): Period {
  const sum = (pick: (one: Period) => bigint | undefined): bigint =>
    of.reduce((total, one) => total + (pick(one) ?? 0n), 0n);
  const isSettled = of.some(({ money }) => money !== undefined);
  const states = new Set(of.map(({ state }) => state));
  // The least certain of its periods says how certain the day is.
  const worst = (['missing', 'counted', 'substitute', 'settled'] as const).find((one) =>
    states.has(one),
  );
  return {
    startMs,
    state: isToday ? 'running' : (worst ?? 'counted'),
    importWh: sum(({ importWh }) => importWh),
    exportWh: sum(({ exportWh }) => exportWh),
    soldWh: sum(({ soldWh }) => soldWh),
    boughtWh: sum(({ boughtWh }) => boughtWh),
    ...(of.some(({ roofWh }) => roofWh !== undefined) && { roofWh: sum(({ roofWh }) => roofWh) }),
    ...(of.some(({ batteryWh }) => batteryWh !== undefined) && {
      batteryWh: sum(({ batteryWh }) => batteryWh),
    }),
    money: isSettled ? sum(({ money }) => money) : undefined,
    gridOnly: isSettled ? sum(({ gridOnly }) => gridOnly) : undefined,
    ...sumCharges(of),
  };
}

const shown = ({ startMs, state, money, gridOnly, pool, ...wh }: Period): MyPeriod => ({
  start: String(startMs),
  state,
  importWh: String(wh.importWh),
  exportWh: String(wh.exportWh),
  ...(wh.roofWh !== undefined && { roofWh: String(wh.roofWh) }),
  ...(wh.batteryWh !== undefined && { batteryWh: String(wh.batteryWh) }),
  soldWh: String(wh.soldWh),
  boughtWh: String(wh.boughtWh),
  money: money === undefined ? null : String(money),
  gridOnly: gridOnly === undefined ? null : String(gridOnly),
  ...formatCharges(wh),
  ...(pool && {
    pool: {
      price: pool.price.toFixed(),
      buyShare: pool.buyShare,
      sellShare: pool.sellShare,
      buyPrice: pool.buyPrice.toFixed(),
      sellPrice: pool.sellPrice.toFixed(),
    },
  }),
});
