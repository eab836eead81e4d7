// The tables of `busbar export` and their columns (docs/operators/export.md).
import { SHARED_TOTAL_NAMES } from '../../../core/src/shared.js';
import { TOTAL_NAMES } from '../../../core/src/totals.js';

/** A time is in UTC ms. */
export type ColumnType = 'text' | 'integer' | 'time';
export type Cell = string | bigint;
export type Column = readonly [name: string, type: ColumnType];

const toSnakeCase = (name: string): string => name.replace(/[A-Z]/g, '_$&').toLowerCase();

const BLOCK: readonly Column[] = [
  ['height', 'integer'],
  ['block_time', 'time'],
];

const FIRST_COLUMNS = {
  trades: [
    ['period_start', 'time'],
    ['market', 'text'],
    ['period', 'integer'],
    ['seller', 'text'],
    ['buyer', 'text'],
    ['energy_wh', 'integer'],
    ['seller_money', 'integer'],
    ['buyer_money', 'integer'],
    ...BLOCK,
  ],
  readings: [
    ['read_at', 'time'],
    ['market', 'text'],
    ['account', 'text'],
    ['import_register_wh', 'integer'],
    ['export_register_wh', 'integer'],
    ['sequence', 'integer'],
    ...BLOCK,
  ],
  bills: [
    ['billed_at', 'time'],
    ['period_start', 'time'],
    ['market', 'text'],
    ['period', 'integer'],
    ['account', 'text'],
    ['kind', 'text'],
    ['quality', 'text'],
    ...TOTAL_NAMES.map((name): Column => [toSnakeCase(name), 'integer']),
    ['net_money', 'integer'],
    ...BLOCK,
  ],
} as const satisfies Record<string, readonly Column[]>;

export type TableName = keyof typeof FIRST_COLUMNS;

export const TABLES: Readonly<Record<TableName, readonly Column[]>> = {
  trades: [...FIRST_COLUMNS.trades, ['kind', 'text']],
  readings: FIRST_COLUMNS.readings,
  bills: [
    ...FIRST_COLUMNS.bills,
    ...SHARED_TOTAL_NAMES.map((name): Column => [`shared_${toSnakeCase(name)}`, 'integer']),
  ],
};

/**
 * A folder keeps the columns that it began with, because some readers refuse files whose columns
 * differ. A newer format only appends columns.
 */
export const TABLES_BY_FORMAT = { 1: FIRST_COLUMNS, 2: TABLES } as const;
export type FolderFormat = keyof typeof TABLES_BY_FORMAT;
export const NEWEST_FORMAT: FolderFormat = 2;

export const TABLE_NAMES = Object.keys(TABLES) as readonly TableName[];

/** The cells in the order of the table's columns. The first is the time that decides the month. */
export type Row = readonly [time: bigint, ...cells: Cell[]];
