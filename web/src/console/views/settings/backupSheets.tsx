// The dialogs that change where backups go, and whether they are encrypted.
import type { JSX } from 'preact';
import { call } from '../../kit/api.js';
import { FormSheet, Input, Select } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { words } from './words.js';

interface Props {
  readonly onClose: () => void;
}

function FolderSheet({ onClose }: Props): JSX.Element {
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
      onSubmit={({ disk = '', folder }, onProgress) =>
        call('backups_setFolder', { folder: folder || disk }, onProgress)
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
    </FormSheet>
  );
}

const EncryptSheet = ({ onClose }: Props): JSX.Element => (
  <FormSheet
    title={words().backups}
    verb={words().encrypt}
    onClose={onClose}
    onSubmit={({ code = '' }, onProgress) => call('backups_setEncryption', { code }, onProgress)}
  >
    <Input label={words().typeCode} hint={words().typeCodeHint} name="code" isRequired />
  </FormSheet>
);

const StopEncryptingSheet = ({ onClose }: Props): JSX.Element => (
  <FormSheet
    title={words().backups}
    verb={words().stopEncrypting}
    onClose={onClose}
    onSubmit={(_, onProgress) => call('backups_setEncryption', {}, onProgress)}
  >
    <p>{words().stopEncryptingHint}</p>
  </FormSheet>
);

/** By the message on the button that opens each. */
export const SHEETS = {
  changeFolder: FolderSheet,
  encrypt: EncryptSheet,
  stopEncrypting: StopEncryptingSheet,
};
