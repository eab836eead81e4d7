// The dialogs that change where backups go, and that encrypt them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../../kit/api.js';
import { FormSheet, Input, Select } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

interface Props {
  readonly onClose: () => void;
}

/** A code that nobody has noted would lose the backups, so the operator types it. */
function CodeField(): JSX.Element {
  const action = useAction();
  const [code, setCode] = useState<string>();
  const create = async () => setCode((await call('recovery_newCode', {})).code);
  return (
    <>
      {code === undefined ? (
        <div class="actions">
          <button type="button" class="soft" onClick={() => action.run(create)}>
            {words().noCode}
          </button>
        </div>
      ) : (
        <p class="note">
          {words().newCode} <code class="secret">{code}</code>
        </p>
      )}
      <Notice of={action} />
      <Input label={words().typeCode} hint={words().typeCodeHint} name="code" isRequired />
    </>
  );
}

function FolderSheet({ onClose }: Props): JSX.Element {
  const { encryption } = useQuery('backups_list', {}).data ?? {};
  const { data: disks } = useQuery('backups_disks', {});
  const options = (disks ?? []).map(({ folder, freeBytes }) => [
    folder,
    words().diskOption({ folder, gigabytes: Math.floor(freeBytes / 1e9) }),
  ]);
  return (
    <FormSheet
      title={words().backups}
      verb={words().changeFolder}
      onClose={onClose}
      onSubmit={({ disk = '', folder, code }, onProgress) =>
        call('backups_setFolder', { folder: folder || disk, code }, onProgress)
      }
    >
      {disks?.length === 0 && <p class="note">{words().noDisks}</p>}
      {options.length > 0 && (
        <Select label={words().disk} name="disk" options={Object.fromEntries(options)} />
      )}
      <Input
        label={words().otherFolder}
        hint={words().oldBackupsStay}
        name="folder"
        isRequired={options.length === 0}
      />
      {(encryption === 'off' || encryption === 'noCode') && <CodeField />}
    </FormSheet>
  );
}

export const EncryptSheet = ({ onClose }: Props): JSX.Element => (
  <FormSheet
    title={words().backups}
    verb={words().encrypt}
    onClose={onClose}
    onSubmit={({ code = '' }, onProgress) => call('backups_setEncryption', { code }, onProgress)}
  >
    <p>{words().encryptWhy}</p>
    <CodeField />
  </FormSheet>
);

/** By the message on the button that opens each. */
export const SHEETS = {
  changeFolder: FolderSheet,
  encrypt: EncryptSheet,
};
