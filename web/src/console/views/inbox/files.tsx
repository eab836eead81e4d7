// The files of the inbox: those that wait for the operator, and the lists of the others.
import type { JSX } from 'preact';
import { hrefOf } from '../../../source/route.js';
import { call, download, fetchFile, type ResultOf } from '../../kit/api.js';
import { Badge } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Button, type Work } from '../bank/parts.js';
import { handedStatement } from '../bank/statement.js';
import { importReady, previewDropped } from '../data/outcomes.js';
import type { Source } from './sourceSheet.js';
import { words } from './words.js';

type Row = ResultOf<'inbox_get'>['waiting'][number];

/** The file goes to its view as if it had been dropped there. */
const open =
  ({ id, kind }: Row): Work =>
  async (onProgress) => {
    const file = await fetchFile('inbox_download', { id });
    if (kind === 'bank') handedStatement.value = file;
    else await previewDropped([file], onProgress);
    // Its other values are imported already, and only an import offers to assign the points.
    if (kind === 'points') await importReady(onProgress);
    location.hash = hrefOf(kind === 'bank' ? 'bank' : 'data');
  };

function Controls({ row }: { readonly row: Row }): JSX.Element {
  const action = useAction();
  const { id, name, state, kind, hasCopy } = row;
  const isWaiting = state === 'waiting';
  const dismiss = (): Promise<void> => call('inbox_dismiss', { id, isDismissed: isWaiting });
  const save = (): Promise<void> => download('inbox_download', { id });
  return (
    <>
      <div class="actions">
        {isWaiting && hasCopy && kind !== 'other' && (
          <Button action={action} name={name} text={words().open} work={open(row)} isMain />
        )}
        {isWaiting && hasCopy && (
          <Button action={action} name={name} text={words().download} work={save} isReading />
        )}
        <Button
          action={action}
          name={name}
          text={isWaiting ? words().dismiss : words().undo}
          work={dismiss}
        />
      </div>
      <Notice of={action} />
    </>
  );
}

function AllowSender({
  row,
  sources,
}: {
  readonly row: Row;
  readonly sources: readonly Source[];
}): JSX.Element | null {
  const action = useAction();
  const { id, settings } = sources.find((one) => one.id === row.source) ?? {};
  // A mail with no sender, or with several, names nobody who could be allowed.
  if (settings?.kind !== 'mailbox' || !/^[^\s@]+@[^\s@]+$/.test(row.sender)) return null;
  const senders = [...settings.senders, row.sender];
  const allow: Work = (onProgress) =>
    call('inbox_saveSource', { id, settings: { ...settings, senders } }, onProgress);
  return (
    <>
      <Button action={action} name={row.sender} text={words().allow} work={allow} />
      <Notice of={action} />
    </>
  );
}

export const FileRows = ({
  rows,
  sources = [],
}: {
  readonly rows: readonly Row[];
  readonly sources?: readonly Source[];
}): JSX.Element => (
  <ul class="rows action-rows">
    {rows.map((row) => (
      <li key={row.id}>
        <div>
          <b>
            <bdi>{row.name}</bdi>
          </b>{' '}
          {row.count > 1 && words().andMore({ count: row.count - 1 })}
          {(row.state === 'imported' || (row.state === 'ignored' && row.kind !== 'sender')) && (
            <Badge tone={row.state === 'imported' ? 'good' : 'open'}>{words()[row.state]}</Badge>
          )}
          {row.reason && (
            <p>
              <Explained text={row.reason} />
            </p>
          )}
          <small class="quiet below">
            {[formatTime(row.receivedMs), row.kind !== 'sender' && row.sender, row.origin]
              .filter(Boolean)
              .join(' · ')}
          </small>
        </div>
        {(row.state === 'waiting' || row.state === 'dismissed') && <Controls row={row} />}
        {row.state === 'ignored' && row.kind === 'sender' && (
          <AllowSender row={row} sources={sources} />
        )}
      </li>
    ))}
  </ul>
);
