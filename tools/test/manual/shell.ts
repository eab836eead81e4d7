// Finds the shell commands in a Markdown page and splits them into words. Nothing is executed.
import { createRequire } from 'node:module';
import { type Excerpt, type FencedBlock, listCodeSpans, listFencedBlocks } from './markdown.js';

type Token = string | { readonly op?: string; readonly pattern?: string };

// The package's own types redefine Array.join for the whole project, so they are not imported.
const { parse } = createRequire(import.meta.url)('shell-quote') as {
  readonly parse: (line: string, expandVariable: () => string) => readonly Token[];
};

export interface ShellCommand {
  readonly line: number;
  /** The program and its arguments, without prefixes such as `npx` or `sudo`. */
  readonly words: readonly string[];
  /** False for a code span, and for a line that omits arguments with `...`. */
  readonly isComplete: boolean;
}

/** Replaces variables and command substitutions. Like FILE in the manual, it fits any value. */
const UNKNOWN_VALUE = 'VALUE';
const SUBSTITUTION = /\$\(([^()]*)\)/g;
const ELLIPSIS = /^(\.\.\.|…)$/;
const PROGRAM = /^(busbar|npm|(\S*\/)?bin\/busbar(\.js)?)$/;
/** Programs and keywords that run a command given in their arguments. */
const PREFIX = /^(npx|node|sudo|runuser|docker|ssh|sh|env|exec|time|watch|nohup|if|then|do|until)$/;
/** After these options of a prefix, `busbar` names a user or an image. */
const NAMING_OPTION = /^(-u|--user|-t|--tag|--name)$/;

/** Lists the `busbar` and `npm` commands of a page. */
export function listCommands(markdown: string): readonly ShellCommand[] {
  const fenced = listFencedBlocks(markdown).flatMap(listCommandLines);
  return [
    ...fenced.flatMap((excerpt) => parseExcerpt(excerpt, true)),
    ...listCodeSpans(markdown).flatMap((excerpt) => parseExcerpt(excerpt, false)),
  ].sort((a, b) => a.line - b.line);
}

function parseExcerpt({ line, text }: Excerpt, isFenced: boolean): readonly ShellCommand[] {
  // Other code spans need not be valid shell.
  if (!/busbar|npm/.test(text)) return [];
  return splitCommands(text)
    .flatMap(removePrefix)
    .map((words) => ({
      line,
      words: words.filter((word) => !ELLIPSIS.test(word)),
      isComplete: isFenced && !words.some((word) => ELLIPSIS.test(word)),
    }));
}

/** Joins continuation lines. A `console` block also has output, so its commands start with `$`. */
export function listCommandLines({ line, text, language }: FencedBlock): readonly Excerpt[] {
  if (!['sh', 'bash', 'console', ''].includes(language)) return [];
  const lines: Excerpt[] = [];
  let next = line;
  for (const joined of text.split(/(?<!\\)\n/)) {
    const command = joined.replaceAll('\\\n', ' ').trim();
    if (language !== 'console' || command.startsWith('$ '))
      lines.push({ line: next, text: command.replace(/^\$ /, '') });
    next += joined.split('\n').length;
  }
  return lines;
}

/** Splits a line at pipes and other operators, and drops comments and redirections. */
function splitCommands(line: string): readonly (readonly string[])[] {
  const nested = [...line.matchAll(SUBSTITUTION)].flatMap(([, inner = '']) => splitCommands(inner));
  const plain = line.replace(SUBSTITUTION, UNKNOWN_VALUE).replace(/ \d>/g, ' >');
  const commands: string[][] = [[]];
  let isRedirected = false;
  for (const token of parse(plain, () => UNKNOWN_VALUE)) {
    const word = typeof token === 'string' ? token : token.pattern;
    const operator = typeof token === 'string' || word !== undefined ? undefined : token.op;
    if (word !== undefined && !isRedirected) commands.at(-1)?.push(word);
    isRedirected = /[<>]/.test(operator ?? '');
    if (operator !== undefined && !isRedirected) commands.push([]);
  }
  return [...commands, ...nested];
}

/** Returns the `busbar` or `npm` commands that the words run, directly or through a prefix. */
function removePrefix(words: readonly string[]): readonly (readonly string[])[] {
  const [first = '', ...rest] = words;
  if (/^\w+=/.test(first)) return removePrefix(rest);
  if (PROGRAM.test(first)) return [[first === 'npm' ? first : 'busbar', ...rest]];
  if (!PREFIX.test(first)) return [];
  const start = rest.findIndex(
    (word, i) => PROGRAM.test(word) && !NAMING_OPTION.test(rest[i - 1] ?? ''),
  );
  if (start >= 0) return removePrefix(rest.slice(start));
  // A quoted command, as in `sh -c 'busbar status'`.
  return rest
    .filter((word) => word.includes(' '))
    .flatMap(splitCommands)
    .flatMap(removePrefix);
}
