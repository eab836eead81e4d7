// Lists of documents and open items have one row for each member.

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** Sorted by name. Each group keeps the order of `rows`. */
export function groupByMember<Row extends { readonly member: number; readonly name: string }>(
  rows: readonly Row[],
): [Row, ...Row[]][] {
  const groups = new Map<number, [Row, ...Row[]]>();
  for (const row of rows) if (!groups.get(row.member)?.push(row)) groups.set(row.member, [row]);
  return [...groups.values()].sort(([a], [b]) => compare(a.name, b.name));
}
