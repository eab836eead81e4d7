// Rows by the member whom they concern.

export const groupByMember = <Row extends { readonly member: number }>(
  rows: readonly Row[],
): Map<number, Row[]> => Map.groupBy(rows, ({ member }) => member);
