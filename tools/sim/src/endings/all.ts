// The bad days that the pages speak of, and whether each ends as they say.
import { Violation } from '../watch.js';
import { ELECTION_SCENARIOS } from './election.js';
import type { Ending } from './ending.js';
import { locksOfTwoRounds } from './locks.js';
import { SET_ENDINGS } from './set.js';
import { lostSignState, lyingCentre } from './signing.js';
import { clocks, idle } from './time.js';
import { BUG_SCENARIOS } from './bugs.js';

export const ENDINGS: readonly Ending[] = [
  ...SET_ENDINGS,
  ...BUG_SCENARIOS,
  ...ELECTION_SCENARIOS,
  ...[clocks, idle, locksOfTwoRounds, lostSignState, lyingCentre],
];

export interface Outcome {
  readonly isPromised: boolean;
  readonly what: string;
}

export function outcomeOf({ play }: Ending, seed: number): Outcome {
  try {
    return { isPromised: true, what: play(seed) };
  } catch (cause) {
    if (!(cause instanceof Violation)) throw cause;
    return { isPromised: false, what: cause.message };
  }
}
