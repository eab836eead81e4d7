// Bugs in the state machine as values: which unit of execution threw, and what it threw
// (consensus 5b.1).
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Tx } from '../../../core/src/tx.js';
import type { Due } from '../boundary/step.js';

/** What is undone as a whole after a bug. `block` is the code around steps and transactions. */
export type Unit =
  | { readonly kind: 'step'; readonly due: Due }
  | { readonly kind: 'tx'; readonly tx: Tx }
  | { readonly kind: 'block'; readonly phase: 'open' | 'seal' };

export function describeUnit(unit: Unit): string {
  if (unit.kind === 'block') return `the code that ${unit.phase}s a block`;
  if (unit.kind === 'tx') return `transaction ${toHex(unit.tx.id)} (${unit.tx.kind})`;
  const { step, part, market, period } = unit.due;
  const place = market === '' ? '' : ` of market ${market}`;
  return `step ${step} (part ${part})${place}, period ${period}`;
}

/** An exception from the state machine. `cause` is what was thrown. */
export class Fault extends Error {
  override name = 'Fault';
  readonly unit: Unit;

  constructor(unit: Unit, cause: unknown) {
    super(`${describeUnit(unit)} failed: ${String(cause)}`, { cause });
    this.unit = unit;
  }
}

/**
 * Whether an exception is a bug, which every node with this program meets in the same place. Errors
 * of the store and failed allocations belong to one machine, and must stop its node instead.
 */
export function isBug(cause: unknown): boolean {
  if (cause instanceof ProtocolError) return !cause.code.startsWith('STORE_');
  return !(cause instanceof Error && /allocation failed|out of memory/i.test(cause.message));
}

/** Names the unit in which a bug was met; other exceptions stay as they are. */
export const attributeTo = (unit: Unit, cause: unknown): unknown =>
  cause instanceof Fault || !isBug(cause) ? cause : new Fault(unit, cause);

/** Runs `action` and returns its fault, if it has one. Other exceptions pass through. */
export function catchFault(action: () => void): Fault | undefined {
  try {
    action();
    return undefined;
  } catch (cause) {
    if (cause instanceof Fault) return cause;
    throw cause;
  }
}
