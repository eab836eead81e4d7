// correct: a centre replaces the registers of a meter at the end of a period, with its reason
// (settlement 3.5, 8). The settled periods on both sides wait in a queue; the step `correct`
// settles them again. A reading that came late puts its periods into the same queue (reading.ts).
import { assert } from '../../../core/src/assert.js';
import type { ChainMs, PeriodIndex, WattHour } from '../../../core/src/amount.js';
import { isTextOf } from '../../../core/src/codec/text.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { RULES, supports } from '../../../core/src/rules.js';
import type { TxOf } from '../../../core/src/tx.js';
import { marketOf } from '../chain.js';
import { squareShift } from '../meters/gapCorrection.js';
import { findFirstSquaredPeriod, isBillable } from '../meters/oldPeriods.js';
import { settleAfterAll } from '../meters/passedOver.js';
import {
  computeDeliveryRange,
  listPeriodsAt,
  type MeterEntry,
  type MeterPeriod,
  type TimeRange,
} from '../meters/periods.js';
import {
  carrying,
  countedOf,
  type Counts,
  type CountsAt,
  factsOf,
  MAX_COUNTED_WH,
  mostCounted,
} from '../meters/registers.js';
import { METER_FACTS, type MeterFacts, PERIOD_STARTS } from '../meters/tables.js';
import {
  ACCOUNTS,
  CLOSED,
  type CorrectionKey,
  CORRECTIONS,
  METERS,
  REGISTERS,
  SETTLEMENTS,
} from '../schema.js';
import {
  type ApplyContext,
  type CheckContext,
  isCentre,
  isEnrolled,
  type TxRule,
} from './context.js';
import { isPartlyJudged } from '../boundary/batches.js';
import { isParked } from '../parking/hold.js';
import { isInDispute } from '../verification/disputes.js';

/** A settled period of a meter waits to be settled again; one that is not settled needs nothing. */
export function enqueueCorrection(
  { world }: Pick<CheckContext, 'world'>,
  key: CorrectionKey,
  reason: string,
): void {
  const participant = world.get(METERS, key.meter)?.participant;
  assert(participant !== undefined, 'a correction names a bound meter');
  const at = { market: key.market, period: key.period };
  // A parked settlement may have fixed the home's energy already.
  if (world.get(CLOSED, at) === undefined && !isParked(world, at)) return;
  const isFixed =
    world.get(SETTLEMENTS, { ...at, account: participant }) !== undefined ||
    isPartlyJudged(world, at);
  if (isFixed) world.set(CORRECTIONS, key, { reason });
}

/** The two periods of a market that meet at the moment of a correction, if any do. */
function sidesIn(market: MarketConfig, atMs: bigint): readonly MeterPeriod[] {
  if (atMs % market.periodMs !== 0n) return [];
  const begun = atMs / market.periodMs;
  return [begun - 1n, begun].map((index) => {
    const at = { market, period: index as PeriodIndex };
    return { ...at, ...computeDeliveryRange(at) };
  });
}

/**
 * Those of the market that was named, and of any other that settles the meter there: registers
 * belong to no market, and a period whose ends were not compared could get less than no energy.
 * From version 6 they are the meter's own periods, whichever market was named.
 */
function sidesOf(
  context: CheckContext,
  { meterId, meter, named }: MeterEntry & { readonly named: MarketConfig },
  endMs: ChainMs,
): readonly MeterPeriod[] {
  const { world, chain } = context;
  if (supports(chain.version, 'keepsEnrolments'))
    return listPeriodsAt(context, { meterId, meter }, endMs);
  const others = supports(chain.version, 'correctsByMeter')
    ? chain.markets.filter(({ id }) => id !== named.id)
    : [];
  const settles = ({ market, period }: MeterPeriod): boolean =>
    isEnrolled(chain, meter, { market, period }) ||
    world.get(SETTLEMENTS, { market: market.id, period, account: meter.participant }) !== undefined;
  return [...sidesIn(named, endMs), ...others.flatMap((of) => sidesIn(of, endMs)).filter(settles)];
}

/** A period that bills time before its delivery may have a third register where delivery begins. */
function listComparedRanges(side: MeterPeriod): readonly TimeRange[] {
  const delivery = computeDeliveryRange(side);
  if (delivery.startMs === side.startMs) return [side];
  return [side, { startMs: side.startMs, endMs: delivery.startMs }, delivery];
}

/** Why the registers cannot be those of that moment, by those that stand before and after. */
function checkNeighbours(
  { world }: CheckContext,
  { body }: TxOf<'correct'>,
  sides: readonly MeterPeriod[],
): ErrorCode | undefined {
  const meter = world.get(ACCOUNTS, body.meter);
  if (meter === undefined) return 'UNKNOWN_METER';
  const facts = factsOf(world, body.meter);
  const at = (endMs: bigint): Counts | undefined =>
    endMs === body.endMs
      ? body
      : world.get(REGISTERS, { meter: body.meter, endMs: endMs as ChainMs });
  for (const { startMs, endMs } of sides.flatMap(listComparedRanges)) {
    const periodMs = endMs - startMs;
    const [from, to] = [at(startMs), at(endMs)];
    if (body.endMs !== startMs && body.endMs !== endMs) continue;
    if (from === undefined || to === undefined) continue;
    if (to.importWh < from.importWh || to.exportWh < from.exportWh) return 'READING_FALLING';
    const tooMuch =
      to.importWh - from.importWh > mostCounted(meter.pMaxImportW, periodMs, facts) ||
      to.exportWh - from.exportWh > mostCounted(meter.pMaxExportW, periodMs, facts);
    if (tooMuch) return 'READING_IMPLAUSIBLE';
  }
  return undefined;
}

