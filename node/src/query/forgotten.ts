// How far back the state goes. It forgets a settled period when corrections can no longer reach it,
// and old versions of grid data; who asks for one of those must not be told that nothing has
// happened. So what goes leaves a note of its period beside the state.
import { largest } from '../../../core/src/amount.js';
import {
  concatBytes,
  keyBytes,
  keyText,
  readU64be,
  u64be,
  utf8ToBytes,
} from '../../../core/src/bytes.js';
import { goneBy } from '../../../state/src/boundary/timing.js';
import type { Chain } from '../../../state/src/chain.js';
import { GRID_DATA } from '../../../state/src/markets/reputation/tables.js';
import { CLOSED, type PeriodKey } from '../../../state/src/schema.js';
import type { Table } from '../../../state/src/table.js';
import type { LeafWrite, World } from '../../../state/src/world.js';
import { INDEX } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import type { BlockStore, StoredItem } from '../store/store.js';

type PeriodTable = Pick<Table<PeriodKey, unknown>, 'kind' | 'readKey'>;
const NOTED: readonly PeriodTable[] = [CLOSED as PeriodTable, GRID_DATA as PeriodTable];

/** More than two for each market. */
const MAX_NOTES = 1_000_000;

const keyOf = (kind: number, market: string): Uint8Array =>
  concatBytes(Uint8Array.of(INDEX.forgotten, kind), utf8ToBytes(market));

/** The same out of a state alone, for who has not seen it forget: never too few periods. */
export function notesFrom(
  world: World,
  { markets }: Pick<Chain, 'markets'>,
  time: { readonly sinceMs: bigint; readonly nowMs: bigint },
): readonly KvWrite[] {
  const notes: KvWrite[] = [];
  const add = (kind: number, market: string, period: bigint | undefined): void => {
    if (period !== undefined && period >= 0n)
      notes.push({ key: keyOf(kind, market), value: u64be(period) });
  };
  for (const market of markets) {
    const gone = goneBy(market, time.nowMs);
    const first = time.sinceMs / market.periodMs;
    if (gone !== undefined && gone >= first) add(CLOSED.kind, market.id, gone);
    // The newest version before the open periods stays: where there is none, none ever was.
    const [oldest] = world.entries(GRID_DATA, market.id);
    add(GRID_DATA.kind, market.id, oldest && oldest.key.period - 1n);
  }
  return notes;
}

export const listNotes = async (store: BlockStore): Promise<readonly StoredItem[]> =>
  (await store.scanIndex({ prefix: Uint8Array.of(INDEX.forgotten), limit: MAX_NOTES })).items;

/**
 * Prepares the notes that replace those of `notesFrom`, once `history` has executed all blocks up
 * to the store's base. The result is called in its write's turn, since blocks change notes too.
 */
export async function correctNotes(
  store: BlockStore,
  history: { readonly notes: readonly KvWrite[]; readonly world: World },
): Promise<() => readonly KvWrite[]> {
  const base = store.tip()?.base;
  const exact = new Map<string, bigint | undefined>();
  const madeUp = new Map<string, bigint>();
  for (const { key, value } of history.notes) exact.set(keyText(key), value && readU64be(value));
  for (const { key, value, height } of await listNotes(store)) {
    if (height !== base) continue;
    const [name, noted] = [keyText(key), readU64be(value)];
    madeUp.set(name, noted);
    exact.set(name, exact.get(name));
    // The made-up note has kept the node from noting these, if it has forgotten them since.
    for (const one of key[1] === CLOSED.kind ? history.world.entries(CLOSED, name.slice(2)) : [])
      if (one.key.period <= noted) exact.set(name, largest(one.key.period, exact.get(name) ?? 0n));
  }
  return () =>
    [...exact].flatMap(([name, period]) => {
      const [key, stored] = [keyBytes(name), store.index(keyBytes(name))];
      const own = stored && readU64be(stored);
      const isNewer = own !== undefined && own !== madeUp.get(name) && own > (period ?? -1n);
      return isNewer ? [] : [{ key, value: period === undefined ? undefined : u64be(period) }];
    });
}

export class Forgotten {
  readonly #index: Pick<BlockStore, 'index'>;

  constructor(index: Pick<BlockStore, 'index'>) {
    this.#index = index;
  }

  /** For the batch of a block: the newest period of each market that its writes remove. */
  notesOf(writes: readonly LeafWrite[]): readonly KvWrite[] {
    const notes = new Map<string, { key: Uint8Array; period: bigint }>();
    for (const { kind, key, value } of writes) {
      const table = value === undefined && NOTED.find((t) => t.kind === kind);
      if (!table) continue;
      const { market, period } = table.readKey(key, undefined);
      const name = `${kind}/${market}`;
      const before = notes.get(name)?.period ?? this.newest(table, market) ?? -1n;
      if (period > before) notes.set(name, { key: keyOf(kind, market), period });
    }
    return [...notes.values()].map(({ key, period }) => ({ key, value: u64be(period) }));
  }

  /** The newest period of a market that is gone from a table; undefined: none is. */
  newest({ kind }: Pick<PeriodTable, 'kind'>, market: string): bigint | undefined {
    const value = this.#index.index(keyOf(kind, market));
    return value && new DataView(value.buffer, value.byteOffset, 8).getBigUint64(0);
  }
}
