// Tables 140 to 142 of the state: the households that verify deliveries, and their duties
// (verification 1, 4).
import { NO_MONEY } from '../../../core/src/amount.js';
import {
  bool,
  list,
  oneOf,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
} from '../../../core/src/fields.js';
import { MAX_CHECKS_PER_VERIFIER } from '../../../core/src/limits.js';
import { VERDICTS } from '../../../core/src/verification.js';
import { keyIs, keyOf, table } from '../table.js';

export const VERIFIERS = table({
  kind: 140,
  broughtBy: 6,
  visibility: 'home',
  key: keyIs(account),
  value: record('verifier', {
    isWilling: bool,
    missedInARow: u32,
    /** Duties by their outcome. Unlike the record in the account, these counts never fade. */
    right: u32,
    wrong: u32,
    missed: u32,
    earned: money,
    /** The period that the household was drawn for last, and the deadline of its ballots. */
    latest: optional(record('latest duty', { market, period, endMs: chainMs })),
  }),
  about: 'key: account id. Whether a household verifies deliveries, and what came of its duties.',
});
export type Verifier = ValueOf<typeof VERIFIERS.value>;

export const NEW_VERIFIER: Verifier = {
  isWilling: false,
  missedInARow: 0,
  right: 0,
  wrong: 0,
  missed: 0,
  earned: NO_MONEY,
  latest: undefined,
};

export const DUTY_OUTCOMES = ['open', 'right', 'wrong', 'missed', 'excused'] as const;
export type DutyOutcome = (typeof DUTY_OUTCOMES)[number];

const check = record('delivery check', {
  index: u64,
  contractWh: energyWh,
  deliveredWh: energyWh,
  toleranceWh: energyWh,
  /** Absent until the deadline, and where no seal holds a verdict. */
  vote: optional(oneOf(...VERDICTS)),
});

export type StoredCheck = ValueOf<typeof check>;

// The access policy shows a leaf to each account that it names, so this one names no party.
export const VERIFIER_DUTIES = table({
  kind: 141,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, period, account }),
  value: record('duty of a verifier', {
    checks: list(check, MAX_CHECKS_PER_VERIFIER),
    salt: hash,
    seals: list(hash, MAX_CHECKS_PER_VERIFIER),
    outcome: oneOf(...DUTY_OUTCOMES),
    earned: money,
  }),
  group: (k) => `${k.market}/${k.period}`,
  about: 'key: market, period, account. The deliveries that a household checks, and its ballots.',
});
export type VerifierDuty = ValueOf<typeof VERIFIER_DUTIES.value>;

export const BALLOT_DEADLINES = table({
  kind: 142,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('deadline of ballots', { endMs: chainMs }),
  about: 'key: market, period. A period whose verifiers are voting, and until when.',
});

export const DUTY_TABLES = [VERIFIERS, VERIFIER_DUTIES, BALLOT_DEADLINES] as const;
