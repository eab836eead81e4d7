// `busbar --help` and `busbar help [TOPIC | COMMAND [SUBCOMMAND]]`.
import type { Command, Help } from 'commander';
import { configureCommandHelp } from './commandHelp.js';
import { ALL_GROUPS, type CommandGroup, MAIN_GROUPS, TOPICS } from './groups.js';
import { formatSharedOptions } from './sharedOptions.js';

type PageFormatter = (program: Command, helper: Help) => string;

const TOPIC_FOOTER = 'Run "busbar help COMMAND" for the examples and options of a command.\n';

function createListPage(groups: readonly CommandGroup[]): PageFormatter {
  return (program, helper) => [...formatGroups(program, helper, groups), TOPIC_FOOTER].join('\n');
}

/** The pages of `busbar help NAME`. No name may be that of a command. */
export const HELP_PAGES: ReadonlyMap<string, PageFormatter> = new Map([
  ...TOPICS.map((topic): [string, PageFormatter] => [topic.name, createListPage([topic])]),
  ['all', createListPage(ALL_GROUPS)],
  ['options', (_, helper) => formatSharedOptions(helper)],
]);

/** Sets up all help. Call it once, after the commands are registered. */
export function configureHelp(program: Command): void {
  for (const command of program.commands) {
    const group = ALL_GROUPS.find(({ commands }) => commands.includes(command.name()));
    if (group !== undefined) command.helpGroup(group.heading);
  }
  program
    .command('help')
    .description('show the help of a command or a topic')
    .argument('[words...]', 'a topic, or a command and its subcommands')
    .allowUnknownOption()
    .action((words: readonly string[]) => showHelp(program, words));
  configureCommandHelp(program);
  program.configureHelp({ formatHelp: formatMainPage });
}

function showHelp(program: Command, words: readonly string[]): void {
  const [first, ...rest] = words.filter((word) => !word.startsWith('-'));
  if (first === undefined) program.help();
  const formatHelp = HELP_PAGES.get(first);
  if (formatHelp !== undefined) program.configureHelp({ formatHelp }).help();
  let command =
    findSubcommand(program, first) ?? program.error(`error: unknown command '${first}'`);
  // Words that are not subcommands are the command's arguments, and do not change its help.
  for (const word of rest) command = findSubcommand(command, word) ?? command;
  command.help();
}

function findSubcommand(parent: Command, name: string): Command | undefined {
  return parent.commands.find((command) => command.name() === name);
}

function formatGroups(program: Command, helper: Help, groups: readonly CommandGroup[]): string[] {
  const names = groups.flatMap(({ commands }) => commands);
  const termWidth = Math.max(...names.map((name) => name.length));
  return groups.flatMap(({ heading }) => {
    const items = program.commands
      .filter((command) => command.helpGroup() === heading)
      .sort((a, b) => names.indexOf(a.name()) - names.indexOf(b.name()))
      .map((command) =>
        helper.formatItem(command.name(), termWidth, command.description(), helper),
      );
    return helper.formatItemList(heading, items, helper);
  });
}

function formatMainPage(program: Command, helper: Help): string {
  const pointers = [
    ...TOPICS,
    { name: 'all', summary: 'list every command' },
    { name: 'options', summary: 'describe the options that commands share' },
  ];
  const termWidth = 'busbar help '.length + Math.max(...pointers.map(({ name }) => name.length));
  const items = pointers.map(({ name, summary }) =>
    helper.formatItem(`busbar help ${name}`, termWidth, summary, helper),
  );
  return [
    'Usage: busbar COMMAND [options] | busbar help COMMAND | busbar --version',
    '',
    helper.boxWrap(program.description(), helper.helpWidth ?? 80),
    '',
    ...formatGroups(program, helper, MAIN_GROUPS),
    ...helper.formatItemList('More commands:', items, helper),
  ].join('\n');
}
