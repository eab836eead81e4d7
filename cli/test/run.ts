// Runs a command of these modules in this process and keeps what it prints: a process for each of
// them would take most of the time of the tests.
import { Command, CommanderError } from 'commander';
import { ProtocolError } from '../../core/src/errors.js';

export interface Ran {
  /** undefined: it succeeded; "usage" for a command line that is not understood. */
  readonly code: string | undefined;
  readonly out: string;
  /** Of what was refused; else "". */
  readonly message: string;
  /** What it said on stderr. */
  readonly said: string;
}

export interface CommandModule {
  register(program: Command): void;
}

const NAMES = new WeakMap<CommandModule, readonly string[]>();

function listNames(module: CommandModule): readonly string[] {
  const known = NAMES.get(module);
  if (known !== undefined) return known;
  const program = new Command();
  module.register(program);
  const names = program.commands.map((command) => command.name());
  NAMES.set(module, names);
  return names;
}

export async function runCommand(
  modules: readonly CommandModule[],
  args: readonly string[],
): Promise<Ran> {
  const program = new Command('busbar').exitOverride();
  // As in the program itself: registering every command costs more than running most of them.
  const named = modules.filter((module) => listNames(module).includes(args[0] ?? ''));
  for (const { register } of named.length > 0 ? named : modules) register(program);
  quiet(program);
  let [out, said] = ['', ''];
  const { write } = process.stdout;
  // The test runner itself writes bytes; commands write text.
  process.stdout.write = ((chunk: string | Uint8Array, ...rest: never[]) => {
    if (typeof chunk !== 'string') return write.call(process.stdout, chunk, ...rest);
    out += chunk;
    return true;
  }) as typeof write;
  const writeError = process.stderr.write;
  process.stderr.write = ((chunk: string) => {
    said += chunk;
    return true;
  }) as typeof write;
  try {
    await program.parseAsync(args, { from: 'user' });
    return { code: undefined, out, message: '', said };
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof ProtocolError) return { code: error.code, out, message, said };
    if (error instanceof CommanderError) return { code: 'usage', out, message, said };
    throw error;
  } finally {
    process.stdout.write = write;
    process.stderr.write = writeError;
  }
}

function quiet(command: Command): void {
  for (const child of command.commands) {
    child.exitOverride().configureOutput({ writeErr: () => undefined });
    quiet(child);
  }
}
