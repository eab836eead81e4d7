// What a new community has and this one lacks: one button for the switches, and steps for the rest.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Explanation } from '../../../../../messages/src/explanation.js';
import { Section } from '../../../kit/section.js';
import { call } from '../../kit/api.js';
import { useExplain } from '../../kit/explained.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { words } from './words.js';

interface Listed {
  readonly name: string;
  readonly title: Explanation;
  readonly effect: Explanation;
  readonly steps?: readonly Explanation[];
  readonly input?: string | undefined;
}

function SettingList({ settings }: { readonly settings: readonly Listed[] }): JSX.Element {
  const format = useExplain();
  return (
    <ul class="missing-settings">
      {settings.map(({ name, title, effect, steps = [], input }) => (
        <li key={name}>
          <b>{format(title)}</b>
          <small class="quiet below">{format(effect)}</small>
          {steps.map(format).join(' ')}
          {input !== undefined && <pre>{input}</pre>}
        </li>
      ))}
    </ul>
  );
}

export function MissingSettings(): JSX.Element | null {
  const { switches = [], others = [] } = useQuery('settings_missing', {}).data ?? {};
  const [isPreviewing, setPreviewing] = useState(false);
  if (switches.length + others.length === 0) return null;
  const text = words().missing;
  const turnOn = (): Promise<void> =>
    call('billing_setSchedule', Object.fromEntries(switches.map(({ name }) => [name, true])));
  const review = switches.length > 0 && (
    <button type="button" class="soft" onClick={() => setPreviewing(true)}>
      {text.review}
    </button>
  );
  return (
    <Section title={text.title} aside={review}>
      {switches.length > 0 && <p>{text.switches({ count: switches.length })}</p>}
      {others.length > 0 && (
        <details>
          <summary>{text.others({ count: others.length })}</summary>
          <SettingList settings={others} />
        </details>
      )}
      {isPreviewing && (
        <FormSheet
          title={text.title}
          verb={text.turnOn}
          onSubmit={turnOn}
          onClose={() => setPreviewing(false)}
        >
          <p class="note">{text.note}</p>
          <SettingList settings={switches} />
        </FormSheet>
      )}
    </Section>
  );
}
