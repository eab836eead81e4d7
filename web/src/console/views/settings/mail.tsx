// The mail server through which invoices leave.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call, type ParamsOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { shareLink } from '../../kit/ownLink.js';
import { hasUnsavedInput, SaveForm } from './saveForm.js';
import { words } from './words.js';

const SUBMISSION_PORT = 587;

const save = async (values: Readonly<Record<string, string>>): Promise<unknown> =>
  call('mail_setSettings', {
    ...(values as unknown as ParamsOf<'mail_setSettings'>),
    port: Number(values.port),
    allowSelfSigned: 'allowSelfSigned' in values,
    password: values.password || undefined,
    consoleUrl: (await shareLink(location.origin + location.pathname)).url,
  });

function TestMail(): JSX.Element {
  const action = useAction();
  const [address, setAddress] = useState<string>();
  const send = async () => setAddress((await action.run(() => call('mail_test', {})))?.to);
  return (
    <>
      <div class="actions save">
        <button
          type="button"
          class="soft"
          disabled={action.isBusy || hasUnsavedInput()}
          onClick={send}
        >
          {words().testMail}
        </button>
        <span role="status">{address !== undefined && words().testSent({ address })}</span>
      </div>
      <Notice of={action} />
    </>
  );
}

export function MailServer(): JSX.Element | null {
  const { data } = useQuery('mail_settings', {});
  if (data === undefined) return null;
  const [{ settings }, fields] = [data, words().mailFields];
  return (
    <Section title={words().mailServer}>
      <p class="quiet">
        {words().mailHint} {words().appPasswordHint} {words().microsoftHint}
      </p>
      <SaveForm save={save}>
        <Field label={fields.host}>
          <input name="host" required defaultValue={settings?.host} />
        </Field>
        <Field label={fields.port}>
          <input
            name="port"
            type="number"
            required
            defaultValue={String(settings?.port ?? SUBMISSION_PORT)}
          />
        </Field>
        <Field label={fields.security}>
          <select name="security">
            {Object.entries(words().securities).map(([name, label]) => (
              <option key={name} value={name} selected={name === settings?.security}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        <Field label={fields.from}>
          <input name="from" type="email" required defaultValue={settings?.from} />
        </Field>
        <Field label={fields.user}>
          <input name="user" autocomplete="off" defaultValue={settings?.user} />
        </Field>
        <Field
          label={fields.password}
          hint={settings?.hasPassword ? words().passwordKept : undefined}
        >
          <input name="password" type="password" autocomplete="new-password" />
        </Field>
        <Field label={fields.treasurer} hint={words().treasurerHint}>
          <input name="treasurer" type="email" defaultValue={settings?.treasurer} />
        </Field>
        <label class="switch field">
          <input
            type="checkbox"
            name="allowSelfSigned"
            defaultChecked={settings?.allowSelfSigned}
          />
          {fields.allowSelfSigned}
        </label>
      </SaveForm>
      {settings !== undefined && <TestMail />}
    </Section>
  );
}
