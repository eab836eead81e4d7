// The balance of a statement in the terminal, for `busbar statement` and `busbar verify`.
import { hasAmount, listBalanceLines } from '../../../bills/src/templates/v4/balanceLines.js';
import type { Told } from '../../../bills/src/statement/form.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { messages } from '../../../messages/generated/en/statement.js';
import { printLine } from '../../../platform/src/print.js';

export function printStatementBalance({ balance, community }: Told): void {
  if (balance === undefined) return;
  const lines = listBalanceLines(balance, messages.balance);
  const width = Math.max(...lines.map(({ label }) => label.length));
  for (const { label, time, amount, decimals } of lines) {
    const money = `${written(amount, decimals, 'en').padStart(10)} ${community.currency}`;
    printLine(`  ${time.replace('T', ' ').padEnd(16)}  ${label.padEnd(width)} ${money}`);
  }
  if (hasAmount(balance.other)) printLine(`  ${messages.balance.otherNote}`);
}
