// The commands of the operators' and households' guides, and which of them have been run.
import assert from 'node:assert/strict';
import { listCodeSpans, listFencedBlocks, readPages } from '../../../tools/test/manual/markdown.js';
import { listCommandLines, listCommands } from '../../../tools/test/manual/shell.js';

export interface GuideCommand {
  /** The file's name without its extension. */
  readonly page: string;
  readonly text: string;
  /** False for a code span, which may be a mere mention. */
  readonly isInBlock: boolean;
  hasRun: boolean;
}

const COMMANDS: readonly GuideCommand[] = readPages().flatMap(({ path, text: markdown }) => {
  const page = /^docs\/(?:operators|households)\/(.*)\.md$/.exec(path)?.[1];
  if (page === undefined) return [];
  const lines = listFencedBlocks(markdown).flatMap(listCommandLines);
  return [...lines, ...listCodeSpans(markdown)].map(({ text }, index) => ({
    page,
    text: text.replace(/ +# .*/, ''),
    isInBlock: index < lines.length,
    hasRun: false,
  }));
});

/** `quote` is "PAGE: WORDS". Returns the page's first command with those words, blocks first. */
export function findCommand(quote: string): GuideCommand {
  const [name, words = ''] = quote.split(': ');
  const found = COMMANDS.find(({ page, text }) => page === name && text.includes(words));
  return found ?? assert.fail(`the guides have no command "${quote}"`);
}

export const listBusbarCommands = (): readonly GuideCommand[] =>
  COMMANDS.filter(({ text }) =>
    listCommands(`\`${text}\``).some(({ words }) => words[0] === 'busbar'),
  );
