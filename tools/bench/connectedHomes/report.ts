// Prints the figures of several runs side by side, with their ratios to those of the first.
import { type Column, printTable } from '../../../platform/src/print.js';

/** A row without a figure is a heading. Names are unique within a run. */
export type Row = readonly [name: string, figure?: number | undefined];

function formatFigure(figure: number | undefined): string {
  if (figure === undefined) return '';
  if (!Number.isFinite(figure)) return '-';
  return `${figure >= 100 ? Math.round(figure) : Number(figure.toPrecision(3))}`;
}

/** A name that only a later run has is placed after its predecessor in that run. */
function mergeNames(runs: Iterable<readonly Row[]>): string[] {
  const names: string[] = [];
  for (const rows of runs) {
    let at = -1;
    for (const [name] of rows)
      if (names.includes(name)) at = names.indexOf(name);
      else names.splice(++at, 0, name);
  }
  return names;
}

export function printReport(runs: ReadonlyMap<string, readonly Row[]>): void {
  const [base = []] = runs.values();
  const find = (rows: readonly Row[], name: string): number | undefined =>
    rows.find(([one]) => one === name)?.[1];
  const columns = [...runs].flatMap(([title, rows]): Column<string>[] => {
    const formatOwn = (name: string): string => formatFigure(find(rows, name));
    const formatRatio = (name: string): string => {
      const divisor = find(base, name);
      return divisor ? formatFigure((find(rows, name) ?? 0) / divisor) : '';
    };
    const own = { title, of: formatOwn, right: true };
    return rows === base ? [own] : [own, { title: 'ratio', of: formatRatio, right: true }];
  });
  const names = mergeNames(runs.values());
  printTable('Connected homes', names, [{ title: '', of: (name) => name }, ...columns]);
}
