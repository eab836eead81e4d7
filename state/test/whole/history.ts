// What the randomised test feeds to a chain: a genesis file and the inputs of each block. A history
// is plain data, so it can be shrunk, or replayed through another build.
import type { PublicKey } from '../../../core/src/ids.js';
import type { Version } from '../../../core/src/rules.js';
import type { Tx } from '../../../core/src/tx.js';

/** Makes steps or transaction kinds with these names throw at one of their writes. */
export interface Bug {
  readonly names: readonly string[];
  /** First part that fails, in a step of several parts. */
  readonly part: number;
  readonly write: number;
  /** That write fails only if it goes to the table of this name. */
  readonly table?: string;
  /** Clearings have several parts too. */
  readonly isDivided?: boolean;
}

export interface BlockInput {
  readonly timeMs: bigint;
  readonly round: number;
  readonly proposer: PublicKey;
  /** Signatures are zeros: replay with a `verify` and a `verifyBeacon` that accept anything. */
  readonly candidates: readonly Tx[];
  /** This is the first block under that version of the rules. */
  readonly upgradeTo?: Version | undefined;
  /** The state is reloaded from its leaves before this block. */
  readonly restarts?: boolean;
  /** The block is executed a second time, as a validator would. */
  readonly isRechecked?: boolean;
  /** Only on versions that park steps. */
  readonly bug?: Bug | undefined;
}

export interface History {
  /** The genesis file as parsed JSON. */
  readonly genesis: object;
  readonly blocks: readonly BlockInput[];
  /** A chain on the layout `tree` gets the same blocks, and has to agree (twin.ts). */
  readonly hasTwin?: boolean | undefined;
  /** In place of the protocol's, so that a few homes divide their steps (consensus 5a.7). */
  readonly batchSize?: number | undefined;
}

/** A violated check. Shrinking keeps a smaller history only if the same check fails. */
export class Violation extends Error {
  readonly check: string;

  constructor(check: string, detail: string) {
    super(`${check}: ${detail}`);
    this.check = check;
  }
}

/** Ends a history early without a failure: the test cannot follow it any further. */
export class Abandoned extends Error {}

export function ensure(holds: boolean, check: string, describe: () => string): asserts holds {
  if (!holds) throw new Violation(check, describe());
}
