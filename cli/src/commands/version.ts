// `busbar version`: the same as `busbar --version`.
import type { Command } from 'commander';
import { programVersion } from '../../../operator/src/installation.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';

const HELP = `
"busbar status" shows the version of the running node, and the rules version of its chain.

Example:
  $ busbar version`;

export function register(program: Command): void {
  program
    .command('version')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(({ json }: JsonOption) =>
      json ? printJson({ version: programVersion() }) : printLine(programVersion()),
    );
}
