// What the preview says of the newest bank statement and of the run before.
import type { JSX } from 'preact';
import { printFixed } from '../../../../../core/src/decimal.js';
import { language } from '../../../show/language.js';
import { unit } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { formatCents, formatDate, formatSpan } from '../../kit/format.js';
import { words } from './words.js';

type Statement = ResultOf<'billing_preview'>['statement'];
type Previous = NonNullable<ResultOf<'billing_preview'>['previous']>;

export function describeStatement({ date, ageDays, isDue }: Statement): string {
  const age = date ? words().statementAge({ date: formatDate(date), days: ageDays }) : '';
  const advice = isDue ? words().statementDue : !date && words().noStatementNeeded;
  return [age || words().noStatement, advice].filter(Boolean).join(' ');
}

export const StatementNote = (statement: Statement): JSX.Element => (
  <p class={statement.isDue ? 'note' : 'small quiet'}>{describeStatement(statement)}</p>
);

/** `price` is in hundredths of a cent. */
export const formatPrice = (price: number): string =>
  new Intl.NumberFormat(language.value, {
    style: 'currency',
    currency: unit.value.currency,
    maximumFractionDigits: 4,
  }).format(Number(printFixed(BigInt(price), 4)));

export function Comparison({ previous }: { readonly previous: Previous }): JSX.Element {
  const { chargesCents, creditsCents, prices, amounts } = previous;
  const [charges, credits] = [formatCents(chargesCents), formatCents(-creditsCents)];
  const span = formatSpan(previous);
  return (
    <>
      <p class="small quiet">{words().previous({ span, charges, credits })}</p>
      {prices.length + amounts.length > 0 && (
        <ul class="note rows attention unusual">
          {prices.map(({ side, before, now }) => (
            <li key={side}>
              {words().unusualPrice({ side, before: formatPrice(before), now: formatPrice(now) })}
            </li>
          ))}
          {amounts.map(({ member, name, side, beforeCents, nowCents }) => (
            <li key={`${member} ${side}`}>
              <span>
                <a href={hrefOf('members', [String(member)])}>
                  <bdi>{name}</bdi>
                </a>
                {': '}
                {words().unusualAmount({
                  side,
                  before: formatCents(beforeCents),
                  now: formatCents(nowCents),
                })}
              </span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
