// How often pages of past periods are read from the store.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyText, u32be } from '../../core/src/bytes.js';
import { sha256 } from '../../core/src/hash.js';
import { TRADES } from '../src/schema.js';
import { Page, PAGE_ROWS } from '../src/sheets/page.js';
import type { Sheet } from '../src/sheets/sheet.js';
import { Sheets } from '../src/sheets/sheets.js';
import { NUMBERS } from '../src/sheets/tables.js';
import { HOUR, person, QUICK, TestChain, testGenesis } from './harness.js';
import { type Bid, revealOf, sealOf, transferOf } from './trade.js';

/** Pages that leave memory while four sheets with a row for each home are read. */
function countUnloaded(homes: number, pages = 4 * Math.ceil(homes / PAGE_ROWS)): number {
  const sheets = new Sheets();
  for (let number = 0; number < homes; number++) {
    const id = keyText(sha256(u32be(number)).subarray(0, 20));
    sheets.noteLeaf(NUMBERS.kind, id, { owner: 'home', number });
  }
  let unloaded = 0;
  const sheet = { key: '\x12', unload: () => unloaded++ } as unknown as Sheet;
  for (let number = 0; number < pages; number++) {
    const page = new Page(number);
    page.write(PAGE_ROWS - 1, new DataView(new ArrayBuffer(80)), 0, 80);
    sheets.residency.noteLoaded(sheet, page);
  }
  return unloaded;
}

test('the sheets that a settlement reads in no order stay in memory in a large community', () => {
  assert.equal(countUnloaded(40_000), 0);
});

test('the cache of pages is bounded', () => {
  assert.ok(countUnloaded(20, 1000) > 0);
});

test('the trades of call expire without being read', (t) => {
  const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
  const markets = [{ id: 'spot', mechanism: 'call', params }];
  const chain = new TestChain(testGenesis(['sun', 'shade'], { markets, layout: 'sheets' }), QUICK);
  const bids: readonly Bid[] = [
    { who: person('sun'), side: 'sell', wh: 1000n, price: 100n, period: 1n },
    { who: person('shade'), side: 'buy', wh: 1000n, price: 200n, period: 1n },
  ];
  chain.block(
    1000n,
    bids.map((bid) => sealOf(chain, bid)),
  );
  chain.block(
    180_001n,
    bids.map((bid) => revealOf(chain, bid)),
  );
  for (const timeMs of [215_000n, 780_000n, HOUR]) chain.block(timeMs);
  const { sheets } = chain.at.base;
  const [trades] = sheets.listSheets(TRADES as never, undefined);
  assert.ok(trades);
  const reads = t.mock.method(trades, 'findPage');
  const move = { from: person('sun'), to: chain.id(person('shade')), amount: 1n };
  chain.block(72n * HOUR);
  chain.block(72n * HOUR + 1n, [transferOf(chain, move)]);
  chain.block(76n * HOUR);
  assert.ok(!sheets.bySerial.has(trades.leaf.serial));
  assert.equal(reads.mock.callCount(), 0);
});
