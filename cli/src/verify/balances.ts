// `busbar verify` for a file of balances, such as the one that a home keeps.
import type { AccountBalance } from '../../../client/src/verify/balanceProof.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { formatCount } from '../../../core/src/plural.js';
import type { OwnGenesis } from '../../../operator/src/connection/ownGenesis.js';
import { printLine } from '../../../platform/src/print.js';

const PARTS = ['available', 'locked', 'arrears'] as const;
type Part = (typeof PARTS)[number];

export function printBalances(balances: readonly AccountBalance[], known: OwnGenesis): void {
  const { moneyDecimals, currency } = known.statement.community;
  const describe = (findAmount: (part: Part) => bigint): string =>
    PARTS.map(
      (part) => `${part} ${printMinimal(findAmount(part), Number(moneyDecimals))} ${currency}`,
    ).join(', ');
  for (const one of balances) printLine(`${one.account}  ${describe((part) => one[part])}`);
  if (balances.length < 2) return;
  const sums = describe((part) => balances.reduce((sum, one) => sum + one[part], 0n));
  printLine(`sum of ${formatCount(balances.length, 'account')}: ${sums}`);
}
