// Imports a dropped member list: how its columns are read, who is new or changed, then confirming.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Explanation } from '../../../../../messages/src/explanation.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { language, selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ParamsOf, type ResultOf, uploadFile } from '../../kit/api.js';
import { Badge, Field, FileDrop, Heading, Table } from '../../kit/controls.js';
import { useExplain, useSentence } from '../../kit/explained.js';
import { useAction } from '../../kit/hooks.js';
import { Misplaced } from '../../kit/misplaced.js';
import { Notice } from '../../kit/notice.js';
import { LastList } from './lastList.js';
import { memberWords } from './words.js';

const words = selectWords(consolePart, 'membersListImport');

type Preview = ResultOf<'members_previewList'>;
type Choices = Required<Pick<ParamsOf<'members_previewList'>, 'upload' | 'columns'>> &
  Pick<ParamsOf<'members_previewList'>, 'dates'>;
type ListColumn = Preview['columns'][number];

const MAX_SHOWN_FINDINGS = 12;
const MAX_FOLDED_FINDINGS = 1000;
const dropped = signal<File | undefined>(undefined);

export function ListDrop(): JSX.Element {
  const action = useAction();
  const take = ([file]: readonly File[]): void => {
    dropped.value = file;
    location.hash = hrefOf('members', ['import']);
  };
  const saveExample = () => download('members_example', { language: language.value });
  return (
    <>
      <FileDrop label={words().drop} onFiles={take} />
      <p class="quiet small after-drop">
        {words().how}{' '}
        <button type="button" class="plain member-action" onClick={() => action.run(saveExample)}>
          {words().example}
        </button>
      </p>
      <Notice of={action} />
    </>
  );
}

