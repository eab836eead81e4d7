// The dialog that cancels a document or a run and issues it again. It shows the amounts first.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ParamsOf, type Progress, type ResultOf } from '../../kit/api.js';
import { type Column, Table } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { FormSheet, Input, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';

export const reissueWords = selectWords(consolePart, 'reissue');

export type ReissueTarget = ParamsOf<'billing_previewReissue'>;
type Preview = ResultOf<'billing_previewReissue'>;

const listColumns = (): Column<Preview['rows'][number]>[] => [
  {
    title: reissueWords().member,
    render: ({ name, cancelled }) => (
      <>
        <bdi>{name}</bdi>
        <small class="quiet below">{cancelled.join(', ')}</small>
      </>
    ),
  },
  {
    title: reissueWords().before,
    render: (row) => formatCents(row.cancelledCents),
    isNumber: true,
  },
  { title: reissueWords().after, render: (row) => formatCents(row.newCents), isNumber: true },
];

function Findings({ findings }: Pick<Preview, 'findings'>): JSX.Element {
  const kinds = (['gap', 'provisional'] as const).filter((kind) =>
    findings.some((finding) => finding.kind === kind),
  );
  return (
    <>
      {kinds.map((kind) => (
        <div key={kind}>
          {findings
            .filter((finding) => finding.kind === kind)
            .map(({ text }) => (
              <p key={JSON.stringify(text)} class="note alarm">
                <Explained text={text} />
              </p>
            ))}
          <label class="switch field">
            <input type="checkbox" name={kind} required />
            {reissueWords()[kind]}
          </label>
        </div>
      ))}
    </>
  );
}

/** The letters depend on the answer, so there is no default. */
function FileQuestion({ id, kind, cents, date }: Preview['waitingFiles'][number]): JSX.Element {
  const words = reissueWords();
  return (
    <fieldset class="note reissue-file">
      <legend>{words.file({ kind, amount: formatCents(cents), date: formatDate(date) })}</legend>
      {(['fileStopped', 'fileRuns'] as const).map((answer) => (
        <label key={answer}>
          <input type="radio" name={`file${id}`} value={answer} required /> {words[answer]}
        </label>
      ))}
    </fieldset>
  );
}

const readAnswers = ({ reason = '', gap, provisional, ...files }: Values, preview?: Preview) => ({
  reason,
  allowGaps: gap !== undefined,
  allowProvisional: provisional !== undefined,
  stoppedFiles: preview?.waitingFiles
    .map(({ id }) => id)
    .filter((id) => files[`file${id}`] === 'fileStopped'),
});

interface ReissueProps {
  readonly target: ReissueTarget;
  /** Gets the number of new documents, and why they wait for a backup. */
  readonly onDone: (result: ResultOf<'billing_reissue'>) => void;
  readonly onClose: () => void;
}

export function ReissueSheet({ target: given, onDone, onClose }: ReissueProps): JSX.Element {
  const words = reissueWords();
  const [includesUnchanged, include] = useState(false);
  const target = { ...given, includesUnchanged };
  const query = useQuery('billing_previewReissue', target);
  const { data } = query;
  const [onlyCancels, setOnlyCancels] = useState(false);
  const submit = async (values: Values, onProgress: (progress: Progress) => void) => {
    const wish = { ...target, ...readAnswers(values, data), reissue: !onlyCancels };
    onDone(await call('billing_reissue', wish, onProgress));
  };
  const title = target.number === undefined ? words.ofRun : `${words.verb}: ${target.number}`;
  return (
    <FormSheet
      title={title}
      verb={onlyCancels ? words.cancelOnly : words.verb}
      isDisabled={!data?.rows.length}
      onSubmit={submit}
      onClose={onClose}
    >
      <p class="quiet">{words.hint}</p>
      <Input label={words.reason} name="reason" hint={words.reasonHint} isRequired />
      {data === undefined && <Notice of={query} />}
      {data && (
        <>
          {data.waitingFiles.map((file) => (
            <FileQuestion key={file.id} {...file} />
          ))}
          <Findings findings={data.findings} />
          {data.canOnlyCancel && (
            <label class="switch field">
              <input
                type="checkbox"
                checked={onlyCancels}
                onChange={() => setOnlyCancels(!onlyCancels)}
              />
              {words.only}
            </label>
          )}
          {(includesUnchanged || data.unchanged > 0) && (
            <label class="switch field">
              <input
                type="checkbox"
                checked={includesUnchanged}
                onChange={() => include(!includesUnchanged)}
              />
              {words.unchanged}
            </label>
          )}
          <div class="long-table reissue-amounts">
            <Table
              label={words.amounts}
              rows={onlyCancels ? data.rows.map((row) => ({ ...row, newCents: 0n })) : data.rows}
              columns={listColumns()}
              findKey={({ member }) => String(member)}
              empty={words.nothingChanges}
            />
          </div>
        </>
      )}
    </FormSheet>
  );
}
