// Households as verifiers: they volunteer, send sealed ballots, and are judged at the reading
// deadline, directly after the settlement (verification 1, 5, 6).
import { least, MAX_AMOUNT, type Money, NO_MONEY } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_MISSED_DUTIES } from '../../../core/src/limits.js';
import { judgeDelivery, sealVerdict, VERDICTS } from '../../../core/src/verification.js';
import { done, type MarketStep, periodKey, type StepResult } from '../boundary/step.js';
import { payArrears } from '../ledger/arrears.js';
import { recordVote } from '../markets/bilateral/record.js';
import { grant } from '../points/grants.js';
import { periodGroup } from '../schema.js';
import type { TxRule } from '../tx/context.js';
import {
  BALLOT_DEADLINES,
  type DutyOutcome,
  NEW_VERIFIER,
  VERIFIER_DUTIES,
  VERIFIERS,
  type VerifierDuty,
} from './dutyTables.js';

export const volunteer: TxRule<'volunteer'> = ({ world, sender }, tx) => {
  if (sender.role !== 'prosumer') return 'NOT_ALLOWED';
  const before = world.get(VERIFIERS, tx.sender) ?? NEW_VERIFIER;
  const { isWilling } = tx.body;
  return () => world.set(VERIFIERS, tx.sender, { ...before, isWilling, missedInARow: 0 });
};

export const attest: TxRule<'attest'> = ({ world, timeMs }, { body, sender }) => {
  const { market, period, seals } = body;
  const key = { market, period, account: sender };
  const duty = world.get(VERIFIER_DUTIES, key);
  if (duty === undefined) return 'NOT_FOUND';
  const deadline = world.get(BALLOT_DEADLINES, { market, period });
  if (deadline === undefined || timeMs >= deadline.endMs) return 'WRONG_PHASE';
  if (duty.seals.length > 0) return 'ALREADY_VOTED';
  if (seals.length !== duty.checks.length) return 'NOT_ALLOWED';
  return () => world.set(VERIFIER_DUTIES, key, { ...duty, seals });
};

/** A verdict has two values, so the chain opens a seal by trying both. */
function openBallots(step: MarketStep, account: AccountId, duty: VerifierDuty): VerifierDuty {
  const voter = { chainId: step.chain.chainId, ...periodKey(step), account, salt: duty.salt };
  const checks = duty.checks.map((check, i) => {
    const seal = duty.seals[i];
    const vote = seal && VERDICTS.find((one) => equalBytes(sealVerdict(voter, check, one), seal));
    return { ...check, vote };
  });
  return { ...duty, checks };
}

/** Nobody can vote while the chain stands still or the period is parked. */
const wasInterrupted = ({ retriedMs, timeMs, due, market }: MarketStep): boolean =>
  retriedMs !== undefined || timeMs >= due.timeMs + market.params.readingDeadlineMs / 4n;

function decideOutcome(step: MarketStep, { seals, checks }: VerifierDuty): DutyOutcome {
  if (seals.length === 0) return wasInterrupted(step) ? 'excused' : 'missed';
  return checks.every((check) => check.vote === judgeDelivery(check)) ? 'right' : 'wrong';
}

/** Pays one grant for each check, and returns what the pool covered. */
function payVerifier(step: MarketStep, account: AccountId, checks: number): Money {
  const { ledger, market, due } = step;
  const before = ledger.balance(account).available;
  const count = BigInt(checks);
  grant(step, { account, cause: 'verification', market, period: due.period, count });
  return (ledger.balance(account).available - before) as Money;
}

export function keepRecord(
  { world }: Pick<MarketStep, 'world'>,
  account: AccountId,
  { outcome, earned }: { readonly outcome: DutyOutcome; readonly earned: Money },
): void {
  if (outcome === 'open' || outcome === 'excused') return;
  recordVote(world, account, outcome === 'right');
  const before = present(world.get(VERIFIERS, account), 'a drawn household has volunteered');
  const missedInARow = outcome === 'missed' ? before.missedInARow + 1 : 0;
  world.set(VERIFIERS, account, {
    ...before,
    isWilling: before.isWilling && missedInARow < MAX_MISSED_DUTIES,
    missedInARow,
    [outcome]: before[outcome] + 1,
    earned: least(before.earned + earned, MAX_AMOUNT) as Money,
  });
}

/** The step `reviewed` of round 2, where households verify. */
export function judgeBallots(step: MarketStep): StepResult {
  const { world } = step;
  const duties = world.entries(VERIFIER_DUTIES, periodGroup(step.due));
  for (const { key, value } of duties) {
    const duty = openBallots(step, key.account, value);
    const outcome = decideOutcome(step, duty);
    const isPaid = outcome === 'right';
    const earned = isPaid ? payVerifier(step, key.account, duty.checks.length) : NO_MONEY;
    world.set(VERIFIER_DUTIES, key, { ...duty, outcome, earned });
    keepRecord(step, key.account, { outcome, earned });
  }
  payArrears(step.ledger);
  world.delete(BALLOT_DEADLINES, periodKey(step));
  return done(duties.length);
}
