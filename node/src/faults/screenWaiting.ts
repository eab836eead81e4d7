// Only the proposer executes a transaction before it is in a block. So that the node of its sender
// also learns that it hits a bug, every node tries those that blocks have left waiting
// (consensus 5b.1b).
import { LEAST_BLOCK_TXS } from '../../../core/src/limits.js';
import type { Tx, TxKind } from '../../../core/src/tx.js';
import { nextDue } from '../../../state/src/boundary/cursor.js';
import { Fault } from '../../../state/src/containment/fault.js';
import { Supervisor } from '../../../state/src/containment/supervisor.js';
import { simulateTx } from '../../../state/src/tx/perform.js';
import { weighTx } from '../../../state/src/txWeight.js';
import type { Executor } from '../engine/executor.js';
import { type Mempool, takeFirst } from '../mempool/mempool.js';
import type { FaultLog } from './faultLog.js';

export interface ScreenDependencies {
  readonly executor: Pick<Executor, 'at' | 'onWrite'>;
  readonly mempool: Pick<Mempool, 'candidates' | 'refuse'>;
  readonly faults: Pick<FaultLog, 'report'>;
}

/** The oldest transactions that are watched after each block. */
const MAX_WATCHED = 64;

/** Further transactions of a kind that has just failed, tried after the same block. */
const MAX_SUSPECTS = 1000;

/** Intake has verified the signatures. */
const isSigned = (): boolean => true;

function dropFailing({ executor, mempool, faults }: ScreenDependencies, txs: readonly Tx[]): void {
  const { at, onWrite } = executor;
  const { chain, parent } = at;
  const supervisor = new Supervisor(at, { checksUnits: true, boundsTxs: true, onWrite });
  const { world } = supervisor;
  const { timeMs } = parent;
  // No transaction ever runs between the parts of a step, so a failure there would prove nothing.
  if (nextDue(world, chain, { parentMs: timeMs, upTo: timeMs }) !== undefined) return;
  const env = { world, chain, timeMs, supervisor, verify: isSigned, verifyBeacon: isSigned };
  const failedKinds = new Set<TxKind>();
  let weight = 0;
  const screen = (tx: Tx): void => {
    const outcome = supervisor.isExhausted ? undefined : simulateTx(env, tx);
    if (typeof outcome === 'object') weight += weighTx(at, tx);
    if (!(outcome instanceof Fault)) return;
    mempool.refuse(tx.id, 'EXECUTION_FAULT');
    faults.report('transaction', outcome);
    failedKinds.add(tx.kind);
  };
  // Heavy transactions wait for many blocks, and would all be executed again after each.
  for (const tx of txs) if (weight < LEAST_BLOCK_TXS) screen(tx);
  if (failedKinds.size === 0) return;
  // A bug in a common kind, such as readings, would otherwise fill the mempool.
  const suspects = [...failedKinds].flatMap((kind) => [
    ...takeFirst(mempool.candidates(kind), MAX_SUSPECTS),
  ]);
  for (const tx of suspects.slice(0, MAX_SUSPECTS)) screen(tx);
}

/** Returns the function to call after each final block. */
export function createWaitingScreen(dependencies: ScreenDependencies): () => void {
  let watched: ReadonlySet<Tx> = new Set();
  return () => {
    const oldest = new Set<Tx>();
    for (const tx of dependencies.mempool.candidates()) {
      if (oldest.size >= MAX_WATCHED) break;
      oldest.add(tx);
    }
    const passedOver = [...oldest].filter((tx) => watched.has(tx));
    watched = oldest;
    if (passedOver.length > 0) dropFailing(dependencies, passedOver);
  };
}
