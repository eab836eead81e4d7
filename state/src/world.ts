// A typed view of the key space: tables over a base, with an overlay that a block writes and that
// is either taken over whole or forgotten. Iteration is always sorted by key bytes (reliability
// D6).
import { keyBytes } from '../../core/src/bytes.js';
import { assert, present } from '../../core/src/assert.js';
import { ROW_FORMS } from '../../core/src/sheets.js';
import { AnyEntry, type BaseState, byKey } from './base.js';
import type { SheetsUpdate } from './sheets/change.js';
import { type Draft, TableDrafts } from './sheets/drafts.js';
import { type Change, type Numbered, placeRows } from './sheets/place.js';
import { encodeLeaf } from './sheets/rowCodec.js';
import type { Sheet } from './sheets/sheet.js';
import { hasTail } from './sheets/sheets.js';
import { LAYOUT, SHEETS } from './sheets/tables.js';
import type { AnyTable, Entry, Table } from './table.js';

/** Reads single leaves: of a World, of an older tree, or of those that somebody has proofs of. */
export type ReadLeaf = <K, V>(table: Table<K, V>, key: NoInfer<K>) => V | undefined;

export const readerOf =
  (world: Pick<World, 'get'>): ReadLeaf =>
  (table, key) =>
    world.get(table, key);

/** One leaf as it is after a block: what goes to disk and into the tree. */
export interface LeafWrite {
  readonly kind: number;
  readonly key: Uint8Array;
  /** undefined: the leaf goes. */
  readonly value: Uint8Array | undefined;
}

/** Old and new value of a leaf; undefined where it is absent. */
export interface ValueChange<V> {
  readonly before: V | undefined;
  readonly after: V | undefined;
}

/** What a block, or one attempt within it, has changed. */
export interface ChangeSet {
  changed<K, V>(table: Table<K, V>): readonly ValueChange<V>[];
  leafWrites(): readonly LeafWrite[];
}

/** Watches the reads and writes of one transaction or step; it may throw to end it. */
export interface Monitor {
  onRead(operations: number): void;
  onWrite(table: AnyTable): void;
}

type Watcher<K> = (key: K) => void;

/** Entries of a list that count as one operation: lists are mostly cached. */
const ENTRIES_PER_OPERATION = 64;

const NO_ROWS: SheetsUpdate = { changes: [], removed: [] };

/** The writes of one attempt to a key: later ones replace the value in place. */
interface Write extends Change {
  /** A write is either under its `number` in a draft, or under its key as `text`. */
  draft: Draft<Write> | undefined;
  readonly number: number;
  text: string;
  /** What undoing the attempt restores. */
  readonly before: Write | undefined;
  readonly attempt: number;
}

const encodeWrite = ({ table, text }: Write, value: unknown): LeafWrite => ({
  kind: table.kind,
  key: keyBytes(text),
  value: value === undefined ? undefined : encodeLeaf(table, value),
});

/** The value of the row that `rows.locate` has found, in the sheet of the draft. */
function readDraft(rows: TableDrafts<Write>, draft: Draft<Write>): unknown {
  const write = draft.writes.get(rows.number);
  return write === undefined ? rows.readDecided(draft, rows.number) : write.value;
}

function addTo(groups: Map<string, Set<string>>, group: string | undefined, text: string): void {
  if (group !== undefined) groups.set(group, (groups.get(group) ?? new Set<string>()).add(text));
}

/** Reads through to the base; writes stay here until they are taken over. */
export class World {
  /** The writes that go by text, by kind. */
  private readonly changes = new Map<number, Map<string, Write>>();
  /**
   * Keys that were written, by table and group, from the first time that a group of the table is
   * asked for. What has since been deleted, or has moved to another group, is still among them.
   */
  private grouped: Map<number, Map<string, Set<string>>> | undefined;
  private readonly base: BaseState;
  /** Undo list while a transaction is tried. */
  private journal: Write[] | undefined;
  private attempts = 0;
  private rows: SheetsUpdate | undefined;
  /** By kind; undefined where every key goes by text. */
  private readonly tables: (TableDrafts<Write> | undefined)[] | undefined;
  private watchers: Map<number, readonly Watcher<unknown>[]> | undefined;
  monitor: Monitor | undefined;

