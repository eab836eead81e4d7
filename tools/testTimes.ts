// The recorded times of the test runner's jobs. Each run appends what it measures to a log, and
// `npm run test:times` moves that log into the committed list.
import { createHash } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { ProtocolError } from '../core/src/errors.js';

export interface Times {
  /** Includes the child processes of the job. */
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
}

export interface Timed {
  readonly name: string;
  /** The text of its test file. A time holds only for the text with which it was measured. */
  readonly source: string;
}

type Entries = ReadonlyMap<string, Times & { readonly checksum: string }>;

export const TEST_TIMES = 'tools/testTimes.txt';
const TIMES_LOG = '.cache/measuredTimes.txt';

const HEADER = `# Written by \`npm run test:times\`. Each line is "CPU WALL CHECKSUM JOB",
# in seconds of the reference machine. Editing a line, or its test file, makes that line void.
`;

const ENTRY = /^ *(\d+\.\d) +(\d+\.\d) ([0-9a-f]{6}) (.+)$/;
/** Imports and white space do not count, so that files can be moved and formatted. */
const IGNORED_TEXT = /^import [^;]*;|\s/gm;

const formatTimes = ({ cpuSeconds, wallSeconds }: Times): string =>
  [cpuSeconds, wallSeconds].map((seconds) => seconds.toFixed(1).padStart(5)).join(' ');

const computeChecksum = ({ source }: Timed, times: Times): string =>
  createHash('sha256')
    .update(formatTimes(times) + source.replace(IGNORED_TEXT, ''))
    .digest('hex')
    .slice(0, 6);

const formatEntry = (job: Timed, times: Times): string =>
  `${formatTimes(times)} ${computeChecksum(job, times)} ${job.name}\n`;

/** The last entry of a name counts. */
export function readTimes(file: string): Entries {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return new Map(
    lines
      .filter((line) => line !== '' && !line.startsWith('#'))
      .map((line) => {
        const [, cpu, wall, checksum = '', name] = ENTRY.exec(line) ?? [];
        if (name === undefined)
          throw new ProtocolError(
            'FILE_FORMAT',
            `${file}: "${line}" is no recorded time. Remove it.`,
          );
        return [name, { cpuSeconds: Number(cpu), wallSeconds: Number(wall), checksum }];
      }),
  );
}

/** Undefined unless the runner has measured the job as it is now. */
export function findValidTimes(entries: Entries, job: Timed): Times | undefined {
  const entry = entries.get(job.name);
  return entry && entry.checksum === computeChecksum(job, entry) ? entry : undefined;
}

export function logTimes(job: Timed, times: Times): void {
  mkdirSync(dirname(TIMES_LOG), { recursive: true });
  appendFileSync(TIMES_LOG, formatEntry(job, times));
}

/** Moves the log into the list of all `jobs`, and returns those that still have no valid time. */
export function updateTimes<Job extends Timed>(jobs: readonly Job[]): readonly Job[] {
  const [listed, logged] = [readTimes(TEST_TIMES), readTimes(TIMES_LOG)];
  const lines = jobs
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((job) => {
      const [measured, old] = [findValidTimes(logged, job), listed.get(job.name)];
      if (measured !== undefined) return formatEntry(job, measured);
      // A void entry stays, because it keeps a slow file out of the short suite.
      return old === undefined ? '' : `${formatTimes(old)} ${old.checksum} ${job.name}\n`;
    });
  writeFileSync(TEST_TIMES, HEADER + lines.join(''));
  // The log would otherwise override what a later commit brings.
  rmSync(TIMES_LOG, { force: true });
  const updated = readTimes(TEST_TIMES);
  return jobs.filter((job) => findValidTimes(updated, job) === undefined);
}
