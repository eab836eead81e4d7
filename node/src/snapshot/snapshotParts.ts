// The two parts with which a node starts from a snapshot, and gets the history before it.
import { peerNames } from '../health/peerNames.js';
import { HistoryCheck } from '../history/historyCheck.js';
import type { Foundation, RunningParts } from '../parts.js';
import { SnapshotStart } from './snapshotStart.js';
import { hasRetention } from '../ownRetention.js';

export type SnapshotParts = Pick<RunningParts, 'snapshotStart' | 'historyCheck'>;

/** The check of the history gives way to a height only so long: the chain may have halted. */
const DECIDING_MS = 2000;

export function createSnapshotParts(
  linked: Pick<RunningParts, 'options' | 'links' | 'pulse'> & { readonly base: Foundation },
  isSyncing: () => boolean,
): SnapshotParts {
  const { options, base, links, pulse } = linked;
  let opened = { height: 0n, atMs: 0 };
  const isBusy = (): boolean => {
    const [{ height, step }, nowMs] = [base.machine.snapshot(), options.clock.monotonicMs()];
    if (step !== 'idle' && opened.height !== height) opened = { height, atMs: nowMs };
    return isSyncing() || (step !== 'idle' && nowMs - opened.atMs < DECIDING_MS);
  };
  const nameOf = peerNames(options.genesis, () => base.executor.world());
  const needs = { links, pulse, nameOf, isBusy, ...base, ...options };
  const isOn = options.snapshotSync === true || hasRetention(base.executor);
  return {
    snapshotStart: new SnapshotStart(needs),
    historyCheck: isOn ? new HistoryCheck(needs) : undefined,
  };
}
