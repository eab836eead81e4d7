// What `busbar sharing` and `busbar audit` print: progress, findings and JSON.
import { printFixed } from '../../../core/src/decimal.js';
import { type JsonOption, printJson, printLine, printTable } from '../../../platform/src/print.js';
import { MAX_NAMED_FINDINGS } from '../../../community/src/sharing/close.js';
import {
  describeFinding,
  type Finding,
  type OnProgress,
} from '../../../community/src/sharing/days.js';
import type { FindingKind } from '../../../community/src/invoices/rehearsal.js';
import type { ShareDifference } from '../../../community/src/invoices/rehearsal.js';
import { createProgressPrinter } from '../printing/progress.js';

export function createProgress(): OnProgress {
  const report = createProgressPrinter();
  return (step, done, total) => report(`${step}: ${done} of ${total}`);
}

/** In JSON, amounts are whole numbers in quotes, and what is absent is null. */
export function printResult<Result>(result: Result, options: JsonOption, print: () => void): void {
  const convert = (_: string, value: unknown): unknown =>
    typeof value === 'bigint' ? String(value) : (value ?? null);
  if (options.json === true) printJson(JSON.parse(JSON.stringify(result, convert)));
  else print();
}

const TITLES: Readonly<Record<FindingKind, string>> = {
  gap: 'Missing values',
  provisional: 'Provisional values',
  partial: "The DSO's shares for closed days are incomplete; import the missing ones",
  exposed: "Fewer than three members have a value, so the public sums show those members' values",
  finer: "Finer digits than the others', so the values are rounded",
  unreconciled: "The DSO's shares do not add up, and were adjusted",
  recomputed: "The DSO's shares are booked, but differ from our recomputation",
};

export function printDifferences(differences: readonly ShareDifference[]): void {
  if (differences.length === 0) return;
  printTable('Warning: the invoices have other shares than the DSO booked (kWh)', differences, [
    { title: 'member', of: ({ member, name }) => `${member} ${name}` },
    { title: 'direction', of: ({ direction }) => direction },
    { title: 'billed', of: (one) => printFixed(one.billedMicroKwh, 6), right: true },
    { title: 'booked', of: (one) => printFixed(one.bookedMicroKwh, 6), right: true },
    { title: 'intervals', of: ({ intervals }) => String(intervals), right: true },
    { title: 'days', of: ({ from, to }) => (from === to ? from : `${from} to ${to}`) },
    { title: 'run', of: ({ isClosed }) => (isClosed ? 'earlier' : 'this') },
  ]);
}

export function printFindings(findings: readonly Finding[]): void {
  for (const [kind, title] of Object.entries(TITLES)) {
    const some = findings.filter((finding) => finding.kind === kind);
    if (some.length === 0) continue;
    printLine(`${title} (intervals: ${some.reduce((sum, one) => sum + one.intervals, 0)})`);
    for (const finding of some.slice(0, MAX_NAMED_FINDINGS))
      printLine(`  ${describeFinding(finding)}`);
    if (some.length > MAX_NAMED_FINDINGS)
      printLine(`  and ${some.length - MAX_NAMED_FINDINGS} more; --json lists all`);
    printLine();
  }
}
