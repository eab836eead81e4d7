// Creates the invitation for a neighbour's machine, and shows the command that uses it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Sheet } from '../../../kit/sheet.js';
import { type Address, AddressFields, AddressTest } from '../../kit/addressFields.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Field, Form } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { words } from './words.js';

export function Command({ text }: { readonly text: string }): JSX.Element {
  const [isCopied, setCopied] = useState(false);
  const copy = () => navigator.clipboard.writeText(text).then(() => setCopied(true));
  return (
    <p class="command machine-command">
      <code>{text}</code>
      <button type="button" class="soft" onClick={copy}>
        {isCopied ? words().copied : words().copyCommand}
      </button>
    </p>
  );
}

interface InviteProps {
  readonly address: ResultOf<'neighbours_list'>['address'];
  readonly onClose: () => void;
}

export function InviteSheet({ address, onClose }: InviteProps): JSX.Element {
  const action = useAction();
  const [made, setMade] = useState<ResultOf<'neighbours_invite'>>();
  const [used, setUsed] = useState<Address>(address);
  const text = words();
  const submit = async ({
    name = '',
    host = '',
    port,
  }: Readonly<Record<string, string>>): Promise<void> => {
    const typed = { host, port: Number(port) };
    setUsed(typed);
    setMade(await action.run(() => call('neighbours_invite', { name, ...typed })));
  };
  if (made !== undefined)
    return (
      <Sheet title={text.invite} onClose={onClose} staysOpen>
        <p>{text.send}</p>
        <Command text={`busbar setup --join ${made.text}`} />
        <p class="quiet small">{text.once({ time: formatTime(made.expiresMs) })}</p>
        <p class="note">{text.open({ port: address.port })}</p>
        <AddressTest {...used} purpose="machines" />
        <p class="quiet small">{text.renewBackup}</p>
      </Sheet>
    );
  return (
    <Sheet title={text.invite} onClose={onClose} staysOpen>
      <p>{session.value?.isSharing ? text.seesSums : text.seesAll}</p>
      {session.value?.isSharing && <p class="note small">{text.sumsPrivacy}</p>}
      <Form onSubmit={submit}>
        <Field label={text.machineName} hint={text.machineHint}>
          <input name="name" required maxLength={64} />
        </Field>
        <AddressFields address={address} purpose="machines" hint={text.hostHint} />
        <p class="note">{text.open({ port: address.port })}</p>
        <Notice of={action} />
        <div class="actions">
          <button type="submit" disabled={action.isBusy}>
            {text.create}
          </button>
        </div>
      </Form>
    </Sheet>
  );
}
