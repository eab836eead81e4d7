// The view of the channels by which the home alerts its household.
import type { JSX } from 'preact';
import { Trouble } from '../../kit/trouble.js';
import { my } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { AlertChannels } from './channels.js';
import { alertWords } from './words.js';

export function AlertsView(): JSX.Element {
  const { value, trouble, again } = useMy('my_alerts', {});
  const say = alertWords();
  return (
    <>
      <h1>{say.title}</h1>
      <p class="quiet">{say.why}</p>
      <Trouble of={trouble} />
      {value && <AlertChannels listed={value} about={say.about} ask={my} onChanged={again} />}
    </>
  );
}
