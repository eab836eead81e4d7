// Parses command lines with the real definitions of the `busbar` commands, without running them.
import { readdirSync } from 'node:fs';
import { Command, CommanderError } from 'commander';
import { configureHelp } from '../../../cli/src/help/programHelp.js';
import { ProtocolError } from '../../../core/src/errors.js';

/** Returns the reason why `busbar` would reject the arguments, if there is one. */
export type Parser = (args: readonly string[]) => string | undefined;

const COMMANDS = new URL('../../../cli/src/commands/', import.meta.url);
/** A word such as FILE or N, which the reader replaces with a value. */
const PLACEHOLDER = /^[A-Z][A-Z_]*$/;

/** With `isComplete` false, required subcommands, arguments and options may be missing. */
export async function createParser(isComplete: boolean): Promise<Parser> {
  const program = new Command('busbar').version('0');
  for (const name of readdirSync(COMMANDS).filter((file) => file.endsWith('.js'))) {
    const file: { register?: (program: Command) => void } = await import(`${COMMANDS}${name}`);
    file.register?.(program);
  }
  configureHelp(program);
  prepareCommand(program, isComplete);
  // The root's hook runs before all other hooks and actions. Only `help` may continue: its action
  // validates the topic, and its output is discarded.
  program.hook('preAction', (_, command) => {
    if (command.name() !== 'help' || command.args.some((word) => PLACEHOLDER.test(word)))
      throw new CommanderError(0, 'parsed', 'stopped before the action');
  });
  return (args) => {
    try {
      program.parse(args, { from: 'user' });
      return undefined;
    } catch (error) {
      return describeRejection(error, isComplete);
    }
  };
}

function prepareCommand(command: Command, isComplete: boolean): void {
  command.exitOverride().configureOutput({ writeOut: () => {}, writeErr: () => {} });
  for (const input of [...command.options, ...command.registeredArguments]) {
    const parseValue = input.parseArg?.bind(input);
    if (parseValue === undefined) continue;
    input.argParser((value: string, previous: unknown) =>
      PLACEHOLDER.test(value) ? previous : parseValue(value, previous),
    );
  }
  // The operators' pages set BUSBAR_DIR once (docs/operators/several-machines.md).
  for (const option of command.options)
    if (option.envVar === 'BUSBAR_DIR') option.makeOptionMandatory(false);
  if (!isComplete) {
    for (const option of command.options) option.makeOptionMandatory(false);
    for (const argument of command.registeredArguments) argument.argOptional();
  }
  for (const child of command.commands) prepareCommand(child, isComplete);
}

function describeRejection(error: unknown, isComplete: boolean): string | undefined {
  if (error instanceof ProtocolError) return error.message;
  if (!(error instanceof CommanderError)) throw error;
  if (error.exitCode === 0) return undefined;
  if (error.code === 'commander.help') return isComplete ? 'missing subcommand' : undefined;
  // `busbar COMMAND --help` describes all commands.
  if (!isComplete && /unknown command '[A-Z]+'/.test(error.message)) return undefined;
  return error.message.replace(/^error: /, '').replaceAll('\n', ' ');
}
