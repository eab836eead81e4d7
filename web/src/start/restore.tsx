// Restores a home from its recovery file, or a community from its backup.
import { House, Users } from 'lucide-preact';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { MAX_RECOVERY_FILE_BYTES } from '../../../core/src/limits.js';
import { Failure, sendFile } from '../console/kit/api.js';
import { Field, FileDrop, Form } from '../console/kit/controls.js';
import { useAction } from '../console/kit/hooks.js';
import { installation, takeStep } from './api.js';
import { Card } from './choice.js';
import {
  Confirmation,
  readOptional,
  readSmallFile,
  Screen,
  Submit,
  TextOrFile,
  words,
} from './parts.js';

type Values = Readonly<Record<string, string>>;

const MAX_ERASURES_BYTES = 500_000;

export function Restore(): JSX.Element {
  const text = words().restore;
  return (
    <Screen title={words().choice.restore} about={text.about} back="#">
      <Card href="#restoreHome" icon={House} title={text.home} about={text.homeAbout} />
      <Card
        href="#restoreCommunity"
        icon={Users}
        title={text.community}
        about={text.communityAbout}
      />
    </Screen>
  );
}

export function RestoreHome(): JSX.Element {
  const action = useAction();
  const [recoveryFile, setRecoveryFile] = useState('');
  const text = words().restore;
  const restore = (values: Values) =>
    action.run(() =>
      takeStep('restoreHome', {
        recoveryFile,
        passphrase: readOptional(values.passphrase),
        isOldMachineOff: 'isOff' in values,
      }),
    );
  const read = (file: File) =>
    action.run(async () => setRecoveryFile(await readSmallFile(file, MAX_RECOVERY_FILE_BYTES)));
  return (
    <Screen title={text.home} about={text.homeAbout} back="#restore">
      <Form onSubmit={restore}>
        <TextOrFile
          drop={text.dropRecovery}
          paste={words().join.paste}
          text={recoveryFile}
          onText={setRecoveryFile}
          onFile={read}
        />
        <Field label={text.passphrase} hint={text.passphraseHint}>
          <input name="passphrase" maxLength={100} autocomplete="off" spellcheck={false} />
        </Field>
        <Confirmation name="isOff" label={text.isOff} />
        <Submit of={action} verb={text.restore} />
      </Form>
    </Screen>
  );
}

export const RecoveryCodeField = (): JSX.Element => (
  <Field label={words().restore.code} hint={words().restore.codeHint}>
    <input name="recoveryCode" maxLength={100} autocomplete="off" spellcheck={false} />
  </Field>
);

const PathField = (): JSX.Element => (
  <Field label={words().restore.path} hint={words().restore.pathHint}>
    <input
      name="path"
      defaultValue={installation.value?.state.setAside?.backups}
      required
      autocomplete="off"
      spellcheck={false}
    />
  </Field>
);

const NeighboursQuestion = (): JSX.Element => (
  <fieldset>
    <legend>{words().restore.hadNeighbours}</legend>
    {(['alone', 'together'] as const).map((answer) => (
      <label key={answer} class="card">
        <input type="radio" name="neighbours" value={answer} required />
        <span>
          <b>{words().restore[answer]}</b>
          <small class="quiet below">{words().restore[`${answer}About`]}</small>
        </span>
      </label>
    ))}
  </fieldset>
);

export function RestoreCommunity(): JSX.Element {
  const action = useAction();
  const [source, setSource] = useState<'folder' | 'file'>('folder');
  const [file, setFile] = useState<File>();
  const erasuresInput = useRef<HTMLInputElement>(null);
  /** A mistake in another field does not send a large file again. */
  const sent = useRef<File | undefined>(undefined);
  const text = words().restore;
  const restore = async (values: Values): Promise<void> => {
    const list = erasuresInput.current?.files?.[0];
    const erasures = list && (await readSmallFile(list, MAX_ERASURES_BYTES));
    if (source === 'file') {
      if (file === undefined) throw new Failure('USAGE', text.noFile);
      if (sent.current !== file) await sendFile('uploadBackup', file);
      sent.current = file;
    }
    const recoveryCode = readOptional(values.recoveryCode);
    const isOldMachineOff = 'isOff' in values;
    await takeStep('restoreCommunity', {
      path: values.path,
      isOldMachineOff,
      hadNeighbours: values.neighbours !== 'alone',
      recoveryCode,
      erasures,
    });
    sent.current = undefined;
  };
  return (
    <Screen title={text.community} about={text.sameAddress} back="#restore">
      <Form onSubmit={(values) => action.run(() => restore(values))}>
        <NeighboursQuestion />
        <div class="choice field">
          {(['folder', 'file'] as const).map((one) => (
            <button
              key={one}
              type="button"
              class="soft"
              aria-pressed={one === source}
              onClick={() => setSource(one)}
            >
              {text[one]}
            </button>
          ))}
        </div>
        {source === 'file' ? (
          <FileDrop label={file?.name ?? text.dropBackup} onFiles={([one]) => setFile(one)} />
        ) : (
          <PathField />
        )}
        <RecoveryCodeField />
        <details class="field">
          <summary>{words().found.more}</summary>
          <Field label={text.erasures} hint={text.erasuresHint}>
            <input type="file" ref={erasuresInput} />
          </Field>
        </details>
        <Confirmation name="isOff" label={text.isOff} />
        <Submit
          of={action}
          verb={action.isBusy && source === 'file' ? text.uploading : text.restore}
        />
      </Form>
    </Screen>
  );
}
