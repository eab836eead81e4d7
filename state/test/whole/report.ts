// What the runner and the test print about a seed that failed.
import type { Outcome, ScenarioOptions } from './scenario.js';

export function describeFailure(
  seed: number,
  { isLarge, version }: ScenarioOptions,
  { failure }: Outcome,
): string {
  const flags = `${isLarge ? ' --large' : ''}${version ? ` --version ${version}` : ''}`;
  const error = failure?.error;
  return [
    `FAILED seed ${seed}: ${error instanceof Error ? error.stack : error}`,
    `Repeat and shrink it with: node dist/state/test/whole/main.js --seed ${seed}${flags}`,
  ].join('\n');
}
