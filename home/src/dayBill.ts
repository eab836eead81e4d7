// What a day came to for a household, from what its home keeps in its folder: the proven
// settlements of its periods, and what its meter showed. It needs no node and no running program.
import { largest, sumOf } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { ChainClock } from '../../client/src/agent/clock.js';
import { MeterPast, type Registers } from '../../client/src/agent/past.js';
import { readChain } from './chain.js';
import type { HomeChain } from '../../client/src/agent/homeChain.js';
import { keptIn } from './folder/notebook.js';
import { homePaths } from './folder/paths.js';
import { readSettings } from './folder/settings.js';
import { DAY_MS } from '../../core/src/time.js';
import { Bill, type Billed, KEPT_BILL_DAYS } from '../../client/src/trading/bill.js';

/** Energies in Wh; money in base units, positive where the home gets it. */
export interface DayBill {
  /** As 2026-12-22. */
  readonly day: string;
  readonly home: HomeChain;
  /** The day is older than what the home keeps, so the figures lack some periods or all. */
  readonly isExpired: boolean;
  /** With neighbours. */
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  /** undefined: the home did not see its meter on that day. */
  readonly grid: { readonly soldWh: bigint; readonly boughtWh: bigint } | undefined;
  readonly money: bigint;
  /** What it would have been without neighbours. */
  readonly gridOnly: bigint;
  /** Periods for which a substitute counts, and what they come to until their reading. */
  readonly substituted: { readonly periods: number; readonly money: bigint };
  /** Periods that were settled again, and what came back with that. */
  readonly corrected: { readonly periods: number; readonly money: bigint };
}

/** Throws USAGE for what is no day, NOT_FOUND where no home is, FILE_FORMAT, STORE_DAMAGED. */
export function dayBill(dir: string, given: string | undefined): DayBill {
  const paths = homePaths(dir);
  const home = readChain(paths.genesis, readSettings(dir).chainId);
  const { day, fromMs, toMs } = spanOf(home.clock, given);
  const keep = keptIn(paths.kept);
  const bill = new Bill(keep);
  const { soldWh, boughtWh, money, gridOnly } = bill.sum(fromMs, toMs);
  const shown = new MeterPast(keep).since(fromMs - 1).filter(({ endMs }) => endMs <= toMs);
  const periods = bill.between(fromMs, toMs);
  const counted = settledIn(periods) ?? countedIn(shown, bill);
  const passedOnWh = sumOf(periods.map(computePassedOnWh));
  const grid = counted && {
    soldWh: largest(0n, counted.exportWh - soldWh + passedOnWh),
    boughtWh: largest(0n, counted.importWh - boughtWh + passedOnWh),
  };
  const substituted = tally(periods.flatMap((one) => (one.isGuess === true ? one.money : [])));
  const corrected = tally(periods.flatMap(({ cameBack }) => cameBack ?? []));
  // Each new bill drops the old ones, so a home that has been off may still have an old day.
  const expiryMs = fromMs + KEPT_BILL_DAYS * DAY_MS;
  const isDropped = bill.between(expiryMs + 1, Number.POSITIVE_INFINITY).length > 0;
  const isExpired = isDropped || (periods.length === 0 && expiryMs < home.clock.now());
  return { day, home, isExpired, soldWh, boughtWh, grid, money, gridOnly, substituted, corrected };
}

/** Energy that a home bought and sold again in one period, without its meter counting it. */
function computePassedOnWh({ importWh, exportWh = 0n, soldWh, boughtWh }: Billed): bigint {
  if (importWh === undefined || soldWh === 0n || boughtWh === 0n) return 0n;
  return largest(largest(boughtWh - importWh, soldWh - exportWh), 0n);
}

const tally = (amounts: readonly bigint[]) => ({ periods: amounts.length, money: sumOf(amounts) });

/** As the chain has it, over gaps and exchanged meters; undefined: a release before noted none. */
function settledIn(periods: readonly Billed[]) {
  if (periods.length === 0 || periods.some(({ importWh }) => importWh === undefined))
    return undefined;
  return {
    importWh: sumOf(periods.map(({ importWh = 0n }) => importWh)),
    exportWh: sumOf(periods.map(({ exportWh = 0n }) => exportWh)),
  };
}

/** Up to the last period that is settled: the meter is ahead of the bill. */
function countedIn(shown: readonly Registers[], bill: Pick<Bill, 'sum'>) {
  const [first] = shown;
  const last = shown.findLast(({ endMs }, i) => {
    const { money, gridOnly } = bill.sum(shown[i - 1]?.endMs ?? endMs, endMs);
    return money !== 0n || gridOnly !== 0n;
  });
  if (first === undefined || last === undefined) return undefined;
  const importWh = last.importWh - first.importWh;
  const exportWh = last.exportWh - first.exportWh;
  // A new meter counts from its own beginning.
  return importWh < 0n || exportWh < 0n ? undefined : { importWh, exportWh };
}

interface Span {
  readonly day: string;
  /** Chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
}

const two = (value: number): string => String(value).padStart(2, '0');

/** From midnight to midnight where the home is; a clock that runs faster has days of its own. */
function spanOf(clock: ChainClock, given: string | undefined): Span {
  const isFast = clock.rate !== 1;
  const now = new Date(isFast ? clock.now() : Date.now());
  const today = isFast
    ? [now.getUTCFullYear(), now.getUTCMonth() + 1, now.getUTCDate()]
    : [now.getFullYear(), now.getMonth() + 1, now.getDate()];
  const [year = 0, month = 0, date = 0] = given?.split('-').map(Number) ?? today;
  const day = `${year}-${two(month)}-${two(date)}`;
  const isDay = new Date(Date.UTC(year, month - 1, date)).toJSON()?.startsWith(`${day}T`);
  if (isDay !== true || (given !== undefined && given !== day))
    throw new ProtocolError('USAGE', '--day: expected a day such as 2026-12-22');
  const midnight = (of: number): number =>
    isFast
      ? Date.UTC(year, month - 1, of)
      : new Date(year, month - 1, of).getTime() - clock.wallAt(0);
  return { day, fromMs: midnight(date), toMs: midnight(date + 1) };
}
