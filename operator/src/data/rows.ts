// Reads the rows of one file into what each home has at each stamp, with the lines they stand in.
// Stamps are still text here, and numbers in the unit of their column.
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_DATA_HOMES } from '../../../core/src/limits.js';
import type { Energies, Kind, Layout } from './layout.js';
import type { Unit } from './names.js';
import { isNothing, Quantities, unclearWhy, unitApart } from './quantity.js';
import { isDated, isHour } from './stamp.js';
import { eachRow, isEmpty, type Row } from './table.js';

/** A home's rows in the order of the file; equal places belong together. */
export interface HomeRows {
  readonly name: string;
  /** Places in the list of stamps. */
  readonly stamps: number[];
  readonly lines: number[];
  readonly values: { readonly [kind in Kind]: (bigint | undefined)[] };
}

export interface FileRows {
  readonly layout: Layout;
  readonly homes: readonly HomeRows[];
  /** Each stamp of the file once, and the line where it first stands. */
  readonly stamps: readonly { readonly text: string; readonly line: number }[];
  readonly notes: readonly string[];
}

const MAX_NAME = 64;
/** Rows below the data, as spreadsheets and portals add them. */
const TOTALS = new Set(
  'sum,total,totals,summe,gesamt,gesamtsumme,somme,totaal,合计,总计'.split(','),
);

export interface RowsOptions {
  /** Name of the home where no column has it. */
  readonly fileHome: string;
  /** Unit that was said, whatever the columns say. */
  readonly unit: Unit | undefined;
}

/** Throws FILE_FORMAT with file, line and column. */
export function readRows(layout: Layout, { fileHome, unit }: RowsOptions): FileRows {
  const reader = new Reader(layout, fileHome);
  eachRow(layout.csv, (row) => {
    if (row.line >= layout.fromLine && !isEmpty(row)) reader.take(row);
  });
  return reader.finish(unit);
}

class Reader {
  readonly #layout: Layout;
  readonly #fileHome: string;
  readonly #quantities: Quantities;
  readonly #homes = new Map<string, HomeRows>();
  readonly #stamps: { text: string; line: number }[] = [];
  readonly #places = new Map<string, number>();
  readonly #groups: readonly (readonly [string | undefined, readonly Energies[]])[];
  #totals = 0;
  /** Line of the first row that ends with more commas than the names. */
  #longer: number | undefined;

  constructor(layout: Layout, fileHome: string) {
    this.#layout = layout;
    this.#fileHome = fileHome;
    this.#quantities = new Quantities(layout.csv.file);
    const groups = new Map<string | undefined, Energies[]>();
    for (const column of layout.energies)
      groups.set(column.home, [...(groups.get(column.home) ?? []), column]);
    this.#groups = [...groups];
  }

  take(row: Row): void {
    const { time, home, width } = this.#layout;
    const { line, cells } = row;
    if (cells.length > width) this.#longer ??= line;
    if (cells.length > width && cells.slice(width).some((cell) => cell !== ''))
      refuse(
        this.#layout,
        line,
        `${cells.length} cells, but only ${width} column names; put numbers with a comma in quotes`,
      );
    const date = cells[time.date] ?? '';
    const hour = time.clock === undefined ? '' : (cells[time.clock] ?? '');
    const clock = hour === '' ? '' : ` ${hour}${isHour(hour) ? ':00' : ''}`;
    const isTotal = date === '' ? !cells[home ?? -1] : TOTALS.has(date.toLowerCase());
    if (isTotal) {
      this.#totals++;
      return;
    }
    const place = this.#placeOf(date + clock, line);
    for (const [column, energies] of this.#groups) {
      const name = home === undefined ? (column ?? this.#fileHome) : (cells[home] ?? '');
      const rows = this.#homeOf(name, line);
      rows.stamps.push(place);
      rows.lines.push(line);
      for (const kind of ['load', 'pv', 'net'] as const) {
        const energy = energies.find((one) => one.kind === kind);
        rows.values[kind].push(energy && this.#valueOf(energy, row));
      }
    }
  }

  #placeOf(text: string, line: number): number {
    const known = this.#places.get(text);
    if (known !== undefined) return known;
    if (!isDated(text)) refuse(this.#layout, line, `"${text.slice(0, 40)}" is not a date and time`);
    this.#places.set(text, this.#stamps.length);
    return this.#stamps.push({ text, line }) - 1;
  }

  #homeOf(name: string, line: number): HomeRows {
    const known = this.#homes.get(name);
    if (known !== undefined) return known;
    if (name === '') refuse(this.#layout, line, 'the name of the home is missing');
    if (name.length > MAX_NAME)
      refuse(this.#layout, line, `the name of the home is longer than ${MAX_NAME} characters`);
    if (this.#homes.size >= MAX_DATA_HOMES)
      refuse(this.#layout, line, `more than ${MAX_DATA_HOMES} homes`);
    const rows: HomeRows = { name, stamps: [], lines: [], values: { load: [], pv: [], net: [] } };
    this.#homes.set(name, rows);
    return rows;
  }

  #valueOf({ index, name, unit }: Energies, { line, cells }: Row): bigint | undefined {
    const cell = cells[index] ?? '';
    if (isNothing(cell)) return undefined;
    if (!/h$|w$/i.test(cell)) return this.#quantities.read(cell, line, name);
    const apart = unitApart(cell);
    if (apart.unit?.toLowerCase() !== unit?.toLowerCase())
      refuse(this.#layout, line, `${name}: "${cell.slice(0, 40)}" has a different unit`);
    return this.#quantities.read(apart.number, line, name);
  }

  finish(said: Unit | undefined): FileRows {
    const { unclear, hasMarks } = this.#quantities;
    const { csv, energies } = this.#layout;
    if (this.#longer !== undefined && !hasMarks && csv.separator === ',' && energies.length > 1)
      refuse(
        this.#layout,
        this.#longer,
        'the row has one comma too many: put numbers with a comma in quotes, or remove the ' +
          'last comma',
      );
    if (unclear !== undefined && energies.some(({ unit }) => /^W/.test(said ?? unit ?? '')))
      refuse(this.#layout, unclear.line, unclearWhy(unclear.cell));
    const notes = this.#totals === 0 ? [] : [`rows with totals skipped: ${this.#totals}`];
    return {
      layout: this.#layout,
      homes: [...this.#homes.values()],
      stamps: this.#stamps,
      notes: [...this.#layout.notes, ...notes],
    };
  }
}

export function refuse({ csv: { file } }: Layout, line: number, why: string): never {
  throw new ProtocolError('FILE_FORMAT', `${file}:${line}: ${why}`, { file, line });
}
