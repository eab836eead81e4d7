// One block's access to the rows of a table by sheet and number, which spares making each key as
// text (decision 0049). It assumes that the decided state does not change during the block.
import { keyBytes } from '../../../core/src/bytes.js';
import { u64 } from '../../../core/src/codec/codec.js';
import { ROW_FORMS, type RowForm, SHEET_ROWS } from '../../../core/src/sheets.js';
import type { BaseState } from '../base.js';
import type { AnyTable } from '../table.js';
import type { Numbers } from './numbers.js';
import { RowMap } from './rowMap.js';
import type { Sheet } from './sheet.js';
import { cutRest, joinKey } from './sheets.js';
import { LAYOUT } from './tables.js';

type Key = Readonly<Record<string, unknown>>;

/** The names of a key's fields. */
interface KeyNames {
  /** The account or index; undefined if it is the whole key. */
  readonly row: string | undefined;
  /** The fields that name the sheet, such as market and period, as far as there are any. */
  readonly first: string | undefined;
  readonly second: string | undefined;
}

/** Returns undefined for keys of another form, which go by text. */
function findKeyNames({ keyFields }: AnyTable, form: RowForm): KeyNames | undefined {
  if (keyFields === undefined || keyFields.length > 3) return undefined;
  const rest = [...keyFields];
  // A tail is one field.
  const [row] = rest.splice(form.tail === undefined ? 0 : form.tail === 0 ? -1 : -2, 1);
  const isRow = form.owner === 'index' ? row?.[1] === u64 : !row || row[1].length === form.bytes;
  // The other fields are compared with `===`, so they cannot be bytes.
  if (!isRow || rest.some(([, field]) => field.length !== undefined)) return undefined;
  return { row: row?.[0], first: rest[0]?.[0], second: rest[1]?.[0] };
}

/** A block's writes to one sheet. */
export interface Draft<W extends object> {
  /** Key of the sheet's leaf, as text. */
  readonly key: string;
  /** The values of the fields that name the sheet. */
  readonly first: unknown;
  readonly second: unknown;
  /** undefined: the decided state has no such sheet. */
  readonly sheet: Sheet | undefined;
  readonly writes: RowMap<W>;
  /** The decided row that was read last: rules read a row several times. */
  lastNumber: number;
  lastValue: unknown;
}

export class TableDrafts<W extends object> {
  readonly table: AnyTable;
  /** By the key of the sheet's leaf. */
  readonly drafts = new Map<string, Draft<W>>();
  readonly hasLeaves: boolean;
  /** The decided state has neither leaves nor rows of the table. */
  readonly isEmpty: boolean;
  /** The row that `locate` found last. */
  number = 0;
  readonly #base: BaseState;
  readonly #form: RowForm | undefined;
  readonly #numbers: Numbers | undefined;
  /** undefined: all keys go by text. */
  #names: KeyNames | undefined;
  /** Rules often alternate between two sheets, such as the registers at both ends of a period. */
  #last: Draft<W> | undefined;
  #beforeLast: Draft<W> | undefined;
  #hasAllSheets = false;

  constructor(base: BaseState, table: AnyTable) {
    const form = base.hasLeaves(LAYOUT) ? ROW_FORMS.get(table.kind) : undefined;
    this.table = table;
    this.hasLeaves = base.hasLeaves(table);
    this.isEmpty = !this.hasLeaves && !base.sheets.hasSheets(table.kind);
    this.#base = base;
    this.#form = form;
    this.#names = form && findKeyNames(table, form);
    if (form !== undefined && form.owner !== 'index')
      this.#numbers = base.sheets.getNumbers(form.owner);
  }

  /** From now on `locate` finds nothing. */
  close(): void {
    this.#names = undefined;
  }

  /**
   * Returns the draft of a key's sheet, and sets `number`. Returns undefined for a key that goes by
   * text: it had no number before this block, or still has a leaf.
   */
  locate(key: unknown): Draft<W> | undefined {
    const names = this.#names;
    if (names === undefined) return undefined;
    const number = this.#findNumber(names.row === undefined ? key : (key as Key)[names.row]);
    if (number === undefined) return undefined;
    this.number = number;
    const draft = this.#findDraft(names, key as Key);
    const isKnownRow = draft.lastNumber === number && draft.lastValue !== undefined;
    if (!this.hasLeaves || isKnownRow || draft.sheet?.has(number)) return draft;
    return this.#base.find(this.table, this.table.keyText(key)) === undefined ? draft : undefined;
  }

  #findNumber(part: unknown): number | undefined {
    if (this.#numbers !== undefined) return this.#numbers.findById(part as Uint8Array);
    return typeof part === 'bigint' && part >= 0n && part < SHEET_ROWS ? Number(part) : undefined;
  }

  #findDraft(names: KeyNames, key: Key): Draft<W> {
    const first = names.first === undefined ? undefined : key[names.first];
    const second = names.second === undefined ? undefined : key[names.second];
    const last = this.#last;
    if (last !== undefined && last.second === second && last.first === first) return last;
    let draft = this.#beforeLast;
    if (draft === undefined || draft.second !== second || draft.first !== first) {
      // `keyText` also checks the range of both values.
      const rest = cutRest(this.#form as RowForm, this.table.keyText(key));
      draft = this.#openDraft(String.fromCharCode(this.table.kind) + rest, first, second);
    }
    this.#beforeLast = last;
    this.#last = draft;
    return draft;
  }

  #openDraft(key: string, first: unknown, second: unknown): Draft<W> {
    let draft = this.drafts.get(key);
    if (draft === undefined) {
      const sheet = this.#base.sheets.findSheet(key);
      const writes = new RowMap<W>();
      draft = { key, first, second, sheet, writes, lastNumber: -1, lastValue: undefined };
      this.drafts.set(key, draft);
    }
    return draft;
  }

  /** Gives every decided sheet of the table a draft. Only after `locate` has found a key. */
  openAllSheets(): void {
    if (this.#hasAllSheets) return;
    this.#hasAllSheets = true;
    const form = this.#form as RowForm;
    for (const { key } of this.#base.sheets.listSheets(this.table, undefined)) {
      const text = joinKey(form, key.slice(1), '\0'.repeat(form.bytes));
      this.#findDraft(
        this.#names as KeyNames,
        this.table.readKey(keyBytes(text), undefined) as Key,
      );
    }
  }

  /** The key of the same row in a sheet that differs by the second field, such as the period. */
  moveKey(key: unknown, to: Draft<W>): unknown {
    return { ...(key as Key), [this.#names?.second as string]: to.second };
  }

  /** The value that a row has without this block's write to it. */
  readDecided(draft: Draft<W>, number: number): unknown {
    if (draft.lastNumber !== number) {
      draft.lastValue = draft.sheet?.decode(this.table, number);
      draft.lastNumber = number;
    }
    return draft.lastValue;
  }
}
