// The decided state under a World: leaves as objects, where they are written and read all the time.
// Of a group that nobody has written for a while, as a settled period, only the keys are kept: its
// leaves are read from the state tree, which has them anyway (1 kB less for each).
import { assert, present } from '../../core/src/assert.js';
import { keyBytes, keyText } from '../../core/src/bytes.js';
import { decode } from '../../core/src/codec/codec.js';
import { MAX_LEAF_BYTES } from '../../core/src/limits.js';
import { sortByRank } from '../../core/src/sort.js';
import { treePath } from '../../core/src/treeProof.js';
import { HashSet } from './hashSet.js';
import { type KeyList, keysIn, packKeys } from './keyList.js';
import type { SheetsUpdate } from './sheets/change.js';
import type { Sheet } from './sheets/sheet.js';
import { Sheets } from './sheets/sheets.js';
import { EMPTY_TREE, findLeaf, type TreeNode } from './tree/tree.js';
import type { AnyTable, Entry } from './table.js';

/** Holds its key as text, which takes a quarter of the memory of bytes and compares faster. */
export class AnyEntry implements Entry<unknown, unknown> {
  readonly key: unknown;
  readonly text: string;
  readonly value: unknown;

  constructor(key: unknown, text: string, value: unknown) {
    this.key = key;
    this.text = text;
    this.value = value;
  }

  get keyBytes(): Uint8Array {
    return keyBytes(this.text);
  }
}

/** Blocks without a write after which a group is quiet. */
const QUIET_BLOCKS = 128;
/**
 * But so many groups of a table never are, those written last: blocks may come so quickly that a
 * period begins and ends while nobody writes, and some tables have one group for each market, which
 * every block reads.
 */
const OPEN_GROUPS = 16;

interface Group {
  readonly texts: Set<string>;
  /** Blocks that there had been at its last write. */
  readonly writtenAt: number;
}

/** Of a table that is never quiet: some of its keys, and no name of a group. */
export interface GroupKeys {
  readonly table: AnyTable;
  readonly group: string;
  readonly keys: () => KeyList;
}
const KEYS_AT_ONCE = 4096;

interface TableData {
  readonly table: AnyTable;
  readonly entries: Map<string, AnyEntry>;
  /** The one that has waited longest for a write comes first. */
  readonly groups: Map<string, Group>;
  readonly quiet: Map<string, KeyList>;
  readonly members: HashSet;
  /** The newest of `quiet`. */
  last: KeyList | undefined;
  /** What `sorted` gave last, until the table is written. */
  listed: { readonly group: string | undefined; readonly entries: readonly AnyEntry[] } | undefined;
}

/**
 * Whether the key of a leaf, and with it the group, is known from its bytes alone: others are asked
 * for by keys that do not tell their group. Members have to be known without reading a leaf.
 */
export const canBeQuiet = (table: AnyTable): boolean =>
  table.group !== undefined && table.members === undefined && table.readKey.length === 1;

/** Group of a leaf of such a table. */
export const groupOfKey = (table: AnyTable, bytes: Uint8Array): string =>
  table.group?.(table.readKey(bytes, undefined)) ?? '';

const groupIn = (table: AnyTable, text: string): string => groupOfKey(table, keyBytes(text));

export const byKey = (a: AnyEntry, b: AnyEntry): number => (a.text < b.text ? -1 : 1);

/** The first two bytes. A key that is shorter has NaN there, which counts as 0. */
const rankKey = ({ text }: AnyEntry): number => (text.charCodeAt(0) << 8) | text.charCodeAt(1);

export class BaseState {
  /** The rows of the layout `sheets`. A key has a row or a leaf, never both. */
  readonly sheets = new Sheets();
  private readonly tables = new Map<number, TableData>();
  /** Has the leaves of all quiet groups. */
  private tree = EMPTY_TREE;
  private blocks = 0;

  private data(table: AnyTable): TableData {
    let data = this.tables.get(table.kind);
    if (data === undefined) {
      const [entries, groups, quiet] = [new Map(), new Map(), new Map()];
      data = {
        table,
        entries,
        groups,
        quiet,
        members: new HashSet(),
        last: undefined,
        listed: undefined,
      };
      this.tables.set(table.kind, data);
    }
    return data;
  }