function Findings(props: { title: string; texts: readonly Explanation[]; isError?: boolean }) {
  const { title, texts, isError } = props;
  const format = useSentence();
  if (texts.length === 0) return null;
  const renderList = (part: readonly Explanation[]): JSX.Element => (
    <ul class="findings">
      {part.map(format).map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
  const rest = texts.slice(MAX_SHOWN_FINDINGS);
  return (
    <div class={isError ? 'note alarm' : 'note'} role={isError ? 'alert' : 'status'}>
      <b>{title}</b>
      {renderList(texts.slice(0, MAX_SHOWN_FINDINGS))}
      {rest.length > 0 && (
        <details>
          <summary>{words().more({ count: rest.length })}</summary>
          {renderList(rest.slice(0, MAX_FOLDED_FINDINGS))}
        </details>
      )}
    </div>
  );
}

interface ColumnsProps {
  readonly preview: Preview;
  readonly choices: Choices;
  readonly onChoose: (choices: Choices) => void;
}

function Origin({ profile, isRemembered }: Pick<Preview, 'profile' | 'isRemembered'>): JSX.Element {
  return (
    <p class="quiet">
      {profile && `${words().recognised({ name: profile })} `}
      {isRemembered ? words().remembered : words().willRemember}
    </p>
  );
}

function DateOrder({ choices, onChoose }: Omit<ColumnsProps, 'preview'>): JSX.Element {
  const choose = (order: string): void =>
    onChoose({ ...choices, dates: (order || undefined) as Choices['dates'] });
  return (
    <Field label={words().dates}>
      <select onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {Object.entries(words().orders).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}

function Columns({ preview, choices, onChoose }: ColumnsProps): JSX.Element {
  const format = useExplain();
  const { points: _, ...fields } = memberWords().fields;
  const choose = (title: string, text: string): void => {
    const field = (text || null) as ListColumn['field'];
    const others = choices.columns.filter(
      (one) => one.title !== title && (field === null || one.field !== field),
    );
    onChoose({ ...choices, columns: [...others, { title, field }] });
  };
  const rows = preview.columns.map((column, i) => ({ ...column, i }));
  const renderTitle = ({ title, label, i }: (typeof rows)[number]): JSX.Element => (
    <>
      <bdi>{label ? format(label) : title}</bdi>
      {preview.firstRows.every(({ cells }) => cells[i] === '') && (
        <small class="quiet below">
          <bdi>{preview.samples[i]}</bdi>
        </small>
      )}
    </>
  );
  const renderChoice = ({ title, label, field }: ListColumn): JSX.Element => (
    <select
      aria-label={label ? format(label) : title}
      value={field ?? ''}
      onChange={({ currentTarget }) => choose(title, currentTarget.value)}
    >
      {Object.entries({ '': words().leftOut, ...fields }).map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
  const columns = [
    { title: words().column, render: renderTitle },
    { title: words().readAs, render: renderChoice },
    ...preview.firstRows.map(({ line, cells }) => ({
      title: words().line({ line }),
      render: ({ i }: (typeof rows)[number]) => <bdi class="quiet">{cells[i]}</bdi>,
      isMinor: true,
      isCaption: true,
    })),
  ];
  return (
    <Section title={words().columns}>
      <Origin {...preview} />
      <div class="list-columns">
        <Table
          label={words().columns}
          rows={rows}
          columns={columns}
          findKey={(c) => c.i}
          empty=""
        />
      </div>
      <DateOrder choices={choices} onChoose={onChoose} />
    </Section>
  );
}

function Changes({ members }: Pick<Preview, 'members'>): JSX.Element {
  const fields: Readonly<Record<string, string>> = memberWords().fields;
  const renderChange = ({ status, changes }: Preview['members'][number]) =>
    status === 'new' ? (
      <Badge tone="good">{words().new}</Badge>
    ) : (
      <span class="wraps">{changes.map((name) => fields[name]).join(', ')}</span>
    );
  return (
    <Section title={words().changes}>
      <Table
        label={words().changes}
        rows={members.filter(({ status }) => status !== 'unchanged')}
        columns={[
          {
            title: memberWords().fields.name,
            render: ({ name, number }) => (
              <span class="wraps">
                {name}
                <small class="quiet below">{number}</small>
              </span>
            ),
          },
          { title: words().changed, render: renderChange },
        ]}
        findKey={({ number }) => number}
        empty={words().nothing}
      />
    </Section>
  );
}

export function ListImport(): JSX.Element {
  const action = useAction();
  const [shown, setShown] = useState<{ preview: Preview; choices: Choices }>();
  const show = async (choices: Choices): Promise<void> =>
    setShown({ choices, preview: await call('members_previewList', choices) });
  const [upload, setUpload] = useState<string>();
  const file = dropped.value;
  useEffect(() => {
    if (file === undefined) return;
    dropped.value = undefined;
    setShown(undefined);
    void action.run(async () => {
      const id = await uploadFile(file);
      setUpload(id);
      await show({ upload: id, columns: [] });
    });
  }, [file]);
  const confirm = async ({ preview, choices }: NonNullable<typeof shown>): Promise<void> => {
    await call('members_importList', { ...choices, mayChangePayment: preview.changesPayment });
    location.hash = hrefOf('members');
  };
  const isBlocked = action.isBusy || shown?.preview.errors[0] !== undefined;
  return (
    <>
      <Heading title={words().title}>
        <a class="button soft" href={hrefOf('members')}>
          {words().cancel}
        </a>
        {shown && (
          <button
            type="button"
            disabled={isBlocked}
            onClick={() => action.run(() => confirm(shown))}
          >
            {words().confirm}
          </button>
        )}
      </Heading>
      <ListDrop />
      {upload && <Misplaced key={upload} upload={upload} expected="members" />}
      <Notice of={action} />
      {!shown && !action.isBusy && <LastList />}
      {shown && (
        <>
          <dl class="figures">
            {(['new', 'changed', 'unchanged'] as const).map((status) => (
              <div key={status}>
                <dt>{words()[status]}</dt>
                <dd>{shown.preview.members.filter((one) => one.status === status).length}</dd>
              </div>
            ))}
          </dl>
          <Findings title={words().errors} texts={shown.preview.errors} isError />
          <Findings
            title={words().warnings}
            texts={[...shown.preview.warnings, ...shown.preview.questions]}
          />
          <Findings title={words().notes} texts={shown.preview.notes} />
          <Columns {...shown} onChoose={(choices) => action.run(() => show(choices))} />
          <Changes members={shown.preview.members} />
        </>
      )}
    </>
  );
}
