// Signs a browser in with the one-time code from the log.
import type { JSX } from 'preact';
import { connection } from '../console/kit/api.js';
import { Field, Form } from '../console/kit/controls.js';
import { useAction } from '../console/kit/hooks.js';
import { callLauncher, refresh } from './api.js';
import { Screen, Submit, words } from './parts.js';

export function SignIn(): JSX.Element {
  const action = useAction();
  const text = words().code;
  const claim = ({ code = '' }: Readonly<Record<string, string>>) =>
    action.run(async () => {
      connection.token.value = (await callLauncher('claim', { code })).token;
      await refresh();
    });
  return (
    <Screen title={text.title} about={text.about}>
      <Form onSubmit={claim}>
        <Field label={text.code}>
          <input
            name="code"
            class="one-time"
            required
            maxLength={40}
            placeholder="XXXX-XXXX-XXXX"
            autocomplete="one-time-code"
            autocapitalize="characters"
            spellcheck={false}
          />
        </Field>
        <Submit of={action} verb={words().common.continue} />
      </Form>
      <section class="section">
        <h2>{text.where}</h2>
        <ul class="rows places small">
          <li>
            {text.debian} <code>sudo journalctl -u busbar -n 20</code>
          </li>
          <li>
            {text.container} <code>docker logs my-busbar</code>
          </li>
          <li>{text.homeAssistant}</li>
          <li>
            {text.terminal} <code>busbar run</code>
          </li>
        </ul>
      </section>
    </Screen>
  );
}
