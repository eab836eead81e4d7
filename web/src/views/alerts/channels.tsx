// The alert channels of a home or a neighbour's machine: set up, test and remove each.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { AlertChannel } from '../../../../home/src/setup/householdMethods.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Section } from '../../kit/section.js';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import { Problem, useAction } from '../settings/fields.js';
import { type AskAlerts, ChannelForm } from './form.js';
import { alertWords } from './words.js';

const CHANNELS = ['mail', 'mqtt', 'webhook'] as const;

export type Listed = MyMethods['my_alerts']['result'];

interface ChannelsProps {
  readonly listed: Listed;
  /** What each channel does, shown until it is set up. */
  readonly about: Readonly<Record<AlertChannel['channel'], string>>;
  readonly ask: AskAlerts;
  readonly onChanged: () => void;
}

export const AlertChannels = ({ listed, ...shared }: ChannelsProps): JSX.Element => (
  <>
    {CHANNELS.map((name) => (
      <Channel
        key={name}
        name={name}
        stored={listed.channels.find(({ channel }) => channel === name)}
        broker={listed.broker}
        {...shared}
      />
    ))}
  </>
);

interface ChannelProps extends Omit<ChannelsProps, 'listed'> {
  readonly name: AlertChannel['channel'];
  readonly stored: AlertChannel | undefined;
  readonly broker: string | null;
}

type Tested = MyMethods['my_alert_test']['result'];

function describeChannel({ channel, server = '', to = '' }: AlertChannel): string {
  const { mailTo, mqttTo, webhookSet } = alertWords();
  return channel === 'mail'
    ? mailTo({ to, server })
    : channel === 'mqtt'
      ? mqttTo({ server })
      : webhookSet;
}

function Channel({ name, stored, broker, about, ask, onChanged }: ChannelProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const [tested, setTested] = useState<Tested | 'running'>();
  const { refused, run } = useAction();
  const say = alertWords();
  const test = (): void =>
    run(async () => {
      setTested('running');
      await ask('my_alert_test', { channel: name }).then(setTested);
    });
  const remove = (): void => {
    setTested(undefined);
    run(() => ask('my_alert_remove', { channel: name }).then(onChanged));
  };
  const onSaved = (): void => {
    setOpen(false);
    onChanged();
    test();
  };
  return (
    <Section title={say.channels[name]}>
      <p class={stored ? 'wraps' : 'quiet'}>{stored ? describeChannel(stored) : about[name]}</p>
      <div role="status">{tested && !refused && <TestOutcome tested={tested} />}</div>
      <Problem text={refused && sentenceOf(refused)} />
      <div class="actions">
        <button type="button" class="soft" onClick={() => setOpen(true)}>
          {stored ? say.change : say.setUp}
        </button>
        {stored && (
          <>
            <button type="button" class="soft" onClick={test}>
              {say.test}
            </button>
            <button type="button" class="soft" onClick={remove}>
              {say.remove}
            </button>
          </>
        )}
      </div>
      {isOpen && (
        <ChannelForm
          channel={name}
          stored={stored}
          broker={broker}
          ask={ask}
          onSaved={onSaved}
          onClose={() => setOpen(false)}
        />
      )}
    </Section>
  );
}

function TestOutcome({ tested }: { readonly tested: Tested | 'running' }): JSX.Element {
  const say = alertWords();
  if (tested === 'running') return <p class="note">{say.testing}</p>;
  if (tested.problem === null) return <p class="note">{say.sent}</p>;
  return (
    <p class="note alarm wraps">
      <b>{say.failed}</b>
      <span class="small below" lang={tested.isUntrusted ? undefined : 'en'}>
        {tested.isUntrusted ? say.untrusted : tested.problem}
      </span>
    </p>
  );
}
