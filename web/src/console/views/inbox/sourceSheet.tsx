// The form of one source. The server lists each kind's fields, and the catalogue has their texts.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Explanation } from '../../../../../messages/src/explanation.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { FormSheet, Input, Select, type Values } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

type Inbox = ResultOf<'inbox_get'>;
export type Source = Inbox['sources'][number];
type SourceField = Inbox['kinds'][number]['fields'][number];
type Texts = Readonly<Record<string, string>>;

function readValue({ name, type }: SourceField, values: Values): unknown {
  const text = values[name] ?? '';
  if (type === 'boolean') return name in values;
  if (type === 'array') return text.split(/[\s,;]+/).filter(Boolean);
  return type === 'integer' ? Number(text) : text;
}

function Control({ field, value }: { field: SourceField; value: unknown }): JSX.Element {
  const { name, type, options, isRequired } = field;
  const [label = name, hint] = [(words().fields as Texts)[name], (words().hints as Texts)[name]];
  const text = [value ?? field.default ?? ''].flat().join(', ');
  if (type === 'boolean')
    return (
      <label class="switch field">
        <input type="checkbox" name={name} defaultChecked={value === true} />
        <span>
          {label}
          <small class="quiet below">{hint}</small>
        </span>
      </label>
    );
  if (options !== undefined) {
    const texts = Object.fromEntries(options.map((one) => [one, one.toUpperCase()]));
    return <Select label={label} hint={hint} name={name} value={text} options={texts} />;
  }
  if (name !== 'certificate')
    return <Input label={label} hint={hint} name={name} value={text} isRequired={isRequired} />;
  return (
    <Field label={label} hint={hint}>
      <textarea name={name} rows={2} defaultValue={text} />
    </Field>
  );
}

interface Props {
  readonly kinds: Inbox['kinds'];
  /** Undefined for a new one. */
  readonly source: Source | undefined;
  readonly onClose: () => void;
}

export function SourceSheet({ kinds, source, onClose }: Props): JSX.Element {
  const [kind, setKind] = useState(source?.settings.kind ?? kinds[0]?.kind);
  const [notes, setNotes] = useState<readonly Explanation[]>();
  const action = useAction();
  const fields = kinds.find((one) => one.kind === kind)?.fields ?? [];
  const stored: Readonly<Record<string, unknown>> = source?.settings ?? {};
  const readForm = (values: Values): ParamsOf<'inbox_saveSource'> => {
    const own = Object.fromEntries(fields.map((field) => [field.name, readValue(field, values)]));
    const settings = { kind, ...own } as Source['settings'];
    return { id: source?.id, settings, password: values.password || undefined };
  };
  const test = async (form: HTMLFormElement | null): Promise<void> => {
    if (!form?.reportValidity()) return;
    const params = readForm(Object.fromEntries(new FormData(form)) as Values);
    setNotes(undefined);
    setNotes((await action.run(() => call('inbox_testSource', params)))?.notes);
  };
  const passwordHint = source?.lacksPassword === false ? words().passwordKept : undefined;
  return (
    <FormSheet
      title={source?.label ?? words().add}
      verb={words().save}
      isDisabled={action.isBusy}
      onSubmit={(values, onProgress) => call('inbox_saveSource', readForm(values), onProgress)}
      onClose={onClose}
    >
      {source === undefined && (
        <Select label={words().kind} name="kind" options={words().kinds} onChange={setKind} />
      )}
      {fields.map((field) => (
        <div key={`${kind} ${field.name}`}>
          <Control field={field} value={stored[field.name]} />
          {field.name === 'user' && (
            <Field label={words().password} hint={passwordHint}>
              <input name="password" type="password" autocomplete="new-password" />
            </Field>
          )}
        </div>
      ))}
      <div class="actions">
        <button
          type="button"
          class="soft"
          disabled={action.isBusy}
          onClick={({ currentTarget }) => test(currentTarget.form)}
        >
          {words().test}
        </button>
      </div>
      <Notice of={action} />
      <div role="status">
        {notes?.map((note) => (
          <p key={note.reason} class="note">
            <Explained text={note} />
          </p>
        ))}
      </div>
    </FormSheet>
  );
}