  /** `isOfBlock`: the base does not change while the world is used, so rows can go by number. */
  constructor(base: BaseState, { isOfBlock = false } = {}) {
    this.base = base;
    this.tables = isOfBlock ? new Array(256).fill(undefined) : undefined;
  }

  private openTable(table: AnyTable): TableDrafts<Write> | undefined {
    const { tables } = this;
    if (tables === undefined) return undefined;
    tables[table.kind] ??= new TableDrafts(this.base, table);
    return tables[table.kind];
  }

  private openChanges(kind: number): Map<string, Write> {
    let changes = this.changes.get(kind);
    if (changes === undefined) {
      changes = new Map();
      this.changes.set(kind, changes);
    }
    return changes;
  }

  /** All writes to a table, by text. If some were in drafts, the table goes by text from now on. */
  private listChanges(kind: number): Map<string, Write> | undefined {
    const rows = this.tables?.[kind];
    for (const { key, writes } of rows?.drafts.values() ?? []) {
      if (writes.size === 0) continue;
      const changes = this.openChanges(kind);
      writes.forEach((write, number) => {
        const text = this.base.sheets.formatKey(key, number);
        for (let one: Write | undefined = write; one !== undefined; one = one.before) {
          one.text = text;
          one.draft = undefined;
        }
        changes.set(text, write);
      });
      writes.clear();
      rows?.close();
      this.grouped?.delete(kind);
    }
    return this.changes.get(kind);
  }

  get<K, V>(table: Table<K, V>, key: NoInfer<K>): V | undefined {
    this.monitor?.onRead(1);
    const rows = this.openTable(table as AnyTable);
    if (rows !== undefined) {
      const draft = rows.locate(key);
      if (draft !== undefined) return readDraft(rows, draft) as V;
      if (rows.isEmpty && !this.changes.has(table.kind)) {
        // A key out of range is a bug in every table, and parks its step in every release.
        table.checkKey(key);
        return undefined;
      }
    }
    const text = table.keyText(key);
    const change = this.changes.get(table.kind)?.get(text);
    return (change === undefined ? this.readBase(table as AnyTable, text) : change.value) as V;
  }

  /** The value that a key has without this world's write to it. */
  private readBase(table: AnyTable, text: string): unknown {
    const { sheets } = this.base;
    const row = sheets.read(table, text);
    if (row === undefined) return this.base.find(table, text)?.value;
    const isDropped =
      this.changes.has(SHEETS.kind) &&
      this.isDropped(sheets.findSheetOf(table.kind, text) as Sheet);
    return isDropped ? undefined : row;
  }

  private isDropped({ key, leaf }: Sheet): boolean {
    const change = this.changes.get(SHEETS.kind)?.get(key);
    return change !== undefined && (change.value as Sheet['leaf'])?.serial !== leaf.serial;
  }

  /** Rows of a group that `dropSheet` can delete at once; none if this world has written to it. */
  countDroppable<K, V>(table: Table<K, V>, group: string): number {
    const [sheet] = this.base.sheets.listSheets(table as AnyTable, group);
    if (sheet === undefined || this.isDropped(sheet)) return 0;
    const changes = this.listChanges(table.kind);
    for (const text of this.writtenIn(table as AnyTable, group)) if (changes?.has(text)) return 0;
    return sheet.leaf.rows;
  }

  /** Deletes all rows of a group without reading them. The invariants do not see these rows. */
  dropSheet<K, V>(table: Table<K, V>, group: string): void {
    this.listChanges(table.kind);
    this.openTable(table as AnyTable)?.close();
    for (const { key } of this.base.sheets.listSheets(table as AnyTable, group))
      this.delete(SHEETS, keyBytes(key));
  }

