// Adds up the recorded CPU times of the gate and of the full suite. It runs no test.
import { isForEngine, type Job } from './testJobs.js';
import { createFailure, type Outcome, sumOutcomes } from './testOutcome.js';
import { findValidTimes, readTimes, TEST_TIMES } from './testTimes.js';

interface Tier {
  readonly title: string;
  /** CPU time on the reference machine. */
  readonly budgetMinutes: number;
  readonly countRuns: (job: Job) => number;
}

const TIERS: readonly Tier[] = [
  { title: 'the gate', budgetMinutes: 40, countRuns: ({ suite }) => Number(suite !== 'long') },
  {
    title: 'the full suite',
    // What all tests of release 0.9.0 took.
    budgetMinutes: 111,
    countRuns: (job) => (job.suite === 'sample' ? 0 : 1 + Number(isForEngine(job))),
  },
];

/** Counts as one test, which fails above a budget, and for a job without a valid time. */
export function checkBudgets(jobs: readonly Job[], print: (line: string) => void): Outcome {
  const recorded = readTimes(TEST_TIMES);
  const unmeasured = jobs.filter((job) => findValidTimes(recorded, job) === undefined);
  const failures = TIERS.flatMap(({ title, budgetMinutes, countRuns }) => {
    const minutes = jobs.reduce((sum, job) => sum + countRuns(job) * job.times.cpuSeconds, 0) / 60;
    const usage = `${title} takes ${minutes.toFixed(1)} of its ${budgetMinutes} CPU minutes`;
    print(`== budget: ${usage}`);
    const advice = `Make tests faster, or delete those that add nothing; see ${TEST_TIMES}.`;
    return minutes > budgetMinutes ? [`== failed: ${usage}\n${advice}`] : [];
  });
  if (unmeasured.length > 0) {
    const heading = '== failed: no time is recorded for these new or changed tests';
    const advice = `Run npm run test:times, and commit ${TEST_TIMES}.`;
    failures.push([heading, ...unmeasured.map(({ name }) => name), advice].join('\n'));
  }
  return { ...sumOutcomes(failures.map(createFailure)), passed: Number(failures.length === 0) };
}
