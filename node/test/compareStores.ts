// Compares a store that has fetched its history with one that has executed every block.
import assert from 'node:assert/strict';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { keyText, readU64be } from '../../core/src/bytes.js';
import { CLOSED } from '../../state/src/schema.js';
import { TOTALS } from '../../state/src/totals/tables.js';
import type { Random } from '../../state/test/whole/random.js';
import { PastSets } from '../src/engine/pastSets.js';
import { listNotes } from '../src/query/forgotten.js';
import { HeaderHistory } from '../src/query/history.js';
import { TotalLines } from '../src/query/totalLines.js';
import { linksOf } from '../src/start.js';
import { checkStore } from '../src/store/check.js';
import { rangeOf, SPACE } from '../src/store/keys.js';
import { listTxIds } from '../src/store/parts.js';
import { timeOf } from '../src/store/prune.js';
import { hasBills } from './pruned.js';
import type { BlockStore } from '../src/store/store.js';
import { type CertifiedChain, type Follower, readBlock } from './certifiedChain.js';

const tryReading = (reading: Promise<unknown>): Promise<unknown> =>
  reading.catch(({ code }) => code);

export function assertHidden({ store }: Follower, chain: CertifiedChain, height: number): void {
  const block = readBlock(present(chain.blocks[height - 1], 'a block of the chain'));
  const [id = block.hash] = listTxIds(block.bytes);
  const at = BigInt(height);
  const found = [store.header(at), store.receipts(at), store.heightOf(block.hash)];
  assert.deepEqual([...found, store.locationOf(id)], new Array(4).fill(undefined));
}

export async function assertSameBlocks(late: BlockStore, whole: BlockStore, chain: CertifiedChain) {
  assert.deepEqual(late.tip(), whole.tip());
  await checkStore(late, { linksOf, depth: Number.POSITIVE_INFINITY });
  const tip = present(whole.tip(), 'it has blocks').height;
  const [events, bills] = [late.retention.findFirst('events'), late.retention.findFirst('bills')];
  const read = async (store: BlockStore, height: bigint) => {
    const block = readBlock(present(chain.blocks[Number(height) - 1], 'a block of the chain'));
    const hasBody = store === late || height >= (late.firstBlock() ?? 0n);
    const receipts = store.receipts(height);
    const isKept = store === late || height >= events || (height >= bills && hasBills(receipts));
    const parts = [store.header(height), store.certificate(height)];
    parts.push(hasBody ? store.block(height) : undefined, isKept ? receipts : undefined);
    return [
      parts.map((bytes) => bytes && Buffer.from(bytes)),
      store.heightOf(block.hash),
      listTxIds(block.bytes).map((id) => (hasBody ? store.locationOf(id) : undefined)),
      await new PastSets(store).of(height),
      height < tip &&
        (await new HeaderHistory(store).path(height, tip - 1n)).map((one) => Buffer.from(one)),
    ];
  };
  for (let height = 1n; height <= tip; height += height < 120n ? 1n : 7n)
    assert.deepEqual(await read(late, height), await read(whole, height), `block ${height}`);
}

export async function assertSameIndexes(
  late: Follower,
  whole: Follower,
  random: Random,
): Promise<void> {
  const { executor } = await whole.openEngine();
  const readNotes = async ({ store }: Follower) =>
    (await listNotes(store)).map(({ key, value }) => [keyText(key), readU64be(value)] as const);
  const expected = new Map(await readNotes(whole));
  // A note may name a period that was due at the snapshot, and that the state still has.
  const isOverdue = ([name, period]: readonly [string, bigint]): boolean =>
    name.charCodeAt(1) === CLOSED.kind &&
    executor.world().get(CLOSED, { market: name.slice(2), period: period as PeriodIndex }) !==
      undefined;
  const notes = await readNotes(late);
  for (const [name, period] of notes.filter(isOverdue))
    if (period > (expected.get(name) ?? -1n)) expected.set(name, period);
  assert.deepEqual(new Map(notes), expected);
  // Without their receipts, lines cannot be searched.
  if (late.store.retention.findFirst('bills') > 0n) return;
  const firstMs = timeOf(whole.store, 1n);
  const readers = [late, whole].map(({ store }) => new TotalLines(store));
  for (const { key, value } of executor.world().entries(TOTALS).slice(0, 20)) {
    const { periodMs } = present(
      executor.at.chain.markets.find(({ id }) => id === key.market),
      'a market of the chain',
    );
    for (let i = 0; i < 10; i++) {
      const period = (firstMs / periodMs +
        BigInt(
          random.between(0, Number((executor.at.parent.timeMs - firstMs) / periodMs)),
        )) as PeriodIndex;
      const [found, wanted] = await Promise.all(
        readers.map(async (lines) => [
          await tryReading(lines.newest({ period, ...key }, value.number)),
          await lines.listHeights(key.market, period),
        ]),
      );
      assert.deepEqual(found, wanted, `the total of period ${period}`);
    }
  }
}

export async function assertNoPrunedTxs({ kv, store }: Follower): Promise<void> {
  const first = present(store.firstBlock(), 'it has blocks');
  for await (const page of kv.pages(rangeOf(SPACE.shortLocation)))
    for (const [, value] of page) assert.ok(readU64be(value) >= first);
  for await (const page of kv.pages(rangeOf(SPACE.txPage)))
    for (const [key] of page) assert.ok(readU64be(key, 1) > first);
}
