// The step that approves a month, or only closes it.
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { type Explanation, explain } from '../../../../../messages/src/explanation.js';
import { hrefOf, route } from '../../../source/route.js';
import { call, download } from '../../kit/api.js';
import { Form } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { Input, type Values } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import type { Work } from '../bank/parts.js';
import { type Approval, ApprovalEffects, approvalWords, isWorthApproving } from './approval.js';
import { nameMonth, type Status } from './checklist.js';
import type { Preview } from './preview.js';
import { words } from './words.js';

/** Undefined for an obstacle that the operator may accept. */
function explainWait(
  obstacle: Preview['obstacles'][number],
  status: Status,
): Explanation | undefined {
  if (obstacle === 'gap' || obstacle === 'provisional') return undefined;
  if (obstacle === 'difference' || obstacle === 'unvalidated') return undefined;
  if (obstacle !== 'notOver') return explain(`errors.billing.waits.${obstacle}`);
  return explain('errors.billing.waits.notOver', { day: status.next?.to ?? '' });
}

interface CloseProps {
  readonly approval: Approval;
  readonly status: Status;
  /** Offered while the period cannot be closed, and once the preview is outdated. */
  readonly checkAgain: JSX.Element;
}

const submit =
  (approval: Approval, to: string, values: Values & { readonly only?: string }): Work =>
  async (onProgress) => {
    const wish = {
      to,
      date: values.date || undefined,
      allowGaps: 'gap' in values,
      allowProvisional: 'provisional' in values || 'unvalidated' in values,
      allowDifferences: 'difference' in values,
    };
    const postsLetters = 'postsLetters' in values;
    const { run } = values.only
      ? await call('billing_close', { ...wish, previewHash: approval.billing.hash }, onProgress)
      : await call('approval_give', { ...wish, hash: approval.hash, postsLetters }, onProgress);
    // The letters count as posted from now on, so the treasurer must have them.
    if (postsLetters && !values.only)
      await download('billing_zip', { run, toPrint: true, handedOver: true, asLetters: true });
    if (route.value.view === 'billing') location.hash = hrefOf('billing', [String(run)]);
  };

export function ClosePart({ approval, status, checkAgain }: CloseProps): JSX.Element {
  const action = useAction();
  const only = useRef('');
  const [preview, month] = [approval.billing, nameMonth(status, undefined)];
  const { obstacles } = preview;
  const waits = obstacles.flatMap((obstacle) => explainWait(obstacle, status) ?? []);
  const close = (values: Values): void =>
    void action.run(submit(approval, status.next?.to ?? '', { ...values, only: only.current }));
  const canApprove = isWorthApproving(approval);
  const renderButton = (text: string, mode: string): JSX.Element => (
    <button
      type="submit"
      class={mode && canApprove ? 'soft' : undefined}
      disabled={action.isBusy || waits.length > 0}
      onClick={() => {
        only.current = mode;
      }}
    >
      {text}
    </button>
  );
  const consents = {
    gap: words().allowGaps,
    provisional: words().allowProvisional,
    unvalidated: words().allowUnvalidated,
    difference: words().allowDifferences,
  };
  return (
    <Form onSubmit={close}>
      {Object.entries(consents)
        .filter(([kind]) => obstacles.some((one) => one === kind))
        .map(([kind, text]) => (
          <label class="switch" key={kind}>
            <input type="checkbox" name={kind} required />
            {text}
          </label>
        ))}
      {preview.questions.map(({ text }) => (
        <label class="switch" key={JSON.stringify(text)}>
          <input type="checkbox" required />
          <span>
            <Explained text={text} />
            <small class="quiet below">{words().closeAnyway}</small>
          </span>
        </label>
      ))}
      <div class="invoice-date">
        <Input label={words().date} hint={words().dateHint} name="date" type="date" />
      </div>
      {waits.map((wait) => (
        <p class="note" role="status" key={wait.reason}>
          <Explained text={wait} />
        </p>
      ))}
      {(waits.length > 0 || action.failure?.code === 'CONFLICT') && checkAgain}
      {canApprove && <ApprovalEffects approval={approval} />}
      <div class="actions">
        {canApprove && renderButton(approvalWords().approve({ month }), '')}
        {approval.prices === undefined && renderButton(words().close({ month }), 'close')}
      </div>
      {canApprove && approval.prices === undefined && (
        <p class="small quiet">{approvalWords().closeHint}</p>
      )}
      <Notice of={action} />
    </Form>
  );
}
