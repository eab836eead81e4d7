// Refuses `...{ a, b }` in an object literal. It only keeps the formatter from breaking a line, and
// it hides misspelt properties from the compiler.
import type { Finding } from './finding.js';
import { lineAt, type Source } from './source.js';

/** A JSX attribute such as `{...{ a, b }}` is not meant. */
const SPREAD_LITERAL = /(?<!\{)\.\.\.\{/g;

/** Released templates are frozen. */
const FROZEN = /^bills\/src\/templates\/v\d+\//;

export function findSpreadLiterals(source: Source): readonly Finding[] {
  if (FROZEN.test(source.path)) return [];
  return [...source.code.matchAll(SPREAD_LITERAL)].map(({ index }) => ({
    file: source.path,
    line: lineAt(source, index),
    rule: 'spread literal',
    instead: 'write plain properties, and let the formatter break the lines',
  }));
}
