// The two seeds of randomised tests. The first never changes, so a test may demand that its cases
// are varied enough. The second is fixed too unless BUSBAR_SEED replaces it, as `npm run explore`
// does. Under the second seed, a test therefore asserts only what holds for every case.
export const SEED = 1;
export const SECOND_SEED = Number(process.env.BUSBAR_SEED ?? 2_892_905);
export const SEEDS = [SEED, SECOND_SEED] as const;

export interface SeededRun {
  readonly seed: number;
  /** The number of cases. */
  readonly count: number;
  readonly isFixed: boolean;
}

/** Returns `count` cases of the fixed seed, and a quarter as many of the second seed. */
export const listRuns = (
  count: number,
  fixedSeed: number = SEED,
): readonly [SeededRun, SeededRun] => [
  { seed: fixedSeed, count, isFixed: true },
  { seed: SECOND_SEED, count: Math.ceil(count / 4), isFixed: false },
];
