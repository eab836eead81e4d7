// Credit of an account as the state keeps it over a period (market-bilateral 7, 8, G5, G6): read
// before it, written after it. What a period does to it is judged in market/settle.
import { type ChainMs, largest, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketParams } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import type { CreditState, CreditStep } from '../../../market/src/settle/credit.js';
import type { CreditRules, Tolerance } from '../../../market/src/settle/rules.js';
import { ACCOUNTS, CREDITS, type Credits, type PeriodKey } from '../schema.js';
import { DEDUCTIONS } from '../oversight/tables.js';
import { findPeriodVersion, rulesOf } from '../versions/versions.js';
import type { World } from '../world.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { isSuspended, isSuspendedForCredit } from '../tx/context.js';

/** Counters of an account that has none. */
export const NO_CREDITS: Credits = { D: 0, i: 0, n: 0, readmitMs: 0n as ChainMs };

export const creditRulesOf = (p: MarketParams): CreditRules => ({
  c: p.compensationPeriods,
  iMax: p.deductionMax,
  minVolumeWh: p.minVolumeWh as WattHour,
  suspendBelow: p.suspendBelow,
});

export const toleranceOf = ({ market, chain, due }: MarketStep): Tolerance => ({
  tolAbsWh: market.params.tolAbsWh as WattHour,
  tolRelPpm: market.params.tolRelPpm,
  tolerancePer: rulesOf(chain, market, due.period).tolerancePer,
});

export function creditOf(world: World, account: AccountId): CreditState {
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const { D, i, n } = world.get(CREDITS, account) ?? NO_CREDITS;
  return { C: owner.credit, D, i, n };
}

/** The credit after a period, and who falls below `suspendBelow` from the next one on. */
export function keepCredit(step: MarketStep, account: AccountId, of: CreditStep): void {
  const { world } = step;
  const { C, D, i, n } = of.after;
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const status = of.suspend ? 'suspended' : owner.status;
  if (owner.credit !== C || owner.status !== status)
    world.set(ACCOUNTS, account, { ...owner, credit: C, status });
  const before = world.get(CREDITS, account);
  const falls = of.suspend && owner.status === 'active';
  const readmitMs = falls ? readmitTime(step) : (before ?? NO_CREDITS).readmitMs;
  if (D + i + n > 0 || before !== undefined)
    world.set(CREDITS, account, { ...before, D, i, n, readmitMs });
  if (of.deducted > 0 && canRestore(step)) {
    const deduction = { credit: of.deducted, isCounted: i > (before?.i ?? 0) };
    world.set(DEDUCTIONS, { account, ...periodKey(step) }, deduction);
  }
}

const canRestore = ({ chain, market, due }: MarketStep): boolean =>
  supports(findPeriodVersion(chain, market, due.period), 'restoresCredit');

/**
 * Gives back what a default cost, once a correction has removed it, and ends a
 * suspension for low credit that no longer applies (settlement 3.5g). Returns that credit.
 */
export function restoreCredit(
  step: MarketStep,
  account: AccountId,
  deductedIn: PeriodKey = step.due,
): number {
  const { world, market } = step;
  const key = { account, market: deductedIn.market, period: deductedIn.period };
  const deduction = canRestore(step) ? world.get(DEDUCTIONS, key) : undefined;
  if (deduction === undefined) return 0;
  world.delete(DEDUCTIONS, key);
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const counters = world.get(CREDITS, account) ?? NO_CREDITS;
  const credit = Math.min(owner.credit + deduction.credit, FULL_CREDIT);
  // A suspension by the centre sets no time of readmission, and stays.
  const isReadmitted = counters.readmitMs > 0n && credit >= market.params.suspendBelow;
  world.set(ACCOUNTS, account, {
    ...owner,
    credit,
    status: isReadmitted ? 'active' : owner.status,
  });
  world.set(CREDITS, account, {
    ...counters,
    i: Math.max(0, counters.i - (deduction.isCounted ? 1 : 0)),
    readmitMs: isReadmitted ? NO_CREDITS.readmitMs : counters.readmitMs,
  });
  return deduction.credit;
}

const readmitTime = ({ market, due, chain }: MarketStep): ChainMs => {
  const end = (due.period + 1n) * market.periodMs;
  const waitMs = BigInt(chain.consensus.readmitAfterPeriods) * market.periodMs;
  return (end + largest(waitMs, market.params.creditWindowMs)) as ChainMs;
};

/** With credit windows, a suspension for low credit ends by itself (market-bilateral G12). */
export function endSuspension(step: MarketStep, account: AccountId): void {
  const { world, chain, market, due } = step;
  const counters = world.get(CREDITS, account);
  const endMs = (due.period + 1n) * market.periodMs;
  if (counters === undefined || counters.readmitMs === 0n || endMs < counters.readmitMs) return;
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  const credit = Math.max(chain.consensus.readmitCredit, market.params.suspendBelow);
  world.set(ACCOUNTS, account, { ...owner, status: 'active', credit });
  world.set(CREDITS, account, { ...counters, D: 0, n: 0, readmitMs: NO_CREDITS.readmitMs });
}

/** Whether a centre has suspended the household, or its admission has expired. */
export function isBarred({ world, timeMs }: MarketStep, account: AccountId): boolean {
  const owner = present(world.get(ACCOUNTS, account), 'a home has its account');
  return isSuspended(owner, timeMs) && !isSuspendedForCredit({ world, timeMs }, account);
}
