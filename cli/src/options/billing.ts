// The options of commands that report on a range of days: statements, billing and meter checks.
import type { Command } from 'commander';
import { withNode } from './node.js';

export const withSpan = (command: Command): Command =>
  command
    .option('--month <month>', 'month, such as 2026-12; default: this month')
    .option('--day <day>', 'a single day, such as 2026-12-22')
    .option('--from <day>', 'first day, such as 2026-12-01')
    .option('--to <day>', 'last day; default: today')
    .option(
      '--zone <zone>',
      "time zone, such as Europe/Berlin; default: the register's, or else this machine's",
    );

export const withBooks = (command: Command): Command =>
  withSpan(withNode(command)).option('--json', 'one JSON document on stdout');

export const withTolerance = (command: Command): Command =>
  command.option('--tolerance <percent>', 'largest difference that is accepted', '1');
