// The one registry of codes: what each means and who can mend it. docs/reference/errors.md is made
// from it. A rule that says no returns a code; a ProtocolError is thrown at an edge only.
import { INPUT_CODES } from './codes/input.js';
import { NODE_CODES } from './codes/node.js';
import { TIE_CODES } from './codes/ties.js';

export type { CodeEntry, Mender } from './codes/entry.js';

// A call marked as pure, unlike a spread, lets a bundler drop the texts from pages that show none.
export const CODES = /* @__PURE__ */ Object.assign({}, INPUT_CODES, TIE_CODES, NODE_CODES);

export type ErrorCode = keyof typeof CODES;

export type ErrorData = Readonly<Record<string, string | number | boolean>>;

/** Something outside misbehaved (a file, a user, a peer, a disk). Thrown at edges only. */
export class ProtocolError extends Error {
  override name = 'ProtocolError';
  readonly code: ErrorCode;
  readonly data: ErrorData;

  constructor(code: ErrorCode, message: string, data: ErrorData = {}) {
    super(message);
    this.code = code;
    this.data = data;
  }
}

/** The refusal of one field of a document. A caller may name the place in its own way. */
export class FieldError extends ProtocolError {
  declare readonly field: string;
  declare readonly why: string;

  constructor(code: ErrorCode, refusal: { field: string; why: string }, data: ErrorData) {
    super(code, `${refusal.field}: ${refusal.why}`, data);
    Object.assign(this, refusal);
  }
}

/** Whether a node refused because it lacks the old blocks in question. */
export const isPruned = (error: unknown): error is ProtocolError =>
  error instanceof ProtocolError && error.code === 'HISTORY_PRUNED';

/** Throws every other error again. */
export function ignorePruned(error: unknown): undefined {
  if (!isPruned(error)) throw error;
}

/** Throws an error without a code again, because that is a bug. */
export function ignoreRefusal(error: unknown): void {
  if (!(error instanceof ProtocolError)) throw error;
}
