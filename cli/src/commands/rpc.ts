// `busbar rpc METHOD [PARAMS]`: any method of a node, a console or a home program, as it is.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { wordsOf } from '../../../rpc/src/methods/openrpc.js';
import { METHODS } from '../../../rpc/src/methods/table.js';
import { homeOf, openClient } from '../../../operator/src/connection/client.js';
import { omitWhoTold } from '../../../operator/src/connection/ownHome.js';
import {
  type Column,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import type { ResultOf } from '../../../community/src/console/routeTable.js';
import type { ConsoleOptions } from '../console/callMethod.js';
import { withNode } from '../options/node.js';

const HELP = `
A method of the console needs --dir of a community on this machine, or --rpc
with the console's address and an API token.

Examples:
  $ busbar rpc --list
  $ busbar rpc --list-console
  $ busbar rpc node_status --dir ./net
  $ busbar rpc chain_block '{"height":"5"}' --rpc http://127.0.0.1:7100 --token T
  $ busbar rpc account_get account=bb1... proof=true --dir ./net
  $ busbar rpc data_import --upload april.csv
  $ busbar rpc billing_zip run=1 --out invoices.zip
  $ busbar rpc my_home --dir ./home`;

/** It loads the whole billing application. */
const loadConsole = () => import('../console/callMethod.js');

/** The methods whose result can say that some of their work was not done. */
const IS_INCOMPLETE: Readonly<Record<string, (result: never) => boolean>> = {
  tx_submit: ({ status }: { status: string }) => status !== 'accepted',
  data_import: (files: ResultOf<'data_import'>) =>
    files.some(({ isRefused, questions }) => isRefused || questions.length > 0),
  bank_import: ({ counts }: ResultOf<'bank_import'>) =>
    counts.otherAccount + counts.otherCurrency + counts.unclear > 0,
  mail_send: ({ failed, uncertain, left }: ResultOf<'mail_send'>) => failed + uncertain + left > 0,
};

interface RpcCommandOptions extends ConsoleOptions {
  readonly list?: boolean;
  readonly listConsole?: boolean;
  readonly json?: boolean;
}

export function register(program: Command): void {
  withNode(program.command('rpc'))
    .argument('[method]', 'name of the method')
    .argument('[params...]', 'parameters: a JSON object, or name=value ...')
    .option('--list', 'list the methods of a node')
    .option('--list-console', 'list the methods of the console')
    .option('--upload <files...>', 'send these files to a method of the console')
    .option('--out <file>', 'save the file that a method of the console returns')
    .option('--idempotency-key <key>', 'a repeat with this key returns the first outcome (console)')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(run);
}

async function run(
  method: string | undefined,
  params: readonly string[],
  options: RpcCommandOptions,
): Promise<void> {
  if (options.list === true) return list(options);
  if (options.listConsole === true) return listConsole(options);
  if (method === undefined)
    throw new ProtocolError('USAGE', 'no RPC method was named: list the methods with --list');
  const result = await call(method, params, options);
  if (options.json === true) printJson(result);
  else process.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
  if (IS_INCOMPLETE[method]?.(result as never))
    throw new ReportedFailure('CHECK_FAILED', `${method} left work undone: see its result`);
}

async function isForConsole(method: string, options: RpcCommandOptions): Promise<boolean> {
  if (method === 'rpc.discover') return (await loadConsole()).isConsoleToken(options.token);
  if (Object.hasOwn(METHODS, method) || homeOf(options) !== undefined) return false;
  return (await loadConsole()).isConsoleMethod(method);
}

async function call(method: string, words: readonly string[], options: RpcCommandOptions) {
  if (await isForConsole(method, options))
    return (await loadConsole()).callConsoleMethod(method, paramsOf(words, /^[[{]/), options);
  if ((options.upload ?? options.out ?? options.idempotencyKey) !== undefined)
    throw new ProtocolError(
      'USAGE',
      '--upload, --out and --idempotency-key are only for methods of the console',
    );
  const client = openClient(options);
  // A home program's own answers come from no node.
  if (!Object.hasOwn(METHODS, method)) omitWhoTold(options);
  return client.callAny(method, paramsOf(words));
}

/** name=value: true and false are flags, what matches `json` is JSON, the rest is text. */
export function paramsOf(words: readonly string[], json = /^\[/): object {
  const [first] = words;
  if (first === undefined) return {};
  if (first.startsWith('{')) return jsonOf(words.join(' ')) as object;
  const pairs = words.map((word) => {
    const at = word.indexOf('=');
    if (at < 1) throw new ProtocolError('USAGE', `${word}: expected name=value`);
    return [word.slice(0, at), valueOf(word.slice(at + 1), json)] as const;
  });
  return Object.fromEntries(pairs);
}

function valueOf(text: string, json: RegExp): unknown {
  if (text === 'true' || text === 'false') return text === 'true';
  return json.test(text) ? jsonOf(text) : text;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ProtocolError('USAGE', 'the parameters are not valid JSON');
  }
}

interface Listed {
  readonly name: string;
  readonly scope: string;
  readonly summary: string;
  readonly params: readonly string[];
}

const COLUMNS: Column<Listed>[] = [
  { title: 'method', of: (m) => m.name },
  { title: 'scope', of: (m) => m.scope },
  { title: 'params', of: (m) => m.params.join(', ') },
  { title: 'what', of: (m) => m.summary },
];

function list(options: RpcCommandOptions): void {
  const methods = Object.entries(METHODS).map(([name, method]) => ({
    name,
    scope: method.scope,
    summary: method.summary,
    params: Object.entries(method.params.shape).map(
      ([param, schema]) => `${param}${schema.safeParse(undefined).success ? '?' : ''}`,
    ),
    result: wordsOf(method),
  }));
  if (options.json === true) return printJson(methods);
  printTable('Methods', methods, COLUMNS);
  printLine('Integers are decimal strings in base units; bytes are hex. See rpc.discover.');
  printLine('For members, invoices, mail and bank files, run busbar rpc --list-console.');
}

async function listConsole(options: RpcCommandOptions): Promise<void> {
  const ofConsole = (await loadConsole()).listConsoleMethods();
  if (options.json === true) return printJson(ofConsole);
  const [stable, others] = [true, false].map((is) => ofConsole.filter((m) => m.isStable === is));
  printTable('Stable methods of the console', stable ?? [], COLUMNS);
  printTable('Methods of the console that a release may change', others ?? [], COLUMNS);
  printLine("docs/reference/console.md gives the units, and home.md a home program's methods.");
}
