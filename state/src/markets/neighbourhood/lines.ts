// The lines that the auctions of an interval are checked against (market-neighbourhood 1.3.6).
// Nothing is paid for a line here: fees want a board, which this market has not (decision 0013).
import type { PeriodIndex } from '../../../../core/src/amount.js';
import type { MarketStep } from '../../boundary/step.js';
import { baseFlows, checkedGrid, gridDataOf } from '../reputation/network.js';
import type { CheckedLines, Limited } from './auctions.js';

/** undefined: the check is off, or there are no lines. */
export function linesOf(
  { world, chain, market }: Pick<MarketStep, 'world' | 'chain' | 'market'>,
  period: PeriodIndex,
): CheckedLines | undefined {
  const grid = checkedGrid(chain, market);
  return grid && { grid, baseWh: baseFlows(gridDataOf(world, market, period), grid) };
}

/** Who has something left that a line did not carry reads it. */
export function sayLineLimits({ ledger, due }: MarketStep, limited: readonly Limited[]): void {
  for (const { account, leftWh } of limited) {
    const fields = [due.market, due.period, 'LINE_LIMIT', leftWh];
    ledger.line({ kind: 'refused', account, fields });
  }
}
