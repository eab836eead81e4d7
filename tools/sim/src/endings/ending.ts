// What a bad day is here: a rule of the pages, what it promises, and a town that goes through it.
import { Violation } from '../watch.js';

export interface Ending {
  readonly name: string;
  /** Pages and numbers. */
  readonly rules: string;
  readonly promise: string;
  /** What happened, in a few words; throws a Violation where it was something else. */
  readonly play: (seed: number) => string;
}

export function expect(holds: boolean, what: string): void {
  if (!holds) throw new Violation('ending', what);
}

/** The same things, in whatever order they came. */
export function expectSame(
  what: string,
  found: readonly number[],
  wanted: readonly number[],
): void {
  const [a, b] = [found, wanted].map((list) => [...list].sort((x, y) => x - y).join(' '));
  expect(a === b, `${what}: ${a}, not ${b}`);
}
