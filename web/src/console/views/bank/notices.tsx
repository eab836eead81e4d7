// The members who must be told that their debit or payout has changed.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SendReport } from '../billing/send.js';

const words = selectWords(consolePart, 'bankNotices');

export function Notices(): JSX.Element | null {
  const rows = useQuery('notices_list', {}).data ?? [];
  const action = useAction();
  const [report, setReport] = useState<ResultOf<'notices_send'>>();
  if (rows.length === 0 && report === undefined) return null;
  const count = rows.filter(({ hasMail }) => hasMail).length;
  const send = (): void =>
    void action.run(async (show) => setReport(await call('notices_send', {}, show)));
  return (
    <div class="bank-block bank-notices">
      {rows.length > 0 && <p class="note alarm">{words().title({ n: rows.length })}</p>}
      {rows.map(({ member, name, text }) => (
        <details key={member}>
          <summary>
            <bdi>{name}</bdi>
          </summary>
          <p class="small">{text}</p>
          <button
            type="button"
            class="soft"
            disabled={action.isBusy}
            onClick={() => action.run(() => call('notices_markTold', { member }))}
          >
            {words().told}
          </button>
        </details>
      ))}
      {count > 0 && (
        <div class="actions">
          <button type="button" disabled={action.isBusy} onClick={send}>
            {words().send({ count })}
          </button>
        </div>
      )}
      <Notice of={action} />
      <SendReport report={report} />
    </div>
  );
}
