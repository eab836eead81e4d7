// The files that were made for the bank: download one again, cancel it, or confirm it by hand.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Sheet } from '../../../kit/sheet.js';
import { selectWords } from '../../../show/language.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Badge, type Column, Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SHORT_PAGE_ROWS, usePage } from '../../kit/paging.js';
import { Button, Decision, Loading } from './parts.js';

const words = selectWords(consolePart, 'bankFiles');

type File = ResultOf<'bank_files'>[number];

function FileSheet({ file, onClose }: { readonly file: File; readonly onClose: () => void }) {
  const { id, kind, date, cents, state } = file;
  const action = useAction();
  const [isStopped, setStopped] = useState(false);
  const offer = (label: string, work: () => Promise<unknown>): JSX.Element => (
    <div class="actions">
      <Button action={action} text={label} work={() => work().then(onClose)} />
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
          <label class="switch field">
            <input type="checkbox" checked={isStopped} onChange={() => setStopped(!isStopped)} />
            {words().isStopped}
          </label>
          {offer(
            file.pending < file.count ? words().rest({ n: file.pending }) : words().cancel,
            () => call('bank_file_cancel', { id, isStopped }),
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

export function WaitingFiles({ run }: { readonly run?: number | undefined }): JSX.Element {
  const query = useQuery('bank_files', { run });
  const waiting = query.data?.filter(({ state }) => state === 'pending');
  const [files, pager] = usePage(waiting, SHORT_PAGE_ROWS);
  if (waiting === undefined) return <Loading of={query} />;
  const w = words();
  const renderFile = (file: File): JSX.Element => {
    const { id, kind, count, pending, cents, date, outdated, isMissing } = file;
    const isUrgent = isMissing || outdated > 0;
    const title = w.atBank({ kind, amount: formatCents(cents), date: formatDate(date) });
    const control = <Options file={file} />;
    return (
      <Decision key={id} title={title} control={control} isUrgent={isUrgent} isQuiet={!isUrgent}>
        {isMissing ? w.missing : pending < count ? w.partly({ pending, count }) : w.waiting}{' '}
        {outdated > 0 && w.outdated({ n: outdated })}
      </Decision>
    );
  };
  return (
    <div>
      {files.map(renderFile)}
      {pager}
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
  const [rows, pager] = usePage(query.data);
  if (query.data === undefined) return <Notice of={query} />;
  const w = words();
  const columns: Column<File>[] = [
    { title: w.kind, render: ({ kind }) => w[kind] },
    { title: w.date, render: ({ date }) => formatDate(date), isMinor: true, isCaption: true },
    { title: w.state, render: State },
    { title: w.count, render: ({ count }) => count, isNumber: true, isMinor: true },
    { title: w.sum, render: ({ cents }) => formatCents(cents), isNumber: true },
    { title: w.more, render: (file) => <Options file={file} />, isNumber: true },
  ];
  return (
    <>
      <Table label={w.files} rows={rows} columns={columns} findKey={(f) => f.id} empty={w.empty} />
      {pager}
    </>
  );
}
