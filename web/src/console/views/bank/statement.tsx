// Dropping bank statements, what came of them, and the points for top-ups.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ResultOf, uploadFile } from '../../kit/api.js';
import { FileDrop } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Mismatches } from './mismatches.js';

type Result = ResultOf<'bank_import'> & { readonly file: File };
type Count = keyof Result['counts'];

const words = selectWords(consolePart, 'bankStatement');

const CALM: readonly Count[] = ['booked', 'topups', 'unmatched', 'known', 'notBooked'];
const MAX_LINES_SHOWN = 20;

interface OutcomeProps {
  readonly result: Result;
  /** Reads the file again as one of the community's accounts. */
  readonly onAccept: () => void;
}

function Outcome({ result, onAccept }: OutcomeProps): JSX.Element {
  const { file, counts, unclearLines, otherAccounts } = result;
  const found = (Object.keys(counts) as Count[]).filter((kind) => counts[kind] > 0);
  return (
    <div class="note">
      <b>{file.name}</b>
      {found.length + otherAccounts.length === 0 && <p>{words().empty}</p>}
      <dl class="bank-counts">
        {found.map((kind) => (
          <div key={kind} class={CALM.includes(kind) ? '' : 'alarm'}>
            <dt>{words().counts[kind]}</dt>
            <dd>{counts[kind]}</dd>
          </div>
        ))}
      </dl>
      <Mismatches payouts={result.mismatches} />
      {unclearLines.length > 0 && (
        <p class="small">
          {words().lines} {unclearLines.slice(0, MAX_LINES_SHOWN).join(', ')}
        </p>
      )}
      {otherAccounts.length > 0 && (
        <>
          <p class="small">{words().otherAccount({ iban: otherAccounts.join(', ') })}</p>
          <div class="actions">
            <button type="button" class="soft" onClick={onAccept}>
              {words().ownAccount}
            </button>
          </div>
        </>
      )}
    </div>
  );
}

export function Statement(): JSX.Element {
  const [results, setResults] = useState<readonly Result[]>([]);
  const { data } = useQuery('bank_summary', {});
  const action = useAction();
  const read = (files: readonly File[], isOwnAccount?: true): void =>
    void action.run(async (show) => {
      setResults((all) => (isOwnAccount ? all.filter(({ file }) => !files.includes(file)) : []));
      let hasTopups = false;
      for (const [done, file] of files.entries()) {
        show({ step: 'read', done, total: files.length });
        const result = await call('bank_import', { upload: await uploadFile(file), isOwnAccount });
        setResults((earlier) => [...earlier, { ...result, file }]);
        hasTopups ||= result.counts.topups > 0;
      }
      if (hasTopups) await call('bank_topups_issue', {}, show);
    });
  const issue = (): void => void action.run((show) => call('bank_topups_issue', {}, show));
  return (
    <>
      <FileDrop label={words().drop} isMultiple isDisabled={action.isBusy} onFiles={read} />
      <p class="bank-hint">
        {words().formats}{' '}
        {data?.lastEntryDate && words().last({ date: formatDate(data.lastEntryDate) })}
      </p>
      <Notice of={action} />
      <div role="status">
        {results.map((result) => (
          <Outcome
            key={result.file.name}
            result={result}
            onAccept={() => read([result.file], true)}
          />
        ))}
      </div>
      {data !== undefined && data.toIssue.count > 0 && !action.isBusy && (
        <div class="note">
          <b>{formatCents(data.toIssue.cents)}</b> {words().due({ n: data.toIssue.count })}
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
