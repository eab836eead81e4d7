// Refuses cycles between the folders of a layered package (ARCHITECTURE.md, "Rules of direction").
// Imports of types count too.
import type { Finding } from './finding.js';
import { importsOf } from './imports.js';
import type { Source } from './source.js';

/** A folder directly under `src`, or a file there. */
const LAYER = /^(launcher|community|operator|formats)\/src\/[^/]+/;

interface Edge {
  readonly from: string;
  readonly to: string;
  readonly file: string;
  readonly line: number;
}

function listEdges(source: Source): readonly Edge[] {
  const from = LAYER.exec(source.path)?.[0];
  if (from === undefined) return [];
  return importsOf(source).flatMap(({ path = '', line }) => {
    const to = LAYER.exec(path)?.[0];
    return to === undefined || to === from ? [] : [{ from, to, file: source.path, line }];
  });
}

export function findFolderCycles(sources: readonly Source[]): readonly Finding[] {
  const edges = sources.flatMap(listEdges);
  const visited = new Set<string>();
  function visit(folder: string, trail: readonly Edge[]): readonly Finding[] {
    if (visited.has(folder)) return [];
    visited.add(folder);
    const outgoing = edges.filter(({ from }) => from === folder);
    return [...new Map(outgoing.map((edge) => [edge.to, edge])).values()].flatMap((edge) => {
      const path = [...trail, edge];
      const start = path.findIndex(({ from }) => from === edge.to);
      if (start < 0) return visit(edge.to, path);
      const steps = path.slice(start).map(({ file, line, to }) => `${file}:${line} imports ${to}`);
      const instead = `${steps.join(', ')}: move what these folders share to a lower layer`;
      return [{ file: edge.file, line: edge.line, rule: 'folder cycle', instead }];
    });
  }
  return edges.flatMap(({ from }) => visit(from, []));
}