  /** Whether a decided leaf of the table has the member: not those that this world writes. */
  isMember<K, V>(table: Table<K, V>, member: Uint8Array): boolean {
    return this.base.isMember(table as AnyTable, member);
  }

  set<K, V>(table: Table<K, V>, key: NoInfer<K>, value: NoInfer<V>): void {
    this.write(table as AnyTable, key, value);
  }

  delete<K, V>(table: Table<K, V>, key: NoInfer<K>): void {
    this.write(table as AnyTable, key, undefined);
  }

  /** Reports each key of a table that is written, or whose write is undone, before that happens. */
  watch<K, V>({ kind }: Table<K, V>, watcher: Watcher<NoInfer<K>>): void {
    this.watchers ??= new Map();
    this.watchers.set(kind, [...(this.watchers.get(kind) ?? []), watcher as Watcher<unknown>]);
  }

  private notify({ kind }: AnyTable, key: unknown): void {
    const watchers = this.watchers?.get(kind);
    if (watchers !== undefined) for (const watcher of watchers) watcher(key);
  }

  private write(table: AnyTable, key: unknown, value: unknown): void {
    this.monitor?.onWrite(table);
    this.notify(table, key);
    const rows = this.openTable(table);
    const draft = rows?.locate(key);
    const number = rows?.number ?? 0;
    const isRow = draft !== undefined;
    const text = isRow ? '' : table.keyText(key);
    const { journal, attempts: attempt } = this;
    const before = isRow ? draft.writes.get(number) : this.changes.get(table.kind)?.get(text);
    if (before !== undefined && (journal === undefined || before.attempt === attempt)) {
      before.key = key;
      before.value = value;
    } else {
      const write = { table, key, value, isRow, draft, number, text, before, attempt };
      journal?.push(write);
      if (isRow) draft.writes.set(number, write);
      else this.openChanges(table.kind).set(text, write);
    }
    if (isRow) return;
    const groups = this.grouped?.get(table.kind);
    if (groups !== undefined) addTo(groups, table.group?.(key), text);
  }

  /** Without going through all changes: a settlement asks for a group of each home. */
  private writtenIn(table: AnyTable, group: string): Iterable<string> {
    this.grouped ??= new Map();
    let groups = this.grouped.get(table.kind);
    if (groups === undefined) {
      groups = new Map();
      for (const [text, { key }] of this.changes.get(table.kind) ?? [])
        addTo(groups, table.group?.(key), text);
      this.grouped.set(table.kind, groups);
    }
    return groups.get(group) ?? [];
  }

  /** All entries of a table, or of one of its groups, in ascending key bytes. */
  entries<K, V>(table: Table<K, V>, group?: string): readonly Entry<K, V>[] {
    const entries = this.collect(table, group);
    this.monitor?.onRead(1 + Math.floor(entries.length / ENTRIES_PER_OPERATION));
    return entries;
  }

  /**
   * The entries of a key's group up to that key, ascending. For a table whose keys are a group and
   * then a period: the rows of such a group lie in one sheet for each period, so `entries` would
   * read the whole table.
   */
  entriesUpTo<K, V>(table: Table<K, V>, last: NoInfer<K>): readonly Entry<K, V>[] {
    const rows = this.listRowsUpTo(table as AnyTable, last);
    if (rows !== undefined) return rows as unknown as Entry<K, V>[];
    const group = present(table.group, 'a table with groups')(last);
    const lastText = table.keyText(last);
    const changes = this.listChanges(table.kind);
    const found = this.base.entries(table as AnyTable, group, changes);
    for (const text of this.base.sheets.listKeysUpTo(table.kind, lastText)) {
      const value = changes?.has(text) ? undefined : this.base.sheets.read(table as AnyTable, text);
      if (value === undefined) continue;
      found.push(new AnyEntry(table.readKey(keyBytes(text), value as V), text, value));
    }
    this.addWritten(found, table as AnyTable, group);
    this.monitor?.onRead(1 + Math.floor(found.length / ENTRIES_PER_OPERATION));
    return found.filter(({ text }) => text <= lastText).sort(byKey) as unknown as Entry<K, V>[];
  }