/** What the meter shows where the chain counts that, in the turn of its registers that runs now. */
const shownOf = (facts: MeterFacts, counted: Counts): Counts => ({
  importWh: (counted.importWh - facts.carriedImportWh) as WattHour,
  exportWh: (counted.exportWh - facts.carriedExportWh) as WattHour,
});

const isBelow = (one: Counts, other: Counts): boolean =>
  one.importWh < other.importWh || one.exportWh < other.exportWh;

interface Replaced {
  readonly body: CountsAt;
  readonly old: Counts;
  readonly sides: readonly MeterPeriod[];
}

/** The oldest register that the state has also ends a period which it has forgotten. */
function squareForgottenSides(context: ApplyContext, entry: MeterEntry, replaced: Replaced): void {
  const { world, chain } = context;
  const { meterId, meter } = entry;
  const { body, old, sides } = replaced;
  const start = world.get(PERIOD_STARTS, meterId);
  if (start?.startMs === body.endMs)
    world.set(PERIOD_STARTS, meterId, {
      ...start,
      importWh: body.importWh,
      exportWh: body.exportWh,
    });
  for (const side of sides) {
    const sign = side.endMs === body.endMs ? 1n : side.startMs === body.endMs ? -1n : 0n;
    if (side.endMs > meter.endMs || side.period < findFirstSquaredPeriod(chain, side.market))
      continue;
    const hasRegisters = [side.startMs, side.endMs].every(
      (endMs) => world.get(REGISTERS, { meter: meterId, endMs }) !== undefined,
    );
    if (hasRegisters && isBillable(context, meter.participant, side)) continue;
    const importWh = sign * (body.importWh - old.importWh);
    const exportWh = sign * (body.exportWh - old.exportWh);
    squareShift(context, entry, { side, shift: { importWh, exportWh } });
  }
}

export const correct: TxRule<'correct'> = (context, tx) => {
  const { body } = tx;
  const { world, chain } = context;
  const isRegulator =
    context.sender.role === 'regulator' && supports(chain.version, 'disputesEverywhere');
  if (!isCentre(context) && !isRegulator) return 'NOT_ALLOWED';
  if (!isTextOf(RULES[chain.version].letters, body.reason)) return 'BAD_TEXT';
  const market = marketOf(chain, body.market);
  if (market === undefined) return 'UNKNOWN_MARKET';
  const meter = world.get(METERS, body.meter);
  if (meter === undefined) return 'UNKNOWN_METER';
  if (body.endMs % market.periodMs !== 0n) return 'READING_PERIOD';
  const key = { meter: body.meter, endMs: body.endMs };
  const old = world.get(REGISTERS, key);
  if (old === undefined) return 'NOT_FOUND';
  if (old.importWh === body.importWh && old.exportWh === body.exportWh) return 'READING_REPLAYED';
  // At the first moment of the chain none has ended.
  if (body.endMs < market.periodMs) return 'READING_PERIOD';
  const isHuge = body.importWh > MAX_COUNTED_WH || body.exportWh > MAX_COUNTED_WH;
  if (isHuge && supports(chain.version, 'correctsByMeter')) return 'AMOUNT_RANGE';
  const sides = sidesOf(context, { meterId: body.meter, meter, named: market }, body.endMs);
  // The regulator corrects only to decide a dispute (settlement 10.3).
  const isDisputed = ({ market: { id }, period }: MeterPeriod): boolean =>
    isInDispute(context, { market: id, period }, meter.participant);
  if (isRegulator && !sides.some(isDisputed)) return 'NOT_ALLOWED';
  const refusal = checkNeighbours(context, tx, sides);
  if (refusal !== undefined) return refusal;
  const facts = factsOf(world, body.meter);
  const isNewest = meter.endMs === body.endMs;
  // No reading has come since the meters were exchanged: no registers stand after these.
  const isJustReplaced = facts.replacedMs > 0n && facts.replacedMs === meter.endMs;
  const shown = shownOf(facts, body);
  const falls = isNewest
    ? !isJustReplaced && (shown.importWh < 0n || shown.exportWh < 0n)
    : isJustReplaced && isBelow(countedOf(facts, meter), body);
  if (falls) return 'READING_FALLING';
  return (at) => {
    const registers = { importWh: body.importWh, exportWh: body.exportWh };
    world.set(REGISTERS, key, { ...old, ...registers, spread: false });
    if (isNewest && isJustReplaced)
      world.set(METER_FACTS, body.meter, carrying(facts, meter, registers));
    else if (isNewest) world.set(METERS, body.meter, { ...meter, ...shown });
    for (const { market: of, period, endMs } of sides) {
      enqueueCorrection({ world }, { market: of.id, period, meter: body.meter }, body.reason);
      // The new registers may move energy into a period that was passed over for having none.
      if (supports(chain.version, 'keepsEnrolments') && endMs <= meter.endMs)
        settleAfterAll(context, { meterId: body.meter, meter, market: of, period, isSpread: true });
    }
    if (supports(chain.version, 'squaresGaps'))
      squareForgottenSides(at, { meterId: body.meter, meter }, { body, old, sides });
  };
};
