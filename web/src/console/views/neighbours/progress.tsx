// How far a machine is that starts from a snapshot.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import type { ResultOf } from '../../kit/api.js';

type Machine = ResultOf<'neighbours_network'>['machines'][number];
export type SnapshotSync = NonNullable<Machine['snapshotSync']>;

export const progressWords = selectWords(consolePart, 'snapshotSync');

export function SnapshotProgress({ step, done, total, code }: SnapshotSync): JSX.Element {
  const text = progressWords();
  const percent = Math.min(100, Math.floor((100 * Number(done)) / Math.max(1, Number(total))));
  const halted = code === 'HISTORY_MISMATCH' || code === 'OWN_FAULT' ? 'failed' : 'waiting';
  const label = text[code === undefined ? step : halted]({ percent });
  return (
    <span class="snapshot-progress">
      <small class="quiet">{label}</small>
      <progress max={100} value={percent} aria-label={label} />
    </span>
  );
}
