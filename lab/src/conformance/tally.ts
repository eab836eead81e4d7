// The count of a conformance run: what agreed, and what did not with both values.
import { toHex } from '../../../core/src/bytes.js';

export interface Failed {
  readonly case: string;
  readonly want: string;
  readonly got: string;
}

export interface Outcome {
  readonly passed: number;
  readonly failed: readonly Failed[];
}

/** A cell of a paper's table: as printed, as the rest of the paper implies, and as we compute. */
export interface PaperCell {
  readonly cell: string;
  readonly printed: string;
  readonly consistent: string;
  readonly computed: string;
}

/** A cell that contradicts the rest of its paper. */
export type Misprint = PaperCell;

export const isMisprint = ({ printed, consistent }: PaperCell): boolean => printed !== consistent;

export interface Report extends Outcome {
  readonly misprints?: readonly Misprint[];
}

export interface Tally {
  /** One case: passes where both say the same as text; bytes in hex. */
  check(name: string, want: unknown, got: unknown): void;
  outcome(): Outcome;
}

const textOf = (value: unknown): string =>
  value instanceof Uint8Array ? toHex(value) : String(value);

export function createTally(): Tally {
  const failed: Failed[] = [];
  let passed = 0;
  return {
    check(name, wanted, computed) {
      const [want, got] = [textOf(wanted), textOf(computed)];
      if (want === got) passed++;
      else failed.push({ case: name, want, got });
    },
    outcome: () => ({ passed, failed }),
  };
}

/** The words of a case that is accepted or refused. */
export const verdict = (good: boolean): string => (good ? 'accepted' : 'refused');
