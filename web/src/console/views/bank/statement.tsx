// The Bank view's one drop area, what came of its files, and the points for top-ups.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf } from '../../kit/api.js';
import { FileDrop } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { callWithUploads } from '../data/outcomes.js';
import {
  Counts,
  type Dropped,
  describeOpenings,
  isUnconfirmed,
  PreviewSheet,
  previewFile,
} from './filePreview.js';
import { Button, Decision, type Work } from './parts.js';

const words = selectWords(consolePart, 'bankStatement');

/** A file of the inbox, which the view reads as soon as it opens. */
export const handedStatement = signal<File | undefined>(undefined);

interface Outcome {
  readonly name: string;
  readonly result: ResultOf<'bank_import'> | ResultOf<'ledger_importOpenings'>;
}

function importFile(dropped: Dropped): Promise<Outcome['result']> {
  const { file, kind, table, choices } = dropped;
  const mapping = isUnconfirmed(dropped) ? table?.mapping : undefined;
  return callWithUploads<Outcome['result']>([file], ([upload = '']) =>
    kind === 'openings'
      ? call('ledger_importOpenings', { upload })
      : call('bank_import', { upload, mapping, isOwnAccount: choices.isOwnAccount }),
  );
}

/** The list below it shows what is still to assign. */
const OutcomeNote = ({ name, result }: Outcome): JSX.Element => (
  <div class="note">
    <b class="bank-file">{words().wasRead({ name })}</b>
    {'counts' in result ? (
      <Counts result={result} omitted="unmatched" />
    ) : (
      <p>{describeOpenings(result)}</p>
    )}
  </div>
);

export function Statement(): JSX.Element {
  const [dropped, setDropped] = useState<readonly Dropped[]>();
  const [outcomes, setOutcomes] = useState<readonly Outcome[]>([]);
  const { data } = useQuery('bank_summary', {});
  const action = useAction();
  const read = (files: readonly File[]): void =>
    void action.run(async (show) => {
      setOutcomes([]);
      const previews: Dropped[] = [];
      for (const [done, file] of files.entries()) {
        show({ step: 'read', done, total: files.length });
        previews.push(await previewFile(file));
      }
      setDropped(previews);
    });
  useEffect(() => {
    if (handedStatement.value !== undefined) read([handedStatement.value]);
    handedStatement.value = undefined;
  }, []);
  const importAll = (files: readonly Dropped[]): void =>
    void action.run(async (show) => {
      let hasTopups = false;
      for (const [done, one] of files.entries()) {
        show({ step: 'read', done, total: files.length });
        const result = await importFile(one);
        setOutcomes((earlier) => [...earlier, { name: one.file.name, result }]);
        hasTopups ||= 'counts' in result && result.counts.topups > 0;
      }
      if (hasTopups) await call('bank_topups_issue', {}, show);
    });
  return (
    <>
      <FileDrop label={words().drop} isMultiple isDisabled={action.isBusy} onFiles={read} />
      <p class="bank-hint">
        {words().formats}{' '}
        {data?.lastEntryDate && words().last({ date: formatDate(data.lastEntryDate) })}
      </p>
      <Notice of={action} />
      <div role="status">
        {outcomes.map((outcome) => (
          <OutcomeNote key={outcome.name} {...outcome} />
        ))}
      </div>
      {dropped && (
        <PreviewSheet files={dropped} onImport={importAll} onClose={() => setDropped(undefined)} />
      )}
    </>
  );
}

export function Topups(): JSX.Element | null {
  const due = useQuery('bank_summary', {}).data?.toIssue;
  const action = useAction();
  if (!due?.count) return null;
  const issue: Work = (show) => call('bank_topups_issue', {}, show);
  return (
    <Decision
      title={`${formatCents(due.cents)} ${words().due({ n: due.count })}`}
      control={<Button action={action} text={words().issue} work={issue} isMain />}
    >
      <Notice of={action} />
    </Decision>
  );
}
