// The lines that the auctions of an interval are checked against (market-neighbourhood 1.3.6).
// Nothing is paid for a line here: fees want a board, which this market has not (decision 0013).
import type { PeriodIndex } from '../../../../core/src/amount.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import { selectOverloading } from '../../../../market/src/grid/flow.js';
import type { MarketStep } from '../../boundary/step.js';
import { ACCOUNTS } from '../../schema.js';
import { findPeriodVersion } from '../../versions/versions.js';
import { baseFlows, checkedGrid, gridDataOf } from '../reputation/network.js';
import type { CheckedLines, Limited } from './auctions.js';
import { isActivated, type TermsEntry } from './contracts.js';

/** undefined: the check is off, or there are no lines. */
export function linesOf(
  { world, chain, market }: Pick<MarketStep, 'world' | 'chain' | 'market'>,
  period: PeriodIndex,
): CheckedLines | undefined {
  const grid = checkedGrid(chain, market, period);
  return grid && { grid, baseWh: baseFlows(gridDataOf(world, market, period), grid) };
}

/** Who has something left that a line did not carry reads it. */
export function sayLineLimits({ ledger, due }: MarketStep, limited: readonly Limited[]): void {
  for (const { account, leftWh } of limited) {
    const fields = [due.market, due.period, 'LINE_LIMIT', leftWh];
    ledger.line({ kind: 'refused', account, fields });
  }
}

/**
 * Finds the activated contracts of a period that the lines do not carry without the others. It
 * looks only at activations, so every part of the step `active` gets the same result.
 */
export function findOverloading(
  step: MarketStep,
  contracts: readonly TermsEntry[],
): ReadonlySet<TermsEntry> {
  const { world, chain, market, due } = step;
  const isChecked = supports(findPeriodVersion(chain, market, due.period), 'rechecksLines');
  const lines = isChecked && !contracts.every(isActivated) ? linesOf(step, due.period) : undefined;
  if (lines === undefined) return new Set();
  const findNode = (account: AccountId): number | undefined =>
    lines.grid.nodes.get(world.get(ACCOUNTS, account)?.node ?? '');
  const trades = contracts.filter(isActivated).flatMap((entry) => {
    const { seller, buyer, energyWh } = entry.terms;
    const [sellNode, buyNode] = [findNode(seller), findNode(buyer)];
    // A home that has left the feeder since the auction loads none of its lines.
    if (sellNode === undefined || buyNode === undefined) return [];
    return [{ entry, sellNode, buyNode, energyWh }];
  });
  return new Set(selectOverloading(lines.grid, lines.baseWh, trades).map(({ entry }) => entry));
}