  hasLeaves({ kind }: Pick<AnyTable, 'kind'>): boolean {
    const data = this.tables.get(kind);
    return data !== undefined && data.entries.size + data.quiet.size > 0;
  }

  /** The leaf of a key; rows are read from `sheets`. */
  find(table: AnyTable, text: string): AnyEntry | undefined {
    const data = this.data(table);
    const entry = data.entries.size === 0 ? undefined : data.entries.get(text);
    if (entry !== undefined || data.quiet.size === 0) return entry;
    return data.quiet.has(groupIn(table, text)) ? this.read(table, text) : undefined;
  }

  /** A leaf of a quiet group. */
  private read(table: AnyTable, text: string): AnyEntry | undefined {
    const bytes = keyBytes(text);
    const leaf = findLeaf(this.tree, treePath(table.kind, bytes));
    if (leaf === undefined) return undefined;
    const value = decode(table.value, leaf.value, { maxBytes: MAX_LEAF_BYTES });
    return new AnyEntry(table.readKey(bytes, value), text, value);
  }

  private *readGroup(table: AnyTable, keys: KeyList): Generator<readonly [string, AnyEntry]> {
    for (const text of keysIn(keys))
      yield [text, present(this.read(table, text), 'a leaf of a quiet group is in the tree')];
  }

  /** Leaves of a group or the whole table, without those whose keys are `hidden`. */
  entries(
    table: AnyTable,
    group: string | undefined,
    hidden: ReadonlyMap<string, unknown> | undefined,
  ): AnyEntry[] {
    const data = this.data(table);
    const found: AnyEntry[] = [];
    const texts = group === undefined ? data.entries.keys() : (data.groups.get(group)?.texts ?? []);
    for (const text of texts) {
      if (hidden?.has(text)) continue;
      found.push(present(data.entries.get(text), 'a key of a group has its entry'));
    }
    const quiet = group === undefined ? data.quiet.values() : [data.quiet.get(group)];
    for (const keys of quiet)
      for (const [text, entry] of keys === undefined ? [] : this.readGroup(table, keys))
        if (!hidden?.has(text)) found.push(entry);
    return found;
  }

  /** Rows of some sheets of a table, without those whose keys are `hidden`. */
  listRows(
    table: AnyTable,
    sheets: readonly Sheet[],
    hidden?: ReadonlyMap<string, unknown>,
  ): AnyEntry[] {
    const found: AnyEntry[] = [];
    for (const sheet of sheets)
      for (const [text, number] of this.sheets.listRows(sheet)) {
        if (hidden?.has(text)) continue;
        const value = sheet.decode(table, number);
        found.push(new AnyEntry(table.readKey(keyBytes(text), value), text, value));
      }
    return found;
  }

  /** Takes over a block's rows, before its leaves. */
  applyRows(update: SheetsUpdate): void {
    this.sheets.apply(update);
    for (const { key } of [...update.removed, ...update.changes.map(({ sheet }) => sheet)]) {
      const data = this.tables.get(key.charCodeAt(0));
      if (data !== undefined) data.listed = undefined;
    }
  }

  /** Of a group or the whole table, in ascending key bytes. Each part of a long step asks again. */
  sorted(table: AnyTable, group: string | undefined): readonly AnyEntry[] {
    const data = this.data(table);
    if (data.listed === undefined || data.listed.group !== group) {
      const rows = this.listRows(table, this.sheets.listSheets(table, group));
      const entries = sortByRank(
        this.entries(table, group, undefined).concat(rows),
        rankKey,
        byKey,
      );
      data.listed = { group, entries };
    }
    return data.listed.entries;
  }

  /** Keys of a group. */
  texts(table: AnyTable, group: string): Iterable<string> {
    const { groups, quiet } = this.data(table);
    const keys = quiet.get(group);
    return keys === undefined ? (groups.get(group)?.texts ?? []) : keysIn(keys);
  }

  *groups(table: AnyTable): Generator<string> {
    const { groups, quiet } = this.data(table);
    yield* quiet.keys();
    yield* groups.keys();
  }

  isMember(table: AnyTable, member: Uint8Array): boolean {
    return this.data(table).members.has(member);
  }

