// The ways on when the chain has runs that a restored register lacks: close again, adopt, abandon.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { explain } from '../../../../../messages/src/explanation.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { call } from '../../kit/api.js';
import { Field, Form } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatDate } from '../../kit/format.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import type { Run, Status } from './checklist.js';

const words = selectWords(consolePart, 'billingRestored');

type ClosedRun = Status['onChain']['closed'][number];

const formatSpan = ({ run, from, to }: Pick<ClosedRun, 'run' | 'from' | 'to'>) => ({
  run,
  from: formatDate(from),
  to: formatDate(to),
});

export function AbandonPart(): JSX.Element {
  const action = useAction();
  return (
    <Form onSubmit={() => action.run(() => call('billing_abandon', {}))}>
      <p class="quiet">{words().abandonHint}</p>
      <div class="actions">
        <button type="submit" class="soft" disabled={action.isBusy}>
          {words().abandon}
        </button>
      </div>
      <Notice of={action} />
    </Form>
  );
}

function RepeatPart({ run }: { readonly run: ClosedRun }): JSX.Element {
  const action = useAction();
  const repeat = ({ date, accepted }: Readonly<Record<string, string>>) => {
    const allows = accepted !== undefined;
    const allowed = { allowGaps: allows, allowProvisional: allows, allowDifferences: allows };
    const wish = { to: run.to, date, ...allowed };
    return action.run((onProgress) => call('billing_close', wish, onProgress));
  };
  return (
    <Form onSubmit={repeat}>
      <p class="quiet">{words().repeatHint}</p>
      <Field label={words().date}>
        <input type="date" name="date" defaultValue={run.date} min={run.to} required />
      </Field>
      <label class="switch">
        <input type="checkbox" name="accepted" />
        {words().accepted}
      </label>
      <div class="actions">
        <button type="submit" disabled={action.isBusy}>
          {words().repeat({ run: run.run })}
        </button>
      </div>
      <Notice of={action} />
    </Form>
  );
}

/** The adoptions that no close of this register has followed, oldest first. */
function listOpenAdoptions({ runs }: Status): Run[] {
  const own = runs.find(({ adoption }) => adoption === undefined)?.run ?? 0;
  return runs.filter(({ run }) => run > own).reverse();
}

function AdoptPart({
  status,
  replace,
}: {
  readonly status: Status;
  readonly replace?: boolean;
}): JSX.Element {
  const action = useAction();
  const open = listOpenAdoptions(status);
  const billed = [
    ...open.filter(({ adoption }) => adoption?.kind !== 'abandoned'),
    ...status.onChain.closed.filter(({ mayBeSent }) => mayBeSent),
  ];
  const adopt = ({ unsent = 'none' }: Readonly<Record<string, string>>) => {
    const unsentFrom = unsent === 'none' ? unsent : Number(unsent);
    return action.run((onProgress) => call('billing_adopt', { unsentFrom, replace }, onProgress));
  };
  return (
    <Form onSubmit={adopt}>
      {billed.length > 0 && (
        <Field label={words().received}>
          <select name="unsent" required>
            <option value="" />
            <option value="none">{words().allSent}</option>
            {billed.map(({ run }) => (
              <option key={run} value={run}>
                {words().unsentFrom({ run })}
              </option>
            ))}
          </select>
        </Field>
      )}
      <div class="actions">
        <button type="submit" class="soft" disabled={action.isBusy}>
          {words().adopt}
        </button>
      </div>
      <Notice of={action} />
    </Form>
  );
}

export function RunsOnChain({ status }: { readonly status: Status }): JSX.Element | null {
  const { closed, open } = status.onChain;
  const [first] = closed;
  if (first === undefined)
    return open === undefined ? null : (
      <Section title={words().title}>
        <p class="note alarm">
          {words().open(formatSpan(open))} {words().finishHint}
        </p>
        <AbandonPart />
      </Section>
    );
  const isDivergent = status.runs.some(({ run, stage }) => run === first.run && stage !== 'frozen');
  return (
    <Section title={words().title}>
      {closed.map((run) => (
        <p class="note alarm" key={run.run}>
          {words().closed(formatSpan(run))}
        </p>
      ))}
      <p>{words().prepare}</p>
      {isDivergent && (
        <p class="note alarm">
          <Explained text={explain('errors.adoption.divergent', formatSpan(first))} />
        </p>
      )}
      {first.mayBeSent && !isDivergent && <RepeatPart key={first.run} run={first} />}
      <p class="quiet">{words().adoptHint}</p>
      <AdoptPart status={status} replace={isDivergent} />
    </Section>
  );
}

export function AdoptedRun(props: { readonly status: Status; readonly run: Run }): JSX.Element {
  const { status, run } = props;
  const canRepeat =
    run.adoption?.kind !== 'abandoned' &&
    status.onChain.closed.length === 0 &&
    listOpenAdoptions(status).includes(run);
  return (
    <>
      {run.notes.map((note) => (
        <p class="note" key={note.reason}>
          <Explained text={note} />
        </p>
      ))}
      {canRepeat && <AdoptPart status={status} />}
    </>
  );
}
