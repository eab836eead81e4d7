// Extracts a short report of each failure from the output of a test file. The runner repeats these
// reports at the end, because CI keeps only the tail of the output.
import { stripVTControlCharacters } from 'node:util';

/** The spec reporter prints this line, and then the details of every failed test. */
const SUMMARY = '✖ failing tests:';
/** The first line of the details of one test. */
const LOCATION = /^test at /;
const STACK_FRAME = /^\s+at /;

const MAX_COLUMNS = 300;
const MAX_MESSAGE_LINES = 16;
const MAX_STACK_FRAMES = 5;
const MAX_TAIL_LINES = 20;
const MAX_REPORTS = 5;
const MAX_HEADINGS = 20;

interface Failure {
  readonly message: string[];
  readonly stack: string[];
}

/** Collects the output of one process. */
export class FailureLog {
  readonly #tail: string[] = [];
  readonly #failures: Failure[] = [];
  #isInSummary = false;

  add(printed: string): void {
    const line = stripVTControlCharacters(printed).slice(0, MAX_COLUMNS);
    if (line.trim() === '') return;
    this.#tail.push(line);
    if (this.#tail.length > MAX_TAIL_LINES) this.#tail.shift();
    if (this.#isInSummary) this.#addDetail(line);
    this.#isInSummary ||= line === SUMMARY;
  }

  /** Returns one report for each failed test, or the last lines if the reporter named none. */
  describe(heading: string): readonly string[] {
    const details = this.#failures.map(({ message, stack }) => [...message, ...stack]);
    return (details.length > 0 ? details : [this.#tail]).map((lines) =>
      [heading, ...lines].join('\n'),
    );
  }

  #addDetail(line: string): void {
    if (LOCATION.test(line)) this.#failures.push({ message: [], stack: [] });
    const failure = this.#failures.at(-1);
    if (failure === undefined) return;
    const { message, stack } = failure;
    if (STACK_FRAME.test(line)) {
      if (stack.length < MAX_STACK_FRAMES) stack.push(line);
    } else if (stack.length === 0 && message.length < MAX_MESSAGE_LINES) message.push(line);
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
