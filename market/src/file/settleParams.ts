// Parameters of `market settle` (parameters 3): how the period is paid, and its modules with their
// own parameters. A module that is off is absent or zero. What contradicts the way of paying is
// refused by name (settlement 4.3), and so is a module whose results no field of the report has.
import { type Money, PPM } from '../../../core/src/amount.js';
import { NEWEST_VERSION, RULES } from '../../../core/src/rules.js';
import { priceRulesHold } from '../settle/penalty.js';
import type { CreditRules, FeeRules, PenaltyRules, PeriodRules } from '../settle/rules.js';
import { type Fields, refuse } from './document.js';
import { type MarketParams, marketParams, paramIn, wheelingIn } from './params.js';

export interface SettleParams {
  readonly market: MarketParams;
  readonly rules: PeriodRules;
  /** Module `fees`: each side pays wheeling, as in the bilateral market. */
  readonly bothWheel: boolean;
  /** Module `security`: congestion fees are charged. */
  readonly congestion: boolean;
}

export function settleParams(fields: Fields): SettleParams {
  const payment: PeriodRules['payment'] = paramIn(fields, 'payment');
  const market = marketParams(fields);
  for (const name of ['certificates', 'points'] as const)
    if (paramIn(fields, name))
      refuse('NOT_SUPPORTED', fields.at(name), 'not supported when settling a file');
  const isDelivered = payment === 'delivered';
  if (!isDelivered) refuseCharges(fields);
  const hasCredit = fields.flag('credit', isDelivered) || paramIn(fields, 'creditOnly');
  const rules: PeriodRules = {
    payment,
    allocation: paramIn(fields, 'allocation'),
    ...rewardRules(fields, market),
    tolAbsWh: paramIn(fields, 'tolAbsWh'),
    tolRelPpm: paramIn(fields, 'tolRelPpm'),
    tolerancePer: RULES[NEWEST_VERSION].tolerancePer,
    ...feeRules(fields),
    credit: hasCredit ? creditRules(fields) : undefined,
    penalty: fields.flag('penalty', isDelivered) ? penaltyRules(fields) : undefined,
  };
  return {
    market,
    rules,
    bothWheel: paramIn(fields, 'fees'),
    congestion: paramIn(fields, 'security'),
  };
}

/** A shortfall would be charged twice with payment "contract" (settlement 4.3). */
function refuseCharges(fields: Fields): void {
  for (const name of ['credit', 'penalty'])
    if (fields.flag(name, false))
      refuse('PARAM_RANGE', fields.at(name), 'cannot be used with payment "contract"');
}

const rewardRules = (fields: Fields, { scale, feedIn, retail }: MarketParams) => ({
  tick: scale.tick,
  feedIn,
  retail,
  balancing: paramIn(fields, 'balancing'),
  // On a chain it is on by itself in a call alone; a file does not say whether it is of one.
  reward: fields.flag('reward', true),
  rewardFactorPpm: paramIn(fields, 'rewardFactorPpm'),
  greenFactorPpm: paramIn(fields, 'greenFactorPpm'),
  coefficientFloorPpm: floorOf(fields),
  amountBasis: fields.word('amountBasis', ['exact', 'rounded-average'], 'exact'),
});

/** The least accuracy coefficient, ppm; null: none, which no chain has (market-call A4). */
function floorOf(fields: Fields): bigint | undefined {
  const { coefficientFloor } = fields.values;
  if (coefficientFloor === null || coefficientFloor === 'null') return undefined;
  return fields.ppm('coefficientFloor', { from: -PPM * PPM, to: PPM }, -PPM);
}

const creditRules = (fields: Fields): CreditRules => ({
  c: paramIn(fields, 'compensationPeriods'),
  iMax: paramIn(fields, 'deductionMax'),
  minVolumeWh: paramIn(fields, 'minVolumeWh'),
  suspendBelow: paramIn(fields, 'suspendBelow'),
});

function penaltyRules(fields: Fields): PenaltyRules {
  const rules: PenaltyRules = {
    k1Ppm: paramIn(fields, 'k1Ppm'),
    k2Ppm: paramIn(fields, 'k2Ppm'),
    gPpm: paramIn(fields, 'gPpm'),
    muPpm: paramIn(fields, 'muPpm'),
    freeAtFullCredit: paramIn(fields, 'freeAtFullCredit'),
    sharing: fields.word('penaltySharing', ['per-penalty', 'pooled'], 'per-penalty'),
  };
  return priceRulesHold(rules)
    ? rules
    : refuse('PARAM_RANGE', fields.at('k2'), 'k2 x (k1 + g) must not exceed 99');
}

/** Handling with `fees`, wheeling with `fees` or `wheelingOn`; 0 where off. */
function feeRules(fields: Fields): FeeRules {
  const hasFees: boolean = paramIn(fields, 'fees');
  const handling = paramIn(fields, 'handlingFee');
  return {
    wheeling: wheelingIn(fields, hasFees || paramIn(fields, 'wheelingOn')),
    handling: (hasFees ? handling : 0n) as Money,
  };
}
