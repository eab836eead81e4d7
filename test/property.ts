// Checks a property of fast-check under both seeds (seed.ts). The options apply to the fixed seed.
// The second seed only adds cases, so a lower bound on what they reach cannot fail by chance.
import fc from 'fast-check';
import { listRuns } from './seed.js';

const DEFAULT_RUNS = 100;

export function assertProperty<Ts>(
  property: fc.IAsyncProperty<Ts>,
  options?: fc.Parameters<Ts>,
): Promise<void>;
export function assertProperty<Ts>(property: fc.IProperty<Ts>, options?: fc.Parameters<Ts>): void;
export function assertProperty<Ts>(
  property: fc.IRawProperty<Ts>,
  options: fc.Parameters<Ts> = {},
): Promise<void> | void {
  const [fixed, second] = listRuns(options.numRuns ?? DEFAULT_RUNS, options.seed);
  const first = fc.assert(property, { ...options, numRuns: fixed.count, seed: fixed.seed });
  const runSecond = (): Promise<void> | void =>
    fc.assert(property, { ...options, numRuns: second.count, seed: second.seed, examples: [] });
  return first instanceof Promise ? first.then(runSecond) : runSecond();
}
