// Rows by the member whom they concern.

/** Members and their rows keep the given order. */
export function groupByMember<Row extends { readonly member: number }>(
  rows: readonly Row[],
): Map<number, Row[]> {
  const groups = new Map<number, Row[]>(rows.map(({ member }) => [member, []]));
  for (const row of rows) groups.get(row.member)?.push(row);
  return groups;
}
