// Counts the results of a test file, and keeps a short report of each failure. The runner repeats
// these reports at the end, because CI keeps only the tail of the output.
import { stripVTControlCharacters } from 'node:util';
import type { Exit } from './testProcess.js';
import type { TestResult } from './testReporter.js';

export interface Skip {
  readonly file: string;
  readonly name: string;
  /** Empty if the test gave none. */
  readonly reason: string;
}

export interface Outcome {
  readonly passed: number;
  readonly failed: number;
  readonly skips: readonly Skip[];
  /** A short report of each failure. */
  readonly failures: readonly string[];
}

const SYMBOLS = { passed: '✔', failed: '✖', skipped: '﹣' } as const;
const STACK_FRAME = /^\s+at /;

const MAX_COLUMNS = 300;
const MAX_MESSAGE_LINES = 16;
const MAX_STACK_FRAMES = 5;
const MAX_TAIL_LINES = 20;
const MAX_REPORTS = 5;
const MAX_HEADINGS = 20;

export const createFailure = (report: string): Outcome => ({
  passed: 0,
  failed: 1,
  skips: [],
  failures: [report],
});

export const sumOutcomes = (outcomes: readonly Outcome[]): Outcome => ({
  passed: outcomes.reduce((sum, { passed }) => sum + passed, 0),
  failed: outcomes.reduce((sum, { failed }) => sum + failed, 0),
  skips: outcomes.flatMap(({ skips }) => skips),
  failures: outcomes.flatMap(({ failures }) => failures),
});

const clipLine = (line: string): string => stripVTControlCharacters(line).slice(0, MAX_COLUMNS);

function shortenError(text: string): readonly string[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const firstFrame = lines.findIndex((line) => STACK_FRAME.test(line));
  const message = firstFrame < 0 ? lines : lines.slice(0, firstFrame);
  const stack = lines.filter((line) => STACK_FRAME.test(line));
  return [...message.slice(0, MAX_MESSAGE_LINES), ...stack.slice(0, MAX_STACK_FRAMES)];
}

/** Prints the output of a process and keeps its last lines. */
export class OutputTail {
  readonly #lines: string[] = [];
  readonly #print: (line: string) => void;

  constructor(print: (line: string) => void) {
    this.#print = print;
  }

  readonly add = (line: string): void => {
    this.#print(line);
    if (line.trim() !== '') this.#lines.push(clipLine(line));
    if (this.#lines.length > MAX_TAIL_LINES) this.#lines.shift();
  };

  describe(heading: string): string {
    return [heading, ...this.#lines].join('\n');
  }
}

/** Collects what one test file reports. */
export class FileLog {
  readonly file: string;
  readonly output: OutputTail;
  readonly startMs = performance.now();
  readonly #results: TestResult[] = [];
  /** Whether all tests have been reported; `process.exit` can cut a file short. */
  isComplete = false;

  constructor(file: string, print: (line: string) => void) {
    this.file = file;
    this.output = new OutputTail(print);
  }

  get hasFailed(): boolean {
    return this.#results.some(({ type }) => type === 'failed');
  }

  add(result: TestResult): void {
    const { type, name, nesting, isSuite, durationMs, detail } = result;
    // A suite counts only if it is skipped as a whole, or has an error of its own.
    if (isSuite && type !== 'skipped' && detail === '') return;
    this.#results.push(result);
    const line = `${'  '.repeat(nesting)}${SYMBOLS[type]} ${name} (${durationMs.toFixed(0)} ms)`;
    if (type === 'skipped') this.output.add(`${line} # ${detail}`);
    else for (const text of detail === '' ? [line] : [line, detail]) this.output.add(text);
  }

  /** A file also fails if it ran no test, or none for a pattern, or if its process ended badly. */
  conclude({ status, isSilent }: Exit, patterns: readonly RegExp[] = []): Outcome {
    const { file } = this;
    const select = (wanted: TestResult['type']): readonly TestResult[] =>
      this.#results.filter(({ type }) => type === wanted);
    const heading = `== failed: node --test ${file}`;
    const reported: Outcome = {
      passed: select('passed').length,
      failed: select('failed').length,
      skips: select('skipped').map(({ name, detail }) => ({ file, name, reason: detail })),
      failures: select('failed')
        .filter(({ detail }) => detail !== '')
        .map(({ name, detail }) =>
          [heading, `✖ ${name}`, ...shortenError(detail)].map(clipLine).join('\n'),
        ),
    };
    const fail = (reason: string): Outcome =>
      createFailure(this.output.describe(`${heading} (${reason})`));
    if (isSilent) return sumOutcomes([reported, fail('it stopped printing, and was ended')]);
    if (this.hasFailed) return reported;
    if (status !== 0) return sumOutcomes([reported, fail(`it ended with ${status}`)]);
    if (this.#results.length === 0) return fail('it ran no test');
    const unused = patterns.find((one) => !this.#results.some(({ name }) => one.test(name)));
    if (unused !== undefined) return sumOutcomes([reported, fail(`no test matches ${unused}`)]);
    return this.isComplete ? reported : sumOutcomes([reported, fail('it ended early')]);
  }
}

/** Returns the first reports in full, preceded by the headings of the others. */
export function summariseFailures(reports: readonly string[]): readonly string[] {
  const others = reports.slice(MAX_REPORTS);
  const headings = [...new Set(others.map((report) => report.split('\n', 1).join()))];
  return [
    ...(others.length > 0 ? [`== ${others.length} more failures are described above`] : []),
    ...headings.slice(0, MAX_HEADINGS),
    ...reports.slice(0, MAX_REPORTS),
  ];
}
