// Formats what has become of an order, at a home and at a node alike.
import type { Fate } from '../../client/src/agent/fate.js';
import type { Units } from './amounts.js';
import type { ErrorCode } from './errors.js';
import type { Order } from './types.js';

type Result = Omit<Order, 'id' | 'market' | 'start' | 'side' | 'kwh' | 'price'>;

export const formatFate = (fate: Fate, { kwh, price, money }: Units): Result => ({
  state: fate.state,
  isFinal: fate.isFinal,
  filledKwh: kwh.format(fate.filledWh),
  filledPrice: fate.filledPrice === null ? null : price.format(fate.filledPrice),
  code: fate.code as ErrorCode | null,
  ...(fate.outcome !== undefined && { outcome: fate.outcome }),
  ...(fate.forfeited !== undefined && { forfeited: money.format(fate.forfeited) }),
  ...(fate.gain !== undefined && { gain: money.format(fate.gain) }),
});
