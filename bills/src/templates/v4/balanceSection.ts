// The balance on a statement's page in template 4. It is released and never changes.
import { timeWritten } from '../../statement/dates.js';
import type { Told } from '../../statement/form.js';
import { escaped, figure } from '../../statement/markup.js';
import { written } from '../../statement/numbers.js';
import type { Edition } from '../v2/page.js';
import type * as v2 from '../v2/statementWords.js';
import { type BalanceWords, explainBalance, listBalanceLines } from './balanceLines.js';

export interface StatementWords extends v2.StatementWords {
  readonly balance: BalanceWords;
}

export function renderBalance(
  { balance, community }: Told,
  { language, words: { balance: words, page } }: Edition<StatementWords>,
): string {
  if (balance === undefined) return '';
  const rows = listBalanceLines(balance, words).map(({ field, label, time, amount, decimals }) => {
    const cells = [
      escaped(label),
      time === '' ? '' : escaped(timeWritten(language, time)),
      figure(`balance.${field}`, written(amount, decimals, language)),
    ];
    const kind = field === 'closing' ? 'sum' : '';
    return `<tr class="${kind}">${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;
  });
  const titles = ['', page.time, `${page.amount} (${community.currency})`];
  return (
    `<section><h2>${escaped(words.title)}</h2><table><thead><tr>` +
    `${titles.map((title) => `<th>${escaped(title)}</th>`).join('')}</tr></thead>` +
    `<tbody>${rows.join('')}</tbody></table>` +
    `<p class="quiet">${escaped(explainBalance(balance, words))}</p></section>`
  );
}
