// tally_get and tally_items: a household's own items of a tally with their proofs, and whole parts
// for the households that were drawn (confirmation 4.3).
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { findRosterIndex } from '../../../core/src/countersigning.js';
import { MAX_TALLY_ROWS_PER_PAGE } from '../../../core/src/countersigningLimits.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { innerHash, leafHash, pathBy } from '../../../core/src/merkle.js';
import {
  deriveHomeSecrets,
  deriveTag,
  TAG_BYTES,
  TALLY_PARTS,
  type TallyPart,
} from '../../../core/src/tally.js';
import {
  ROSTERS,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
  type Tally,
} from '../../../state/src/confirmation/tables.js';
import { countRows, findFirstRow } from '../../../state/src/confirmation/tallies.js';
import type { PeriodKey } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { account, bytes, count, flag, hash, integer, list, stated } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { atTip, keptFor, notHere } from './read.js';
import type { NodeView } from './view.js';

/** All homes ask about the same recent periods, so parts with this many items stay indexed. */
const MAX_INDEXED_ITEMS = 50_000;
const MAX_INDEXED_PARTS = 256;

interface Found {
  readonly world: World;
  readonly key: PeriodKey;
  readonly tally: Tally;
}

function findTally(view: NodeView, number: bigint): Found {
  const world = view.world();
  const key = world.get(TALLY_NUMBERS, number) ?? notHere('the tally');
  return { world, key, tally: world.get(TALLIES, key) ?? notHere('the tally') };
}

function readRows({ world, key, tally }: Found, part: TallyPart, from: number, most: number) {
  const rows = countRows(tally.parts.find((one) => one.part === part)?.count ?? 0);
  const first = findFirstRow(tally, part) + BigInt(from);
  return Array.from(
    { length: Math.max(0, Math.min(most, rows - from)) },
    (_, i) => world.get(TALLY_ROWS, { ...key, index: first + BigInt(i) }) ?? notHere('the tally'),
  );
}

class IndexedPart {
  readonly #secret: Hash;
  readonly #items: readonly Uint8Array[];
  readonly #byTag: ReadonlyMap<string, number>;
  /** The levels of the Merkle tree, from the leaves up. */
  readonly #levels: Hash[][];

  constructor(rows: ReturnType<typeof readRows>) {
    this.#secret = present(rows[0], 'a part has items').secret;
    this.#items = rows.flatMap(({ items }) => items);
    this.#byTag = new Map(this.#items.map((item, i) => [keyText(item.slice(0, TAG_BYTES)), i]));
    let level = this.#items.map(leafHash);
    this.#levels = [level];
    while (level.length > 1) {
      level = level.flatMap((left, i, all) => {
        const right = all[i + 1];
        return i % 2 === 1 ? [] : [right === undefined ? left : innerHash(left, right)];
      });
      this.#levels.push(level);
    }
  }

  get size(): number {
    return this.#items.length;
  }

  #findRoot(from: number, to: number): Hash {
    const level = 32 - Math.clz32(to - from - 1);
    return present(this.#levels[level]?.[from >> level], 'a subtree of the list');
  }

  listOwn(id: AccountId) {
    const secret = present(deriveHomeSecrets(this.#secret, [id])[0], 'a secret');
    const items = [];
    for (;;) {
      const tag = deriveTag({ secret, account: id, index: items.length });
      const index = this.#byTag.get(keyText(tag));
      if (index === undefined) return { secret, items };
      const path = pathBy({ index, count: this.size }, (from, to) => this.#findRoot(from, to));
      items.push({ index, bytes: present(this.#items[index], 'an item'), path });
    }
  }
}

const findIndexes = keptFor(() => new Map<string, IndexedPart>());

function readIndexed(
  view: NodeView,
  found: Found,
  { part, root }: Tally['parts'][number],
): IndexedPart {
  const indexes = findIndexes(view);
  const known = indexes.get(keyText(root));
  if (known !== undefined) return known;
  const indexed = new IndexedPart(readRows(found, part, 0, Number.POSITIVE_INFINITY));
  let size = [...indexes.values()].reduce((sum, one) => sum + one.size, 0);
  for (const [name, old] of indexes) {
    // The parts of the newest tally stay, however large it is.
    const isFull = size > MAX_INDEXED_ITEMS || indexes.size >= MAX_INDEXED_PARTS;
    if (!isFull || indexes.size < TALLY_PARTS.length) break;
    indexes.delete(name);
    size -= old.size;
  }
  indexes.set(keyText(root), indexed);
  return indexed;
}

const part = z.enum(TALLY_PARTS);
const whose = {
  account: account("the household's account"),
  number: integer('number of the tally; settled periods are numbered from 0'),
};

export const tallyMethods = {
  tally_get: method({
    scope: 'read',
    household: true,
    summary: "Returns a household's own items of a period's tally, each with its proof.",
    params: z.strictObject(whose),
    result: stated({
      parts: list(
        z.object({
          part,
          secret: hash("the household's secret, from which its tags follow"),
          items: list(
            z.object({
              index: count('position in the part'),
              bytes: bytes('the tag, then the canonical bytes'),
              path: list(hash('a sibling')).describe("to the part's root"),
            }),
          ),
        }),
      ),
    }),
    screen(sight, asked) {
      if (!sight.meter(printAccount(asked.account))) throw refused('the items of this household');
    },
    run(view, asked) {
      const found = findTally(view, asked.number);
      const parts = found.tally.parts.map((one) => ({
        part: one.part,
        ...readIndexed(view, found, one).listOwn(asked.account),
      }));
      return { parts, at: atTip(view) };
    },
    forHomes: (answer) => answer,
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
  tally_items: method({
    scope: 'read',
    household: true,
    summary: 'Returns one page of a part of a tally, for a household that verifies its period.',
    params: z.strictObject({ ...whose, part, page: count('counted from 0') }),
    result: stated({
      isDrawn: flag('whether the household is a verifier of the period'),
      items: list(bytes('the tag, then the canonical bytes')),
    }),
    screen(sight, asked) {
      const isOwn = sight.meter(printAccount(asked.account));
      if (!isOwn || asked.part === 'withheld') throw refused('this part of the tally');
    },
    run(view, asked) {
      const found = findTally(view, asked.number);
      const { roster: id, verifiers } = found.tally;
      const roster = id && found.world.get(ROSTERS, id.number);
      const isDrawn =
        roster !== undefined && verifiers.includes(findRosterIndex(roster, asked.account));
      const from = asked.page * MAX_TALLY_ROWS_PER_PAGE;
      const rows = readRows(found, asked.part, from, MAX_TALLY_ROWS_PER_PAGE);
      return { isDrawn, items: rows.flatMap(({ items }) => items), at: atTip(view) };
    },
    forHomes(answer) {
      if (answer.isDrawn) return answer;
      throw refused('this part of the tally');
    },
    hidden: 'Without `operate`, only a drawn household gets a response, and none for `withheld`.',
  }),
};
