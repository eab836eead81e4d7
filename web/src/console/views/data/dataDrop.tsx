// Previews and imports dropped files of meter data, and says what became of each.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { explain } from '../../../../../messages/src/explanation.js';
import { selectWords } from '../../../show/language.js';
import { whole } from '../../../show/numbers.js';
import { Badge, FileDrop } from '../../kit/controls.js';
import { Explained, useExplain } from '../../kit/explained.js';
import { useAction } from '../../kit/hooks.js';
import { formatTime } from '../../kit/format.js';
import { Misplaced } from '../../kit/misplaced.js';
import { Notice } from '../../kit/notice.js';
import { memberWords } from '../members/words.js';
import { AssignSheet, FormatSheet, PointSheet } from './fixes.js';
import { MappingSheet } from './mappingSheet.js';
import { grade, importAgain, importReady, isWaiting, type Outcome } from './outcomes.js';
import { findUpload, listReady, outcomes, previewDropped, type Reading } from './outcomes.js';
import { Curve, describeCurve, formatKwh } from './totals.js';

const words = selectWords(consolePart, 'dataDrop');

const MAX_SHOWN = 5;
const COUNTS = ['new', 'replaced', 'unchanged', 'outdated'] as const;

const TONES = { imported: 'good', questioned: 'open', ready: 'open' } as const;

