// A household's duty as a verifier, from single leaves: account_duty without a node
// (verification 4).
import { isEligible, weightOf } from '../../../../core/src/draw.js';
import { type AccountId, printAccount } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import { ACCOUNTS } from '../../../../state/src/schema.js';
import { isSuspended } from '../../../../state/src/tx/context.js';
import {
  NEW_VERIFIER,
  VERIFIER_DUTIES,
  VERIFIERS,
  type Verifier,
} from '../../../../state/src/verification/dutyTables.js';
import { type Leaves, notHere } from '../read.js';
import type { AccountDuty } from './dutySchema.js';

function readLatest({ read }: Leaves, account: AccountId, { latest }: Verifier) {
  if (latest === undefined) return null;
  const { market, period, endMs } = latest;
  const duty = read(VERIFIER_DUTIES, { market, period, account });
  if (duty === undefined) return null;
  const { salt, seals, outcome, earned } = duty;
  const checks = duty.checks.map((check) => ({ ...check, vote: check.vote ?? null }));
  return {
    market,
    period,
    until: endMs,
    checks,
    salt,
    hasVoted: seals.length > 0,
    outcome,
    earned,
  };
}

export function readDuty(leaves: Leaves, account: AccountId): AccountDuty {
  const { read, chain, timeMs } = leaves;
  const isSupported = supports(chain.version, 'householdsVerify');
  const verifier = (isSupported ? read(VERIFIERS, account) : undefined) ?? NEW_VERIFIER;
  const owner = read(ACCOUNTS, account) ?? notHere('the account');
  const standing = { credit: owner.credit, suspended: isSuspended(owner, timeMs) };
  const { isWilling, right, wrong, missed, earned } = verifier;
  return {
    account: printAccount(account),
    isSupported,
    isWilling,
    isEligible: isEligible(standing, chain.consensus.validatorMinCredit),
    weightPpm: weightOf(owner),
    right,
    wrong,
    missed,
    earned,
    latest: readLatest(leaves, account, verifier),
  };
}
