// A feeder as rows, from the grid outwards, as a railway draws its stations: the longest way stays
// in its lane, and side branches take the next one. So a thousand lines need ten lanes at most.

export interface Way {
  readonly from: string;
  readonly to: string;
}

export interface TreeRow<T> {
  readonly node: string;
  /** That leads to it; undefined: it is the root. */
  readonly line: T | undefined;
  readonly lane: number;
  /** It leaves the lane before its own; else it goes on in that of the node above. */
  readonly isSide: boolean;
  /** Its lane goes on below it. */
  readonly goesOn: boolean;
  /** Lines before it that are not shown. */
  readonly skipped: number;
}

interface Twig<T> {
  readonly line: T | undefined;
  readonly skipped: number;
  readonly below: Twig<T>[];
  size: number;
}

/** Lines that are not shown are passed through, to those behind them that are. */
export function rowsOf<T extends Way>(
  lines: readonly T[],
  isShown: (line: T) => boolean,
): readonly TreeRow<T>[] {
  const ends = new Set(lines.map(({ to }) => to));
  const root = lines.find(({ from }) => !ends.has(from))?.from;
  if (root === undefined) return [];
  const rows: TreeRow<T>[] = [];
  const ahead = [{ twig: treeOf(lines, root, isShown), lane: 0, isSide: false }];
  for (let next = ahead.pop(); next !== undefined; next = ahead.pop()) {
    const { twig, lane, isSide } = next;
    const { line, skipped, below } = twig;
    rows.push({ node: line?.to ?? root, line, lane, isSide, skipped, goesOn: below.length > 0 });
    // The largest is taken last.
    for (const [i, one] of [...below].sort((a, b) => b.size - a.size).entries())
      ahead.push({ twig: one, lane: i === 0 ? lane : lane + 1, isSide: i > 0 });
  }
  return rows;
}

/** Without recursion: a feeder may be one way of thousands of lines. */
function treeOf<T extends Way>(
  lines: readonly T[],
  root: string,
  isShown: (line: T) => boolean,
): Twig<T> {
  const leaving = new Map<string, T[]>();
  for (const line of lines) leaving.set(line.from, [...(leaving.get(line.from) ?? []), line]);
  const top: Twig<T> = { line: undefined, skipped: 0, below: [], size: 1 };
  const reached = [{ node: root, twig: top, skipped: 0 }];
  for (const { node, twig, skipped } of reached)
    for (const line of leaving.get(node) ?? []) {
      const own: Twig<T> = { line, skipped, below: [], size: 1 };
      if (isShown(line)) twig.below.push(own);
      const on = isShown(line) ? { twig: own, skipped: 0 } : { twig, skipped: skipped + 1 };
      reached.push({ node: line.to, ...on });
    }
  for (const { twig } of reached.reverse())
    twig.size = twig.below.reduce((sum, { size }) => sum + size, 1);
  return top;
}
