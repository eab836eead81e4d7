// Carries out an operator's request, from the page or from a script: the role guard, the audit log,
// long work and sealing.
import { ProtocolError } from '../../../../core/src/errors.js';
import { readTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { addAuditEntry, setAuditOutcome } from '../../access/auditLog.js';
import { checkAction } from '../roleGuard.js';
import type { Route } from '../route.js';
import type { Job, Jobs } from './jobs.js';
import type { Outcome } from './messages.js';
import { type ConsoleOffice, createOperatorContext, describeFailure, perform } from './perform.js';
import { runAndSeal } from './sealing.js';

export interface Operation {
  readonly name: string;
  readonly route: Route;
  /** Parsed by the route's schema. */
  readonly params: unknown;
}

export interface Initiator {
  readonly operator: string;
  /** The name of a script's token. */
  readonly token?: string;
  /** Throws if the right to the operation has ended while it waited. */
  checkAccess?(): void;
  /** Both run inside the transactions that write an action's entry in the audit log. */
  recordStart?(): void;
  recordEnd?(outcome: Outcome): void;
}

export interface Started {
  /** Resolves once the audit log has the outcome, and never rejects. */
  readonly outcome: Promise<Outcome>;
  /** Of long work. */
  readonly job?: Job;
}

/** Whether an auditor is refused. */
export const isChange = (route: Route): boolean =>
  route.describe !== undefined && route.isExport !== true;

export const needsPassword = ({ route, params }: Operation): boolean =>
  typeof route.needsPassword === 'function'
    ? route.needsPassword(params)
    : route.needsPassword === true;

/** For the audit log. */
function nameOutcome(route: Route, outcome: Outcome): string {
  if (outcome.kind === 'failure') return outcome.code;
  return (outcome.kind === 'json' && route.findRefusal?.(readTaggedJson(outcome.text))) || 'done';
}

export class Operations {
  readonly #office: ConsoleOffice;
  readonly #jobs: Jobs;

  constructor(office: ConsoleOffice, jobs: Jobs) {
    this.#office = office;
    this.#jobs = jobs;
  }

  /** If it throws, the operation has not begun. An action that cannot be logged does not begin. */
  async start(operation: Operation, initiator: Initiator): Promise<Started> {
    const { name, route, params } = operation;
    const { operator, token } = initiator;
    const request = { name, params, operator, isScript: token !== undefined };
    if (route.describe !== undefined) {
      await checkAction(this.#office, name);
      // SQLite's own wait for a job's transaction would stop this thread, and with it every page.
      await this.#office.register.waitUntilFree();
    }
    initiator.checkAccess?.();
    if (route.isLong === true) this.#jobs.checkRoom();
    const finish = this.#beginAudit(operation, initiator);
    if (route.isLong !== true) {
      const context = createOperatorContext(this.#office, request);
      return { outcome: perform(() => runAndSeal(route, context, params)).then(finish) };
    }
    const job = this.#jobs.start(request, initiator.checkAccess);
    return { job, outcome: job.outcome.then(finish) };
  }

  #beginAudit(
    { name: action, route, params }: Operation,
    { operator, token, recordStart, recordEnd }: Initiator,
  ): (outcome: Outcome) => Promise<Outcome> {
    const details = route.describe?.(params);
    if (details === undefined) return async (outcome) => outcome;
    const { register } = this.#office;
    const id = register.transact(() => {
      recordStart?.();
      return addAuditEntry(register, { operator, token, action, details, outcome: 'started' });
    });
    return async (outcome) => {
      try {
        await register.waitUntilFree();
        register.transact(() => {
          setAuditOutcome(register, id, nameOutcome(route, outcome));
          recordEnd?.(outcome);
        });
      } catch (error) {
        // The action has happened, and its entry stays `started`.
        if (!(error instanceof ProtocolError)) return describeFailure(error);
      }
      return outcome;
    };
  }
}
