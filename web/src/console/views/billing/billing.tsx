// The billing run as a checklist: the open month up to its close, or a closed month up to payment.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { hrefOf, route } from '../../../source/route.js';
import { call } from '../../kit/api.js';
import { Form, Heading } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { Input } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { CollectStep, MatchStep } from '../bank/steps.js';
import { FreeLines } from '../fees/freeLines.js';
import {
  Checklist,
  nameMonth,
  type Run,
  type Status,
  selectCurrentRun,
  useSteps,
} from './checklist.js';
import { Documents } from './documents.js';
import { HeldDocuments } from './heldDocuments.js';
import { type Approval, ApprovalProgress } from './approval.js';
import { ClosePart } from './close.js';
import { PreviewPart } from './preview.js';
import { words } from './words.js';
import { type Explanation, explain } from '../../../../../messages/src/explanation.js';
import { AbandonPart, AdoptedRun, RunsOnChain } from './runsOnChain.js';
import { SendPart } from './send.js';

const OPEN = 'open';
/** The address in the treasurer's mail, which opens with the preview. */
const APPROVE = 'approve';

function OpenMonth({ status }: { readonly status: Status }): JSX.Element {
  const steps = useSteps(status, undefined);
  const action = useAction();
  const [approval, setApproval] = useState<Approval>();
  const preview = approval?.billing;
  // The import's result and the payments to assign stay in view once the step is done.
  const [wasDue, setDue] = useState(false);
  if (!wasDue && steps.statement.state === 'now') setDue(true);
  const { next } = status;
  const load = () =>
    action.run(async (onProgress) =>
      setApproval(await call('approval_preview', { to: next?.to ?? '' }, onProgress)),
    );
  const isFromMail = route.value.rest[0] === APPROVE;
  useEffect(() => {
    if (isFromMail && next?.isOver) void load();
  }, []);
  const renderLoader = (label: JSX.Element | string): JSX.Element => (
    <>
      <div class="actions">
        <button type="button" disabled={action.isBusy} data-reads onClick={load}>
          {label}
        </button>
      </div>
      <Notice of={action} />
    </>
  );
  const previewed = {
    preview: { ...steps.preview, state: 'done' },
    close: { ...steps.close, state: next?.isOver ? 'now' : 'later' },
  } as const;
  const parts = {
    statement: wasDue && <MatchStep />,
    data: steps.data.state === 'now' && !preview?.findings.some(({ kind }) => kind === 'gap') && (
      <a href={hrefOf('data')}>{words().toData}</a>
    ),
    preview:
      next && preview ? (
        <PreviewPart preview={preview} to={next.to} reload={load} isFolded={isFromMail} />
      ) : (
        next && renderLoader(words().showPreview)
      ),
    close: next?.isOver && approval && (
      <ClosePart
        key={approval.hash}
        approval={approval}
        status={status}
        checkAgain={renderLoader(<Explained text={explain('errors.billing.waits.checkAgain')} />)}
      />
    ),
  };
  return <Checklist steps={preview ? { ...steps, ...previewed } : steps} parts={parts} />;
}

function ResumePart(): JSX.Element {
  const action = useAction();
  const [error, setError] = useState<Explanation>();
  const resume = () =>
    action.run(async (onProgress) =>
      setError((await call('billing_close', {}, onProgress)).backupError),
    );
  return (
    <>
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={resume}>
          {words().resume}
        </button>
      </div>
      <Notice of={action} />
      {error && (
        <p class="note alarm" role="alert">
          <Explained text={error} />
        </p>
      )}
    </>
  );
}

function ClosedMonth({ status, run }: { readonly status: Status; readonly run: Run }): JSX.Element {
  const steps = useSteps(status, run);
  if (run.adoption !== undefined) return <AdoptedRun status={status} run={run} />;
  if (run.stage !== 'released') {
    const close = (
      <>
        <ResumePart />
        {run.stage === 'frozen' && status.onChain.closed.length === 0 && <AbandonPart />}
      </>
    );
    return <Checklist steps={steps} parts={{ close }} />;
  }
  const parts = {
    send: <SendPart run={run} />,
    collect: <CollectStep run={run.run} />,
    match: <MatchStep />,
  };
  return (
    <div class="closed-run">
      <Checklist steps={steps} parts={parts} />
      <Documents run={run.run} />
    </div>
  );
}

/** The first day of a community that switches from another program, and the last of a run. */
function SpanFields(props: {
  readonly status: Status;
  readonly onEnd: (to: string) => void;
}): JSX.Element {
  const { runs, next } = props.status;
  const action = useAction();
  const begin = (firstDay: string): void =>
    void action.run(() => call('billing_setSchedule', { firstDay }));
  return (
    <details class="run-span" data-changes>
      <summary>{words().otherDays}</summary>
      <Form
        onSubmit={({ from = '', to = '' }) => {
          props.onEnd(to === next?.to ? '' : to);
          if (runs.length === 0 && from !== next?.from) begin(from);
        }}
      >
        <div class="fields" key={`${next?.from} ${next?.to}`}>
          {runs.length === 0 && (
            <Input label={words().begin} name="from" type="date" value={next?.from} />
          )}
          <Input label={words().end} name="to" type="date" value={next?.to} />
        </div>
        <div class="actions">
          <button type="submit" class="soft" disabled={action.isBusy}>
            {words().useDays}
          </button>
        </div>
        <Notice of={action} />
      </Form>
    </details>
  );
}

function Month({ status: known }: { readonly status: Status }): JSX.Element {
  const [to, setTo] = useState('');
  const isOver = to < (session.value?.today ?? '');
  const next = known.next && to >= known.next.from ? { ...known.next, to, isOver } : known.next;
  const status = { ...known, next };
  // The month that the view opened with stays, also when its last step is done.
  const [first] = useState(() => String(selectCurrentRun(status)?.run ?? OPEN));
  const [named = first] = route.value.rest;
  const asked = named === APPROVE && !known.next?.isOver ? first : named;
  const unfinished = status.runs.find(({ stage }) => stage === 'frozen');
  const run = status.runs.find((one) => String(one.run) === asked) ?? unfinished;
  return (
    <>
      <Heading title={`${words().title} · ${nameMonth(status, run)}`}>
        {status.runs.length > 0 && (
          <select
            aria-label={words().month}
            value={run?.run ?? OPEN}
            onChange={({ currentTarget }) => {
              location.hash = hrefOf('billing', [currentTarget.value]);
            }}
          >
            <option value={OPEN}>
              {words().openMonth({ month: nameMonth(status, undefined) })}
            </option>
            {status.runs.map((one) => (
              <option key={one.run} value={one.run}>
                {nameMonth(status, one)}
              </option>
            ))}
          </select>
        )}
      </Heading>
      <ApprovalProgress />
      <RunsOnChain status={status} />
      {run === undefined ? (
        <>
          {next && <SpanFields status={status} onEnd={setTo} />}
          <OpenMonth key={`${next?.from} ${next?.to}`} status={status} />
        </>
      ) : (
        <ClosedMonth key={run.run} status={status} run={run} />
      )}
    </>
  );
}

export function BillingView(): JSX.Element {
  const query = useQuery('billing_runs', {});
  if (query.data === undefined) return <Notice of={query} />;
  return (
    <>
      <Month status={query.data} />
      <HeldDocuments status={query.data} />
      <FreeLines />
    </>
  );
}
