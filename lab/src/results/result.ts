// What an experiment comes to, as data: tables and charts. `busbar sim` and `busbar figures` make
// such results; show.ts prints them and folder.ts writes them.

/** null: there is no such value, as where a paper prints none. */
export type Value = string | number | null;

export interface ResultColumn {
  /** In JSON and as the head of the CSV file; with its unit, such as lossKw. */
  readonly name: string;
  /** For people, such as "losses kW". */
  readonly title: string;
  /** Shown to people; files hold all there are. */
  readonly decimals?: number;
}

export interface ResultTable {
  /** Of its file, without the ending: small letters, digits and hyphens. */
  readonly name: string;
  readonly title: string;
  readonly columns: readonly ResultColumn[];
  readonly rows: readonly (readonly Value[])[];
  /** Too long to read: it is in its file alone. */
  readonly isLong?: boolean;
  /** What the terminal and the page show instead, where one cell combines several values. */
  readonly shown?: Pick<ResultTable, 'columns' | 'rows'>;
}

export interface Axis {
  /** With its unit. */
  readonly title: string;
  /** hours: a time of day. Absent: plain numbers. */
  readonly scale?: 'log' | 'hours';
  /** No marks between whole numbers. */
  readonly isWhole?: boolean;
  /** Absent: where the values are. */
  readonly min?: number;
  readonly max?: number;
  readonly includesZero?: boolean;
}

export interface Series {
  readonly name: string;
  /** marked: a line with a mark at each value. */
  readonly kind: 'line' | 'dashed' | 'marked' | 'points' | 'bars';
  /** Where x is a text, the values stand side by side under their names. null leaves a gap. */
  readonly points: readonly (readonly [x: number | string, y: number | null])[];
}

export interface Chart {
  /** Of its file, as that of a table. */
  readonly name: string;
  readonly title: string;
  readonly x: Axis;
  readonly y: Axis;
  readonly series: readonly Series[];
}

export interface Result {
  readonly title: string;
  /** Sentences: what was run, what is stand-in data, what follows from it. */
  readonly notes: readonly string[];
  readonly tables: readonly ResultTable[];
  readonly charts: readonly Chart[];
}

/** A column that takes its value from a row of any kind. */
export interface ColumnOf<Row> extends ResultColumn {
  readonly of: (row: Row) => Value;
}

export function tableOf<Row>(
  about: Pick<ResultTable, 'name' | 'title' | 'isLong'>,
  rows: readonly Row[],
  columns: readonly ColumnOf<Row>[],
): ResultTable {
  return {
    ...about,
    columns: columns.map(({ of: _, ...column }) => column),
    rows: rows.map((row) => columns.map(({ of }) => of(row))),
  };
}

/** What a reader sees of a value. A value that rounds to 0 has no sign. */
export function shownValue(value: Value, { decimals }: ResultColumn): string {
  if (typeof value !== 'number') return value ?? '-';
  if (decimals === undefined) return exactText(value);
  return value.toFixed(decimals).replace(/^-(?=[0.]+$)/, '');
}

/** Without the noise in the last digits of a sum, and without an exponent. */
export const exactText = (value: number): string => String(Number(value.toFixed(6)) + 0);

/** Each row as an object with the names of the columns. */
export const rowsOf = ({ columns, rows }: ResultTable): readonly Record<string, Value>[] =>
  rows.map((row) => Object.fromEntries(columns.map(({ name }, i) => [name, row[i] ?? null])));
