// The files that were made for the bank: download one again, cancel it, or confirm it by hand.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Sheet } from '../../../kit/sheet.js';
import { wordsOf } from '../../../show/language.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

const words = wordsOf({
  en: {
    debit: 'Direct debits',
    payout: 'Payouts',
    files: 'Files for the bank',
    kind: 'File',
    date: 'Date',
    count: 'Payments',
    sum: 'Sum',
    state: 'State',
    more: 'Options',
    pending: 'waiting',
    booked: 'booked',
    confirmed: 'confirmed',
    cancelled: 'cancelled',
    download: 'Download again',
    cancel: 'Cancel the file',
    confirm: 'Mark as executed',
    unconfirm: 'Undo the confirmation',
    empty: 'You have not created a file yet.',
    returned: (n: number) => `${n} returned`,
    rest: (n: number) => `Cancel what is still waiting (${n})`,
    waiting: 'Upload each file once in your online banking. The statement then settles it.',
    whenCancel:
      'Cancel only if the bank never got the file, or has rejected it. Its invoices then go into ' +
      'the next file.',
    whenConfirm: 'If your bank gives no statement file, confirm here that it executed the file.',
  },
  de: {
    debit: 'Lastschriften',
    payout: 'Auszahlungen',
    files: 'Dateien für die Bank',
    kind: 'Datei',
    date: 'Datum',
    count: 'Zahlungen',
    sum: 'Summe',
    state: 'Stand',
    more: 'Optionen',
    pending: 'wartet',
    booked: 'gebucht',
    confirmed: 'bestätigt',
    cancelled: 'verworfen',
    download: 'Erneut herunterladen',
    cancel: 'Datei verwerfen',
    confirm: 'Als ausgeführt markieren',
    unconfirm: 'Bestätigung zurücknehmen',
    empty: 'Sie haben noch keine Datei erstellt.',
    returned: (n: number) => `${n} zurückgebucht`,
    rest: (n: number) => `Noch Wartendes verwerfen (${n})`,
    waiting: 'Laden Sie jede Datei einmal im Online-Banking hoch. Der Kontoauszug schließt sie ab.',
    whenCancel:
      'Verwerfen Sie die Datei nur, wenn die Bank sie nie erhalten oder abgelehnt hat. Ihre ' +
      'Rechnungen kommen dann in die nächste Datei.',
    whenConfirm: 'Liefert Ihre Bank keine Auszugsdatei, bestätigen Sie die Ausführung hier.',
  },
  zh: {
    debit: '扣款',
    payout: '付款',
    files: '提交给银行的文件',
    kind: '文件',
    date: '日期',
    count: '笔数',
    sum: '合计',
    state: '状态',
    more: '选项',
    pending: '等待中',
    booked: '已入账',
    confirmed: '已确认',
    cancelled: '已作废',
    download: '重新下载',
    cancel: '作废此文件',
    confirm: '标记为已执行',
    unconfirm: '撤销确认',
    empty: '尚未生成任何文件。',
    returned: (n: number) => `${n} 笔退回`,
    rest: (n: number) => `作废仍在等待的 ${n} 笔`,
    waiting: '请在网上银行上传每个文件一次，之后导入对账单即可结清。',
    whenCancel: '仅当银行从未收到或已拒绝此文件时才作废。其中的账单将进入下一个文件。',
    whenConfirm: '如果银行不提供对账单文件，请在此确认银行已执行。',
  },
});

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
          {offer(file.pending < file.count ? words().rest(file.pending) : words().cancel, () =>
            call('bank_file_cancel', { id }),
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
    {returned > 0 && <small class="alarm below">{words().returned(returned)}</small>}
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
        { title: w.date, render: ({ date }) => formatDate(date), isMinor: true },
        { title: w.state, render: State },
        { title: w.count, render: ({ count }) => count, isNumber: true, isMinor: true },
        { title: w.sum, render: ({ cents }) => formatCents(cents), isNumber: true },
        { title: w.more, render: (file) => <Options file={file} />, isNumber: true },
      ]}
    />
  );
}
