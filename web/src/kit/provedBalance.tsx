// While no node responds: the newest balance that the home has proved, with its date.
import type { JSX } from 'preact';
import { homeNotesPart } from '../../../messages/generated/homeNotes.js';
import { selectWords } from '../show/language.js';
import { money, time } from '../show/numbers.js';
import { useMy } from '../source/live.js';

const words = selectWords(homeNotesPart, 'provedBalance');

export function ProvedBalance(): JSX.Element | null {
  const { provedBalance: proved } = useMy('my_home', {}).value ?? {};
  if (proved === undefined) return null;
  const say = words();
  const date = time(proved.time, { dateStyle: 'long', timeStyle: 'short' });
  return (
    <p class="note">
      <b>{say.title({ time: date })}</b>{' '}
      {say.amounts({ available: money(proved.available), locked: money(proved.locked) })}{' '}
      {proved.arrears !== '0' && `${say.owed({ amount: money(proved.arrears) })} `}
      {say.file}
    </p>
  );
}
