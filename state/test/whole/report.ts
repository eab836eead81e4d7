// What the runner and the test print about a seed that failed.
import type { Outcome, ScenarioOptions } from './scenario.js';

export function describeFailure(
  seed: number,
  { isLarge, version, hasTwin, hasTies, hasDepartures, countersigns }: ScenarioOptions,
  { failure }: Outcome,
): string {
  const flags = [
    isLarge && ' --large',
    hasTwin && ' --sheets',
    hasTies && ' --ties',
    hasDepartures && ' --departures',
    countersigns && ' --countersigns',
    version && ` --version ${version}`,
  ]
    .filter(Boolean)
    .join('');
  const error = failure?.error;
  return [
    `FAILED seed ${seed}: ${error instanceof Error ? error.stack : error}`,
    `Repeat and shrink it with: npm run sim -- state --seed ${seed}${flags}`,
  ].join('\n');
}
