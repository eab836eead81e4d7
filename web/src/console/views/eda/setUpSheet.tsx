// The dialogs that set EDA up, and that turn it off.
import type { JSX } from 'preact';
import { call, type ResultOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { FormSheet, Input, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { words as inboxWords } from '../inbox/words.js';
import { words } from './words.js';

type Settings = NonNullable<ResultOf<'eda_get'>['settings']>;

const MAIN = ['partnerId', 'communityId', 'gridOperators', 'imapHost', 'smtpHost', 'user'] as const;
const ADVANCED = ['imapPort', 'smtpPort', 'domain'] as const;
const DEFAULTS: Partial<Settings> = { imapPort: 993, smtpPort: 587, domain: 'edanet.at' };

const readForm = ({ gridOperators = '', imapPort, smtpPort, ...texts }: Values): Settings =>
  ({
    ...texts,
    gridOperators: gridOperators.split(/[,;]/).filter((id) => id.trim() !== ''),
    imapPort: Number(imapPort),
    smtpPort: Number(smtpPort),
  }) as Settings;

interface Props {
  /** Undefined before the first set-up. */
  readonly settings: Settings | undefined;
  readonly onClose: () => void;
}

export function SetUpSheet({ settings, onClose }: Props): JSX.Element {
  const { fields } = words();
  const hints: Readonly<Record<string, string>> = words().hints;
  const renderInput = (name: keyof Settings): JSX.Element => {
    const value = [(settings ?? DEFAULTS)[name] ?? ''].flat().join(', ');
    return (
      <Input
        key={name}
        name={name}
        label={fields[name]}
        hint={hints[name]}
        value={value}
        isRequired
      />
    );
  };
  return (
    <FormSheet
      title={words().title}
      verb={words().save}
      onSubmit={(values, onProgress) => call('eda_setUp', readForm(values), onProgress)}
      onClose={onClose}
    >
      {MAIN.map(renderInput)}
      <Field label={fields.password} hint={settings && inboxWords().passwordKept}>
        <input name="password" type="password" autocomplete="new-password" required={!settings} />
      </Field>
      <details>
        <summary>{words().advanced}</summary>
        {ADVANCED.map(renderInput)}
        <Field label={fields.certificate} hint={hints.certificate}>
          <textarea name="certificate" rows={2} defaultValue={settings?.certificate ?? ''} />
        </Field>
      </details>
    </FormSheet>
  );
}

export function TurnOffSheet({ onClose }: Pick<Props, 'onClose'>): JSX.Element {
  const pending = useQuery('eda_points', {}).data?.points.filter((row) => row.isPending) ?? [];
  const { turnOff, turnOffHint, states } = words();
  return (
    <FormSheet
      title={turnOff}
      verb={turnOff}
      onSubmit={() => call('eda_turnOff', {})}
      onClose={onClose}
    >
      <p>{turnOffHint}</p>
      <ul>
        {pending.map(({ point, name, state }) => (
          <li key={point} class="wraps">
            {name}, {point}: {states[state]}
          </li>
        ))}
      </ul>
    </FormSheet>
  );
}
