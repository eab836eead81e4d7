// The dialog for dropped files: what each is taken for and what it would book, before it does.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Explained } from '../../kit/explained.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { FormSheet } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Misplaced } from '../../kit/misplaced.js';
import { Notice } from '../../kit/notice.js';
import { callWithUploads } from '../data/outcomes.js';
import { MappingForm } from './mappingForm.js';
import { Mismatches } from './mismatches.js';

const words = selectWords(consolePart, 'bankStatement');
const openingWords = selectWords(consolePart, 'bankOpenings');

type Choices = Omit<ParamsOf<'bank_preview'>, 'upload'>;
type Result = ResultOf<'bank_import'>;
type Count = keyof Result['counts'];

export interface Dropped extends ResultOf<'bank_preview'> {
  readonly file: File;
  readonly upload: string;
  readonly choices: Choices;
}

const CALM: readonly Count[] = ['booked', 'topups', 'unmatched', 'known', 'notBooked', 'recovered'];
const MAX_LINES_SHOWN = 20;
const FIRST_PAYMENTS = 5;

export const previewFile = (file: File, choices: Choices = {}): Promise<Dropped> =>
  callWithUploads([file], async ([upload = '']) => {
    const found = await call('bank_preview', { upload, ...choices });
    return { ...found, file, upload, choices };
  });

/** Importing it confirms its mapping. */
export const isUnconfirmed = ({ table }: Dropped): boolean =>
  table !== undefined && table.source !== 'profile' && table.source !== 'remembered';

const isReady = ({ table, result, openings }: Dropped): boolean =>
  openings
    ? openings.errors.length === 0
    : table === undefined || (result?.count ?? 0) > 0 || result?.balanceCheck === 'confirmed';

export function Counts({
  result,
  omitted,
}: {
  readonly result: Result;
  readonly omitted?: Count;
}): JSX.Element {
  const { counts, leftOut, unbalancedLines } = result;
  const found = (Object.keys(counts) as Count[]).filter((kind) => counts[kind] > 0);
  const w = words();
  return (
    <>
      {found.length + result.otherAccounts.length === 0 && <p>{w.empty}</p>}
      <dl class="bank-counts">
        {found
          .filter((kind) => kind !== omitted)
          .map((kind) => (
            <div key={kind} class={CALM.includes(kind) ? '' : 'alarm'}>
              <dt>{w.counts[kind]}</dt>
              <dd>{counts[kind]}</dd>
            </div>
          ))}
      </dl>
      <Mismatches payouts={result.mismatches} />
      {unbalancedLines.length > 0 && (
        <p class="note alarm">
          {w.unbalanced({ lines: unbalancedLines.slice(0, MAX_LINES_SHOWN).join(', ') })}
        </p>
      )}
      {leftOut.length > 0 && (
        <details open={leftOut.length <= FIRST_PAYMENTS}>
          <summary>{w.leftOut({ n: leftOut.length })}</summary>
          {leftOut.map(({ line, reason, text }) => (
            <p key={`${line} ${text}`} class="small">
              {w.line({ line, reason: w.omissions[reason] })}
              <bdi class="quiet below bank-sample">{text}</bdi>
            </p>
          ))}
        </details>
      )}
    </>
  );
}

function Payments({ result }: { readonly result: NonNullable<Dropped['result']> }): JSX.Element {
  const rows = [...result.payments.entries()].map(([index, { date, name, text, cents }]) => (
    <li key={index}>
      <span>
        {formatDate(date)} <bdi>{name}</bdi>
        <bdi class="quiet below bank-sample">{text}</bdi>
      </span>
      <span class="figure">{formatCents(cents)}</span>
    </li>
  ));
  const sums = { received: formatCents(result.inCents), paid: formatCents(result.outCents) };
  return (
    <>
      <p>
        <b>{words().sums({ n: result.count, ...sums })}</b>
      </p>
      <ul class="rows small">{rows.slice(0, FIRST_PAYMENTS)}</ul>
      {rows.length > FIRST_PAYMENTS && (
        <details>
          <summary>{words().more}</summary>
          <ul class="rows small">{rows.slice(FIRST_PAYMENTS)}</ul>
        </details>
      )}
    </>
  );
}

