// Keeps code independent of the wording of our own errors, which translations and releases change.
// A library's error is called `cause` or cast from `unknown`, and is not matched here.
import type { Finding } from './finding.js';
import { lineAt, type Source } from './source.js';

const MESSAGE = String.raw`\b(?:error|failure|refusal)\.message`;

const SEARCHES = String.raw`\.(?:startsWith|endsWith|includes|indexOf|match|search)\(| [!=]==`;
const DECIDES = new RegExp(
  String.raw`${MESSAGE}(?:${SEARCHES})|\.(?:test|exec)\(${MESSAGE}\)`,
  'g',
);
const REWRITES = new RegExp(String.raw`${MESSAGE}\.(?:replace|replaceAll|split)\(`, 'g');

/** Their errors reach a page, which words them from their reason. */
const TRANSLATED = /^(bills|formats|community|launcher|web)\/src\//;

export function findMessageParsing(source: Source): readonly Finding[] {
  if (!/^\w+\/src\//.test(source.path)) return [];
  const patterns = TRANSLATED.test(source.path) ? [DECIDES, REWRITES] : [DECIDES];
  return patterns
    .flatMap((pattern) => [...source.code.matchAll(pattern)])
    .map(({ index }) => ({
      file: source.path,
      line: lineAt(source, index),
      rule: 'message text',
      instead: "use the error's code, its data, or the reason and values of its explanation",
    }));
}
