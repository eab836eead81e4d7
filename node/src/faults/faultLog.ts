// Reports the bugs that this node has met and survived, and remembers those that keep it from
// voting at the current height (consensus 5b).
import { ProtocolError } from '../../../core/src/errors.js';
import type { Due } from '../../../state/src/boundary/step.js';
import { describeUnit, Fault, isBug } from '../../../state/src/containment/fault.js';
import type { Log, NodeClock } from '../ports.js';

export interface FaultLogDependencies {
  readonly log: Pick<Log, 'warn' | 'error'>;
  readonly clock: Pick<NodeClock, 'monotonicMs'>;
}

/** Where a bug was met: the label of the metric `busbar_faults_total`. */
export const FAULT_SITES = ['transaction', 'step', 'block', 'duty'] as const;
export type FaultSite = (typeof FAULT_SITES)[number];

const MESSAGES: Readonly<Record<FaultSite, string>> = {
  transaction: 'a transaction hit a bug and was dropped',
  step: 'a boundary step hit a bug',
  block: 'a block hit a bug: this node cannot propose it or vote for it',
  duty: 'a background task hit a bug and was skipped',
};
export const ADVICE =
  'Delete nothing. Report this log line, and install a version that fixes the bug';

/** The same bug is logged once in this time, wall ms: rounds and senders repeat it. */
const REPEAT_MS = 60_000;
const MAX_REMEMBERED = 256;

export function describeCause(cause: unknown): string {
  const thrown = cause instanceof Fault ? cause.cause : cause;
  return thrown instanceof Error ? (thrown.stack ?? thrown.message) : String(thrown);
}

/** The error with which a node stops after a bug of its own. */
export function createOwnFault(cause: unknown): ProtocolError {
  const place = cause instanceof Fault ? ` in ${describeUnit(cause.unit)}` : '';
  return new ProtocolError(
    'OWN_FAULT',
    `this program hit a bug${place}. The stored data is intact. Delete nothing: install the ` +
      `version that the other nodes run, or report the bug. ${describeCause(cause)}`,
  );
}

export class FaultLog {
  readonly #dependencies: FaultLogDependencies;
  readonly #loggedAtMs = new Map<string, number>();
  readonly #listeners = new Set<(site: FaultSite) => void>();
  /** The bug that a block of the current height hit. */
  blocking: Fault | undefined;
  /** The bug of a step that a proposal of the current height parks. */
  failedStep: Fault | undefined;
  /** A step that a proposal of the current height parks, and that succeeds on this node. */
  objection: Due | undefined;

  constructor(dependencies: FaultLogDependencies) {
    this.#dependencies = dependencies;
  }

  onReport(listener: (site: FaultSite) => void): void {
    this.#listeners.add(listener);
  }

  report(site: FaultSite, cause: unknown): void {
    for (const listener of this.#listeners) listener(site);
    const fault = cause instanceof Fault ? cause : undefined;
    if (site === 'block') this.blocking = fault;
    if (site === 'step') this.failedStep = fault;
    const error = describeCause(cause);
    const where = fault && describeUnit(fault.unit);
    // Anybody can send many transactions that hit one bug, but each parked step is news.
    if (this.#isRepeated(`${site} ${site === 'step' ? where : ''} ${error}`)) return;
    const code = site === 'transaction' ? 'EXECUTION_FAULT' : 'OWN_FAULT';
    this.#dependencies.log.error({ code, where, error, advice: ADVICE }, MESSAGES[site]);
  }

  #isRepeated(name: string): boolean {
    const nowMs = this.#dependencies.clock.monotonicMs();
    if (nowMs - (this.#loggedAtMs.get(name) ?? Number.NEGATIVE_INFINITY) < REPEAT_MS) return true;
    if (this.#loggedAtMs.size >= MAX_REMEMBERED) this.#loggedAtMs.clear();
    this.#loggedAtMs.set(name, nowMs);
    return false;
  }

  /** Runs code that only reads the state; after a bug, reports it and returns `fallback`. */
  contain<T>(site: FaultSite, fallback: T, action: () => T): T {
    try {
      return action();
    } catch (cause) {
      // A duty also signs, and a signer that refuses has to stop the node.
      if (!isBug(cause) || (site === 'duty' && cause instanceof ProtocolError)) throw cause;
      this.report(site, cause);
      return fallback;
    }
  }

  object(due: Due): void {
    if (this.objection === undefined)
      this.#dependencies.log.warn(
        { code: 'STEP_SUCCEEDS', where: describeUnit({ kind: 'step', due }) },
        'did not vote for a block that parks a step that succeeds on this node',
      );
    this.objection = due;
  }

  /** A block has become final. */
  clearHeight(): void {
    this.blocking = undefined;
    this.failedStep = undefined;
    this.objection = undefined;
  }
}