  /** `entriesUpTo` by number; undefined where some of the table's keys go by text. */
  private listRowsUpTo(table: AnyTable, last: unknown): AnyEntry[] | undefined {
    const rows = this.openTable(table);
    if (rows === undefined || rows.hasLeaves || this.changes.has(table.kind)) return undefined;
    const newest = hasTail(table.kind) ? rows.locate(last) : undefined;
    if (newest === undefined) return undefined;
    rows.openAllSheets();
    // With fewer sheets than this, both ways count one operation.
    if (rows.drafts.size >= ENTRIES_PER_OPERATION) return undefined;
    const found: AnyEntry[] = [];
    for (const draft of rows.drafts.values()) {
      const isUpTo = draft.first === newest.first && draft.key <= newest.key;
      const value = isUpTo ? readDraft(rows, draft) : undefined;
      if (value === undefined) continue;
      const key = rows.moveKey(last, draft);
      found.push(new AnyEntry(key, table.keyText(key), value));
    }
    this.monitor?.onRead(1);
    return found.length > 1 ? found.sort(byKey) : found;
  }

  private collect<K, V>(table: Table<K, V>, group: string | undefined): readonly Entry<K, V>[] {
    assert(group === undefined || table.group !== undefined, 'a table without groups');
    if (group !== undefined && hasTail(table.kind))
      return this.collect(table, undefined).filter(({ key }) => table.group?.(key) === group);
    const changes = this.listChanges(table.kind);
    const sheets = this.base.sheets.listSheets(table as AnyTable, group);
    const kept = sheets.filter((sheet) => !this.isDropped(sheet));
    if (changes === undefined && kept.length === sheets.length)
      return this.base.sorted(table as AnyTable, group) as readonly Entry<K, V>[];
    const found = this.base.entries(table as AnyTable, group, changes);
    for (const row of this.base.listRows(table as AnyTable, kept, changes)) found.push(row);
    this.addWritten(found, table as AnyTable, group);
    return found.sort(byKey) as unknown as readonly Entry<K, V>[];
  }

  private addWritten(found: AnyEntry[], table: AnyTable, group: string | undefined): void {
    const changes = this.changes.get(table.kind);
    const texts = group === undefined ? changes?.keys() : this.writtenIn(table, group);
    for (const text of texts ?? []) {
      const change = changes?.get(text);
      if (change?.value === undefined) continue;
      if (group !== undefined && table.group?.(change.key) !== group) continue;
      found.push(new AnyEntry(change.key, text, change.value));
    }
  }

  /**
   * Groups below `limit` of a table whose groups are numbers, ascending: those of the base that
   * still have an entry here. What this world has written itself is not old.
   */
  oldGroups<K, V>(table: Table<K, V>, limit: bigint): readonly bigint[] {
    const changes = this.listChanges(table.kind);
    const stands = (text: string): boolean => {
      const change = changes?.get(text);
      return change === undefined || change.value !== undefined;
    };
    const old: bigint[] = [];
    for (const name of this.base.groups(table as AnyTable)) {
      const group = BigInt(name);
      if (group >= limit) continue;
      for (const text of this.base.texts(table as AnyTable, name)) {
        if (!stands(text)) continue;
        old.push(group);
        break;
      }
    }
    for (const [name, sheet] of this.base.sheets.listGroups(table as AnyTable)) {
      const group = BigInt(name);
      if (group >= limit || this.isDropped(sheet)) continue;
      if (this.countDroppable(table, name) > 0) old.push(group);
      else if ([...this.base.sheets.listRows(sheet)].some(([text]) => stands(text)))
        old.push(group);
    }
    return [...new Set(old)].sort((a, b) => (a < b ? -1 : 1));
  }

