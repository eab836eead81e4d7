// consensus 8.2e: a store whose old blocks lost their transactions proves what it proved before,
// and neither a start nor the daily walk takes what is gone for damage.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { encode } from '../../core/src/codec/codec.js';
import { TOTALS } from '../../state/src/totals/tables.js';
import { person } from '../../state/test/harness.js';
import { FirstBlocks } from '../src/sync/firstBlocks.js';
import { linksOf } from '../src/start.js';
import { checkStore, descend } from '../src/store/check.js';
import { heightKey, SPACE } from '../src/store/keys.js';
import { DAY_MS, pruneBelow } from '../src/store/prune.js';
import { BlockStore } from '../src/store/store.js';
import { syncAnswer } from '../src/net/wire.js';
import { Both, GENESIS } from './kept.js';

const fatal = (error: Error): void => assert.fail(error.message);
const { chainId } = GENESIS;

const LEAST = 10n;

test('a pruned store proves what it proved before', async () => {
  const both = new Both();
  const { whole, blocks, chain } = both;
  const { store, kv, history, totals } = whole;
  for (let p = 1n; p <= 3n; p++) await both.period(p);
  const traded = BigInt(blocks.length);
  const from = chain.at.parent.timeMs + DAY_MS;
  for (let i = 0n; i < LEAST; i++) await both.block(from + i * 1000n);
  const tip = BigInt(blocks.length);
  const [first] = blocks;
  const reading = present(first?.txs[0], 'a transaction') && whole.txIds[0];
  assert.ok(reading && store.locationOf(reading));

  const of = { market: 'spot', account: chain.id(person('ann')) };
  const lines = chain.world().get(TOTALS, of)?.number ?? 0n;
  const told = async () => ({
    headers: blocks.map((_, i) => store.header(BigInt(i + 1))),
    receipts: blocks.map((_, i) => store.receipts(BigInt(i + 1))),
    path: await history.path(1n, tip - 1n),
    total: await totals.newest({ ...of, period: 2n as PeriodIndex }, lines),
  });
  const before = await told();
  assert.ok(before.total);
  await pruneBelow(store, chainId, traded + 1n);
  assert.equal(store.firstBlock(), traded + 1n);
  assert.equal(store.block(1n), undefined);
  assert.equal(store.locationOf(reading), undefined);
  assert.deepEqual(await told(), before);

  await both.block(from + tip * 1000n);
  const again = new BlockStore(kv, fatal);
  assert.equal(again.firstBlock(), traded + 1n);
  for (const depth of [10, Number.POSITIVE_INFINITY]) await checkStore(again, { linksOf, depth });
  assert.equal([...descend(again, linksOf)].length, Number(tip) + 1);
  kv.rot(heightKey(SPACE.header, 2n), 30);
  assert.throws(() => [...descend(again, linksOf)], { code: 'STORE_DAMAGED' });
  await kv.write([{ key: heightKey(SPACE.header, 2n) }]);
  assert.throws(() => again.header(2n), { code: 'STORE_DAMAGED', message: /its header/ });
});

for (const [own, theirs, lackedBy] of [
  [1n, [0, 0], undefined],
  [500n, [0, 1], undefined],
  [500n, [0, undefined], undefined],
  [500n, [0, 0], 2],
] as const)
  test(`first block here ${own}, at peers ${theirs.join()}: ${lackedBy} lack it`, async () => {
    const answers = [...theirs];
    const told: object[] = [];
    const waits: (() => void)[] = [];
    const looks = new FirstBlocks({
      store: { firstBlock: () => own },
      links: {
        connected: () => theirs.map((_, i) => person(`v${i}`).key),
        async request() {
          const count = answers.shift();
          if (count === undefined) throw new Error('no answer');
          const one = { block: new Uint8Array(1), certificate: new Uint8Array(1) };
          return encode(syncAnswer, { blocks: count === 0 ? [] : [one] });
        },
      },
      timers: { after: (_, action) => (waits.push(action), () => undefined) },
      log: { warn: (data) => void told.push(data) },
    });
    looks.start();
    waits.shift()?.();
    while (waits.length === 0) await new Promise((resolve) => setImmediate(resolve));
    assert.equal(looks.lackedBy, lackedBy);
    assert.equal(told.length, lackedBy === undefined ? 0 : 1);
  });
