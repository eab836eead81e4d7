// Dropping bank statements, what came of them, and the points for top-ups.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { wordsOf } from '../../../show/language.js';
import { call, type ResultOf, uploadFile } from '../../kit/api.js';
import { FileDrop } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

type Result = ResultOf<'bank_import'>;
type Count = keyof Result['counts'];

const words = wordsOf({
  en: {
    drop: 'Drop a bank statement here, or choose a file',
    formats: 'camt.053 or camt.054 (XML or ZIP), or CSV. No payment is booked twice.',
    last: (date: string) => `The latest entry is of ${date}.`,
    empty: 'The file holds no entries.',
    lines: 'Lines not understood:',
    due: (n: number) => `in top-ups (${n}) is not yet credited to members`,
    issue: 'Credit the top-ups',
    counts: {
      booked: 'Matched and booked',
      returned: 'Returned, so open again',
      topups: 'Top-ups',
      unmatched: 'For you to assign',
      known: 'Read before',
      notBooked: 'Not yet booked by the bank',
      otherCurrency: 'In another currency, not booked',
      otherAccount: 'Of another account than in the settings, not booked',
      outgoing: 'Outgoing, not read from CSV: returned debits need camt',
      unclear: 'Not understood, not booked',
    } satisfies Record<Count, string>,
  },
  de: {
    drop: 'Kontoauszug hier ablegen oder Datei auswählen',
    formats: 'camt.053 oder camt.054 (XML oder ZIP) oder CSV. Keine Zahlung wird doppelt gebucht.',
    last: (date: string) => `Der neueste Umsatz ist vom ${date}.`,
    empty: 'Die Datei enthält keine Umsätze.',
    lines: 'Nicht verstandene Zeilen:',
    due: (n: number) => `aus Aufladungen (${n}) sind noch nicht gutgeschrieben`,
    issue: 'Aufladungen gutschreiben',
    counts: {
      booked: 'Zugeordnet und gebucht',
      returned: 'Zurückgebucht, also wieder offen',
      topups: 'Aufladungen',
      unmatched: 'Von Ihnen zuzuordnen',
      known: 'Schon eingelesen',
      notBooked: 'Von der Bank noch nicht gebucht',
      otherCurrency: 'In anderer Währung, nicht gebucht',
      otherAccount: 'Von einem anderen Konto als in den Einstellungen, nicht gebucht',
      outgoing: 'Ausgänge, aus CSV nicht gelesen: Rücklastschriften brauchen camt',
      unclear: 'Nicht verstanden, nicht gebucht',
    },
  },
  zh: {
    drop: '将银行对账单拖到此处，或选择文件',
    formats: '支持 camt.053、camt.054（XML 或 ZIP）和 CSV。同一笔款项不会重复入账。',
    last: (date: string) => `最新流水日期：${date}。`,
    empty: '文件中没有流水。',
    lines: '无法识别的行：',
    due: (n: number) => `充值（${n} 笔）尚未计入成员余额`,
    issue: '计入余额',
    counts: {
      booked: '已匹配并入账',
      returned: '被退回，重新变为未结',
      topups: '充值',
      unmatched: '需要您指定',
      known: '此前已导入',
      notBooked: '银行尚未记账',
      otherCurrency: '其他币种，未入账',
      otherAccount: '与设置中的账户不符，未入账',
      outgoing: '支出，不从 CSV 读取：扣款退回需用 camt',
      unclear: '无法识别，未入账',
    },
  },
});

const ALARMS: readonly Count[] = ['returned', 'otherCurrency', 'otherAccount', 'unclear'];
const MAX_LINES_SHOWN = 20;

function Outcome({ name, counts, unclearLines }: Result & { readonly name: string }): JSX.Element {
  const found = (Object.keys(counts) as Count[]).filter((kind) => counts[kind] > 0);
  return (
    <div class="note">
      <b>{name}</b>
      {found.length === 0 && <p>{words().empty}</p>}
      <dl class="bank-counts">
        {found.map((kind) => (
          <div key={kind} class={ALARMS.includes(kind) ? 'alarm' : ''}>
            <dt>{words().counts[kind]}</dt>
            <dd>{counts[kind]}</dd>
          </div>
        ))}
      </dl>
      {unclearLines.length > 0 && (
        <p class="small">
          {words().lines} {unclearLines.slice(0, MAX_LINES_SHOWN).join(', ')}
        </p>
      )}
    </div>
  );
}

export function Statement(): JSX.Element {
  const [results, setResults] = useState<readonly (Result & { readonly name: string })[]>([]);
  const { data } = useQuery('bank_summary', {});
  const action = useAction();
  const read = (files: readonly File[]): void =>
    void action.run(async (show) => {
      setResults([]);
      let hasTopups = false;
      for (const [done, file] of files.entries()) {
        show({ step: 'read', done, total: files.length });
        const result = await call('bank_import', { upload: await uploadFile(file) });
        setResults((earlier) => [...earlier, { ...result, name: file.name }]);
        hasTopups ||= result.counts.topups > 0;
      }
      if (hasTopups) await call('bank_topups_issue', {}, show);
    });
  const issue = (): void => void action.run((show) => call('bank_topups_issue', {}, show));
  return (
    <>
      <FileDrop label={words().drop} isMultiple isDisabled={action.isBusy} onFiles={read} />
      <p class="bank-hint">
        {words().formats} {data?.lastEntryDate && words().last(formatDate(data.lastEntryDate))}
      </p>
      <Notice of={action} />
      <div role="status">
        {results.map((result) => (
          <Outcome key={result.name} {...result} />
        ))}
      </div>
      {data !== undefined && data.toIssue.count > 0 && !action.isBusy && (
        <div class="note">
          <b>{formatCents(data.toIssue.cents)}</b> {words().due(data.toIssue.count)}
          <div class="actions">
            <button type="button" onClick={issue}>
              {words().issue}
            </button>
          </div>
        </div>
      )}
    </>
  );
}
