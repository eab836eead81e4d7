// The reference page of the commands: their own help, of every file in cli/src/commands.
import { readdirSync } from 'node:fs';
import { Command, Help } from 'commander';
import { configureCommandHelp } from '../../cli/src/help/commandHelp.js';
import { ALL_GROUPS } from '../../cli/src/help/groups.js';
import { formatSharedOptions } from '../../cli/src/help/sharedOptions.js';
import type { Page } from './markdown.js';

const COMMANDS = new URL('../../cli/src/commands/', import.meta.url);
const COLUMNS = 100;

interface CommandFile {
  readonly register?: (program: Command) => void;
}

async function programOf(): Promise<Command> {
  const program = new Command('busbar');
  const files = readdirSync(COMMANDS)
    .filter((name) => name.endsWith('.js'))
    .sort();
  for (const name of files) {
    const { register } = (await import(new URL(name, COMMANDS).href)) as CommandFile;
    register?.(program);
  }
  configureCommandHelp(program);
  return program;
}

/** What `--help` prints, examples included. */
function helpOf(command: Command): string {
  let text = '';
  command.configureOutput({
    writeOut: (part) => {
      text += part;
    },
    getOutHelpWidth: () => COLUMNS,
    getOutHasColors: () => false,
  });
  command.outputHelp();
  return text.trim();
}

function sectionsOf(command: Command, path: string): readonly string[] {
  const children = [...command.commands].sort((a, b) => (a.name() < b.name() ? -1 : 1));
  const own = [`## ${path}`, '', '```', helpOf(command), '```', ''];
  return [...own, ...children.flatMap((child) => sectionsOf(child, `${path} ${child.name()}`))];
}

function listCommandsByAudience(): readonly string[] {
  return ALL_GROUPS.flatMap(({ heading, commands }) => [
    `- **${heading}**`,
    ...commands.map(
      (name, i) => `  [${name}](#busbar-${name})${i < commands.length - 1 ? ',' : ''}`,
    ),
  ]);
}

function describeSharedOptions(): readonly string[] {
  const helper = new Help();
  helper.prepareContext({ helpWidth: COLUMNS });
  return ['## Shared options', '', '```', formatSharedOptions(helper).trim(), '```', ''];
}

export async function cli(): Promise<Page> {
  const program = await programOf();
  const children = [...program.commands].sort((a, b) => (a.name() < b.name() ? -1 : 1));
  const body = [
    'This page contains the help of every command. A command exits with status 0 on success, 1 if',
    'it was refused or failed with one of the [error codes](errors.md), and 2 on wrong usage.',
    '',
    ...listCommandsByAudience(),
    '',
    ...describeSharedOptions(),
    ...children.flatMap((child) => sectionsOf(child, `busbar ${child.name()}`)),
  ];
  return { file: 'cli.md', title: 'Commands', source: 'cli/src/commands/', body };
}
