// Disputes and deductions of credit never outlive their period, and a home whose shortfall a
// correction has removed has its credit back (settlement 3.5g, 10).
import { DEDUCTIONS, EQUILIBRIA, UPHELD } from '../../src/oversight/tables.js';
import { UNWOUND } from '../../src/parking/tables.js';
import { CLOSED, type PeriodKey, periodGroup, SETTLEMENTS } from '../../src/schema.js';
import { DISPUTES } from '../../src/verification/tables.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import { marketOf } from '../../src/chain.js';

export class OversightCheck implements Check {
  checkBlock(): void {}

  checkEnd({ world, chain }: Observed): void {
    const leaves = [
      ...[...world.entries(DISPUTES), ...world.entries(UPHELD)],
      ...[...world.entries(DEDUCTIONS), ...world.entries(EQUILIBRIA)],
    ];
    for (const { key } of leaves)
      ensure(
        world.get(CLOSED, key) !== undefined,
        'oversight',
        () => `a leaf of ${periodGroup(key)} will never expire`,
      );
    // A window's deduction stands under its last period, which need not have a shortfall.
    const isOfWindow = ({ market, period }: PeriodKey): boolean =>
      marketOf(chain, market, period)?.params.creditWindowMs !== 0n;
    for (const { key } of world.entries(DEDUCTIONS))
      ensure(
        isOfWindow(key) ||
          world.get(SETTLEMENTS, key)?.shortfallWh !== 0n ||
          world.get(UNWOUND, key) !== undefined,
        'oversight',
        () => `a home lost credit in ${periodGroup(key)} without a shortfall`,
      );
  }
}
