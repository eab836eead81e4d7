// The files that were made for the bank: download one again, cancel it, or confirm it by hand.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Sheet } from '../../../kit/sheet.js';
import { selectWords } from '../../../show/language.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = selectWords(consolePart, 'bankFiles');

type File = ResultOf<'bank_files'>[number];

function FileSheet({ file, onClose }: { readonly file: File; readonly onClose: () => void }) {
  const { id, kind, date, cents, state } = file;
  const action = useAction();
  const offer = (label: string, work: () => Promise<unknown>): JSX.Element => (
    <div class="actions">
      <button
        type="button"
        class="soft"
        disabled={action.isBusy}
        onClick={() => action.run(() => work().then(onClose))}
      >
        {label}
      </button>
    </div>
  );
  const confirm = (isExecuted: boolean) => () => call('bank_file_confirm', { id, isExecuted });
  return (
    <Sheet title={`${words()[kind]}, ${formatDate(date)}`} onClose={onClose}>
      <p class="bank-sum">{formatCents(cents)}</p>
      {offer(words().download, () => download('bank_file_download', { id }))}
      {state === 'confirmed' && offer(words().unconfirm, confirm(false))}
      {state === 'pending' && offer(words().confirm, confirm(true))}
      {state === 'pending' && <p class="bank-hint">{words().whenConfirm}</p>}
      {state === 'pending' && (
        <>
          {offer(
            file.pending < file.count ? words().rest({ n: file.pending }) : words().cancel,
            () => call('bank_file_cancel', { id }),
          )}
          <p class="bank-hint">{words().whenCancel}</p>
        </>
      )}
      <Notice of={action} />
    </Sheet>
  );
}

function Options({ file }: { readonly file: File }): JSX.Element | null {
  const [isOpen, setOpen] = useState(false);
  if (file.state === 'cancelled') return null;
  return (
    <>
      <button type="button" class="soft" onClick={() => setOpen(true)}>
        {words().more}
      </button>
      {isOpen && <FileSheet file={file} onClose={() => setOpen(false)} />}
    </>
  );
}

export function WaitingFiles({ run }: { readonly run?: number | undefined }): JSX.Element | null {
  const files = useQuery('bank_files', { run }).data?.filter(({ state }) => state === 'pending');
  if (!files?.length) return null;
  return (
    <div class="bank-block">
      <ul class="rows bank-waiting">
        {files.map((file) => (
          <li key={file.id}>
            <span>
              <b>{formatCents(file.cents)}</b> <Badge tone="open">{words().pending}</Badge>
              <small class="quiet below">
                {words()[file.kind]} ({file.count}), {formatDate(file.date)}
              </small>
              {file.outdated > 0 && (
                <small class="alarm below">{words().outdated({ n: file.outdated })}</small>
              )}
            </span>
            <Options file={file} />
          </li>
        ))}
      </ul>
      <p class="bank-hint">{words().waiting}</p>
    </div>
  );
}

const State = ({ state, returned }: File): JSX.Element => (
  <>
    <Badge tone={state === 'booked' || state === 'confirmed' ? 'good' : 'open'}>
      {words()[state]}
    </Badge>
    {returned > 0 && <small class="alarm below">{words().returned({ n: returned })}</small>}
  </>
);

export function Files(): JSX.Element {
  const query = useQuery('bank_files', {});
  if (query.data === undefined) return <Notice of={query} />;
  const w = words();
  return (
    <Table
      label={w.files}
      rows={query.data}
      findKey={({ id }) => id}
      empty={w.empty}
      columns={[
        { title: w.kind, render: ({ kind }) => w[kind] },
        { title: w.date, render: ({ date }) => formatDate(date), isMinor: true, isCaption: true },
        { title: w.state, render: State },
        { title: w.count, render: ({ count }) => count, isNumber: true, isMinor: true },
        { title: w.sum, render: ({ cents }) => formatCents(cents), isNumber: true },
        { title: w.more, render: (file) => <Options file={file} />, isNumber: true },
      ]}
    />
  );
}