export const describeOpenings = ({
  count,
  cents,
  known,
}: NonNullable<Dropped['openings']>): string =>
  openingWords().found({ n: count, amount: formatCents(cents), known });

interface FileProps {
  readonly dropped: Dropped;
  readonly onChange: (choices: Choices) => void;
}

function FilePreview({ dropped, onChange }: FileProps): JSX.Element {
  const { file, kind, table, result, openings, error } = dropped;
  const w = words();
  const offer = (label: string, choices: Choices): JSX.Element => (
    <div class="actions">
      <button type="button" class="soft" onClick={() => onChange(choices)}>
        {label}
      </button>
    </div>
  );
  return (
    <section class="bank-block">
      <h3>{file.name}</h3>
      <p class="quiet">
        {w.kinds[kind]}
        {table && ` · ${table.profile ?? (isUnconfirmed(dropped) ? w.unknown : w.remembered)}`}
      </p>
      {isUnconfirmed(dropped) && <Misplaced upload={dropped.upload} expected="bank" />}
      {(error ? [error] : openings?.errors)?.map((text) => (
        <p key={JSON.stringify(text)} class="note alarm">
          <Explained text={text} />
        </p>
      ))}
      {openings?.errors.length === 0 && <p>{describeOpenings(openings)}</p>}
      {openings && offer(w.asPayments, { isOpenings: false })}
      {result && result.count > 0 && <Payments result={result} />}
      {result?.balanceCheck === 'confirmed' && <p class="small">{w.confirmed}</p>}
      {result?.balanceCheck === 'unconfirmed' && result.count > 0 && isUnconfirmed(dropped) && (
        <p class="note">{w.unconfirmed}</p>
      )}
      {result && table && table.unreadAmounts.length > 0 && (
        <p class="note">{w.unreadAmounts({ columns: table.unreadAmounts.join(', ') })}</p>
      )}
      {result && <Counts result={result} />}
      {result?.unknownAccount && (
        <p class="note alarm">{w.otherAccount({ iban: result.unknownAccount })}</p>
      )}
      {result && result.otherAccounts.length > 0 && (
        <div class="note">
          {w.otherAccount({ iban: result.otherAccounts.join(', ') })}
          {offer(w.ownAccount, { isOwnAccount: true })}
        </div>
      )}
      {table && (
        <details open={isUnconfirmed(dropped) || result?.counts.unclear !== 0}>
          <summary>{w.columns}</summary>
          <MappingForm
            table={table}
            reasons={new Set(result?.leftOut.map(({ reason }) => reason))}
            onChange={(mapping) => onChange({ mapping })}
          />
        </details>
      )}
      {table?.mayBeOpenings && offer(w.asOpenings, { isOpenings: true })}
    </section>
  );
}

interface SheetProps {
  readonly files: readonly Dropped[];
  readonly onImport: (files: readonly Dropped[]) => void;
  readonly onClose: () => void;
}

export function PreviewSheet({ files, onImport, onClose }: SheetProps): JSX.Element {
  const [all, setAll] = useState(files);
  const action = useAction();
  const change = ({ file }: Dropped, choices: Choices): void =>
    void action.run(async () => {
      const focused = document.activeElement as HTMLElement | null;
      const next = await previewFile(file, choices);
      setAll((old) => old.map((one) => (one.file === file ? next : one)));
      // The fields are disabled while the server reads, which takes the focus from them.
      requestAnimationFrame(() => focused?.focus());
    });
  return (
    <FormSheet
      title={words().preview}
      verb={words().import}
      isDisabled={action.isBusy || !all.some(isReady)}
      onSubmit={async () => onImport(all.filter(isReady))}
      onClose={onClose}
    >
      <fieldset class="bank-preview" disabled={action.isBusy}>
        {all.map((one) => (
          <FilePreview
            key={one.file.name}
            dropped={one}
            onChange={(choices) => change(one, choices)}
          />
        ))}
      </fieldset>
      {action.failure && <Notice of={action} />}
    </FormSheet>
  );
}
