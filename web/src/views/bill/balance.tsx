// A statement's opening balance, top-ups, payouts, transfers, bills and closing balance.
import type { JSX } from 'preact';
import {
  explainBalance,
  listBalanceLines,
} from '../../../../bills/src/templates/v4/balanceLines.js';
import type { BalancePart } from '../../../../bills/src/statement/form.js';
import { digitsOf } from '../../../../bills/src/statement/numbers.js';
import { Section } from '../../kit/section.js';
import { money } from '../../show/numbers.js';
import { statementWords } from '../../show/statementWords.js';

export function Balance({ balance }: { readonly balance: BalancePart }): JSX.Element {
  const words = statementWords().balance;
  return (
    <Section title={words.title}>
      <ul class="rows">
        {listBalanceLines(balance, words).map(({ field, label, time, amount, decimals }) => (
          <li key={field}>
            <span>
              {field === 'closing' ? <b>{label}</b> : label}
              {time !== '' && <span class="small quiet"> {time.replace('T', ' ')}</span>}
            </span>
            <span class="figure">{money(digitsOf(amount), decimals)}</span>
          </li>
        ))}
      </ul>
      <p class="small quiet">{explainBalance(balance, words)}</p>
    </Section>
  );
}
