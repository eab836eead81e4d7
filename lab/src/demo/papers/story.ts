// What the run of a paper has to tell. The terminal, the report and the JSON summary all show it.
import type { Figure } from '../../results/figure.js';

/** One mechanism of a paper, as it happened in the run. */
export interface Scene {
  readonly name: string;
  /** How often each of its events happened. A count of 0 fails the run. */
  readonly shown: Readonly<Record<string, number>>;
  /** Is asked only if all its events happened. */
  readonly describe: () => string;
}

export interface Story {
  /** Such as 000. */
  readonly id: string;
  readonly subject: string;
  readonly scenes: readonly (readonly [name: string, text: string])[];
  readonly shown: Readonly<Record<string, number>>;
  /** What the run assumes, and where it departs from the paper. */
  readonly departures: readonly string[];
  readonly charts: readonly Figure[];
  /** A trade of the story, for the explorer's link. */
  readonly followed: { readonly home: string; readonly period: string } | undefined;
  /** Prints the paper's tables beside Busbar's results. */
  readonly tablesCommand: string;
}
