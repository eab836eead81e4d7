// The dialog in which the operator says how to read a table of meter data, and sees the result.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { call, type ParamsOf } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { FormSheet, type Values } from '../../kit/formSheet.js';
import { type Status, toFailure, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Choice, Entry, listAsIs, words } from './choice.js';
import { ColumnRange, ColumnTable, Labels } from './mappingColumns.js';
import type { Inspection, Mapping } from './mappingEdits.js';
import { MainSettings, RareSettings } from './mappingSettings.js';
import { callWithUploads, findMember, importAgain, isWaiting, type Outcome } from './outcomes.js';
import { Curve, describeCurve, Totals } from './totals.js';

const MAX_NAME_CHARS = 100;
const MAX_SHOWN_NOTES = 5;

/** Without a mapping, the server proposes one. */
type Draft = Omit<ParamsOf<'data_inspect'>, 'upload' | 'only'>;

interface Inspected extends Status {
  /** The rows, and the doubts of the proposal that the operator is editing. */
  readonly table?: Inspection | undefined;
  readonly result?: Inspection | undefined;
}

/** Has at most one request under way, and skips the drafts that were replaced meanwhile. */
function useInspection(outcome: Outcome, draft: Draft): Inspected {
  const [state, setState] = useState<Omit<Inspected, 'isBusy'> & { draft?: Draft }>({});
  const queue = useRef<Promise<void>>(Promise.resolve());
  useEffect(() => {
    let isWanted = true;
    const inspect = async (): Promise<void> => {
      if (!isWanted) return;
      const result = await callWithUploads([outcome.file], ([upload = '']) =>
        call('data_inspect', { upload, only: findMember(outcome), ...draft }),
      );
      if (isWanted)
        setState(({ table }) => ({ draft, result, table: (draft.mapping && table) || result }));
    };
    queue.current = queue.current.then(inspect).catch((error) => {
      if (isWanted) setState(({ table }) => ({ draft, table, failure: toFailure(error) }));
    });
    return () => {
      isWanted = false;
    };
  }, [draft]);
  return { ...state, isBusy: state.draft !== draft };
}

/** The reader's notes for what it had to assume. A confirmed mapping must assume nothing. */
const ASSUMPTIONS = {
  unit: 'errors.portal.assumedKwh',
  stamps: 'errors.portal.assumedStart',
} as const;

const listOpen = (result: Inspection | undefined): (keyof typeof ASSUMPTIONS)[] =>
  (['unit', 'stamps'] as const).filter((name) =>
    result?.notes.some(({ reason }) => reason === ASSUMPTIONS[name]),
  );

const Verdict = ({ check }: { readonly check: NonNullable<Inspection['check']> }): JSX.Element => (
  <p class={check.isConfirmed ? 'check' : 'check doubts'}>
    {check.evidence.map((sign) => (
      <span key={JSON.stringify(sign)}>
        <Explained text={sign} />{' '}
      </span>
    ))}
    <b>
      <Explained text={check.why} />
    </b>
  </p>
);

function Result({ result, isBusy }: { result: Inspection; isBusy: boolean }): JSX.Element {
  const { error, totals, curve, naming, check } = result;
  const assumed: readonly string[] = Object.values(ASSUMPTIONS);
  const notes = result.notes.filter(({ reason }) => !assumed.includes(reason));
  return (
    <section class="mapping-result" aria-busy={isBusy}>
      <div aria-live="polite">
        <h3>{words().result}</h3>
        {error && (
          <p class="note alarm">
            <b>{words().unreadable}</b> <Explained text={error} />
          </p>
        )}
        {listOpen(result).map((name) => (
          <p key={name} class="note doubts">
            {words().open[name]}
          </p>
        ))}
        {!error && check && <Verdict check={check} />}
        {!error && <Totals totals={totals} isUnnamed={naming === 'fileName'} />}
        {notes.slice(0, MAX_SHOWN_NOTES).map((note) => (
          <small key={JSON.stringify(note)} class="quiet below">
            <Explained text={note} />
          </small>
        ))}
      </div>
      {curve && (
        <div>
          <h3>{describeCurve(curve)}</h3>
          <Curve curve={curve} />
        </div>
      )}
    </section>
  );
}

