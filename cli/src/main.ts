// The program `busbar`: one file per command in commands/, each of which registers itself.
// Ends with 0 ok, 1 refused or failed with a code of core/errors.ts, 2 usage.
import { Command, CommanderError } from 'commander';
import { ProtocolError } from '../../core/src/errors.js';
import { writtenDirs } from '../../community/src/register/written.js';
import { staySmall } from '../../home/src/run/small.js';
import { COMPLETE, listCompletions } from './help/complete.js';
import { configureHelp } from './help/programHelp.js';
import { REDIRECTS } from './help/redirects.js';
import { SUMMARIES } from './help/summaries.js';
import { followRunFolders } from './options/runFolder.js';
import { programVersion } from '../../operator/src/installation.js';
import { printDiagnostic, printJson, ReportedFailure } from '../../platform/src/print.js';
import { runAsCommand } from '../../operator/src/signing/request.js';
import { formatPath } from './help/commandHelp.js';
import { adviseOnWord, findUnknownWord, type UnknownWord } from './help/unknownWord.js';

/** By the file's main command; loaded when it is called, so that a node starts without the rest. */
const COMMANDS = {
  account: () => import('./commands/account.js'),
  admit: () => import('./commands/admit.js'),
  approve: () => import('./commands/approve.js'),
  auction: () => import('./commands/auction.js'),
  audit: () => import('./commands/audit.js'),
  backup: () => import('./commands/backup.js'),
  balance: () => import('./commands/balance.js'),
  block: () => import('./commands/block.js'),
  books: () => import('./commands/books.js'),
  certificate: () => import('./commands/certificate.js'),
  changes: () => import('./commands/changes.js'),
  choose: () => import('./commands/choose.js'),
  clock: () => import('./commands/clock.js'),
  committee: () => import('./commands/committee.js'),
  completion: () => import('./commands/completion.js'),
  conformance: () => import('./commands/conformance.js'),
  console: () => import('./commands/console.js'),
  contract: () => import('./commands/contract.js'),
  correct: () => import('./commands/correct.js'),
  data: () => import('./commands/data.js'),
  demo: () => import('./commands/demo.js'),
  dev: () => import('./commands/dev.js'),
  doctor: () => import('./commands/doctor.js'),
  export: () => import('./commands/export.js'),
  figures: () => import('./commands/figures.js'),
  flex: () => import('./commands/flex.js'),
  forecast: () => import('./commands/forecast.js'),
  genesis: () => import('./commands/genesis.js'),
  grid: () => import('./commands/grid.js'),
  home: () => import('./commands/home.js'),
  import: () => import('./commands/import.js'),
  init: () => import('./commands/init.js'),
  invite: () => import('./commands/invite.js'),
  keys: () => import('./commands/keys.js'),
  aggregator: () => import('./commands/aggregator.js'),
  tie: () => import('./commands/tie.js'),
  limits: () => import('./commands/limits.js'),
  market: () => import('./commands/market.js'),
  members: () => import('./commands/members.js'),
  meter: () => import('./commands/meter.js'),
  offer: () => import('./commands/offer.js'),
  order: () => import('./commands/order.js'),
  page: () => import('./commands/page.js'),
  token: () => import('./commands/token.js'),
  parked: () => import('./commands/parked.js'),
  points: () => import('./commands/points.js'),
  appoint: () => import('./commands/appoint.js'),
  regulator: () => import('./commands/regulator.js'),
  reinstate: () => import('./commands/reinstate.js'),
  retention: () => import('./commands/retention.js'),
  recover: () => import('./commands/recover.js'),
  restore: () => import('./commands/restore.js'),
  right: () => import('./commands/right.js'),
  rpc: () => import('./commands/rpc.js'),
  run: () => import('./commands/run.js'),
  setup: () => import('./commands/setup.js'),
  sharing: () => import('./commands/sharing.js'),
  sim: () => import('./commands/sim.js'),
  snapshot: () => import('./commands/snapshot.js'),
  start: () => import('./commands/start.js'),
  statement: () => import('./commands/statement.js'),
  status: () => import('./commands/status.js'),
  upgrade: () => import('./commands/upgrade.js'),
  validator: () => import('./commands/validator.js'),
  verifier: () => import('./commands/verifier.js'),
  verify: () => import('./commands/verify.js'),
  version: () => import('./commands/version.js'),
  watch: () => import('./commands/watch.js'),
  withdraw: () => import('./commands/withdraw.js'),
} as const;

/** Commands that the file of another command registers. */
const REGISTERED_BY: ReadonlyMap<string, string> = new Map([
  ['readmit', 'admit'],
  ['recovery-code', 'recover'],
  ['send', 'points'],
  ['suspend', 'admit'],
  ['tx', 'block'],
  ['why', 'status'],
]);

