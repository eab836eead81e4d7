// The balance on a statement's page, in the newest template.
import { statementMessages } from '../../../messages/generated/all/statement.js';
import type { Language } from '../../../messages/generated/languages.js';
import { explainBalance, listBalanceLines } from './balanceLines.js';
import { timeWritten } from './dates.js';
import type { Told } from './form.js';
import { escaped, figure } from './markup.js';
import { written } from './numbers.js';

export function renderBalance({ balance, community }: Told, language: Language): string {
  if (balance === undefined) return '';
  const { balance: words, page } = statementMessages[language];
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
