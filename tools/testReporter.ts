// The reporter of every test process. It sends each result to the runner as one line of JSON, on a
// descriptor of its own, so that nothing a test prints or captures can change the counts.
import fs from 'node:fs';
import type { TestEvent } from 'node:test/reporters';
import { inspect } from 'node:util';

export interface TestResult {
  readonly type: 'passed' | 'failed' | 'skipped';
  readonly name: string;
  readonly nesting: number;
  readonly isSuite: boolean;
  readonly durationMs: number;
  /** Why it was skipped, or how it failed. Empty if it failed only because a subtest did. */
  readonly detail: string;
}

export type TestMessage =
  | TestResult
  | { readonly type: 'note'; readonly text: string }
  /** The process has reported all its tests. */
  | { readonly type: 'end' }
  /** A shared process has finished a file, which left these parts of the process changed. */
  | { readonly type: 'idle'; readonly changed: readonly string[] };

export const CHANNEL_FD = 3;

/** The totals that node:test reports at the end. The runner counts for itself. */
const TOTAL = /^(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [\d.]+$/;

// Some tests replace the functions of node:fs.
const { writeSync } = fs;

export function sendMessage(message: TestMessage): void {
  const bytes = Buffer.from(`${JSON.stringify(message)}\n`);
  for (let sent = 0; sent < bytes.length;) sent += writeSync(CHANNEL_FD, bytes, sent);
}

function describeError(error: Error & { readonly failureType?: string }): string {
  return error.failureType === 'subtestsFailed' ? '' : inspect(error.cause ?? error);
}

function toMessage(event: TestEvent): TestMessage | undefined {
  if (event.type === 'test:diagnostic')
    return TOTAL.test(event.data.message) ? undefined : { type: 'note', text: event.data.message };
  if (event.type !== 'test:pass' && event.type !== 'test:fail') return undefined;
  const { name, nesting, details, skip, todo } = event.data;
  const test = {
    name,
    nesting,
    isSuite: details.type === 'suite',
    durationMs: details.duration_ms,
  };
  if (event.type === 'test:fail')
    return { type: 'failed', detail: describeError(event.data.details.error), ...test };
  const reason = skip ?? todo;
  if (reason === undefined) return { type: 'passed', detail: '', ...test };
  return { type: 'skipped', detail: typeof reason === 'string' ? reason : '', ...test };
}

// biome-ignore lint/correctness/useYield: node:test takes a generator, and this one prints nothing
export default async function* report(events: AsyncIterable<TestEvent>): AsyncGenerator<never> {
  for await (const event of events) {
    const message = toMessage(event);
    if (message !== undefined) sendMessage(message);
  }
  sendMessage({ type: 'end' });
}
