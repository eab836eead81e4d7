// Credit windows (market-bilateral G11): a household's bias is summed over `creditWindowMs`, and
// the whole window counts as one performed or defaulted period in the credit rules.
import type { ChainMs } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_FAILED_WINDOWS } from '../../../core/src/limits.js';
import type { Side } from '../../../core/src/tx.js';
import {
  addBias,
  type Bias,
  isBiased,
  measureBias,
  NO_BIAS,
} from '../../../market/src/settle/bias.js';
import type { Conduct } from '../../../market/src/settle/credit.js';
import { type MarketStep, periodKey } from '../boundary/step.js';
import { resolutionOf } from '../meters/registers.js';
import { ACCOUNTS, CREDITS, type CreditWindows } from '../schema.js';
import { NO_CREDITS, restoreCredit } from './credits.js';

/** What a household promised for a period, without replacement contracts, and what it metered. */
export interface PeriodPromises {
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  readonly declared: { readonly side: Side | undefined; readonly declaredWh: bigint } | undefined;
  readonly energy: { readonly importWh: bigint; readonly exportWh: bigint };
}

export const hasCreditWindows = ({ market: { params } }: MarketStep): boolean =>
  params.creditWindowMs > 0n && (params.credit || params.creditOnly);

function measurePeriod({ soldWh, boughtWh, declared, energy }: PeriodPromises): Bias {
  const measure = (side: Side, contractWh: bigint, meteredWh: bigint): Bias => {
    const declaredWh = declared?.side === side ? declared.declaredWh : 0n;
    return measureBias({ contractWh, declaredWh, meteredWh });
  };
  return addBias(
    measure('sell', soldWh, energy.exportWh),
    measure('buy', boughtWh, energy.importWh),
  );
}

/** A bias that the meter cannot show is no default. */
const hasFailed = ({ world, market }: MarketStep, account: AccountId, sums: Bias): boolean =>
  sums.biasWh > resolutionOf(world, account) && isBiased(sums, market.params.tolBiasPpm);

function writeWindows({ world }: MarketStep, account: AccountId, windows: CreditWindows): void {
  world.set(CREDITS, account, { ...(world.get(CREDITS, account) ?? NO_CREDITS), windows });
}

const STILL_OPEN: Conduct = { hasContract: false, hasDefaulted: false, contractWh: 0n };

/** Adds the period to the open window, and returns the conduct of a window that ends. */
export function advanceWindow(
  step: MarketStep,
  account: AccountId,
  promises: PeriodPromises,
): Conduct {
  const { world, market, due } = step;
  const startMs = (due.period * market.periodMs) as ChainMs;
  const toMs = (startMs + market.periodMs) as ChainMs;
  const period = measurePeriod(promises);
  const { open = { fromMs: startMs, ...NO_BIAS }, failed = [] } =
    world.get(CREDITS, account)?.windows ?? {};
  // A period that is settled late does not reopen a window that has been judged.
  if (startMs < open.fromMs) return STILL_OPEN;
  const next = { fromMs: toMs, ...NO_BIAS };
  // Otherwise the few contracts from before a suspension would be judged as a whole window.
  if (world.get(ACCOUNTS, account)?.status === 'suspended') {
    writeWindows(step, account, { open: next, failed });
    return STILL_OPEN;
  }
  const sums = { fromMs: open.fromMs, ...addBias(open, period) };
  const { creditWindowMs, creditWindowWh } = market.params;
  const isFull = sums.contractWh > 0n && sums.contractWh >= creditWindowWh;
  if (!isFull || toMs - open.fromMs < creditWindowMs) {
    if (period.contractWh > 0n) writeWindows(step, account, { open: sums, failed });
    return STILL_OPEN;
  }
  const hasDefaulted = hasFailed(step, account, sums);
  const all = hasDefaulted ? [...failed, { toMs, ...periodKey(step), ...sums }] : failed;
  writeWindows(step, account, { open: next, failed: all.slice(-MAX_FAILED_WINDOWS) });
  return { hasContract: true, hasDefaulted, contractWh: sums.contractWh };
}

/**
 * Applies a corrected reading to the window of its period. A window that no longer fails gives its
 * deduction back; a correction never deducts credit (settlement 3.5g). Returns the restored credit.
 */
export function correctWindow(
  step: MarketStep,
  account: AccountId,
  { promises, old }: { readonly promises: PeriodPromises; readonly old: PeriodPromises['energy'] },
): number {
  const windows = step.world.get(CREDITS, account)?.windows;
  const biasWh =
    measurePeriod(promises).biasWh - measurePeriod({ ...promises, energy: old }).biasWh;
  if (windows === undefined || biasWh === 0n) return 0;
  const { open, failed } = windows;
  const startMs = step.due.period * step.market.periodMs;
  const correct = <T extends Bias>(window: T): T => ({
    ...window,
    ...addBias(window, { contractWh: 0n, biasWh }),
  });
  if (startMs >= open.fromMs) {
    writeWindows(step, account, { open: correct(open), failed });
    return 0;
  }
  const before = failed.find(({ fromMs, toMs }) => fromMs <= startMs && startMs < toMs);
  if (before === undefined) return 0;
  const after = correct(before);
  const isCleared = !hasFailed(step, account, after);
  const kept = failed.flatMap((one) => (one !== before ? [one] : isCleared ? [] : [after]));
  writeWindows(step, account, { open, failed: kept });
  return isCleared ? restoreCredit(step, account, before) : 0;
}
