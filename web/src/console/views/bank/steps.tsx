// The two steps of the billing checklist that concern the bank.
import type { JSX } from 'preact';
import { wordsOf } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { formatCents } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Collect } from './collect.js';
import { Statement } from './statement.js';
import { Unmatched } from './unmatched.js';

const words = wordsOf({
  en: {
    open: (count: number, sum: string) => `Still open: ${count}, together ${sum}.`,
    settled: 'All invoices of this month are settled.',
    show: 'Show the open items',
  },
  de: {
    open: (count: number, sum: string) => `Noch offen: ${count}, zusammen ${sum}.`,
    settled: 'Alle Rechnungen dieses Monats sind beglichen.',
    show: 'Offene Posten anzeigen',
  },
  zh: {
    open: (count: number, sum: string) => `尚有 ${count} 笔未结，共 ${sum}。`,
    settled: '本月账单已全部结清。',
    show: '查看未结款项',
  },
});

interface StepProps {
  readonly run: number;
}

export const CollectStep = ({ run }: StepProps): JSX.Element => (
  <div class="bank">
    <Collect run={run} />
  </div>
);

export function MatchStep({ run }: StepProps): JSX.Element {
  const { data } = useQuery('bank_summary', { run });
  const count = data ? data.receivable.count + data.payable.count : 0;
  return (
    <div class="bank">
      {data && count === 0 && <p class="bank-line">{words().settled}</p>}
      {data && count > 0 && (
        <p class="bank-line">
          {words().open(count, formatCents(data.receivable.cents + data.payable.cents))}{' '}
          <a href={hrefOf('bank')}>{words().show}</a>
        </p>
      )}
      <Statement />
      <Unmatched />
    </div>
  );
}
