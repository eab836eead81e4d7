// unbindMeter: a household has moved out, and its meter counts no more (meters-and-grid "Meters").
// The centre says what the meter showed last. The home keeps it to the end of the last period for
// which its market has taken orders, as when it moves to another market (settlement 1.5): nothing
// that is locked or agreed on is left behind.
import { type ChainMs, least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { marketOf } from '../chain.js';
import { recordEnrolment } from '../meters/enrolments.js';
import { checkRegisters, factsOf } from '../meters/registers.js';
import { METER_NUMBERS, METERS } from '../schema.js';
import type { CheckContext, TxRule } from './context.js';
import { boundMeterOf } from './describeMeter.js';
import { countEnrolled, isBound, isMoving, movesAt } from './meters.js';
import { takeReading } from './reading.js';

/** A meter chooses its sequence numbers, so its last one may be the highest that a leaf holds. */
const MAX_SEQUENCE = 2n ** 64n - 1n;

/** End of the period that runs: the last registers are those of that moment. */
function runningEnd({ chain, timeMs }: CheckContext, market: string): ChainMs {
  const periodMs = marketOf(chain, market)?.periodMs ?? 1n;
  return ((timeMs / periodMs + 1n) * periodMs) as ChainMs;
}

export const unbindMeter: TxRule<'unbindMeter'> = (context, { body }) => {
  const { chain, world } = context;
  const found = boundMeterOf(context, body.participant);
  if (typeof found === 'string') return found;
  const { participant: connection, meter } = found;
  if (isMoving(context, meter)) return 'OPEN_CONTRACTS';
  const runsMs = runningEnd(context, meter.market);
  const facts = factsOf(world, meter.id);
  const refusal = checkRegisters({ connection, meter, facts }, { ...body, endMs: runsMs });
  if (refusal !== undefined) return refusal;
  const lastMs = movesAt(context, meter);
  if (isBound(context, meter, lastMs)) return 'OPEN_CONTRACTS';
  return (at) => {
    const { id, market, number } = meter;
    const { importWh, exportWh } = body;
    const { periodMs } = marketOf(chain, market) ?? { periodMs: 1n };
    let { sequence } = meter;
    // From the end of this period on it counts nothing.
    for (let endMs = runsMs; endMs <= lastMs; endMs = (endMs + periodMs) as ChainMs) {
      sequence = least(sequence + 1n, MAX_SEQUENCE);
      takeReading(at, id, { endMs, importWh, exportWh, sequence });
    }
    const last = present(world.get(METERS, id), 'a bound meter');
    const fromPeriod = lastMs as PeriodIndex;
    const ended = { ...last, previousMarket: market, market: '', fromPeriod };
    recordEnrolment(at, id, ended);
    world.set(METERS, id, ended);
    world.delete(METER_NUMBERS, number);
    countEnrolled(at, market, { side: 'left', owner: connection });
  };
};