/** One file's peculiarity must not change by default how a shipped profile reads all others. */
function ProfileName({ outcome }: { readonly outcome: Outcome }): JSX.Element | null {
  const saved = useQuery('data_profiles', {}).data?.map(({ name }) => name);
  const [typed, setTyped] = useState(outcome.reading.saveProfile);
  const [choice, setChoice] = useState<boolean>();
  if (saved === undefined) return null;
  const own = saved.find((one) => one === (outcome.savedProfile ?? outcome.profile));
  const isSaved = choice ?? (own !== undefined || outcome.profile === undefined);
  const name = typed ?? own ?? '';
  return (
    <div class="profile-name">
      <label class="switch">
        <input
          type="checkbox"
          checked={isSaved}
          onChange={({ currentTarget }) => setChoice(currentTarget.checked)}
        />
        {words().remember}
      </label>
      {isSaved && (
        <Field
          label={words().name}
          hint={saved.includes(name.trim()) ? words().nameTaken : words().nameHint}
        >
          <input
            name="name"
            value={name}
            required
            maxLength={MAX_NAME_CHARS}
            autocomplete="off"
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </Field>
      )}
    </div>
  );
}

const Doubts = ({ doubts }: Pick<Inspection, 'doubts'>): JSX.Element => (
  <div class="note doubts">
    <b>{words().questions}</b>
    <ul class="findings">
      {doubts.map(({ why }) => (
        <li key={JSON.stringify(why)}>
          <Explained text={why} />
        </li>
      ))}
    </ul>
  </div>
);

interface EditorProps {
  readonly table: Inspection;
  readonly result: Inspection | undefined;
  readonly draft: Draft;
  readonly onDraft: (draft: Draft) => void;
  /** What stands beside the settings. */
  readonly children: ComponentChildren;
}

function Editor({ table, result, draft, onDraft, children }: EditorProps): JSX.Element {
  const mapping = draft.mapping ?? table.mapping;
  const props = { table, mapping, onChange: (next: Mapping) => onDraft({ mapping: next }) };
  return (
    <>
      {table.doubts.length > 0 && !table.check?.isConfirmed && <Doubts doubts={table.doubts} />}
      <ColumnTable {...props} />
      <div class="mapping-halves">
        <div>
          <ColumnRange {...props} />
          <Labels labels={(result ?? table).labels} {...props} />
          <div class="fields mapping-settings">
            {table.sheets.length > 1 && (
              <Choice
                label={words().sheet}
                value={draft.sheet ?? table.sheet}
                options={listAsIs(table.sheets)}
                isDoubtful={table.doubts.some(({ topic }) => topic === 'sheet')}
                onChange={(sheet) => onDraft({ sheet })}
              />
            )}
            <MainSettings open={listOpen(result)} {...props} />
            <Entry
              label={words().headerLine}
              hint={words().headerHint}
              value={table.headerLine}
              attributes={{ type: 'number', min: 0, max: 10_000 }}
              onChange={(text) =>
                onDraft({ sheet: table.sheet, headerLine: text === '' ? undefined : Number(text) })
              }
            />
          </div>
          <details>
            <summary>{words().other}</summary>
            <div class="fields mapping-settings">
              <RareSettings {...props} />
            </div>
          </details>
        </div>
        <div>{children}</div>
      </div>
    </>
  );
}

interface MappingSheetProps {
  readonly outcome: Outcome;
  readonly onClose: () => void;
}

export function MappingSheet({ outcome, onClose }: MappingSheetProps): JSX.Element {
  const [draft, setDraft] = useState<Draft>({ mapping: outcome.reading.mapping });
  const { table, result, isBusy, failure } = useInspection(outcome, draft);
  const confirm = ({ name }: Values): Promise<void> => {
    // What the operator accepted was about other numbers; whose file it is stays true.
    const point = result?.naming === 'point' ? undefined : outcome.reading.point;
    return importAgain(outcome, { mapping: result?.mapping, point, saveProfile: name?.trim() });
  };
  const isReady = result !== undefined && !result.error && listOpen(result).length === 0;
  const isProposing = isBusy && draft.mapping === undefined;
  return (
    <FormSheet
      title={outcome.name}
      verb={words().confirm}
      isDisabled={isBusy || !isReady}
      onSubmit={confirm}
      onClose={onClose}
    >
      <div class="mapping" aria-busy={isBusy}>
        <p class="quiet">
          {words().intro} {!isWaiting(outcome) && words().replaces}
        </p>
        {table && (
          <fieldset key={`${table.sheet} ${table.headerLine}`} disabled={isProposing}>
            <Editor table={table} result={result} draft={draft} onDraft={setDraft}>
              {result && <Result result={result} isBusy={isBusy} />}
            </Editor>
          </fieldset>
        )}
        <Notice of={{ isBusy: isBusy && table === undefined, failure }} />
        {table?.headerLine === 0 && <p class="note small">{words().noTitles}</p>}
        {table && table.headerLine > 0 && <ProfileName outcome={outcome} />}
      </div>
    </FormSheet>
  );
}
