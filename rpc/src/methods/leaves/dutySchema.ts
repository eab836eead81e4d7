// The fields of account_duty. duty.ts takes only the type, so that browsers load no schema library.
import { z } from 'zod';
import { VERDICTS } from '../../../../core/src/verification.js';
import { DUTY_OUTCOMES } from '../../../../state/src/verification/dutyTables.js';
import { accountText, count, flag, hash, integer, list, marketId } from '../forms.js';

const check = z.object({
  index: integer('index of the contract or pair in its period'),
  contractWh: integer('contracted energy'),
  deliveredWh: integer('delivered energy by the readings at the draw, at most `contractWh`'),
  toleranceWh: integer('shortfall up to which the contract counts as fulfilled'),
  vote: z.enum(VERDICTS).nullable().describe('the opened ballot; null before the deadline'),
});

const latest = z.object({
  market: marketId,
  period: integer('delivery period'),
  until: integer('deadline of the ballots, chain ms'),
  checks: list(check),
  salt: hash('seals the ballots of this household'),
  hasVoted: flag('whether the chain has the sealed ballots'),
  outcome: z.enum(DUTY_OUTCOMES),
  earned: integer('grants paid for this duty, in money units'),
});

export const accountDuty = z.object({
  account: accountText('the household'),
  isSupported: flag("whether households verify under the chain's rules version"),
  isWilling: flag('whether the household has volunteered'),
  isEligible: flag('whether its credit and status allow it to be drawn'),
  weightPpm: count('its weight in the draw'),
  right: count('duties in which all its ballots were right'),
  wrong: count('duties with a wrong ballot'),
  missed: count('duties without ballots'),
  earned: integer('grants paid for all its duties, in money units'),
  latest: latest.nullable().describe('the newest duty that the state still keeps'),
});
export type AccountDuty = z.output<typeof accountDuty>;
