// One shared proof for many keys, without what the reader has from an earlier state
// (light-clients 4.8). The reader gets a partial state, from which `proveValue` makes the ordinary
// proof of each key. So a witness only shortens proofs, and light/src/leaf.ts still verifies them.
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import {
  bin,
  bool,
  list,
  optional,
  record,
  u32,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { hash } from '../../../core/src/fields.js';
import { type Hash, ZERO_HASH } from '../../../core/src/hash.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { MAX_WITNESS_KEYS } from '../../../core/src/linkLimits.js';
import { SALT_BYTES, SHEET_LEVELS } from '../../../core/src/sheets.js';
import type { TreeNode } from '../tree/tree.js';
import { readTreeWitness, writeTreeWitness } from '../tree/witness.js';
import {
  findRow,
  hasSheets,
  LAYOUT_PATH,
  openSheet,
  type PastState,
  type Route,
  type RowPlace,
} from './prove.js';

/** A key has up to three paths. Paths are hashes, so they part long before this depth. */
const MAX_PATHS = 3 * MAX_WITNESS_KEYS + 1;
const MAX_NODES = 64 * MAX_PATHS;

const rowField = record('row', {
  serial: u32,
  number: u32,
  /** Compared with this row in the earlier state, or else with the row before it in the list. */
  isKnown: bool,
  /** Salt and value; empty for an absent row; left out if it equals the row compared with. */
  bytes: optional(bin({ maxLength: SALT_BYTES + MAX_LEAF_BYTES })),
  /** Bit i: the sibling at level i differs, and is the next of `siblings`. */
  changed: u32,
  siblings: list(hash, SHEET_LEVELS),
});
type RowWitness = ValueOf<typeof rowField>;

export const witnessField = record('witness', {
  tags: bin({ maxLength: MAX_NODES }),
  hashes: list(hash, MAX_NODES),
  values: list(bin({ maxLength: MAX_LEAF_BYTES }), MAX_PATHS),
  rows: list(rowField, MAX_WITNESS_KEYS),
});
export type Witness = ValueOf<typeof witnessField>;

interface Row {
  readonly bytes: Uint8Array;
  readonly siblings: readonly Hash[];
}

const NO_ROW: Row = {
  bytes: new Uint8Array(0),
  siblings: Array.from({ length: SHEET_LEVELS }, () => ZERO_HASH),
};

function loadRow(state: PastState, place: RowPlace): Row {
  const sheet = openSheet(state, place);
  // A copy, because the next block overwrites the row, perhaps before the witness is encoded.
  const bytes = sheet.read(place.number)?.slice() ?? NO_ROW.bytes;
  return { bytes, siblings: sheet.listSiblings(place.number) };
}

function compareRows(row: Row, old: Row): Pick<RowWitness, 'bytes' | 'changed' | 'siblings'> {
  const siblings: Hash[] = [];
  let changed = 0;
  for (const [level, sibling] of row.siblings.entries()) {
    const before = old.siblings[level] as Hash;
    if (sibling === before || equalBytes(sibling, before)) continue;
    siblings.push(sibling);
    changed |= 1 << level;
  }
  return { bytes: equalBytes(row.bytes, old.bytes) ? undefined : row.bytes, changed, siblings };
}

function writeRows(state: PastState, routes: readonly Route[], earlier?: PastState): RowWitness[] {
  const found = routes.flatMap((route) => {
    const place = findRow(state.tree, route);
    return place ? { place, old: earlier && findRow(earlier.tree, route) } : [];
  });
  // Neighbours in a sheet share their upper siblings.
  found.sort(({ place: a }, { place: b }) => a.serial - b.serial || a.number - b.number);
  let previous = NO_ROW;
  return found.map(({ place, old }) => {
    const { serial, number } = place;
    if (earlier && old?.serial === serial && old.number === number) {
      const isSame = equalBytes(old.root, place.root);
      const [row, before] = isSame ? [] : [loadRow(state, place), loadRow(earlier, old)];
      return { serial, number, isKnown: true, ...compareRows(row ?? NO_ROW, before ?? NO_ROW) };
    }
    const before = previous;
    previous = loadRow(state, place);
    return { serial, number, isKnown: false, ...compareRows(previous, before) };
  });
}

/** `earlier`: a state of which the reader has the witness for all these keys. */
export function writeWitness(
  state: PastState,
  routes: readonly Route[],
  earlier?: PastState,
): Witness {
  const isInSheets = hasSheets(state.tree);
  const base = earlier && hasSheets(earlier.tree) === isInSheets ? earlier : undefined;
  const paths: Hash[] = [];
  for (const { path, numberPath, sheetPath } of routes)
    for (const one of isInSheets ? [path, numberPath, sheetPath] : [path]) if (one) paths.push(one);
  return {
    ...writeTreeWitness(state.tree, paths, base?.tree ?? null, LAYOUT_PATH),
    rows: isInSheets ? writeRows(state, routes, base) : [],
  };
}

const nameRow = (serial: number, number: number): string => `${serial}/${number}`;

/** What witnesses have shown of a state. Nothing of it is verified. */
export class PartialState implements PastState {
  readonly tree: TreeNode;
  readonly #rows: ReadonlyMap<string, Row>;

  constructor(tree: TreeNode = null, rows: ReadonlyMap<string, Row> = new Map()) {
    this.tree = tree;
    this.#rows = rows;
  }

  readonly sheets = {
    open: (serial: number) => ({
      read: (number: number): Uint8Array | undefined => {
        const { bytes } = this.#find(serial, number);
        return bytes.length > 0 ? bytes : undefined;
      },
      listSiblings: (number: number): readonly Hash[] => this.#find(serial, number).siblings,
    }),
  };

  #find(serial: number, number: number): Row {
    return present(this.#rows.get(nameRow(serial, number)), 'the witness has the row');
  }

  /** Returns the later state of a witness that builds on this one. Throws if it is malformed. */
  advance(witness: Witness): PartialState {
    return this.#apply(witness, new Map());
  }

  /** Returns this state with further keys. Throws if the witness is malformed. */
  extend(witness: Witness): PartialState {
    return this.#apply(witness, new Map(this.#rows));
  }

  #apply(witness: Witness, rows: Map<string, Row>): PartialState {
    let previous = NO_ROW;
    for (const { serial, number, isKnown, bytes, changed, siblings } of witness.rows) {
      const old = isKnown ? this.#find(serial, number) : previous;
      let next = 0;
      const row = {
        bytes: bytes ?? old.bytes,
        siblings: old.siblings.map((sibling, level) =>
          (changed >> level) & 1 ? present(siblings[next++], 'the row is complete') : sibling,
        ),
      };
      rows.set(nameRow(serial, number), row);
      if (!isKnown) previous = row;
    }
    return new PartialState(readTreeWitness(witness, this.tree), rows);
  }
}
