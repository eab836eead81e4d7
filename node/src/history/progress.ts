// How far a node has checked its history (consensus 8.2i), and what its operator should do.

export interface HistoryProgress {
  readonly state: 'checking' | 'waiting' | 'failed' | 'done';
  /** The newest block that is checked. */
  readonly height: bigint;
  /** The block of the snapshot. */
  readonly target: bigint;
  /** Why it waits, or has failed. */
  readonly code?: keyof typeof CAUSES | undefined;
}

const CAUSES = {
  HISTORY_PRUNED: (next: bigint): string =>
    `no connected node stores block ${next}, so this node goes on without its history, and asks ` +
    'again every few hours. Ask another node for old bills and events',
  PEER_REFUSED: (next: bigint): string =>
    `no peer has supplied a valid block ${next}; the check goes on as soon as one does`,
  STORE_WRITE: (): string => 'the disk is nearly full; the check goes on once there is free space',
  HISTORY_MISMATCH: (next: bigint): string =>
    `validators have signed block ${next}, but with it the history does not lead to the snapshot ` +
    'that this node started from, so its balances may be wrong. Do not rely on this node, delete ' +
    "nothing, and tell the community's operator. If the genesis file differs from the " +
    "operator's, replace it and restart; otherwise compare the newest block with a node that has " +
    'executed all blocks',
  OWN_FAULT: (next: bigint): string =>
    `this program failed at block ${next}; the log has the cause. Delete nothing: report that ` +
    'line, and install a version that fixes it. A restart resumes the check',
} as const;

export function describeHistory({ state, height, target, code }: HistoryProgress): string {
  if (state === 'done') return `the history is checked up to the snapshot at block ${target}`;
  const done = `${height} of ${target} blocks (${(100n * height) / target} %)`;
  if (code === undefined) return `this node is checking its history: ${done} so far`;
  const verb = state === 'failed' ? 'has failed' : 'is waiting';
  return `the check of the history ${verb} after ${done}: ${CAUSES[code](height + 1n)}`;
}
