// What is wrong with this node itself, by code: `node_status` lists it, `why` explains it, and the
// metrics have it for alarms.
import type { ErrorCode } from '../../../core/src/errors.js';
import type { RunningParts } from '../parts.js';
import { CLOCK_CODES } from '../clockGuard/problem.js';
import type { ClockFault } from './peerClocks.js';

/** What a busy machine or a slow line adds to the way of a status, wall ms. */
const LEAST_CLOCK_FAULT_MS = 1000;

/** Whose clock differs from the others' by more than blocks may. */
export function clockFaultOf({
  peerClocks,
  standing,
  options,
}: RunningParts): ClockFault | undefined {
  const { rate, consensus } = options.genesis;
  const mostMs = Math.max(consensus.driftMs, LEAST_CLOCK_FAULT_MS);
  return peerClocks.fault(standing.peers(), { rate, mostMs });
}

export function degradedOf(parts: RunningParts): readonly ErrorCode[] {
  const { signer, executor, storeWatch } = parts;
  const { height } = executor.at.parent;
  const codes: ErrorCode[] = [];
  const state = signer.stateAt(height);
  // A new node of a new chain has lost nothing; one that lost its folder soon has blocks again.
  const isNew = height === 0n && state === 'missing';
  if (!isNew && (state !== 'good' || signer.isAheadOf(height))) codes.push('SIGN_STATE');
  if (signer.wasVouched) codes.push('SIGN_STATE_ASSERTED');
  if (signer.watch.tell(height) !== 'none') codes.push('KEY_IN_USE');
  if (storeWatch.damage !== undefined) codes.push(storeWatch.damage.code);
  if (clockFaultOf(parts)?.isOwn === true) codes.push('CLOCK_OFF');
  const clock = parts.clockGuard.findProblem();
  if (clock !== undefined) codes.push(CLOCK_CODES[clock.doubt]);
  if (parts.machine.why().alarmed || parts.refused.height !== undefined) codes.push('SAFETY_ALARM');
  if (parts.upgrades.fault !== undefined) codes.push('UNKNOWN_VERSION');
  if (parts.faults.blocking !== undefined) codes.push('OWN_FAULT');
  if (parts.blockLog?.trouble !== undefined) codes.push('BACKUP_FAILING');
  const history = parts.historyCheck?.progress();
  if (history?.state === 'failed' && history.code === 'HISTORY_MISMATCH') codes.push(history.code);
  return codes;
}