/** Registers the command that the arguments run or ask about, and only the names of the others. */
async function registerCommands(program: Command, args: readonly string[]): Promise<void> {
  const word = args.find((arg) => arg !== 'help' && !arg.startsWith('-')) ?? '';
  const file = REGISTERED_BY.get(word) ?? word;
  const load = Object.entries(COMMANDS).find(([name]) => name === file)?.[1];
  if (load !== undefined) (await load()).register(program);
  const registered = new Set(program.commands.map((command) => command.name()));
  for (const name of SUMMARIES.keys()) if (!registered.has(name)) program.command(name);
}

const EXIT_FAILED = 1;
const EXIT_USAGE = 2;
const EXIT_PARTLY_VERIFIED = 3;

/** What to do next after an error, by its code. */
const nextSteps = new Map<string, string>();

async function programOf(args: readonly string[]): Promise<Command> {
  const program = new Command('busbar')
    .description('A self-hosted, permissioned ledger on which neighbours trade electricity')
    .version(programVersion());
  await registerCommands(program, args);
  configureHelp(program);
  followRunFolders(program, (advice, codes) => {
    for (const code of codes) nextSteps.set(code, advice);
  });
  catchUsageErrors(program);
  return program;
}

/** Makes commander throw for wrong usage, and leave the message to `reportUsage`. */
function catchUsageErrors(command: Command): void {
  const path = command.parent === null ? '' : ` ${formatPath(command)}`;
  command.exitOverride().configureOutput({
    outputError: () => nextSteps.set('USAGE', `For examples and options, run: busbar help${path}`),
  });
  command.commands.forEach(catchUsageErrors);
}

function printError(code: string, message: string): void {
  printDiagnostic(`busbar: ${code}: ${message}`);
  for (const line of nextSteps.get(code)?.split('\n') ?? []) printDiagnostic(line);
}

/** Returns the exit status. Commander also throws after it has printed help or the version. */
async function reportUsage(
  error: CommanderError,
  unknown: UnknownWord | undefined,
): Promise<number> {
  if (unknown !== undefined) {
    const whole = new Command('busbar');
    for (const load of Object.values(COMMANDS)) (await load()).register(whole);
    configureHelp(whole);
    nextSteps.set('USAGE', adviseOnWord(whole, unknown).join('\n'));
    printError('USAGE', `unknown command '${[...unknown.path, unknown.word].join(' ')}'`);
  } else if (error.exitCode !== 0 && error.code !== 'commander.help')
    printError('USAGE', error.message.replace(/^error: /, '').replaceAll('\n', ' '));
  if (unknown === undefined && error.code === 'commander.excessArguments')
    printDiagnostic('Put a name with spaces in quotes, as in "House A".');
  return error.exitCode === 0 ? 0 : EXIT_USAGE;
}

/** The exit status, after telling people on stderr and programs on stdout what went wrong. */
function report(error: unknown, json: boolean): number {
  // Anything else is our own mistake: it ends the process with its stack.
  if (!(error instanceof ProtocolError)) throw error;
  const { code, message, data } = error;
  printError(code, message);
  if (json && !(error instanceof ReportedFailure)) printJson({ error: { code, message, data } });
  if (code === 'PARTLY_VERIFIED') return EXIT_PARTLY_VERIFIED;
  return code === 'USAGE' ? EXIT_USAGE : EXIT_FAILED;
}

/** Runs no command. It fails without a candidate, so that the shell offers file names. */
async function complete(words: readonly string[]): Promise<number> {
  const lines = listCompletions(await programOf(words.slice(0, -1)), words);
  process.stdout.write(lines.map((line) => `${line}\n`).join(''));
  return lines.length > 0 ? 0 : EXIT_FAILED;
}

async function main(args: readonly string[]): Promise<number> {
  if (args[0] === COMPLETE) return complete(args.slice(1));
  // Loading the command's modules would already grow the heap.
  if (args[0] === 'home' && args[1] === 'start') staySmall();
  const program = await programOf(args);
  // With --help after a synonym, commander would show the main help and succeed.
  const line = REDIRECTS.has(args[0] ?? '') ? args.slice(0, 1) : args;
  try {
    await runAsCommand(
      () => program.parseAsync(line, { from: 'user' }),
      (interruption) => report(interruption, args.includes('--json')),
    );
    return 0;
  } catch (error) {
    if (error instanceof CommanderError) return reportUsage(error, findUnknownWord(program, args));
    return report(error, args.includes('--json'));
  } finally {
    for (const dir of [...writtenDirs]) {
      const { backUpChanges } = await import('../../community/src/backups/afterCommand.js');
      const failure = await backUpChanges(dir);
      if (failure) printDiagnostic(`The register's changes are not backed up: ${failure.message}`);
    }
  }
}

// `busbar ... | head` is no failure: the reader has what it wanted.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});

// A command that did its work and found fault with its subject has set the status itself.
const failed = await main(process.argv.slice(2));
if (failed !== 0) process.exitCode = failed;