  put(table: AnyTable, given: Entry<unknown, unknown>): void {
    const data = this.data(table);
    data.listed = undefined;
    const entry =
      given instanceof AnyEntry
        ? given
        : new AnyEntry(given.key, keyText(given.keyBytes), given.value);
    const { text } = entry;
    if (table.members !== undefined) {
      assert(!data.entries.has(text), 'a leaf with members is written once');
      data.members.addAll(table.members(entry.value));
    }
    if (table.group !== undefined) this.written(data, table.group(entry.key)).add(text);
    data.entries.set(text, entry);
    this.sheets.noteLeaf(table.kind, text, entry.value);
  }

  remove(table: AnyTable, text: string): void {
    this.sheets.noteLeaf(table.kind, text, undefined);
    const data = this.data(table);
    data.listed = undefined;
    if (data.entries.size + data.quiet.size === 0) return;
    if (data.quiet.size > 0 && !data.entries.has(text)) {
      const name = groupIn(table, text);
      if (data.quiet.has(name)) this.written(data, name);
    }
    const entry = data.entries.get(text);
    if (entry === undefined) return;
    data.entries.delete(text);
    if (table.members !== undefined) data.members.deleteAll(table.members(entry.value));
    if (table.group === undefined) return;
    const name = table.group(entry.key);
    const texts = this.written(data, name);
    texts.delete(text);
    if (texts.size === 0) data.groups.delete(name);
  }

  /** Keys of a group that is written now: all of it is in `entries`. */
  private written(data: TableData, name: string): Set<string> {
    const { table, entries, groups, quiet } = data;
    const known = groups.get(name);
    if (known?.writtenAt === this.blocks) return known.texts;
    const texts = known?.texts ?? new Set();
    const keys = quiet.get(name);
    if (keys !== undefined) {
      for (const [text, entry] of this.readGroup(table, keys)) {
        entries.set(text, entry);
        texts.add(text);
      }
      quiet.delete(name);
    }
    groups.delete(name);
    groups.set(name, { texts, writtenAt: this.blocks });
    return texts;
  }

  /**
   * After each block, with the tree that has all of its leaves. Leaves of quiet groups are read
   * from the root given last, so each block has to replace it: an older tree lacks what was
   * written since to groups that turn quiet now, and keeps all its replaced nodes in memory. A
   * tree itself never changes, so whoever still proves something of a past height from an older
   * one is not disturbed.
   */
  standOn(tree: TreeNode): void {
    this.tree = tree;
    this.blocks += 1;
    for (const data of this.tables.values()) {
      if (!canBeQuiet(data.table)) continue;
      for (const [name, { texts, writtenAt }] of data.groups) {
        if (data.groups.size <= OPEN_GROUPS || this.blocks - writtenAt <= QUIET_BLOCKS) break;
        this.addQuiet(data.table, name, texts);
        for (const text of texts) data.entries.delete(text);
        data.groups.delete(name);
      }
    }
  }

  /** The first tree of a base whose groups were all added as quiet ones. */
  beginOn(tree: TreeNode): void {
    this.tree = tree;
    for (const data of this.tables.values())
      if (data.quiet.size <= OPEN_GROUPS)
        for (const name of [...data.quiet.keys()]) this.written(data, name);
  }

  /** A group that nobody writes; `beginOn` comes before it is read. */
  addQuiet(table: AnyTable, name: string, texts: Iterable<string>): void {
    this.addKeys(table, name, packKeys(texts, this.data(table).last));
  }

  /** The same with keys that are packed. */
  addKeys(table: AnyTable, name: string, keys: KeyList): void {
    const data = this.data(table);
    data.last = keys;
    data.quiet.set(name, keys);
  }

  /** The keys of all leaves as they are now. What takes time is done when `keys` is called. */
  allKeys(): readonly GroupKeys[] {
    const all: GroupKeys[] = [];
    for (const { table, entries, groups, quiet } of this.tables.values()) {
      const add = (group: string, texts: readonly string[]) =>
        all.push({ table, group, keys: () => packKeys(texts) });
      for (const [group, keys] of quiet) all.push({ table, group, keys: () => keys });
      if (canBeQuiet(table)) for (const [group, { texts }] of groups) add(group, [...texts]);
      else {
        const texts = [...entries.keys()];
        for (let at = 0; at < texts.length; at += KEYS_AT_ONCE)
          add('', texts.slice(at, at + KEYS_AT_ONCE));
      }
    }
    return all;
  }
}
