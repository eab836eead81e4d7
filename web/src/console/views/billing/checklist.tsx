// Where a month stands: seven steps from the bank statement to matched payments. The overview shows
// them short, and the billing view with their controls.
import type { ComponentChildren, JSX } from 'preact';
import { Check } from 'lucide-preact';
import type { ResultOf } from '../../kit/api.js';
import { formatCents, formatDate, formatMonth, formatSpan } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { session } from '../../kit/session.js';
import { describeStatement } from './comparison.js';
import { words } from './words.js';
import { type DocumentRow, listLetters } from './letters.js';

export type Status = ResultOf<'billing_runs'>;
export type Run = Status['runs'][number];

const STEP_NAMES = ['statement', 'data', 'preview', 'close', 'send', 'collect', 'match'] as const;
export type StepName = (typeof STEP_NAMES)[number];

export interface Step {
  readonly state: 'done' | 'now' | 'later';
  readonly text: string;
}
export type Steps = Readonly<Record<StepName, Step>>;

const LATER: Step = { state: 'later', text: '' };
const createStep = (isDone: boolean, text: string): Step => ({
  state: isDone ? 'done' : 'now',
  text,
});

const countSent = ({ mails }: Run): number => mails.mailed + mails.handedOver;

export const countUnsent = (run: Run): number =>
  run.documents - run.mails.needless - countSent(run);

/** The newest run until the next month can be closed; undefined stands for the open month. */
export function selectCurrentRun({ runs, next }: Status): Run | undefined {
  const [last] = runs;
  if (last === undefined || last.stage !== 'released' || countUnsent(last) > 0) return last;
  const isPaid = last.toCollectCents + last.toPayOutCents === 0n;
  return next?.isOver || (next !== undefined && isPaid) ? undefined : last;
}

export function nameMonth(status: Status, run: Run | undefined): string {
  const span = run ?? status.next;
  if (span === undefined) return words().firstMonth;
  const isOneMonth = span.from.slice(0, -3) === span.to.slice(0, -3);
  return isOneMonth ? formatMonth(span.to) : formatSpan(span);
}

/** A reissue adds documents to a run on a later day. */
function describeIssues(rows: readonly DocumentRow[]): string {
  const counts = new Map<string, number>();
  for (const { date } of rows) counts.set(date, (counts.get(date) ?? 0) + 1);
  return [...counts]
    .map(([date, count]) => words().closed({ count, date: formatDate(date) }))
    .join(' ');
}

function describeSending(rows: readonly DocumentRow[]): string {
  const letters = listLetters(rows).filter(({ mail }) => mail !== 'needless');
  const done = letters.filter(({ mail }) => mail === 'mailed' || mail === 'handedOver').length;
  return rows.length === 0 ? '' : words().sent({ done, all: letters.length });
}

function describeRun(
  run: Run,
  rows: readonly DocumentRow[],
  bank: ResultOf<'bank_summary'> | undefined,
): Steps {
  const totals = words().totals({
    charges: formatCents(run.chargesCents),
    credits: formatCents(-run.creditsCents),
  });
  const before = {
    statement: createStep(true, ''),
    data: createStep(true, words().dataClosed),
    preview: createStep(true, totals),
  };
  if (run.stage !== 'released') {
    const close = createStep(false, run.stage === 'frozen' ? words().interrupted : words().held);
    return { ...before, close, send: LATER, collect: LATER, match: LATER };
  }
  const unsent = countUnsent(run);
  const after = {
    close: createStep(true, describeIssues(rows)),
    send: createStep(unsent === 0, describeSending(rows)),
  };
  if (bank === undefined) return { ...before, ...after, collect: LATER, match: LATER };
  const { toCollect, toPayOut, receivable, payable } = bank;
  const isCollected = toCollect.count + toPayOut.count === 0;
  const waiting = words().toCollect({
    debits: formatCents(toCollect.cents),
    payouts: formatCents(toPayOut.cents),
  });
  const open = receivable.count + payable.count;
  return {
    ...before,
    ...after,
    collect: createStep(isCollected, isCollected ? words().collected : waiting),
    match: createStep(
      open === 0,
      open === 0 ? words().settled : words().stillOpen({ count: open }),
    ),
  };
}

function useDataStep({ next }: Status, isWanted: boolean): Step {
  const isSharing = session.value?.isSharing === true;
  const days = useQuery('billing_openDays', isWanted && isSharing && next ? {} : undefined);
  const meters = useQuery('data_meters', isWanted && !isSharing ? {} : undefined);
  if (meters.data !== undefined) {
    const count = meters.data.filter(
      ({ state }) => state === 'silent' || state === 'neverReported',
    ).length;
    return createStep(count === 0, count === 0 ? words().liveMeters : words().silent({ count }));
  }
  if (next === undefined) return createStep(false, words().noData);
  if (days.data === undefined) return LATER;
  const { completeDays, dueDays } = days.data;
  const isComplete = next.isOver && dueDays > 0 && completeDays === dueDays;
  return createStep(isComplete, words().days({ complete: completeDays, due: dueDays }));
}

/** `run` undefined stands for the open month. */
export function useSteps(status: Status, run: Run | undefined): Steps {
  const bank = useQuery('bank_summary', { run: run?.run });
  const accounts = useQuery('bank_balances', run ? undefined : {}).data ?? [];
  const data = useDataStep(status, run === undefined);
  const rows = useQuery('billing_documents', run && { run: run.run }).data ?? [];
  const isNewest = run !== undefined && run.run === status.runs[0]?.run;
  const n = useQuery('approval_status', isNewest ? {} : undefined).data?.files.length ?? 0;
  if (run !== undefined) {
    const steps = describeRun(run, rows, bank.data);
    return n === 0 ? steps : { ...steps, collect: createStep(false, words().bankFiles({ n })) };
  }
  const { next } = status;
  const isWaiting = next !== undefined && !next.isOver;
  const statement = bank.data?.statement;
  const hasGap = accounts.some(({ gaps }) => gaps.some(({ isAccepted }) => !isAccepted));
  const aged = statement ? createStep(!statement.isDue, describeStatement(statement)) : LATER;
  return {
    statement: hasGap ? createStep(false, words().statementGap) : aged,
    data,
    preview: {
      state: data.state === 'done' && !isWaiting ? 'now' : 'later',
      text: words().previewHint,
    },
    close: {
      ...LATER,
      text: isWaiting ? words().notOver({ day: formatDate(next.to) }) : words().closeHint,
    },
    send: LATER,
    collect: LATER,
    match: LATER,
  };
}

interface ChecklistProps {
  readonly steps: Steps;
  /** What stands below each step's sentence. */
  readonly parts: Partial<Readonly<Record<StepName, ComponentChildren>>>;
}

export const Checklist = ({ steps, parts }: ChecklistProps): JSX.Element => (
  <ol class="checklist">
    {STEP_NAMES.map((name, i) => (
      <li key={name} class={steps[name].state} data-step={name}>
        <span class="mark" aria-hidden="true">
          {steps[name].state === 'done' ? <Check /> : i + 1}
        </span>
        <div>
          <h2>
            {words().steps[name]} <span class="sr">({words().stepStates[steps[name].state]})</span>
          </h2>
          {steps[name].text !== '' && <p class="quiet">{steps[name].text}</p>}
          {parts[name]}
        </div>
      </li>
    ))}
  </ol>
);
