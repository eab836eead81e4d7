// Asks for today's date after a long break, and reports a clock that is behind the records.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../../kit/api.js';
import { formatDate } from '../../kit/format.js';
import { reloadQueries, useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

export function ClockNotice(): JSX.Element | null {
  const { data } = useQuery('clock_get', {});
  const action = useAction();
  // The node reads a confirmation a moment later than the view reloads.
  const [isConfirmed, setConfirmed] = useState(false);
  const [isDenied, setDenied] = useState(false);
  if (isConfirmed) return <p role="status">{words().clockConfirmed}</p>;
  if (data === undefined || !(data.isUnconfirmed || data.isChainAhead)) return null;
  const days = { today: formatDate(data.today), blockDay: formatDate(data.blockDay) };
  if (data.isChainAhead)
    return (
      <p class="note alarm" role="alert">
        {words().chainAhead(days)}
      </p>
    );
  const confirm = async (): Promise<void> => {
    const result = await action.run(() => call('clock_confirm', { day: data.today }));
    setConfirmed(result !== undefined);
  };
  const deny = (): void => {
    setDenied(true);
    reloadQueries();
  };
  return (
    <section class="note date-question">
      <h2>{words().askDate(days)}</h2>
      <p role="status">{isDenied ? words().correctClock : words().askDateAbout(days)}</p>
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={confirm}>
          {words().confirmDate(days)}
        </button>
        <button type="button" class="soft" data-reads onClick={deny}>
          {isDenied ? words().checkClock : words().denyDate}
        </button>
      </div>
      <Notice of={action} />
    </section>
  );
}
