// Lays out the help of one command: examples, its own arguments and options, notes, and last the
// names of the shared options that it takes.
import type { EventEmitter } from 'node:events';
import { type Command, Help, type Option } from 'commander';
import { describeOverlap } from './overlaps.js';
import { isSharedOption } from './sharedOptions.js';
import { SUMMARIES } from './summaries.js';

/** Gives the commands their summaries and layout. Call it once, after all are registered. */
export function configureCommandHelp(program: Command): void {
  for (const command of program.commands) {
    const summary = SUMMARIES.get(command.name());
    if (summary !== undefined) command.description(summary);
  }
  applyLayout(program);
}

function applyLayout(parent: Command): void {
  for (const command of parent.commands) {
    const paragraphs = takeAddedText(command);
    command.configureHelp({
      sortSubcommands: true,
      visibleOptions: (shown) => listOptions(shown).filter((option) => !isSharedOption(option)),
      formatHelp: (shown, helper) => formatCommandHelp(shown, helper, paragraphs),
    });
    applyLayout(command);
  }
}

const listOptions = (command: Command): Option[] => new Help().visibleOptions(command);

/** Returns the paragraphs given to `addHelpText('after')`, and stops commander printing them. */
function takeAddedText(command: Command): readonly string[] {
  // Commander keeps added text in event listeners, which its type declarations do not expose.
  const emitter = command as unknown as EventEmitter;
  const parts: string[] = [];
  emitter.emit('afterHelp', { error: false, command, write: (part: string) => parts.push(part) });
  emitter.removeAllListeners('afterHelp');
  return splitParagraphs(parts.join('\n'));
}

function splitParagraphs(text: string): readonly string[] {
  return text
    .split(/\n{2,}/)
    .map((paragraph) => paragraph.replace(/^\n+|\n+$/g, ''))
    .filter((paragraph) => paragraph !== '');
}

export const formatPath = (command: Command): string =>
  command.parent?.parent ? `${formatPath(command.parent)} ${command.name()}` : command.name();

function formatCommandHelp(command: Command, helper: Help, added: readonly string[]): string {
  const width = helper.helpWidth ?? 80;
  const standard = splitParagraphs(Help.prototype.formatHelp.call(helper, command, helper));
  const headLength = command.description() === '' ? 1 : 2;
  const isExample = (paragraph: string): boolean => paragraph.startsWith('Example');
  const shared = listOptions(command)
    .filter(isSharedOption)
    .map((option) => option.long);
  const names = helper.boxWrap(shared.join(', '), width - 2).replaceAll(/^/gm, '  ');
  const overlap = describeOverlap(formatPath(command));
  const paragraphs = [
    ...standard.slice(0, headLength),
    ...(overlap === undefined ? [] : [helper.boxWrap(overlap, width)]),
    ...added.filter(isExample),
    ...standard.slice(headLength),
    ...added.filter((text) => !isExample(text)).map((note) => wrapNote(note, helper)),
    `Shared options (see "busbar help options"):\n${names}`,
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

/** Wraps prose to the terminal. A paragraph with indented lines is a table or list, and is kept. */
function wrapNote(note: string, helper: Help): string {
  if (/^ /m.test(note)) return note;
  return helper.boxWrap(note.replaceAll('\n', ' '), helper.helpWidth ?? 80);
}
