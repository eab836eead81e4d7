// Files that import each other, directly or by way of others: none of them can be read first.
// Types count like code, and so does what is loaded later.
import type { Finding } from './finding.js';
import { importsOf } from './imports.js';
import type { Source } from './source.js';

export function circles(sources: readonly Source[]): readonly Finding[] {
  // Both kinds are imported as .js.
  const byPath = new Map(sources.map((source) => [source.path.replace(/x$/, ''), source]));
  const seen = new Set<Source>();
  function visit(source: Source, before: readonly string[]): readonly Finding[] {
    if (seen.has(source)) return [];
    seen.add(source);
    const way = [...before, source.path];
    return importsOf(source).flatMap(({ path = '', line }) => {
      const next = byPath.get(path);
      if (next === undefined) return [];
      if (!way.includes(next.path)) return visit(next, way);
      const circle = [...way.slice(way.indexOf(next.path)), next.path].join(' -> ');
      const instead = `${circle}: move what they share to a file below them`;
      return [{ file: source.path, line, rule: 'circle', instead }];
    });
  }
  return sources.flatMap((source) => visit(source, []));
}
