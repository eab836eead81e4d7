// Reads the rows of a table into blocks: those of one home with the same labels. Times are still
// text here, and numbers are in the unit of their column.
import { basename, extname } from 'node:path';
import { divHalfAway } from '../../../core/src/amount.js';
import { MAX_DATA_HOMES, MAX_INTERVAL_VALUES, MAX_SHEET_CHARS } from '../../../core/src/limits.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import {
  isNothing,
  isNumber,
  isStateless,
  Quantities,
  RAW_DECIMALS,
  unclearWhy,
  unitApart,
} from '../table/quantity.js';
import { isSum } from '../table/cell.js';
import { readStamp } from '../table/stamp.js';
import { matchesTitle } from '../table/titles.js';
import type { Row } from '../table/table.js';
import { type Block, type Channel, clearPartialSums, createBlock, type Home } from './blocks.js';
import { suggestsSummary } from './hints.js';
import { FOREIGN_UNIT, type Unit } from './names.js';
import type { DataOptions } from './options.js';
import { type EnergyColumn, type Plan, refuse } from './plan.js';
import { findPoint, unwrapText } from './points.js';
import { type Mark, type RowLabel, readMark, readRowLabel } from './rowLabels.js';
import { listSlots, type RowTime, RowTimes, type Slot } from './rowTimes.js';
import { isTotalRow } from './totalRow.js';

export interface TableRows {
  readonly plan: Plan;
  readonly homes: readonly Home[];
  readonly times: readonly RowTime[];
  readonly notes: readonly Explanation[];
}

const MAX_NAME = 64;
const ONE = 10n ** BigInt(RAW_DECIMALS);
/** A row that begins like a date is no footer, but damaged or cut off. */
const DATE_START = /^\d{1,4}[./-]\d/;
const UNIT_END = /[hw]$/i;
/** A sensor drops out at any moment; a regular row stands on this grid. */
const GRID_MS = 5 * MINUTE_MS;

/** Throws FILE_FORMAT with the line, and TOO_LARGE. */
export function readRows(plan: Plan, options: DataOptions): TableRows {
  const reader = new RowReader(plan, options.unit);
  plan.table.visitRows((row) => {
    if (row.line > plan.header.line) reader.take(row);
  });
  return reader.finish((options.mapping ?? options.guesses) !== undefined);
}

/** What the label and unit cells of a row say. */
interface RowKind {
  readonly label: RowLabel;
  readonly text: string;
  readonly unit: string;
  readonly isForeign: boolean;
}

class RowReader {
  readonly #plan: Plan;
  readonly #givenUnit: Unit | undefined;
  readonly #quantities: Quantities;
  readonly #times: RowTimes;
  readonly #slots: readonly Slot[] | undefined;
  readonly #kindColumns: readonly number[];
  readonly #nameColumn: number | undefined;
  readonly #factorColumn: number | undefined;
  /** The energies by the home that their column stands for, or the file where none does. */
  readonly #groups = new Map<string, EnergyColumn[]>();
  readonly #homes = new Map<string, Home>();
  readonly #kinds = new Map<string, RowKind>();
  /** By the index of their column. */
  readonly #marks: Map<string, Mark>[] = [];
  readonly #factors = new Map<string, bigint>();
  readonly #foreign = new Set<string>();
  readonly #gasHomes = new Map<string, number>();
  readonly #firstNames: { line: number; name: string }[] = [];
  readonly #fileName: string;
  /** The title of the energy in the current block of rows, where the table has such blocks. */
  #section: string | undefined;
  #totals = 0;
  #dropouts = 0;
  #values = 0;
  #chars = 0;
  /** A row of text after data. It is a footer unless more data follow. */
  #text: Row | undefined;
  /** The first row that ends with more separators than the header. */
  #longer: number | undefined;
  #hasExactRow = false;
  #hasSummedRow = false;

