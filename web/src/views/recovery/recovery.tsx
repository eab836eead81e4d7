// Downloads the recovery file and shows its passphrase, and says whether the last file is current.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { recoveryPart } from '../../../../messages/generated/recovery.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { selectWords } from '../../show/language.js';
import { time } from '../../show/numbers.js';
import { my } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { saveFile } from '../../source/save.js';
import { Problem, readField, TextField, takeForm, useAction } from '../settings/fields.js';

const words = selectWords(recoveryPart, 'view');

export function RecoveryView(): JSX.Element {
  const { value, trouble, again } = useMy('my_recovery', {});
  const { isBusy, refused, run } = useAction();
  const [passphrase, setPassphrase] = useState<string>();
  const say = words();
  if (value === undefined) return <Trouble of={trouble} />;
  const { savedAt, isCurrent, isUnencrypted, needsPassword } = value;
  const saved = { time: time(savedAt ?? 0, { dateStyle: 'medium', timeStyle: 'short' }) };
  const stale = isUnencrypted ? say.unencrypted(saved) : say.outdated(saved);
  const download = (event: SubmitEvent): void => {
    const password = readField(takeForm(event), 'password', true);
    run(async () => {
      const shown = await my('my_recovery_passphrase', { password });
      const { name, text } = await my('my_recovery_file', { ...shown, password });
      saveFile(name, 'text/plain', text);
      setPassphrase(shown.passphrase);
      again();
    });
  };
  return (
    <>
      <h1>{say.title}</h1>
      <p class="quiet">{say.why}</p>
      <Section title={say.yours}>
        <p class={isCurrent ? 'note' : 'note alarm'} role="status">
          {savedAt === null ? say.never : isCurrent ? say.current(saved) : stale}
        </p>
        <form onSubmit={download}>
          {needsPassword && <TextField name="password" label={say.password} isRequired isSecret />}
          <Problem
            text={
              refused && (refused.code === 'KEY_FILE' ? say.wrongPassword : sentenceOf(refused))
            }
          />
          <div class="actions">
            <button type="submit" aria-busy={isBusy}>
              {say.download}
            </button>
          </div>
        </form>
        <p class="small quiet field">{say.secret}</p>
      </Section>
      {passphrase !== undefined && (
        <Section title={say.passphrase}>
          <p class="command" role="alert">
            <code>{passphrase}</code>
          </p>
          <p class="field">{say.passphraseAbout}</p>
        </Section>
      )}
      <Section title={say.newComputer}>
        <p>{say.how}</p>
        <p class="small quiet field">{say.holds}</p>
        <p class="small quiet field">{say.lacks}</p>
      </Section>
    </>
  );
}
