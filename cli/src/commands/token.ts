// `busbar token`: prints a token that opens only /metrics, for Prometheus and other monitors.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { provideMetricsToken } from '../../../node/src/query/tokens.js';
import { printJson, printLine, printDiagnostic } from '../../../platform/src/print.js';

interface TokenOptions {
  readonly dir?: string;
  readonly json?: boolean;
}

const HELP = `
The token has the scope metrics, which opens /metrics and nothing else. If the node's file of tokens
has none, the command adds one, which the node accepts after its next start.

Example:
  $ busbar token > token`;

function printToken({ dir, json }: TokenOptions): void {
  if (dir === undefined) throw new ProtocolError('USAGE', "give the node's folder with --dir");
  if (!existsSync(join(dir, 'node.toml')))
    throw new ProtocolError(
      'NOT_FOUND',
      `${dir} has no node.toml: give a node's folder with --dir`,
    );
  const { tokens } = loadOptions(dir).rpc;
  if (tokens === undefined)
    throw new ProtocolError('CONFIG', `${dir}: node.toml names no file of tokens; set rpc.tokens`);
  const { token, isNew } = provideMetricsToken(tokens);
  if (json === true) printJson({ token, needsRestart: isNew });
  else printLine(token);
  if (isNew && json !== true)
    printDiagnostic(`The token was added to ${tokens}: restart the node.`);
}

export function register(program: Command): void {
  program
    .command('token')
    .addOption(new Option('--dir <dir>', "the node's folder").env('BUSBAR_DIR'))
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(printToken);
}
