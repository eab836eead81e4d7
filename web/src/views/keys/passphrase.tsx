// The passphrase of a key: typed once to open it, twice where it is new.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Refused } from '../../source/call.js';
import { KeyTrouble, keyTrouble } from './trouble.js';
import { keyWords } from './words.js';

const LEAST = 8;

interface PassphraseProps {
  /** What it is for. */
  readonly what: string;
  readonly deed: string;
  readonly isNew: boolean;
  readonly onGive: (passphrase: string) => Promise<void>;
  /** What can be done instead. */
  readonly children?: ComponentChildren;
}

export function Passphrase({ what, deed, isNew, onGive, children }: PassphraseProps) {
  const [said, say] = useState('');
  const [isBusy, work] = useState(false);
  const { passphrase, newPassphrase, again, tooShort, notSame, opening } = keyWords();
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const typed = new FormData(event.currentTarget as HTMLFormElement);
    const text = String(typed.get('passphrase'));
    keyTrouble.value = undefined;
    if (isNew && text.length < LEAST) return say(tooShort);
    if (isNew && text !== typed.get('again')) return say(notSame);
    say(opening);
    work(true);
    try {
      await onGive(text);
    } catch (error) {
      keyTrouble.value = error as Refused;
    }
    say('');
    work(false);
  };
  return (
    <form onSubmit={submit}>
      <p class="quiet">{what}</p>
      <label class="field">
        <span>{isNew ? newPassphrase : passphrase}</span>
        <input
          name="passphrase"
          type="password"
          required
          autocomplete={isNew ? 'new-password' : 'current-password'}
        />
      </label>
      {isNew && (
        <label class="field">
          <span>{again}</span>
          <input name="again" type="password" required autocomplete="new-password" />
        </label>
      )}
      <p class="field quiet" role="status">
        {said}
      </p>
      <KeyTrouble />
      <div class="actions">
        <button type="submit" disabled={isBusy}>
          {deed}
        </button>
        {children}
      </div>
    </form>
  );
}
