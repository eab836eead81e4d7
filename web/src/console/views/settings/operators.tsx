// Who may sign in to the console, and invitations for a second treasurer or an auditor.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { Sheet } from '../../../kit/sheet.js';
import { call, type ResultOf } from '../../kit/api.js';
import { useAction } from '../../kit/hooks.js';
import { LinkReach } from '../../kit/linkReach.js';
import { type SharedLink, shareLink } from '../../kit/ownLink.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Command } from '../neighbours/invite.js';
import { words } from './words.js';

type Props = Pick<ResultOf<'settings_get'>, 'operators' | 'auditors' | 'invitations'>;

export function Operators({ operators, auditors, invitations }: Props): JSX.Element {
  const action = useAction();
  const [link, setLink] = useState<SharedLink>();
  const renderButton = (label: string, work: () => Promise<unknown>): JSX.Element => (
    <button
      key={label}
      type="button"
      class="button soft"
      disabled={action.isBusy}
      onClick={() => action.run(work)}
    >
      {label}
    </button>
  );
  return (
    <Section title={words().operators}>
      <ul class="rows attention">
        {operators.map((name) => (
          <li key={name}>
            <span>
              <bdi>{name}</bdi>
              <small class="quiet below">
                {words().roles[auditors.includes(name) ? 'auditor' : 'treasurer']}
              </small>
            </span>
            {name === session.value?.operator ? (
              <span class="quiet">{words().you}</span>
            ) : (
              renderButton(words().remove, () => call('settings_removeOperator', { name }))
            )}
          </li>
        ))}
        {invitations > 0 && (
          <li>
            {words().openInvitations({ count: invitations })}
            {renderButton(words().withdraw, () => call('settings_withdrawInvitations', {}))}
          </li>
        )}
      </ul>
      <div class="actions save">
        {(['treasurer', 'auditor'] as const).map((role) =>
          renderButton(words().invite[role], async () =>
            setLink(await shareLink((await call('settings_invite', { role })).link)),
          ),
        )}
      </div>
      <Notice of={action} />
      {link !== undefined && (
        <Sheet title={words().invitation} onClose={() => setLink(undefined)} staysOpen>
          <p>{words().sendLink}</p>
          <Command text={link.url} />
          <LinkReach reach={link.reach} />
        </Sheet>
      )}
    </Section>
  );
}
