// The form of one alert channel. Stored secrets are never shown.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { AlertChannel } from '../../../../home/src/setup/householdMethods.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Sheet } from '../../kit/sheet.js';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import type { Refused } from '../../source/call.js';
import { Problem, readField, TextField, takeForm, useAction } from '../settings/fields.js';
import { alertWords } from './words.js';

/** Rejects with a `Refused`. */
export type AskAlerts = <Name extends 'my_alert_set' | 'my_alert_test' | 'my_alert_remove'>(
  name: Name,
  params: MyMethods[Name]['params'],
) => Promise<MyMethods[Name]['result']>;

interface FormProps {
  readonly ask: AskAlerts;
  readonly channel: AlertChannel['channel'];
  readonly stored: AlertChannel | undefined;
  readonly broker: string | null;
  readonly onSaved: () => void;
  readonly onClose: () => void;
}

type FieldsProps = Pick<FormProps, 'channel' | 'stored'>;

const MAX_CERTIFICATE_BYTES = 65_536;

async function save({ ask, channel }: FormProps, form: FormData): Promise<void> {
  const file = form.get('certificate');
  const hasFile = file instanceof File && file.name !== '';
  await ask('my_alert_set', {
    channel,
    server: readField(form, 'server'),
    user: readField(form, 'user'),
    from: readField(form, 'from'),
    to: readField(form, 'to'),
    format: readField(form, 'format') as AlertChannel['format'],
    secret: readField(form, 'secret', channel !== 'webhook'),
    certificate: hasFile ? await file.slice(0, MAX_CERTIFICATE_BYTES).text() : undefined,
    useBroker: form.has('useBroker') || undefined,
  });
}

function describeRefusal(channel: FormProps['channel'], refused: Refused): string {
  const { wrong } = alertWords();
  const field = String(refused.data.field);
  if (refused.code !== 'USAGE') return sentenceOf(refused);
  if (field === 'certificate') return wrong.certificate;
  if (channel === 'webhook') return wrong.address;
  if (field === 'server') return channel === 'mail' ? wrong.mailServer : wrong.mqttServer;
  return field === 'secret' ? wrong.password : wrong.mailbox;
}

export function ChannelForm(props: FormProps): JSX.Element {
  const { channel, stored, broker, onSaved, onClose } = props;
  const isOffered = channel === 'mqtt' && broker !== null;
  const [usesBroker, setUsesBroker] = useState(isOffered && (stored?.server ?? broker) === broker);
  const { isBusy, refused, run } = useAction();
  const say = alertWords();
  const submit = (event: SubmitEvent): void => {
    const form = takeForm(event);
    run(() => save(props, form).then(onSaved));
  };
  return (
    <Sheet title={say.channels[channel]} onClose={onClose} staysOpen>
      <form onSubmit={submit}>
        {isOffered && (
          <label class="switch field">
            <input
              type="checkbox"
              name="useBroker"
              checked={usesBroker}
              onChange={({ currentTarget }) => setUsesBroker(currentTarget.checked)}
            />
            {say.useBroker({ server: broker })}
          </label>
        )}
        {channel === 'webhook' && <WebhookFields channel={channel} stored={stored} />}
        {channel !== 'webhook' && !usesBroker && <ServerFields channel={channel} stored={stored} />}
        {!usesBroker && (
          <details class="field">
            <summary>{say.selfSigned}</summary>
            <label class="field">
              <span>{stored?.hasCertificate ? say.certificateKept : say.certificate}</span>
              <input type="file" name="certificate" accept=".pem,.crt,.cer" />
            </label>
          </details>
        )}
        <Problem text={refused && describeRefusal(channel, refused)} />
        <div class="actions">
          <button type="submit" aria-busy={isBusy}>
            {say.save}
          </button>
        </div>
      </form>
    </Sheet>
  );
}

function ServerFields({ channel, stored }: FieldsProps): JSX.Element {
  const say = alertWords();
  const example = channel === 'mail' ? 'smtps://mail.example.org' : 'mqtt://homeassistant.local';
  return (
    <>
      <TextField
        name="server"
        label={say.server}
        example={example}
        initial={stored?.server}
        isRequired
      />
      <TextField name="user" label={say.user} initial={stored?.user} />
      <TextField name="secret" label={stored?.user ? say.passwordKept : say.password} isSecret />
      {channel === 'mail' && (
        <>
          <TextField name="from" label={say.from} initial={stored?.from} isRequired />
          <TextField name="to" label={say.to} initial={stored?.to} isRequired />
        </>
      )}
    </>
  );
}

function WebhookFields({ stored }: FieldsProps): JSX.Element {
  const [format, setFormat] = useState<string>(stored?.format ?? 'json');
  const say = alertWords();
  return (
    <>
      <TextField
        name="secret"
        label={stored ? say.addressKept : say.address}
        example="https://ntfy.example.org/my-home"
        isRequired={stored === undefined}
      />
      <label class="field">
        <span>{say.format}</span>
        <select
          name="format"
          value={format}
          onInput={({ currentTarget }) => setFormat(currentTarget.value)}
        >
          <option value="json">{say.json}</option>
          <option value="text">{say.text}</option>
        </select>
      </label>
    </>
  );
}
