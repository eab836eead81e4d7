// Turns IPv6 on or off for the ports of machines and homes.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call } from '../../kit/api.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

export function Ipv6Setting({ isOn }: { readonly isOn: boolean }): JSX.Element {
  const action = useAction();
  const [wasOn] = useState(isOn);
  const text = words().ipv6;
  const toggle = (): Promise<unknown> =>
    action.run(() => call('neighbours_setIpv6', { isOn: !isOn }));
  return (
    <Section title={text.title}>
      <p>{isOn ? text.on : text.off}</p>
      {isOn !== wasOn && (
        <p class="note" role="status">
          {text.restart}
        </p>
      )}
      <Notice of={action} />
      <div class="actions">
        <button type="button" class="soft" disabled={action.isBusy} onClick={toggle}>
          {isOn ? text.turnOff : text.turnOn}
        </button>
      </div>
    </Section>
  );
}
