// All leaves as they were after one block, read while later blocks are stored. One open iterator
// would give that, but then LevelDB 1.20 can bring back old values and deleted keys in a later
// compaction (google/leveldb issue 320). So it reads a few at a time, and puts aside what a block
// is about to overwrite.
import { keyBytes, keyText } from '../../../core/src/bytes.js';
import type { BlockStore, StoredItem } from '../store/store.js';
import type { Tip } from '../store/tip.js';

export type StoredPair = Pick<StoredItem, 'key' | 'value'>;

const LEAVES_AT_ONCE = 512;

/** Hands over each leaf once, in no order, and gives their block. Throws NOT_READY without one. */
export async function readSteadily(
  store: BlockStore,
  take: (leaves: readonly StoredPair[]) => Promise<void>,
): Promise<Tip> {
  /** undefined: there was no such leaf. */
  const aside = new Map<string, Uint8Array | undefined>();
  let from = '';
  let first: Tip | undefined;
  const putAside = (key: Uint8Array): void => {
    const text = keyText(key);
    if (text >= from && !aside.has(text)) aside.set(text, store.state(key));
  };
  store.beforeLeafWrite.add(putAside);
  try {
    for (;;) {
      const { tip, pages } = await store.stateNow({ from: keyBytes(from), limit: LEAVES_AT_ONCE });
      first ??= tip;
      const items: StoredItem[] = [];
      for await (const page of pages) items.push(...page);
      const last = items.at(-1);
      if (last === undefined) break;
      from = `${keyText(last.key)}\0`;
      await take(items.filter(({ key }) => !aside.has(keyText(key))));
    }
  } finally {
    store.beforeLeafWrite.delete(putAside);
  }
  await take(
    [...aside].flatMap(([text, value]) => (value ? [{ key: keyBytes(text), value }] : [])),
  );
  return first;
}
