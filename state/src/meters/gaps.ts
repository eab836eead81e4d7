// Fills the gap between two readings of a meter (meters-and-grid "Readings"). The energy is spread
// pro rata to time, and periods that were settled with a substitute wait to be settled again. Where
// meters were exchanged, a gap begins or ends inside a period.
import type { ChainMs, PeriodIndex, WattHour } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { keepMs } from '../boundary/timing.js';
import { REGISTERS, type Registers } from '../schema.js';
import type { ApplyContext, CheckContext } from '../tx/context.js';
import { enqueueCorrection } from '../tx/correct.js';
import { squareOldPart } from './gapCorrection.js';
import {
  findLastOldPeriod,
  listHeldPeriods,
  listOldRuns,
  reachesOldPeriods,
} from './oldPeriods.js';
import { settleAfterAll } from './passedOver.js';
import {
  computeDeliveryRange,
  listMeterPeriods,
  listPeriodsAt,
  type MeterEntry,
  type MeterPeriod,
  type TimeRange,
} from './periods.js';
import { countedOf, type Counts } from './registers.js';
import { type MeterFacts, PERIOD_STARTS } from './tables.js';

/** The meter and its facts as they were before the reading that ends the gap. */
interface Gap extends MeterEntry {
  readonly facts: MeterFacts;
  /** The market of the period that the gap ends in. Rules before version 6 correct no other. */
  readonly market: MarketConfig | undefined;
  readonly to: GapEnd;
  /** Whether one of the meter's periods ends where the gap does. */
  readonly endsPeriod: boolean;
}

/** The reading that ends a gap, with the registers as the chain counts them. */
interface GapEnd extends Counts {
  readonly endMs: ChainMs;
  readonly sequence: bigint;
}

const isCorrectable = (market: MarketConfig, { startMs, endMs }: TimeRange): boolean =>
  endMs - startMs <= keepMs(market);

/** The periods of a gap before version 6: those of one market, enrolled in it or not. */
function* listOneMarket({ meter, facts, market }: Gap, range: TimeRange): Iterable<MeterPeriod> {
  if (market === undefined || !isCorrectable(market, range)) return;
  const { periodMs } = market;
  if (meter.endMs % periodMs !== 0n && meter.endMs !== facts.replacedMs) return;
  for (let index = range.startMs / periodMs; index < range.endMs / periodMs; index++) {
    const period = index as PeriodIndex;
    const { startMs, endMs } = computeDeliveryRange({ market, period });
    yield { market, period, startMs, endMs };
  }
}

/** The registers at a time of the gap, on the straight line between its two readings. */
function interpolate({ meter, facts, to }: Gap, timeMs: ChainMs): Registers {
  const from = countedOf(facts, meter);
  const spread = (first: bigint, last: bigint): WattHour =>
    (first + ((last - first) * (timeMs - meter.endMs)) / (to.endMs - meter.endMs)) as WattHour;
  return {
    importWh: spread(from.importWh, to.importWh),
    exportWh: spread(from.exportWh, to.exportWh),
    sequence: to.sequence,
    spread: timeMs > meter.endMs,
  };
}

const isAbove = (one: Counts, other: Counts): boolean =>
  one.importWh > other.importWh || one.exportWh > other.exportWh;

/** The registers at the start of a period of the gap, or at any time in it. */
function findRegisters({ world }: CheckContext, gap: Gap, timeMs: ChainMs): Registers {
  const { meterId, meter, to } = gap;
  if (timeMs >= meter.endMs) return interpolate(gap, timeMs);
  const start = world.get(PERIOD_STARTS, meterId);
  const { importWh, exportWh } =
    start?.startMs === timeMs
      ? start
      : (world.get(REGISTERS, { meter: meterId, endMs: timeMs }) ?? countedOf(gap.facts, meter));
  return { importWh, exportWh, sequence: to.sequence, spread: true };
}

/** Writes the registers of periods in a gap, and has each of them that ends in it billed. */
function fillPeriods(context: CheckContext, gap: Gap, periods: Iterable<MeterPeriod>): void {
  const { world, chain } = context;
  const { meterId, meter, facts, to } = gap;
  const bySpans = supports(chain.version, 'keepsEnrolments');
  const restoresStart = supports(chain.version, 'squaresGaps');
  const hasEnergy = isAbove(to, countedOf(facts, meter));
  const fill = (endMs: ChainMs): Registers => {
    const registers = findRegisters(context, gap, endMs);
    world.set(REGISTERS, { meter: meterId, endMs }, registers);
    return registers;
  };
  for (const { market, period, startMs, endMs } of periods) {
    if (endMs <= meter.endMs || startMs >= to.endMs) continue;
    let start = bySpans ? world.get(REGISTERS, { meter: meterId, endMs: startMs }) : undefined;
    // The first period of an enrolment has no period before it that would write this register.
    if (bySpans && start === undefined && startMs >= meter.endMs) fill(startMs);
    else if (restoresStart && start === undefined) start = fill(startMs);
    if (endMs > to.endMs) continue;
    const isSpread = endMs < to.endMs;
    if (isSpread) fill(endMs);
    enqueueCorrection(context, { market: market.id, period, meter: meterId }, 'late reading');
    // A period that began before the gap also has what the meter counted until the gap began.
    if (hasEnergy || (start !== undefined && isAbove(to, start)))
      settleAfterAll(context, { meterId, meter, market, period, isSpread });
  }
}

/** A gap that ends inside a period leaves the start of that period for the next gap. */
function keepPeriodStart(context: CheckContext, gap: Gap): void {
  const { world } = context;
  const { meterId, to } = gap;
  const unread = gap.endsPeriod
    ? undefined
    : listPeriodsAt(context, gap, to.endMs).find(
        ({ startMs, endMs }) => startMs < to.endMs && to.endMs < endMs,
      );
  if (unread !== undefined) {
    const { startMs } = unread;
    const { importWh, exportWh } = findRegisters(context, gap, startMs);
    world.set(PERIOD_STARTS, meterId, { startMs, importWh, exportWh });
  } else if (world.get(PERIOD_STARTS, meterId) !== undefined) world.delete(PERIOD_STARTS, meterId);
}

/** Has the energy of a gap billed: period by period where that is possible, else in one sum. */
export function fillGap(context: ApplyContext, gap: Gap): void {
  const { chain, timeMs } = context;
  const { meterId, meter, to } = gap;
  const range = { startMs: meter.endMs, endMs: to.endMs };
  const entry = { meterId, meter, range };
  if (!supports(chain.version, 'squaresGaps')) {
    const periods = supports(chain.version, 'keepsEnrolments')
      ? listMeterPeriods(context, entry, (one, part) => (isCorrectable(one, part) ? 0n : undefined))
      : listOneMarket(gap, range);
    fillPeriods(context, gap, periods);
    return;
  }
  const recent = listMeterPeriods(context, entry, (one) => findLastOldPeriod(one, timeMs) + 1n);
  // Every reading comes here, and nearly none has an old part.
  if (chain.markets.some((one) => reachesOldPeriods(one, timeMs, range))) {
    const held = listHeldPeriods(context, entry);
    fillPeriods(context, gap, held);
    fillPeriods(context, gap, recent);
    squareOldPart(context, entry, {
      runs: listOldRuns(context, entry),
      held,
      findRegisters: (ms) => findRegisters(context, gap, ms),
    });
  } else fillPeriods(context, gap, recent);
  keepPeriodStart(context, gap);
}
