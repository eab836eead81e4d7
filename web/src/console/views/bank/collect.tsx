// Creating the debit file and the payout file, and the files that wait for a statement.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Field, Form } from '../../kit/controls.js';
import { formatCents } from '../../kit/format.js';
import { type Action, useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SHORT_PAGE_ROWS, usePage } from '../../kit/paging.js';
import { session } from '../../kit/session.js';
import { WaitingFiles } from './files.js';
import { Notices } from './notices.js';
import { Obstacles, useAcceptance } from './obstacles.js';
import { Button, Decision, Loading, type Work } from './parts.js';
import { hindranceWords } from './reasons.js';
import { groupByMember } from '../../kit/byMember.js';
import { magnitude, sumOf } from '../../../../../core/src/amount.js';

const words = selectWords(consolePart, 'bankCollect');

type Kind = 'debit' | 'payout';
type Plan = ResultOf<'bank_plan'>;

function LeftOut({ kind, plan }: { readonly kind: Kind; readonly plan: Plan }): JSX.Element | null {
  const groups = groupByMember(plan.leftOut.filter(({ hindrance }) => hindrance !== 'unsent'));
  const [rows, pager] = usePage(groups, SHORT_PAGE_ROWS);
  if (groups.length === 0) return null;
  return (
    <details open={plan.leftOut.some(({ hindrance }) => hindrance === 'unassigned')}>
      <summary>
        {words().leftOut[kind]}: {groups.length}
      </summary>
      <ul class="rows small">
        {rows.map((items) => {
          const [{ member, name }] = items;
          const reasons = new Set(
            items.map(({ hindrance }) => hindrance && hindranceWords()[hindrance]),
          );
          return (
            <li key={member}>
              <span>
                <a href={member > 0 ? hrefOf('members', [String(member)]) : hrefOf('ties')}>
                  <bdi>{name}</bdi>
                </a>{' '}
                <span class="quiet">{[...reasons].join('; ')}</span>
              </span>
              <span class="figure">
                {formatCents(magnitude(sumOf(items.map(({ cents }) => cents))))}
              </span>
            </li>
          );
        })}
      </ul>
      {pager}
    </details>
  );
}

const Missing = ({ plan }: { readonly plan: Plan }): JSX.Element => (
  <p>
    {words().lacks} {plan.missing.map((name) => words().missing[name]).join(', ')}.{' '}
    <a href={hrefOf('settings')}>{words().settings}</a>
  </p>
);

interface RunProps {
  readonly run?: number | undefined;
}

interface CreateProps {
  readonly plan: Plan;
  readonly params: ParamsOf<'bank_plan'>;
  readonly action: Action;
}

function CreateForm({ plan, params, action }: CreateProps): JSX.Element {
  const { earliestDate, proposedDate, obstacles } = plan;
  const [acceptsObstacles, accept] = useAcceptance(obstacles);
  const create = ({ date }: Readonly<Record<string, string>>): void =>
    void action.run(async (show) => {
      const { id } = await call('bank_file_create', { ...params, date, acceptsObstacles });
      await download('bank_file_download', { id }, show);
    });
  return (
    <Form onSubmit={create}>
      <Obstacles obstacles={obstacles} isAccepted={acceptsObstacles} onAccept={accept} />
      <div class="bank-form">
        <Field label={words().date[params.kind]}>
          <input type="date" name="date" required min={earliestDate} defaultValue={proposedDate} />
        </Field>
        <button
          type="submit"
          disabled={action.isBusy || (obstacles.length > 0 && !acceptsObstacles)}
        >
          {words().create[params.kind]}
        </button>
      </div>
      {proposedDate !== earliestDate && <p class="bank-hint">{words().afterDebits}</p>}
    </Form>
  );
}

function NewFile({ kind, run }: RunProps & { readonly kind: Kind }): JSX.Element | null {
  const [includesTransfers, setIncludesTransfers] = useState(false);
  const params = { kind, run, includesTransfers };
  const query = useQuery('bank_plan', params);
  const action = useAction();
  const plan = query.data;
  if (plan === undefined) return <Loading of={query} />;
  if (plan.count + plan.leftOut.length === 0) return <Notice of={action} />;
  const isDue = plan.count > 0;
  const isUnsent = plan.leftOut.some(({ hindrance }) => hindrance === 'unsent');
  const title = isDue ? `${formatCents(plan.cents)} ${words()[kind]({ n: plan.count })}` : '';
  const control = isDue && plan.missing.length === 0 && !plan.isHeld && (
    <CreateForm key={plan.proposedDate} plan={plan} params={params} action={action} />
  );
  return (
    <Decision title={title} control={control} isQuiet={!isDue && !isUnsent}>
      {plan.retries > 0 && <p>{words().retries({ n: plan.retries })}</p>}
      {isDue && plan.missing.length > 0 && <Missing plan={plan} />}
      {isUnsent && <p>{hindranceWords().unsent}</p>}
      <LeftOut kind={kind} plan={plan} />
      {kind === 'debit' &&
        (includesTransfers || plan.leftOut.some(({ hindrance }) => hindrance === 'transfer')) && (
          <label class="switch small">
            <input
              type="checkbox"
              checked={includesTransfers}
              onChange={() => setIncludesTransfers(!includesTransfers)}
            />
            {words().transfers}
          </label>
        )}
      <Notice of={action} />
    </Decision>
  );
}

function Requests(): JSX.Element | null {
  const query = useQuery('bank_requests', {});
  const action = useAction();
  const { data } = query;
  // Until the chain has answered, the view must not say that nothing is to be paid out.
  if (!data?.count) return data === undefined ? <Loading of={query} /> : null;
  const accept: Work = (show) => call('bank_requests_accept', {}, show);
  return (
    <Decision
      title={`${formatCents(data.cents)} ${words().requests({ n: data.count })}`}
      control={<Button action={action} text={words().accept} work={accept} isMain />}
    >
      <Notice of={action} />
    </Decision>
  );
}

function RestoreHold({ run }: RunProps): JSX.Element | null {
  const { data } = useQuery('bank_summary', { run });
  const action = useAction();
  if (!data?.isHeld) return null;
  if (data.receivable.count + data.payable.count + data.toPayOut.count === 0) return null;
  const lift = () => call('bank_hold_lift', {});
  const control = <Button action={action} text={words().checked} work={lift} isMain />;
  return (
    <Decision title={words().held} control={control} isUrgent>
      {words().restored}
      <Notice of={action} />
    </Decision>
  );
}

export const Collect = ({ run }: RunProps): JSX.Element => (
  <>
    <RestoreHold run={run} />
    {run === undefined && session.value?.isSharing === false && <Requests />}
    <NewFile kind="debit" run={run} />
    <NewFile kind="payout" run={run} />
    <Notices />
    <WaitingFiles run={run} />
  </>
);
