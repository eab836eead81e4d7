// Imports dropped files of meter data, and says what became of each.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { wordsOf } from '../../../show/language.js';
import { whole } from '../../../show/numbers.js';
import { call, type Progress, uploadFile } from '../../kit/api.js';
import { Badge, FileDrop } from '../../kit/controls.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { memberWords } from '../members/words.js';
import { AssignSheet, type Outcome, type Reading, ReadingSheet } from './fixes.js';

const words = wordsOf({
  en: {
    drop: 'Drop the grid operator’s files here, or choose them. ZIP files work too.',
    refused: 'Not read',
    imported: 'Imported',
    partly: 'Unknown points',
    empty: 'Nothing kept',
    new: 'new',
    replaced: 'replaced',
    unchanged: 'unchanged',
    outdated: 'outdated',
    values: 'Values',
    fix: 'Choose how to read it',
    reread: 'Read differently',
    unknown: 'No member has this point. Its values were not kept.',
    assign: 'Assign',
    outside: 'No member has this point on some of these days. Those values were not kept.',
    again: 'Import again',
    all: (count: number) => `Show all ${count} files`,
    more: (count: number) => `and ${count} more`,
  },
  de: {
    drop: 'Dateien des Netzbetreibers hier ablegen oder auswählen, auch als ZIP.',
    refused: 'Nicht gelesen',
    imported: 'Importiert',
    partly: 'Unbekannte Zählpunkte',
    empty: 'Nichts übernommen',
    new: 'neu',
    replaced: 'ersetzt',
    unchanged: 'unverändert',
    outdated: 'veraltet',
    values: 'Werte',
    fix: 'Leseweise wählen',
    reread: 'Anders lesen',
    unknown: 'Kein Mitglied hat diesen Zählpunkt. Seine Werte wurden nicht übernommen.',
    outside: 'An manchen Tagen hat kein Mitglied diesen Zählpunkt. Diese Werte fehlen.',
    assign: 'Zuordnen',
    again: 'Erneut importieren',
    all: (count) => `Alle ${count} Dateien anzeigen`,
    more: (count) => `und ${count} weitere`,
  },
  zh: {
    drop: '将电网公司的文件拖到这里，或点击选择。也支持 ZIP 文件。',
    refused: '未能读取',
    imported: '已导入',
    partly: '有未知计量点',
    empty: '未保存任何数据',
    new: '新增',
    replaced: '替换',
    unchanged: '未变',
    outdated: '过时',
    values: '数值',
    fix: '选择读取方式',
    reread: '换一种方式读取',
    unknown: '没有成员持有此计量点，其数据未保存。',
    assign: '分配',
    outside: '部分日期没有成员持有此计量点，这些数据未保存。',
    again: '重新导入',
    all: (count) => `显示全部 ${count} 个文件`,
    more: (count) => `另有 ${count} 个`,
  },
});

const MAX_SHOWN = 5;
const COUNTS = ['new', 'replaced', 'unchanged', 'outdated'] as const;

/** It outlives the view, so that the operator can add a member and come back. */
const outcomes = signal<readonly Outcome[]>([]);

type OnProgress = (progress: Progress) => void;

async function importAll(files: readonly File[], onProgress: OnProgress): Promise<void> {
  outcomes.value = [];
  const uploads: string[] = [];
  for (const file of files) {
    onProgress({ step: 'upload', done: uploads.length, total: files.length });
    uploads.push(await uploadFile(file));
  }
  const results = await call('data_import', { uploads }, onProgress);
  outcomes.value = results.map((one) => ({ ...one, file: files[one.upload] as File, reading: {} }));
}

/** The file is sent again because its upload may have expired. */
async function importAgain(old: Outcome, reading: Reading, file = old.file): Promise<void> {
  const only = old.name.includes('/') ? old.name : undefined;
  const results = await call('data_import', { uploads: [await uploadFile(file)], only, reading });
  outcomes.value = outcomes.value.flatMap((one) =>
    one === old ? results.map((result) => ({ ...result, file, reading })) : [one],
  );
}

function grade({ isRefused, unknown, days }: Outcome) {
  if (isRefused) return 'refused';
  if (unknown.length > 0) return 'partly';
  return days === 0 ? 'empty' : 'imported';
}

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
      {unknown.length > MAX_SHOWN && <p>{words().more(unknown.length - MAX_SHOWN)}</p>}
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

function FileOutcome({ outcome }: { readonly outcome: Outcome }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const { name, format, values, notes, isRefused } = outcome;
  const counts = COUNTS.filter((kind) => values[kind] > 0)
    .map((kind) => `${whole(values[kind])} ${words()[kind]}`)
    .join(', ');
  const kind = grade(outcome);
  const hasFix = isRefused && outcome.choices.length > 0;
  return (
    <li>
      <div>
        <b>{name}</b> <Badge tone={kind === 'imported' ? 'good' : 'alarm'}>{words()[kind]}</Badge>
        <small class="quiet below">
          {[format, counts && `${words().values}: ${counts}`].filter(Boolean).join(' · ')}
        </small>
        {notes.slice(0, MAX_SHOWN).map((note) => (
          <small key={note} class={isRefused ? 'below' : 'quiet below'} lang="en">
            {note.replace(/[;:,] [^;:]*--[a-z]+.*$/s, '')}
          </small>
        ))}
        {notes.length > MAX_SHOWN && <small>{words().more(notes.length - MAX_SHOWN)}</small>}
        {outcome.unknown.length > 0 && <UnknownPoints outcome={outcome} />}
      </div>
      <button type="button" class={hasFix ? '' : 'soft'} onClick={() => setOpen(true)}>
        {hasFix ? words().fix : words().reread}
      </button>
      {isOpen && (
        <ReadingSheet
          outcome={outcome}
          onRead={(reading, file) => importAgain(outcome, reading, file)}
          onClose={() => setOpen(false)}
        />
      )}
    </li>
  );
}

export function DataDrop(): JSX.Element {
  const action = useAction();
  const [isWhole, setWhole] = useState(false);
  const isGood = (outcome: Outcome): number => Number(grade(outcome) === 'imported');
  const all = outcomes.value.toSorted((a, b) => isGood(a) - isGood(b));
  const troubled = all.filter((outcome) => !isGood(outcome)).length;
  const shown = isWhole ? all : all.slice(0, Math.max(MAX_SHOWN, troubled));
  return (
    <>
      <FileDrop
        label={words().drop}
        isMultiple
        isDisabled={action.isBusy}
        onFiles={(files) => action.run((onProgress) => importAll(files, onProgress))}
      />
      <Notice of={action} />
      <ul class="rows outcomes" aria-live="polite">
        {shown.map((outcome) => (
          <FileOutcome key={outcome.name} outcome={outcome} />
        ))}
      </ul>
      {shown.length < all.length && (
        <button type="button" class="soft" onClick={() => setWhole(true)}>
          {words().all(all.length)}
        </button>
      )}
    </>
  );
}
