// Prints the result of a demo so that it fits one screen, after its tables if those are wanted.
import { printLine, printTable } from '../../../platform/src/print.js';
import {
  ALARMS_FOUND,
  describeFailure,
  describeLead,
  type Fact,
  hasAlarms,
  type Lead,
  listHeadline,
} from './headline.js';
import { describePaper, listStoryFacts } from './papers/storyText.js';
import type { Check, Summary } from './summary.js';
import { listTables, type Table } from './tables.js';

export interface PrintOptions {
  /** The path of the HTML report. */
  readonly report: string;
  readonly tables?: boolean | undefined;
}

export interface Result {
  readonly lead: Lead;
  readonly facts: readonly Fact[];
  readonly checks: readonly Check[];
  /** Homes have found a fault that the checks cannot. */
  readonly hasAlarms?: boolean;
  /** The story of a paper needs all lines of the screen. */
  readonly isStory?: boolean;
  readonly tables: readonly Table[];
}

const COLUMNS = 80;
const NAME_COLUMNS = 10;
/** A space, unless it stands between a number and its unit, currency or time zone. */
const BREAK = / (?!(?<=\d )(?:kWh|%|s\b|[A-Z]{3}\b))/;

function wrapText(text: string, columns: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(BREAK)) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > columns) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}

/** Prints a path or an address, which must not be broken, beside its name. */
export function printNamed(name: string, text: string): void {
  printLine(`${name.padEnd(NAME_COLUMNS)}${text}`);
}

function listCheckFacts({ checks, hasAlarms }: Result): readonly Fact[] {
  const failed = checks.filter(({ ok }) => !ok);
  if (failed.length > 0)
    return [
      ['Checks', `${failed.length} of ${checks.length} failed, so do not rely on this result`],
      ...failed.map((check): Fact => ['FAILED', describeFailure(check)]),
    ];
  if (hasAlarms) return [['Checks', ALARMS_FOUND]];
  return [['Checks', `all ${checks.length} passed`]];
}

export function printResult(result: Result, options: PrintOptions): void {
  const { lead, facts, tables } = result;
  printLine();
  if (options.tables === true)
    for (const { title, rows, columns } of tables) printTable(title, rows, columns);
  for (const line of wrapText(`${lead.figure} ${lead.text}.`, COLUMNS)) printLine(line);
  printLine();
  for (const [name, text] of [...facts, ...listCheckFacts(result)])
    for (const [index, line] of wrapText(text, COLUMNS - NAME_COLUMNS).entries())
      printNamed(index === 0 ? name : '', line);
  printLine();
  const hint = options.tables === true ? '' : ' (--tables prints the tables here)';
  if (!result.isStory) printLine(`More in your browser${hint}:`);
  printNamed('Report', options.report);
}

export function printSummary(summary: Summary, options: PrintOptions): void {
  const { paper } = summary;
  const lead = paper === undefined ? describeLead(summary) : describePaper(paper);
  const facts = paper === undefined ? listHeadline(summary) : listStoryFacts(paper);
  printResult(
    {
      lead,
      facts,
      checks: summary.checks,
      hasAlarms: hasAlarms(summary),
      isStory: paper !== undefined,
      tables: listTables(summary),
    },
    options,
  );
}
