// What needs the treasurer's decision: first what leaves the books in doubt, then what is due.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { formatCents } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { SHORT_PAGE_ROWS, usePagedQuery } from '../../kit/paging.js';
import { joinNames } from '../billing/preview.js';
import { Gaps } from './balances.js';
import { Collect } from './collect.js';
import { MailedStatements } from './mailed.js';
import { formatBalance, type Member, MemberSheet } from './memberSheet.js';
import { MissingOrders } from './orders.js';
import { Decision, Loading } from './parts.js';
import { describeReturn, hindranceWords } from './reasons.js';
import { RuleOffers } from './rules.js';
import { Topups } from './statement.js';
import { Unmatched } from './unmatched.js';

const words = selectWords(consolePart, 'bankDecisions');

function Returns(): JSX.Element {
  const size = SHORT_PAGE_ROWS;
  const params = { state: 'returned', limit: size } as const;
  const [query, pager] = usePagedQuery('bank_members', params, { size, count: (all) => all.total });
  const [chosen, choose] = useState<Member>();
  if (query.data === undefined) return <Loading of={query} />;
  return (
    <div>
      {query.data.rows.map((row) => {
        const { member, name, item } = row;
        const control = (
          <button type="button" class="soft" data-reads onClick={() => choose(row)}>
            {words().show} <span class="sr">{name}</span>
          </button>
        );
        const next = item?.hindrance ? hindranceWords()[item.hindrance] : words().retried;
        const notes = [describeReturn(item?.returnCode ?? ''), formatBalance(row), next];
        return (
          <Decision key={member} title={words().returned({ name })} control={control} isUrgent>
            {notes.filter(Boolean).join(' · ')}
          </Decision>
        );
      })}
      {pager}
      {chosen && <MemberSheet chosen={chosen} onClose={() => choose(undefined)} />}
    </div>
  );
}

function DueReminders(): JSX.Element | null {
  const query = useQuery('reminders_list', {});
  if (query.data === undefined) return <Loading of={query} />;
  const { due, obstacles } = query.data;
  if (due.length === 0) return null;
  const cents = due.flatMap(({ items }) => items).reduce((sum, item) => sum + item.cents, 0n);
  const names = due.map(({ name }) => name);
  const control = (
    <a class="button soft" href={hrefOf('bank', ['reminders'])}>
      {words().remind}
    </a>
  );
  return (
    <Decision title={words().reminders({ n: due.length })} control={control}>
      {formatCents(cents)} · {joinNames(names)}
      {obstacles.length > 0 && ` · ${words().held}`}
    </Decision>
  );
}

export function Decisions(): JSX.Element {
  const summary = useQuery('bank_summary', {});
  return (
    <section class="bank-decisions">
      <h2>{words().title}</h2>
      {summary.data?.unmatched === 0 && <p class="bank-nothing quiet">{words().nothing}</p>}
      <Gaps />
      <Unmatched />
      <RuleOffers />
      <MailedStatements />
      <Topups />
      <MissingOrders />
      <Returns />
      <DueReminders />
      <Collect />
    </section>
  );
}
