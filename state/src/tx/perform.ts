// Executes one transaction as a unit that is undone if it hits a bug (consensus 5b.1).
import type { Receipt } from '../../../core/src/block.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Tx } from '../../../core/src/tx.js';
import { heightIn } from '../changes/height.js';
import { Fault } from '../containment/fault.js';
import { collectLines, findCause, type Supervisor } from '../containment/supervisor.js';
import { payArrears } from '../ledger/arrears.js';
import { Ledger } from '../ledger/ledger.js';
import { chainAfter } from '../versions/versions.js';
import { judgeTx, type TxEnv } from '../kinds.js';

export interface SupervisedEnv extends TxEnv {
  readonly supervisor: Supervisor;
}

/** The receipt, the code that refuses the transaction, or the bug that it hit. */
export type TxOutcome = Receipt | ErrorCode | Fault;

function applyTx(env: TxEnv, tx: Tx, place: bigint): Receipt | ErrorCode {
  const { world } = env;
  const chain = chainAfter(world, env.chain);
  const write = judgeTx(chain === env.chain ? env : { ...env, chain }, tx);
  if (typeof write === 'string') return write;
  const { market, period } = findCause({ kind: 'tx', tx });
  const ledger = new Ledger(world, chain, { market, period, id: tx.id });
  write(ledger, place);
  payArrears(ledger);
  return { id: tx.id, code: 'OK', lines: collectLines(ledger) };
}

function attemptTx(
  env: SupervisedEnv,
  tx: Tx,
  { place, keeps }: { readonly place: bigint; readonly keeps: boolean },
): TxOutcome {
  let outcome: TxOutcome = 'EXECUTION_FAULT';
  try {
    env.world.attempt(() => {
      outcome = env.supervisor.run({ kind: 'tx', tx }, () => applyTx(env, tx, place), true);
      return keeps;
    });
    return outcome;
  } catch (cause) {
    if (cause instanceof Fault) return cause;
    throw cause;
  }
}

/** Executes a transaction in its place. Where units are not checked, a Fault is thrown instead. */
export function performTx(env: SupervisedEnv, tx: Tx, place: bigint): TxOutcome {
  const { supervisor } = env;
  const outcome = supervisor.options.checksUnits
    ? attemptTx(env, tx, { place, keeps: true })
    : supervisor.run({ kind: 'tx', tx }, () => applyTx(env, tx, place));
  if (typeof outcome !== 'string' && !(outcome instanceof Fault)) env.ids?.add(tx);
  return outcome;
}

/** Executes a transaction with all checks, and undoes it. */
export const simulateTx = (env: SupervisedEnv, tx: Tx): TxOutcome =>
  attemptTx(env, tx, { place: (heightIn(env.world) + 1n) << 32n, keeps: false });
