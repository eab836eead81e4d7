// What people read of a demo's result, for tests.
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { printLinks } from '../src/demo/lookFurther.js';
import { printSummary } from '../src/demo/printResult.js';
import { renderReport } from '../src/demo/report.js';
import type { Summary } from '../src/demo/summary.js';

/** Returns what the demo prints on a terminal. */
export function print(t: TestContext, summary: Summary, tables = false): string {
  const write = t.mock.method(process.stdout, 'write', () => true);
  printSummary(summary, { report: 'report.html', tables });
  const home = summary.homes[0]?.name ?? '';
  printLinks(summary, { home, linkTo: () => 'link' } as never);
  write.mock.restore();
  return write.mock.calls.map(({ arguments: [text] }) => String(text)).join('');
}

/** Asserts that the terminal and the report are fit to be read, and returns the former. */
export function assertReadable(t: TestContext, summary: Summary): string {
  const printed = print(t, summary);
  const lines = printed.trimEnd().split('\n');
  assert.ok(lines.length <= 24 && lines.every(({ length }) => length <= 80), printed);
  assert.doesNotMatch(printed, /\d\.\d\d(?!\d| EUR)/, 'an amount has its currency');
  const everything = print(t, summary, true) + renderReport(summary);
  for (const { period } of summary.periods)
    assert.doesNotMatch(everything, new RegExp(`\\b${period}\\b`), 'no period is named by number');
  return printed;
}

/** A question as the page asks it, with the token of its address. */
export async function askPage(page: URL, token: string, method: string, params: object = {}) {
  const response = await fetch(page.origin, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }),
  });
  const { result } = (await response.json()) as { readonly result: never };
  return result;
}
