// The dialog in which the treasurer words the mails of invoices and reminders.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Field } from '../../kit/controls.js';
import { FormSheet, Input, type Values } from '../../kit/formSheet.js';
import { LANGUAGE_NAMES } from '../../../../../messages/generated/languages.js';
import { Notice } from '../../kit/notice.js';
import { call } from '../../kit/api.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { language, selectWords } from '../../../show/language.js';
import { useQuery } from '../../kit/hooks.js';

const words = selectWords(consolePart, 'mailTexts');

const ROWS = { opening: 4, reminder: 2, closing: 3 };

function TextSheet({ onClose }: { readonly onClose: () => void }): JSX.Element {
  const [chosen, choose] = useState(language.value);
  const [isEdited, setEdited] = useState(false);
  const query = useQuery('mail_texts', { language: chosen });
  const { data } = query;
  const save = (values: Values): Promise<unknown> =>
    call('mail_setTexts', { ...values, language: chosen });
  return (
    <FormSheet
      title={words().title}
      verb={words().save}
      isDisabled={!data}
      onSubmit={save}
      onClose={onClose}
    >
      <Field label={words().language}>
        <select
          value={chosen}
          disabled={isEdited}
          onChange={({ currentTarget }) => choose(currentTarget.value as typeof chosen)}
        >
          {Object.entries(LANGUAGE_NAMES).map(([code, name]) => (
            <option key={code} value={code}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      {data === undefined ? (
        <Notice of={query} />
      ) : (
        <div key={JSON.stringify(data)} onInput={() => setEdited(true)}>
          <Input label={words().subject} name="subject" value={data.subject} />
          {(['opening', 'reminder', 'closing'] as const).map((name) => (
            <Field key={name} label={words()[name]}>
              <textarea name={name} rows={ROWS[name]} defaultValue={data[name]} />
            </Field>
          ))}
        </div>
      )}
      <p class="small quiet">{words().hint({ marks: '{name}, {community}, {period}' })}</p>
    </FormSheet>
  );
}

export function MailTexts(): JSX.Element {
  const [isOpen, open] = useState(false);
  return (
    <>
      <button type="button" class="soft" onClick={() => open(true)}>
        {words().title}
      </button>
      {isOpen && <TextSheet onClose={() => open(false)} />}
    </>
  );
}
