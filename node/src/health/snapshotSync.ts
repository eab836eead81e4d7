// How far a node is with its snapshot and its history (consensus 8.2i, 8.2j), for `node_status`,
// the survey and `why`.
import { ProtocolError, isPruned } from '../../../core/src/errors.js';
import type { Served } from '../../../rpc/src/methods/serve.js';
import type { Method } from '../../../rpc/src/server/method.js';
import type { SnapshotSyncView } from '../../../rpc/src/methods/networkForm.js';
import type { WhyView } from '../../../rpc/src/methods/view.js';
import { describeHistory } from '../history/progress.js';
import type { RunningParts } from '../parts.js';
import { adviseSettingAside } from '../../../platform/src/trouble.js';
import { formatCount } from '../../../core/src/plural.js';

type Parts = Pick<RunningParts, 'snapshotStart' | 'historyCheck' | 'sync'>;

/** Undefined if nothing is under way. */
export function findSnapshotSync(parts: Parts): SnapshotSyncView | undefined {
  const history = parts.historyCheck?.progress();
  if (history === undefined || history.state === 'done') return parts.snapshotStart?.progress;
  return { step: 'history', done: history.height, total: history.target, code: history.code };
}

function describeSnapshot({ step, done, total }: SnapshotSyncView): string {
  if (step === 'verify')
    return `this node is verifying a snapshot: ${done} of ${formatCount(total, 'part')}`;
  if (total === 0n) return 'this node is waiting for a peer to prepare a snapshot';
  return `this node is downloading a snapshot: ${done} of ${total} bytes`;
}

export function explainSnapshotSync(parts: Parts): WhyView['causes'] {
  const history = parts.historyCheck?.progress();
  if (history !== undefined && history.state !== 'done')
    return [{ code: 'history', detail: describeHistory(history) }];
  const { progress, failure } = parts.snapshotStart ?? {};
  if (progress !== undefined) return [{ code: 'snapshot', detail: describeSnapshot(progress) }];
  if (failure === undefined || !parts.sync.running || parts.sync.lacking !== undefined) return [];
  const detail =
    `no snapshot could be used (${failure}), so this node syncs from the first block. That ` +
    'takes longer, and needs no action';
  return [{ code: 'snapshot', detail }];
}

/** While the history is being checked, a refusal for want of old blocks says how far that is. */
export function addHistoryAdvice({ methods, port }: Served, { historyCheck }: Parts): Served {
  const rethrow = (error: unknown): never => {
    const history = historyCheck?.progress();
    if (!isPruned(error) || history === undefined || history.state === 'done') throw error;
    throw new ProtocolError(
      error.code,
      `${error.message}; ${describeHistory(history)}`,
      error.data,
    );
  };
  const advise = (method: Method): Method => ({
    ...method,
    call: (context, params) => (async () => method.call(context, params))().catch(rethrow),
  });
  const entries = Object.entries(methods).map(([name, one]) => [
    name,
    one.isVital ? one : advise(one),
  ]);
  return { port, methods: historyCheck?.progress() ? Object.fromEntries(entries) : methods };
}

/** For a node whose next block has expired on its peers (consensus 8.2m). */
export function explainExpired({ snapshotStart, options }: RunningParts, next: bigint): string {
  const { failure = 'no peer has offered one' } = snapshotStart;
  const way =
    next === 1n || options.snapshotSync !== true
      ? 'Check that the other nodes are running, and have free disk space'
      : 'Connect a node that has the block. To give up the older blocks instead, stop this node, ' +
        `${adviseSettingAside(options.dataDir)}, and start it`;
  return (
    `block ${next} has expired on the connected nodes, and no snapshot could be used ` +
    `(${failure}); this node tries again every ten minutes. ${way}`
  );
}
