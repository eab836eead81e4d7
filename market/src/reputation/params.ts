// Parameters of this market in files (parameters 3). What only the chain uses (window, graces,
// receipts, grants) is known by name and left unread.
import type { Price } from '../../../core/src/amount.js';
import { type Fields, refuse } from '../file/document.js';
import { halfTicksOf, paramIn, type Scale, wheelingIn } from '../file/params.js';
import type { CongestionRules } from '../grid/congestion.js';
import type { RangeSides } from './board.js';
import type { PriceSum } from './quote.js';

export interface ReputationParams extends CongestionRules {
  readonly biddingRounds: number;
  readonly rangeSides: RangeSides;
  readonly cepAlarmPpm: bigint;
  readonly cepFactors: boolean;
  /** P_T per kWh. */
  readonly wheeling: Price;
  readonly floor: PriceSum | undefined;
  /** Oldest first. */
  readonly history: readonly PriceSum[];
}

export function reputationParams(fields: Fields, scale: Scale): ReputationParams {
  const [cUp, cDown]: readonly [Price, Price] = [paramIn(fields, 'cUp'), paramIn(fields, 'cDown')];
  if (cDown > cUp) refuse('PARAM_RANGE', fields.at('cDown'), 'must not exceed cUp');
  return {
    biddingRounds: paramIn(fields, 'biddingRounds'),
    rangeSides: paramIn(fields, 'rangeSides'),
    flagAtPpm: paramIn(fields, 'flagAtPpm'),
    cUp,
    cDown,
    cepAlarmPpm: paramIn(fields, 'cepAlarmPpm'),
    cepFactors: paramIn(fields, 'cepFactors'),
    wheeling: wheelingIn(fields, fields.flag('wheelingOn', true)),
    floor: fields.has('floorPrice')
      ? halfTicksOf(fields.values.floorPrice, fields.at('floorPrice'), scale)
      : undefined,
    history: fields
      .list('history', [])
      .map((value, i) => halfTicksOf(value, `${fields.at('history')}[${i}]`, scale)),
  };
}