function UnknownPoints({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  const action = useAction();
  const [point, setPoint] = useState<Outcome['unknown'][number]>();
  const { unknown } = outcome;
  const again = () => importAgain(outcome, outcome.reading);
  return (
    <div class="note small">
      {unknown.slice(0, MAX_SHOWN).map((one) => (
        <p key={`${one.direction} ${one.id}`}>
          <b>{one.id}</b> ({memberWords().directions[one.direction]}):{' '}
          {one.isOutsideDates ? words().outside : words().unknown}{' '}
          {!one.isOutsideDates && (
            <button type="button" class="plain member-action" onClick={() => setPoint(one)}>
              {words().assign}
            </button>
          )}
        </p>
      ))}
      {unknown.length > MAX_SHOWN && <p>{words().more({ count: unknown.length - MAX_SHOWN })}</p>}
      <button type="button" class="plain member-action" onClick={() => action.run(again)}>
        {words().again}
      </button>
      <Notice of={action} />
      {point && (
        <AssignSheet point={point} onAssigned={again} onClose={() => setPoint(undefined)} />
      )}
    </div>
  );
}

type Question = Outcome['questions'][number];

/** The text of each button that settles a question, and what it adds to the file's reading. */
function listAnswers({ kind }: Question, { accept = [] }: Reading): [string, Reading][] {
  if (kind === 'spread') return [[words().spread, { spread: true }]];
  if (kind === 'future')
    return [
      [words().omit, { future: 'omit' }],
      [words().keep, { future: 'keep' }],
    ];
  return kind === 'point' ? [] : [[words().accept, { accept: [...accept, kind] }]];
}

/** The mapping comes first, because it decides what else has to be asked. */
function Questions({ outcome, onAssign }: { outcome: Outcome; onAssign: () => void }): JSX.Element {
  const action = useAction();
  const { questions, reading } = outcome;
  const doubts = questions.filter(({ isDoubt }) => isDoubt);
  const shown = doubts.length > 0 ? doubts : questions;
  const renderAnswer = ([text, answer]: [string, Reading]): JSX.Element => (
    <button
      key={text}
      type="button"
      class="soft"
      disabled={action.isBusy}
      onClick={() => action.run(() => importAgain(outcome, { ...reading, ...answer }))}
    >
      {text}
    </button>
  );
  // One answer settles all questions of its kind, so they stand together above it.
  const renderKind = (first: Question): JSX.Element => (
    <div key={first.kind} class="question">
      <Sentences of={shown.filter(({ kind }) => kind === first.kind).map(({ why }) => why)} />
      {!first.isDoubt && (
        <div class="actions">
          {listAnswers(first, reading).map(renderAnswer)}
          {first.kind === 'point' && (
            <button type="button" onClick={onAssign}>
              {words().assignFile}
            </button>
          )}
        </div>
      )}
    </div>
  );
  return (
    <div class="note">
      {[...new Map(shown.map((one) => [one.kind, one])).values()].map(renderKind)}
      <small class="quiet below">{words().waiting}</small>
      <Notice of={action} />
    </div>
  );
}

function Sentences({ of, isQuiet }: { of: Outcome['notes']; isQuiet?: boolean }): JSX.Element {
  const style = isQuiet ? 'quiet below' : 'below';
  return (
    <>
      {of.slice(0, MAX_SHOWN).map((note) => (
        <small key={JSON.stringify(note)} class={style}>
          <Explained text={note} />
        </small>
      ))}
      {of.length > MAX_SHOWN && (
        <small class={style}>{words().more({ count: of.length - MAX_SHOWN })}</small>
      )}
    </>
  );
}

/** What the meters measured in each direction, over all points of the file. */
function describeTotals({ totals }: Outcome): string[] {
  return Object.entries(memberWords().directions).flatMap(([direction, name]) => {
    const own = totals.filter((one) => one.direction === direction && one.quantity === 'metered');
    const kWh = own.reduce((sum, one) => sum + Number(one.kWh), 0);
    return own.length > 0 ? [`${name} ${formatKwh(kWh)}`] : [];
  });
}

function describeExtent({ totals }: Outcome): string {
  return words().extent({
    count: new Set(totals.map(({ point }) => point)).size,
    from: formatTime(Math.min(...totals.map(({ fromMs }) => fromMs))),
    to: formatTime(Math.max(...totals.map(({ toMs }) => toMs))),
  });
}

function Summary({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  const toText = useExplain();
  const { name, format, profile, savedProfile, values, reading } = outcome;
  const counts = COUNTS.filter((kind) => values[kind] > 0)
    .map((kind) => `${whole(values[kind])} ${words()[kind]}`)
    .join(', ');
  const kind = grade(outcome);
  const source = savedProfile ?? profile ?? (format && toText(format));
  const isGuess = outcome.questions.some(({ isDoubt }) => isDoubt);
  return (
    <>
      <b>{name}</b>{' '}
      <Badge tone={TONES[kind as keyof typeof TONES] ?? 'alarm'}>{words()[kind]}</Badge>
      {!isGuess && <p>{describeTotals(outcome).join(' · ')}</p>}
      <small class="quiet below">
        {[source, reading.point, counts && `${words().values}: ${counts}`]
          .filter(Boolean)
          .join(' · ')}
      </small>
      {kind === 'ready' && outcome.totals.length > 0 && (
        <small class="quiet below">{describeExtent(outcome)}</small>
      )}
      {savedProfile && <small class="quiet below">{words().saved({ name: savedProfile })}</small>}
    </>
  );
}

interface OutcomeProps {
  readonly outcome: Outcome;
  /** Its curve is open from the start. */
  readonly isFirst: boolean;
}

function DayPreview({ outcome, isFirst }: OutcomeProps): JSX.Element | null {
  const [isOpen, setOpen] = useState(isFirst);
  const { curve } = outcome;
  if (!curve) return null;
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{describeCurve(curve)}</summary>
      {isOpen && <Curve curve={curve} />}
    </details>
  );
}

function FileOutcome({ outcome, isFirst }: OutcomeProps): JSX.Element {
  const [open, setOpen] = useState<'reading' | 'point'>();
  const { isRefused, isTable, questions, unknown, isUnnamed } = outcome;
  const hasFix = (isRefused && outcome.hasChoice) || questions.some(({ isDoubt }) => isDoubt);
  const ReadingSheet = isTable ? MappingSheet : FormatSheet;
  const isUnknown = isRefused || (isTable && outcome.isPreview && outcome.profile === undefined);
  const upload = isUnknown && !outcome.name.includes('/') && findUpload(outcome);
  const close = (): void => setOpen(undefined);
  return (
    <li>
      <div>
        <Summary outcome={outcome} />
        {upload && <Misplaced upload={upload} expected="meters" />}
        <Sentences of={outcome.notes} isQuiet={!isRefused} />
        {isRefused && !hasFix && (
          <Sentences of={[explain('errors.meterImport.dropAgain')]} isQuiet />
        )}
        {questions.length > 0 && <Questions outcome={outcome} onAssign={() => setOpen('point')} />}
        {unknown.length > 0 && <UnknownPoints outcome={outcome} />}
        {isUnnamed && !isWaiting(outcome) && (
          <small class="below">
            <button type="button" class="plain member-action" onClick={() => setOpen('point')}>
              {unknown.length > 0 ? words().assignFile : words().reassign}
            </button>
          </small>
        )}
      </div>
      {(hasFix || !isRefused) && (
        <button type="button" class={hasFix ? '' : 'soft'} onClick={() => setOpen('reading')}>
          {hasFix ? words().fix : words().reread}
        </button>
      )}
      <DayPreview outcome={outcome} isFirst={isFirst} />
      {open === 'reading' && <ReadingSheet outcome={outcome} onClose={close} />}
      {open === 'point' && <PointSheet outcome={outcome} onClose={close} />}
    </li>
  );
}

export function DataDrop(): JSX.Element {
  const action = useAction();
  const [isWhole, setWhole] = useState(false);
  const all = outcomes.value;
  const count = listReady().length;
  const discard = (): void => {
    outcomes.value = all.filter((one) => !isWaiting(one));
  };
  const shown = all.filter(
    (one, i) =>
      isWhole ||
      i < MAX_SHOWN ||
      !['imported', 'ready'].includes(grade(one)) ||
      Object.keys(one.reading).length > 0,
  );
  return (
    <>
      <FileDrop
        label={words().drop}
        isMultiple
        isDisabled={action.isBusy}
        onFiles={(files) => action.run((onProgress) => previewDropped(files, onProgress))}
      />
      <Notice of={action} />
      <ul class="rows outcomes" aria-live="polite">
        {shown.map((outcome, i) => (
          <FileOutcome key={outcome.key} outcome={outcome} isFirst={i === 0} />
        ))}
      </ul>
      {count > 0 && (
        <div class="actions">
          <button type="button" disabled={action.isBusy} onClick={() => action.run(importReady)}>
            {words().importReady({ count })}
          </button>
          <button type="button" class="soft" disabled={action.isBusy} onClick={discard}>
            {words().discard}
          </button>
        </div>
      )}
      {shown.length < all.length && (
        <button type="button" class="soft" onClick={() => setWhole(true)}>
          {words().all({ count: all.length })}
        </button>
      )}
    </>
  );
}
