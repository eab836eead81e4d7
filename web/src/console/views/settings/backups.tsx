// The state of the backups in the console's settings.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Explained } from '../../kit/explained.js';
import { formatAge, formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SHEETS } from './backupSheets.js';
import { words } from './words.js';

type List = ResultOf<'backups_list'>;

function describeLast([last]: List['backups']): string {
  if (last === undefined) return words().noBackup;
  if (last.isInFuture) return words().futureBackup;
  return words().lastBackup({ age: formatAge(last.ageMs), time: formatTime(last.madeMs) });
}

function State({ backups, continuous, findings, folder, isOnSameDisk }: List): JSX.Element {
  return (
    <>
      {continuous.problem && (
        <p class="note" role="alert">
          <Explained text={continuous.problem.why} />
        </p>
      )}
      <p>{describeLast(backups)}</p>
      <p class="small quiet">
        {words().continuousHint} <code>{folder}</code>
      </p>
      {continuous.checkedMs > 0 && (
        <p class="small quiet">
          {words().backupSize({
            count: backups.length,
            megabytes: Math.ceil(continuous.bytes / 1e6),
            time: formatTime(continuous.checkedMs),
          })}
        </p>
      )}
      {findings.flatMap(({ subject, foundMs, why }) =>
        why.map((text) => (
          <p key={`${subject} ${text.reason}`} class="note small">
            {formatTime(foundMs)}: <Explained text={text} />
          </p>
        )),
      )}
      {isOnSameDisk && <p class="note small">{words().sameDisk}</p>}
    </>
  );
}

export function Backups(): JSX.Element {
  const { data } = useQuery('backups_list', {});
  const action = useAction();
  const backUp = (isNewDisk: boolean) => () =>
    action.run((onProgress) => call('backups_create', { isNewDisk }, onProgress));
  const save = () => action.run((onProgress) => download('backups_download', {}, onProgress));
  const [open, setOpen] = useState<keyof typeof SHEETS>();
  const Sheet = open && SHEETS[open];
  const renderOpener = (name: keyof typeof SHEETS): JSX.Element => (
    <button type="button" class="soft" onClick={() => setOpen(name)}>
      {words()[name]}
    </button>
  );
  const [state, problem] = [data?.encryption, data?.continuous.problem?.kind];
  return (
    <Section title={words().backups}>
      {data && <State {...data} />}
      <div class="actions">
        <button type="button" class="soft" disabled={action.isBusy} onClick={backUp(false)}>
          {words().backUp}
        </button>
        {renderOpener('changeFolder')}
        {problem === 'missing' && (
          <button type="button" class="soft" disabled={action.isBusy} onClick={backUp(true)}>
            {words().useNewDisk}
          </button>
        )}
      </div>
      {state && <p class="note small">{words().encryption({ state })}</p>}
      <div class="actions">
        {(state !== 'on' || problem === 'locked') && renderOpener('encrypt')}
        {(state === 'on' || state === 'newCode') && (
          <button type="button" class="soft" disabled={action.isBusy} onClick={save}>
            {words().downloadBackup}
          </button>
        )}
      </div>
      <Notice of={action} />
      {Sheet && <Sheet onClose={() => setOpen(undefined)} />}
    </Section>
  );
}