  /**
   * Runs `action`, and undoes everything it wrote where it returns false or throws: a step may be
   * more work than its block has left, and a step or transaction may hit a bug.
   */
  attempt(action: () => boolean): boolean {
    assert(this.journal === undefined, 'attempts do not nest');
    const journal: Write[] = [];
    this.attempts += 1;
    this.journal = journal;
    let done = false;
    try {
      done = action();
    } finally {
      this.journal = undefined;
      if (!done) this.undo(journal);
    }
    return done;
  }

  private undo(journal: readonly Write[]): void {
    this.grouped = undefined;
    for (const { table, key, draft, number, text, before } of journal) {
      this.notify(table, key);
      if (draft !== undefined) draft.writes.set(number, before);
      else if (before === undefined) this.changes.get(table.kind)?.delete(text);
      else this.changes.get(table.kind)?.set(text, before);
    }
  }

  /** What the running attempt has changed so far. */
  collectAttempt(): ChangeSet {
    const all = present(this.journal, 'an attempt is running').map((write) => {
      if (write.draft !== undefined) this.listChanges(write.table.kind);
      const { table, text, before, value: after } = write;
      return {
        write,
        before: before === undefined ? this.readBase(table, text) : before.value,
        after,
      };
    });
    return {
      changed: <K, V>({ kind }: Table<K, V>): readonly ValueChange<V>[] =>
        all
          .filter(({ write }) => write.table.kind === kind)
          .map(({ before, after }) => ({ before, after }) as ValueChange<V>),
      leafWrites: () => all.map(({ write, after }) => encodeWrite(write, after)),
    };
  }

  /** What the writes do to sheets. The world must not be written afterwards. */
  placeRows(): SheetsUpdate {
    const { base, changes } = this;
    if (this.rows !== undefined || this.get(LAYOUT, '') === undefined) return this.rows ?? NO_ROWS;
    const drafted = new Map<string, Numbered>();
    for (const kind of ROW_FORMS.keys())
      this.tables?.[kind]?.drafts.forEach(({ key, writes }) => {
        if (writes.size > 0) drafted.set(key, writes);
      });
    this.rows = placeRows({ world: this, sheets: base.sheets, changes, drafted });
    return this.rows;
  }

  /** Changed leaves with their canonical values; those that end as they began are left out. */
  leafWrites(): readonly LeafWrite[] {
    this.placeRows();
    const writes: LeafWrite[] = [];
    for (const changes of this.changes.values()) {
      changes.forEach((change, text) => {
        const old = this.base.find(change.table, text);
        const value = change.isRow ? undefined : change.value;
        if (old?.value !== value) writes.push(encodeWrite(change, value));
      });
    }
    return writes;
  }

  /** Old and new value of everything this world changed in one table. */
  changed<K, V>(table: Table<K, V>): readonly { before: V | undefined; after: V | undefined }[] {
    const out: { before: V | undefined; after: V | undefined }[] = [];
    this.changes.get(table.kind)?.forEach((change, text) => {
      const before = this.readBase(table as AnyTable, text) as V | undefined;
      out.push({ before, after: change.value as V | undefined });
    });
    const rows = this.tables?.[table.kind];
    rows?.drafts.forEach((draft) => {
      draft.writes.forEach(({ value }, number) => {
        out.push({ before: rows.readDecided(draft, number) as V, after: value as V });
      });
    });
    return out;
  }

  /** Makes the writes part of the base. The world must not be used afterwards. */
  takeOver(): void {
    this.base.applyRows(this.placeRows());
    for (const changes of this.changes.values()) {
      changes.forEach(({ table, key, value, isRow }, text) => {
        if (value === undefined || isRow) this.base.remove(table, text);
        else this.base.put(table, new AnyEntry(key, text, value));
      });
    }
    this.changes.clear();
    this.tables?.fill(undefined);
  }
}
