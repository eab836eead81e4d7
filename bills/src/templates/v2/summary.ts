// A member who both buys and sells gets two documents from one bill. Its page is then no invoice
// of its own: it names both, so that a number has one total everywhere.
import { printFixed } from '../../../../core/src/decimal.js';
import type { BillPart } from '../../document/fromBill.js';
import { escaped, figure } from '../../statement/markup.js';
import { written } from '../../statement/numbers.js';
import type { BillWords } from './billWords.js';
import type { Edition } from './page.js';

export function renderDocumentList(
  parts: readonly BillPart[],
  currency: string,
  { language, words: { summary: words } }: Edition<BillWords>,
): string {
  const rows = parts.map(({ number, side, grossCents }) => {
    const total = figure(`${side} total`, written(printFixed(grossCents, 2), 2, language));
    const name = escaped(`${words[side]} ${number}`);
    return `<tr><td>${name}</td><td>${total} ${escaped(currency)}</td></tr>`;
  });
  const table = `<table><tbody>${rows.join('')}</tbody></table>`;
  return `<figure>${table}<p class="quiet">${escaped(words.noInvoice)}</p></figure>`;
}
