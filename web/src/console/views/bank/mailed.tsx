// The bank statements that came by mail, which hold up top-ups and payouts until they are approved.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { formatCents, formatSpan } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Button, Decision } from './parts.js';

const words = selectWords(consolePart, 'mailedStatements');

type Statements = Readonly<ResultOf<'inbox_statements'>['statements']>;

/** One line for each sender and mailbox. */
export function StatementSources({ statements }: { readonly statements: Statements }): JSX.Element {
  const groups = new Map<string, Statements>();
  for (const one of statements) {
    const key = `${one.sender} ${one.origin}`;
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return (
    <>
      {[...groups].map(([key, own]) => {
        const days = own.flatMap(({ from, to }) => [from, to]).sort();
        return (
          <p key={key} class="wraps">
            {words().source({
              count: own.length,
              sender: own[0]?.sender ?? '',
              origin: own[0]?.origin ?? '',
              span: formatSpan({ from: days[0] ?? '', to: days.at(-1) ?? '' }),
              amount: formatCents(own.reduce((sum, one) => sum + one.incomingCents, 0n)),
            })}
          </p>
        );
      })}
    </>
  );
}

/** Without a top-up or payout that waits for them, the next month's approval covers them. */
export function MailedStatements(): JSX.Element | null {
  const statements = useQuery('inbox_statements', {}).data?.statements ?? [];
  const summary = useQuery('bank_summary', statements.length > 0 ? {} : undefined).data;
  const action = useAction();
  if (statements.length === 0 || summary === undefined) return null;
  const isNeeded = summary.toIssue.count + summary.toPayOut.count > 0;
  const approve = (): Promise<void> =>
    call('inbox_approveStatements', { ids: statements.map(({ id }) => id) });
  const control = <Button action={action} text={words().approve} work={approve} />;
  return (
    <Decision title={words().title} control={control} isQuiet={!isNeeded}>
      <StatementSources statements={statements} />
      <p>{words().hint}</p>
      <Notice of={action} />
    </Decision>
  );
}
