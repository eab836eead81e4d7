// What the last restore could not bring back. It stays until the operator has dealt with it.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import type { Explanation, Reason } from '../../../../../messages/src/explanation.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call } from '../../kit/api.js';
import { Field, Form } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'restoreReport');

function LostSeals(): JSX.Element {
  const { data } = useQuery('billing_runs', {});
  const action = useAction();
  const answer = ({ run }: Readonly<Record<string, string>>) =>
    action.run((onProgress) =>
      call('restore_explainSeals', { reissuedRun: Number(run) || undefined }, onProgress),
    );
  return (
    <Form onSubmit={answer}>
      <Field label={words().sealsWere}>
        <select name="run" required>
          <option value="" />
          <option value="0">{words().enteredAgain}</option>
          {data?.runs
            .filter(({ adoption }) => adoption === undefined)
            .map(({ run, to }) => (
              <option key={run} value={run}>
                {words().reissueOf({ run, to: formatDate(to) })}
              </option>
            ))}
        </select>
      </Field>
      <Confirm action={action} />
    </Form>
  );
}

function LastNumber(): JSX.Element {
  const action = useAction();
  return (
    <Form onSubmit={({ last = '' }) => action.run(() => call('restore_confirmNumber', { last }))}>
      <Field label={words().lastNumber}>
        <input name="last" maxLength={20} autocomplete="off" />
      </Field>
      <Confirm action={action} />
    </Form>
  );
}

const Confirm = ({ action }: { readonly action: ReturnType<typeof useAction> }): JSX.Element => (
  <>
    <div class="actions">
      <button type="submit" disabled={action.isBusy}>
        {words().confirm}
      </button>
    </div>
    <Notice of={action} />
  </>
);

/** The notes that stay until they are answered. */
const QUESTIONS: Partial<Record<Reason, () => JSX.Element>> = {
  'errors.restore.seals': LostSeals,
  'errors.restore.numbers': LastNumber,
};

function Notes({ notes }: { readonly notes: readonly Explanation[] }): JSX.Element {
  const action = useAction();
  const dismiss = () => action.run(() => call('restore_dismiss', {}));
  return (
    <>
      <ul class="note remarks">
        {notes.map((note) => (
          <li key={`${note.reason} ${note.values.run}`}>
            <Explained text={note} />{' '}
            {note.values.run && <a href={hrefOf('billing')}>{words().toRun}</a>}
          </li>
        ))}
      </ul>
      <div class="actions">
        <button type="button" class="soft" disabled={action.isBusy} onClick={dismiss}>
          {words().dismiss}
        </button>
      </div>
      <Notice of={action} />
    </>
  );
}

export function RestoreReport(): JSX.Element {
  const query = useQuery('restore_report', {});
  if (!query.data?.length) return <Notice of={{ isBusy: false, failure: query.failure }} />;
  const notes = query.data.filter(({ reason }) => QUESTIONS[reason] === undefined);
  return (
    <Section title={words().title}>
      {notes.length > 0 && <Notes notes={notes} />}
      {query.data.map((note) => {
        const Answer = QUESTIONS[note.reason];
        return (
          Answer && (
            <div class="restore-question" key={note.reason}>
              <p class="note">
                <Explained text={note} />
              </p>
              <Answer />
            </div>
          )
        );
      })}
    </Section>
  );
}
