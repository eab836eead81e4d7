// Whether this machine's date fits the chain. A running node reports that itself, through `why`.
import { CLOCK_CODES, explainClockProblem } from '../../../node/src/clockGuard/problem.js';
import {
  findMaxJumpDays,
  judgeClock,
  readTrustedMs,
} from '../../../node/src/clockGuard/trustedTime.js';
import type { NodeOptions } from '../../../node/src/config.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { type Finding, fault } from './finding.js';

/** For a node that is off. */
export function listDateFindings(options: NodeOptions, genesis: Genesis): readonly Finding[] {
  const [nowMs, trustedMs] = [Date.now(), readTrustedMs(options.dataDir)];
  if (trustedMs === undefined) return [];
  const doubt = judgeClock({ nowMs, trustedMs, maxJumpDays: findMaxJumpDays(options, genesis) });
  if (doubt === undefined) return [];
  const problem = { doubt, clockMs: nowMs, blockMs: trustedMs, isDeferred: false };
  const what = `${CLOCK_CODES[doubt]}: ${explainClockProblem(problem)}`;
  return [fault('clock', what, 'see docs/operators/clock.md')];
}