  constructor(plan: Plan, unit: Unit | undefined) {
    this.#plan = plan;
    this.#givenUnit = unit;
    const { file } = plan.table;
    this.#fileName = basename(file, extname(file));
    this.#section = plan.mapping.sections ? (plan.energies[0]?.title ?? '') : undefined;
    this.#quantities = new Quantities(file);
    this.#times = new RowTimes(plan);
    this.#slots = plan.mapping.rows === 'day' ? listSlots(plan) : undefined;
    this.#kindColumns = [...plan.indexes('label'), ...plan.indexes('unit')];
    this.#nameColumn = plan.indexes('home')[0] ?? plan.indexes('point')[0];
    this.#factorColumn = plan.indexes('multiplier')[0];
    for (const column of plan.energies) {
      const own = this.#slots === undefined && this.#nameColumn === undefined && column.home;
      const name = own || this.#fileName;
      if (this.#groups.get(name)?.push(column) === undefined) this.#groups.set(name, [column]);
    }
  }

  take(written: Row): void {
    this.#checkSize(written);
    const row = this.#times.carryDate(written);
    if (this.#isDropout(row)) {
      this.#dropouts++;
      return;
    }
    const first = this.#times.readFirstCell(row);
    const isTotal =
      first === '' ? !row.cells[this.#nameColumn ?? -1] : isSum(first.replace(/:$/, ''));
    const time = isTotal ? undefined : this.#times.find(row, this.#slots?.[0]);
    if (time === undefined) {
      this.#skip(row, isTotal);
      return;
    }
    if (this.#text !== undefined) this.#refuseTime(this.#text);
    this.#checkWidth(row);
    const kind = this.#readKind(row);
    if (kind.isForeign) {
      this.#foreign.add(`${kind.text} ${kind.unit}`.trim());
      if (/^m[3³]$/.test(kind.unit)) this.#gasHomes.set(this.#readName(row, ''), row.line);
      return;
    }
    for (const [name, columns] of this.#groups) {
      const block = this.#openBlock(row, { name: this.#readName(row, name), kind, columns });
      if (this.#slots === undefined) this.#addInterval(block, row, time);
      else this.#addDay(block, row, this.#slots);
    }
  }

  /**
   * Whether the row only says that its sensor went away between two regular rows. A regular row
   * without a state stays as a gap, because it may tell the two hours of a clock change apart.
   */
  #isDropout(row: Row): boolean {
    const { energies, mapping } = this.#plan;
    // A stored mapping that lists the word must go on reading its file as it did.
    const isAway = (cell = ''): boolean =>
      isStateless(cell) && !matchesTitle(mapping.empty ?? [], cell);
    if (this.#slots || !energies.every(({ index }) => isAway(row.cells[index]))) return false;
    const { text } = this.#times.describe(row);
    const { localMs = 0 } = readStamp(text, 'dmy') ?? readStamp(text, 'mdy') ?? {};
    return localMs % GRID_MS !== 0 || /:\d\d[.,]0*[1-9]/.test(text);
  }

  #checkSize({ cells }: Row): void {
    const { file, sheet } = this.#plan.table;
    this.#values += this.#plan.energies.length;
    if (this.#values > MAX_INTERVAL_VALUES) {
      const why = explain('errors.intervals.tooManyValues', { max: MAX_INTERVAL_VALUES });
      throw createFileError({ file }, why, 'TOO_LARGE');
    }
    if (sheet === undefined) return;
    for (const cell of cells) this.#chars += cell.length + 1;
    if (this.#chars <= MAX_SHEET_CHARS) return;
    const why = explain('errors.intervals.sheetTooLarge', { sheet, max: MAX_SHEET_CHARS });
    throw createFileError({ file }, why, 'TOO_LARGE');
  }

  #checkWidth({ cells, line }: Row): void {
    const width = this.#plan.entries.length;
    this.#hasExactRow ||= cells.length <= width;
    if (cells.length <= width) return;
    this.#longer ??= line;
    if (cells.slice(width).some((cell) => cell !== ''))
      refuse(
        this.#plan,
        line,
        explain('errors.portal.tooManyCells', { count: cells.length, width }),
      );
  }

  /** A row without a time may hold units, totals, the header again, or a remark. */
  #skip(row: Row, isTotal: boolean): void {
    const { energies, header } = this.#plan;
    const hasNumbers = energies.some(({ index }) => isNumber(row.cells[index] ?? ''));
    const hasBegun = this.#times.all.length > 0;
    const isSummary = suggestsSummary(this.#times.readFirstCell(row));
    if (this.#section !== undefined && !hasNumbers)
      this.#section = row.cells[energies[0]?.index ?? 0] || this.#section;
    else if (isTotal) this.#totals += Number(hasNumbers || hasBegun);
    else if (row.cells.join() === header.cells.join()) return;
    else if (hasNumbers && (isSummary || this.#isSummed(row))) this.#totals++;
    else if (hasNumbers && (hasBegun || header.line > 0)) this.#refuseTime(row);
    else if (hasBegun && DATE_START.test(this.#times.readFirstCell(row))) this.#refuseTime(row);
    else if (hasBegun) this.#text ??= row;
  }

  /** Each check reads the table again, so only one row can pass it. */
  #isSummed(row: Row): boolean {
    if (this.#hasSummedRow) return false;
    this.#hasSummedRow = true;
    return isTotalRow(this.#plan, row);
  }

  #refuseTime(row: Row): never {
    const text = this.#times.describe(row).text.slice(0, 40);
    return refuse(this.#plan, row.line, explain('errors.portal.notTime', { text }));
  }

  #readName({ cells, line }: Row, group: string): string {
    if (this.#nameColumn === undefined) return group || this.#fileName;
    const name = unwrapText(cells[this.#nameColumn] ?? '');
    const [first, second] = this.#firstNames;
    if (second === undefined && this.#firstNames.at(-1)?.line !== line)
      this.#firstNames.push({ line, name });
    // Some portals write the metering point into the first row only.
    if (name === '' && first?.name && !second?.name && this.#homes.size === 1) return first.name;
    const isBlank = name === '' && !first?.name && !second?.name && this.#homes.size < 2;
    if (isBlank && this.#plan.indexes('home').length === 0) return this.#fileName;
    return this.#plan.table.sheet === undefined ? name : name.replace(/\s+/g, ' ');
  }

  #readKind({ cells, line }: Row): RowKind {
    let key = this.#section ?? '';
    for (const index of this.#kindColumns) key += `${cells[index] ?? ''}\n`;
    const known = this.#kinds.get(key);
    if (known !== undefined) return known;
    const plan = this.#plan;
    const texts = plan.indexes('label').map((index) => cells[index] ?? '');
    if (this.#section !== undefined) texts.push(this.#section);
    const labels = texts.map((text) => readRowLabel(text, plan.mapping.labels));
    const unit = cells[plan.indexes('unit')[0] ?? -1] ?? '';
    const isForeign = FOREIGN_UNIT.test(unit) || labels.some((one) => one?.holds === 'ignored');
    const label: RowLabel = Object.fromEntries(
      labels.flatMap((one) => Object.entries(one ?? {}).filter(([, value]) => value !== undefined)),
    );
    const undirected = plan.energies.find(({ holds }) => (label.holds ?? holds) === undefined);
    const unknown = labels.indexOf(undefined);
    if (!isForeign && (unknown >= 0 || undirected !== undefined)) {
      const column = (undirected ?? plan.energies[0])?.title ?? '';
      const text = (texts[unknown] ?? texts[0] ?? column).slice(0, 40);
      refuse(plan, line, explain('errors.portal.unknownDirection', { text, column }));
    }
    const kind = { label, text: texts.join(' '), unit, isForeign };
    this.#kinds.set(key, kind);
    return kind;
  }

  #openBlock(
    row: Row,
    { name, kind, columns }: { name: string; kind: RowKind; columns: readonly EnergyColumn[] },
  ): Block {
    const { blocks } = this.#homes.get(name) ?? this.#createHome(name, row);
    const known = blocks.get(kind);
    if (known !== undefined) return known;
    const block = createBlock(this.#plan, { ...kind, columns, line: row.line });
    blocks.set(kind, block);
    return block;
  }

  #createHome(name: string, { line, cells }: Row): Home {
    const plan = this.#plan;
    if (name === '') refuse(plan, line, explain('errors.portal.homeMissing'));
    if (name.length > MAX_NAME && (this.#nameColumn !== undefined || this.#groups.size > 1))
      refuse(plan, line, explain('errors.portal.homeTooLong', { max: MAX_NAME }));
    if (this.#homes.size >= MAX_DATA_HOMES)
      refuse(plan, line, explain('errors.portal.tooManyHomes', { max: MAX_DATA_HOMES }));
    const point = findPoint(cells[plan.indexes('point')[0] ?? -1] ?? '') ?? findPoint(name);
    const home = { name, point, blocks: new Map() };
    this.#homes.set(name, home);
    return home;
  }

  /** An empty phase leaves the sum unknown. For an empty tariff, `clearPartialSums` decides. */
  #addInterval(block: Block, row: Row, time: number): void {
    const at = block.times.push(time) - 1;
    block.lines.push(row.line);
    for (const channel of block.channels) {
      let sum: bigint | undefined;
      let lacking: EnergyColumn | undefined;
      for (const column of channel.columns) {
        const value = this.#readValue(channel, column, row);
        if (value === undefined) lacking = column;
        else sum = sum === undefined ? value : sum + value;
      }
      if (sum !== undefined && lacking !== undefined) channel.partial.push(at);
      channel.values.push(lacking?.part === 'phase' ? undefined : sum);
    }
  }

  #addDay(block: Block, row: Row, slots: readonly Slot[]): void {
    const channel = block.channels[0] as Channel;
    for (const [at, column] of channel.columns.entries()) {
      const value = this.#readValue(channel, column, row);
      if (value === undefined) continue;
      block.times.push(this.#times.find(row, slots[at]) ?? this.#refuseTime(row));
      block.lines.push(row.line);
      channel.values.push(value);
    }
  }

  /** Also records the quality of the value that the channel gets next. */
  #readValue(channel: Channel, column: EnergyColumn, row: Row): bigint | undefined {
    const cell = row.cells[column.index] ?? '';
    const mark = column.qualityIndex === undefined ? 'measured' : this.#readMark(column, row);
    if (mark === 'missing') return undefined;
    const { empty } = this.#plan.mapping;
    if (empty !== undefined && !/^-?\d/.test(cell) && matchesTitle(empty, cell)) return undefined;
    if (isNothing(cell) || isStateless(cell)) return mark === 'zero' ? 0n : undefined;
    if (mark === 'substitute' || mark === 'provisional')
      channel.estimates.set(channel.values.length, mark);
    const number = UNIT_END.test(cell) ? this.#dropUnit(channel, cell, row.line) : cell;
    const value = this.#quantities.read(number, row.line, column.title);
    const signed = (channel.isNegated ?? column.negated) ? -value : value;
    if (this.#factorColumn === undefined && column.multiplier === undefined) return signed;
    return divHalfAway(signed * this.#readFactor(column, row), ONE);
  }

  #readMark({ qualityIndex = -1 }: EnergyColumn, { cells }: Row): Mark {
    const { header, mapping } = this.#plan;
    const cell = cells[qualityIndex] ?? '';
    this.#marks[qualityIndex] ??= new Map();
    const marks = this.#marks[qualityIndex];
    if (!marks.has(cell))
      marks.set(cell, readMark(cell, header.cells[qualityIndex] ?? '', mapping));
    return marks.get(cell) as Mark;
  }

  #dropUnit({ unit: expected, name }: Channel, cell: string, line: number): string {
    const { number, unit } = unitApart(cell);
    if (this.#givenUnit !== undefined || unit?.toLowerCase() === expected?.toLowerCase())
      return number;
    const why = explain('errors.portal.cellUnit', { column: name, cell: cell.slice(0, 40) });
    return refuse(this.#plan, line, why);
  }

  #readFactor({ multiplier = '', title }: EnergyColumn, { cells, line }: Row): bigint {
    const text = this.#factorColumn === undefined ? multiplier : (cells[this.#factorColumn] ?? '');
    const known = this.#factors.get(text);
    if (known !== undefined) return known;
    const factor = isNumber(text)
      ? new Quantities(this.#plan.table.file).read(text, line, title)
      : 0n;
    if (factor <= 0n)
      refuse(this.#plan, line, explain('errors.portal.notMultiplier', { text: text.slice(0, 40) }));
    this.#factors.set(text, factor);
    return factor;
  }

  /** `isReviewed`: the operator sees the result, or has confirmed its mapping. */
  finish(isReviewed: boolean): TableRows {
    const plan = this.#plan;
    const homes = [...this.#homes.values()];
    const blocks = homes.flatMap((home) => [...home.blocks.values()]);
    const labels = [...this.#foreign].join(', ');
    if (homes.length === 0) {
      const why = labels && explain('errors.portal.onlyForeign', { labels });
      refuse(plan, plan.header.line, why || explain('errors.portal.noRows'));
    }
    if (this.#totals > this.#times.all.length)
      refuse(plan, 0, explain('errors.portal.rowsWithoutTime', { count: this.#totals }));
    blocks.forEach(clearPartialSums);
    const { unclear, hasMarks } = this.#quantities;
    const mayBeSplit = !hasMarks && plan.table.separator === ',' && plan.energies.length > 1;
    const notes: Explanation[] = [];
    if (this.#longer !== undefined && mayBeSplit) {
      if (this.#hasExactRow || !isReviewed)
        refuse(plan, this.#longer, explain('errors.portal.extraComma'));
      notes.push(explain('errors.portal.lastComma'));
    }
    const units = blocks.flatMap(({ channels }) =>
      channels.map(({ unit }) => this.#givenUnit ?? unit),
    );
    if (unclear !== undefined && units.some((unit) => unit === 'W' || unit === 'Wh'))
      refuse(plan, unclear.line, unclearWhy(unclear.cell));
    for (const [home, line] of this.#gasHomes)
      if (this.#homes.has(home)) refuse(plan, line, explain('errors.portal.mayBeGas', { home }));
    if (this.#totals > 0)
      notes.push(explain('errors.portal.totalsSkipped', { count: this.#totals }));
    if (this.#dropouts > 0)
      notes.push(explain('errors.portal.statelessSkipped', { count: this.#dropouts }));
    if (labels !== '') notes.push(explain('errors.portal.rowsIgnored', { labels }));
    if (this.#text !== undefined)
      notes.push(explain('errors.portal.footerIgnored', { line: this.#text.line }));
    return { plan, homes, times: this.#times.all, notes };
  }
}
