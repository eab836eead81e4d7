// What a new community has and this one lacks, and the one confirmation that catches up.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SETUP_RETENTION } from '../../../../../core/src/retention.js';
import { Section } from '../../../kit/section.js';
import { hrefOf } from '../../../source/route.js';
import { call, type ResultOf } from '../../kit/api.js';
import { useExplain } from '../../kit/explained.js';
import { formatCents } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { EncryptSheet } from './backupSheets.js';
import { RetentionSheet } from './retention.js';
import { words } from './words.js';

type Task = ResultOf<'settings_missing'>['tasks'][number];
type Action = NonNullable<Task['action']>;

interface ListProps {
  readonly tasks: readonly Task[];
  /** Absent in a list without buttons. */
  readonly onOpen?: (action: Action) => void;
}

function TaskList({ tasks, onOpen }: ListProps): JSX.Element {
  const format = useExplain();
  const text = words().tasks;
  return (
    <ul class="rows">
      {tasks.map(({ title, effect, status, action }) => (
        <li key={format(title)}>
          <span class="wraps">
            <b>{format(title)}</b>
            <small class="quiet below">{format(effect)}</small>
            {status && <small class="below">{format(status)}</small>}
          </span>
          {onOpen && action === 'recoveryCode' && (
            <a class="button soft" href={hrefOf('neighbours')}>
              {text.recoveryCode}
            </a>
          )}
          {onOpen && (action === 'encryption' || action === 'retention') && (
            <button type="button" class="soft" onClick={() => onOpen(action)}>
              {text[action]}
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}

interface ConfirmProps {
  readonly tasks: readonly Task[];
  readonly onClose: () => void;
}

function ConfirmSheet({ tasks, onClose }: ConfirmProps): JSX.Element {
  const preview = useQuery('settings_previewTasks', {});
  const { corrections, unready = [] } = preview.data ?? {};
  const text = words().tasks;
  return (
    <FormSheet
      title={text.title}
      verb={text.confirm}
      isDisabled={preview.data === undefined}
      onSubmit={({ mayStop }, onProgress) =>
        call(
          'settings_confirmTasks',
          { mayStop: mayStop ? unready.map(({ id }) => id) : [] },
          onProgress,
        )
      }
      onClose={onClose}
    >
      <p>{text.note}</p>
      <TaskList tasks={tasks} />
      <Notice of={preview} />
      {unready.length > 0 && (
        <>
          <p class="note">{text.unready({ names: unready.map(({ name }) => name).join(', ') })}</p>
          <label class="switch field">
            <input type="checkbox" name="mayStop" />
            {text.mayStop}
          </label>
        </>
      )}
      {corrections && <p class="note">{text.corrections({ count: corrections.length })}</p>}
      {corrections?.map(({ member, name, cents }) => (
        <p key={member} class="small">
          <bdi>{name}</bdi>: {formatCents(cents)}
        </p>
      ))}
    </FormSheet>
  );
}

export function Tasks(): JSX.Element | null {
  const { tasks = [], others = [] } = useQuery('settings_missing', {}).data ?? {};
  const [open, setOpen] = useState<Action>();
  if (tasks.length + others.length === 0) return null;
  const text = words().tasks;
  const joint = tasks.filter(({ action }) => action === 'confirm');
  const onClose = (): void => setOpen(undefined);
  const review = joint.length > 0 && (
    <button type="button" onClick={() => setOpen('confirm')}>
      {text.review({ count: joint.length })}
    </button>
  );
  return (
    <Section title={text.title} aside={review}>
      <TaskList tasks={tasks} onOpen={setOpen} />
      {others.length > 0 && (
        <details>
          <summary>{text.others({ count: others.length })}</summary>
          <TaskList tasks={others} />
        </details>
      )}
      {open === 'confirm' && <ConfirmSheet tasks={joint} onClose={onClose} />}
      {open === 'encryption' && <EncryptSheet onClose={onClose} />}
      {open === 'retention' && <RetentionSheet current={SETUP_RETENTION} onClose={onClose} />}
    </Section>
  );
}
