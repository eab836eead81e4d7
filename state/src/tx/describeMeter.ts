// describeMeter: the centre says who holds the key of a meter, in which steps it counts and where
// it rolls over (meters-and-grid "Who vouches"). The form of bindMeter is that of released
// versions, so this follows it; older bindings can get their facts the same way.
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_RESOLUTION_WH, MIN_WRAP_WH } from '../../../core/src/limits.js';
import { factsOf, MAX_REGISTER_WH } from '../meters/registers.js';
import { METER_FACTS, type MeterFacts } from '../meters/tables.js';
import type { Account, Meter } from '../schema.js';
import {
  accountOf,
  type CheckContext,
  isCentre,
  isUnbound,
  meterOf,
  type TxRule,
} from './context.js';

interface BoundMeter {
  readonly participant: Account;
  readonly meter: Meter & { readonly id: AccountId };
}

/** The meter that a transaction of the centre is about, or why there is none. */
export function boundMeterOf(context: CheckContext, home: AccountId): BoundMeter | ErrorCode {
  if (!isCentre(context)) return 'NOT_ALLOWED';
  const participant = accountOf(context, home);
  if (participant === undefined) return 'UNKNOWN_ACCOUNT';
  const meter = meterOf(context.world, participant);
  if (meter === undefined) return 'UNKNOWN_METER';
  return isUnbound(meter) ? 'METER_ENDED' : { participant, meter };
}

export function checkMake(
  make: Pick<MeterFacts, 'resolutionWh' | 'wrapWh'>,
): ErrorCode | undefined {
  const { resolutionWh, wrapWh } = make;
  const isWrap = wrapWh === 0n || (wrapWh >= MIN_WRAP_WH && wrapWh <= MAX_REGISTER_WH);
  return isWrap && resolutionWh <= MAX_RESOLUTION_WH ? undefined : 'AMOUNT_RANGE';
}

export const describeMeter: TxRule<'describeMeter'> = (context, { body }) => {
  const { world, timeMs } = context;
  const found = boundMeterOf(context, body.participant);
  if (typeof found === 'string') return found;
  const refusal = checkMake(body);
  if (refusal !== undefined) return refusal;
  return () => {
    const { id } = found.meter;
    const facts = factsOf(world, id);
    const { keyHolder, resolutionWh, wrapWh } = body;
    // Readings that a home has signed must not pass for those of the operator later.
    const isHandedOver = facts.keyHolder !== 'unknown' && facts.keyHolder !== keyHolder;
    const heldSinceMs = isHandedOver ? timeMs : facts.heldSinceMs;
    world.set(METER_FACTS, id, { ...facts, keyHolder, heldSinceMs, resolutionWh, wrapWh });
  };
};
