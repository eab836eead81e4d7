// Explains a word that is no command. It is looked up among the synonyms and the subcommands of all
// commands; only if that finds nothing is it taken for a typing error.
import type { Command } from 'commander';
import { formatPath } from './commandHelp.js';
import { HELP_PAGES } from './programHelp.js';
import { ADVICE, REDIRECTS, type Suggestion } from './redirects.js';

export interface UnknownWord {
  /** The commands before it. */
  readonly path: readonly string[];
  readonly word: string;
}

/** A shorter word resembles too many others. */
const MIN_GUESSED_CHARS = 4;

/** The first word that stands where a command is expected and is none. */
export function findUnknownWord(
  program: Command,
  args: readonly string[],
): UnknownWord | undefined {
  if (args[0] === 'help' && HELP_PAGES.has(args[1] ?? '')) return undefined;
  const path: string[] = [];
  let command = program;
  for (const word of args.filter((arg) => arg !== 'help')) {
    if (word.startsWith('-') || command.commands.length === 0) break;
    const child = command.commands.find((one) => one.name() === word);
    if (child === undefined) return { path, word };
    path.push(word);
    command = child;
  }
  return undefined;
}

/** Whether `typed` begins `name`, or differs by one wrong, missing, extra or swapped letter. */
function isNear(typed: string, name: string): boolean {
  if (name.startsWith(typed)) return typed.length >= MIN_GUESSED_CHARS;
  let same = 0;
  while (typed[same] === name[same]) same++;
  const [a, b] = [typed.slice(same), name.slice(same)];
  if (a === `${b[1]}${b[0]}${b.slice(2)}`) return true;
  if (Math.max(typed.length, name.length) < MIN_GUESSED_CHARS) return false;
  // In a short word, another letter usually makes another word: "rest" and "test" are unrelated.
  const isReplaced = a.slice(1) === b.slice(1) && typed.length > MIN_GUESSED_CHARS;
  return isReplaced || a.slice(1) === b || a === b.slice(1);
}

const listCommands = (parent: Command): Command[] =>
  parent.commands.flatMap((command) => [command, ...listCommands(command)]);

function listSuggestions(all: readonly Command[], { path, word }: UnknownWord): Suggestion[] {
  const search = (fits: (name: string) => boolean): Suggestion[] => [
    ...[...REDIRECTS].flatMap(([name, suggestions]) => (fits(name) ? suggestions : [])),
    ...all.filter((one) => fits(one.name())).map((one): Suggestion => [formatPath(one)]),
  ];
  const isBelow = ([line]: Suggestion): boolean => line.startsWith(`${path.join(' ')} `);
  const isSibling = ([line]: Suggestion): boolean => line.split(' ').length === path.length + 1;
  const exact = search((name) => name === word);
  const near = search((name) => isNear(word, name));
  if (ADVICE.has(word)) return exact;
  const ranks = [exact.filter(isBelow), near.filter(isBelow).filter(isSibling), exact, near];
  return ranks.find((rank) => rank.length > 0) ?? [];
}

/** The lines that follow the error. `program` must have all commands registered. */
export function adviseOnWord(program: Command, unknown: UnknownWord): string[] {
  const { path } = unknown;
  const word = unknown.word.toLowerCase();
  const all = listCommands(program);
  const purposes = new Map<string, string>();
  if (HELP_PAGES.has(word)) purposes.set(`help ${word}`, 'show this help topic');
  for (const [line, purpose] of listSuggestions(all, { path, word }))
    if (!purposes.has(line))
      purposes.set(
        line,
        purpose ?? all.find((one) => formatPath(one) === line)?.description() ?? '',
      );
  const width = Math.max(...[...purposes.keys()].map((line) => line.length));
  return [
    ...(ADVICE.get(word)?.split('\n') ?? []),
    ...(purposes.size > 0 ? ['Did you mean:'] : []),
    ...[...purposes].map(([line, purpose]) => `  busbar ${line.padEnd(width)}  ${purpose}`),
    `For a list of commands, run: busbar help ${path.join(' ') || 'all'}`,
  ];
}
