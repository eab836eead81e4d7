// Fills the gap between two readings of a meter (meters-and-grid "Readings"). The energy is spread
// pro rata to time, and periods that were settled with a substitute wait to be settled again. Where
// meters were exchanged, a gap begins or ends inside a period.
import type { ChainMs, PeriodIndex, WattHour } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { keepMs } from '../boundary/timing.js';
import { REGISTERS, type Registers } from '../schema.js';
import type { CheckContext } from '../tx/context.js';
import { enqueueCorrection } from '../tx/correct.js';
import { settleAfterAll } from './passedOver.js';
import {
  computeDeliveryRange,
  listMeterPeriods,
  type MeterEntry,
  type MeterPeriod,
  type TimeRange,
} from './periods.js';
import { countedOf, type Counts } from './registers.js';
import type { MeterFacts } from './tables.js';

/** The meter and its facts as they were before the reading that ends the gap. */
interface Gap extends MeterEntry {
  readonly facts: MeterFacts;
  /** The market of the period that the gap ends in. Rules before version 6 correct no other. */
  readonly market: MarketConfig | undefined;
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
function interpolate({ meter, facts }: Gap, to: GapEnd, timeMs: ChainMs): Registers {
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

/** Writes the registers of the periods in a gap, and has each period that ends in it billed. */
export function fillGap(context: CheckContext, gap: Gap, to: GapEnd): void {
  const { world, chain } = context;
  const { meterId, meter, facts } = gap;
  const range = { startMs: meter.endMs, endMs: to.endMs };
  const bySpans = supports(chain.version, 'keepsEnrolments');
  const periods = bySpans
    ? listMeterPeriods(context, { meterId, meter, range }, isCorrectable)
    : listOneMarket(gap, range);
  const hasEnergy = isAbove(to, countedOf(facts, meter));
  const fill = (endMs: ChainMs): void =>
    world.set(REGISTERS, { meter: meterId, endMs }, interpolate(gap, to, endMs));
  for (const { market, period, startMs, endMs } of periods) {
    if (endMs <= meter.endMs || startMs >= to.endMs) continue;
    const start = bySpans ? world.get(REGISTERS, { meter: meterId, endMs: startMs }) : undefined;
    // The first period of an enrolment has no period before it that would write this register.
    if (bySpans && start === undefined && startMs >= meter.endMs) fill(startMs);
    if (endMs > to.endMs) continue;
    const isSpread = endMs < to.endMs;
    if (isSpread) fill(endMs);
    enqueueCorrection(context, { market: market.id, period, meter: meterId }, 'late reading');
    // A period that began before the gap also has what the meter counted until the gap began.
    if (hasEnergy || (start !== undefined && isAbove(to, start)))
      settleAfterAll(context, { meterId, meter, market, period, isSpread });
  }
}
