// Pages of long answers, phases that a late chain is in, and what an older height says.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { Receipt } from '../../../core/src/block.js';
import type { Hash } from '../../../core/src/hash.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import type { PeriodRecord } from '../../../state/src/schema.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import { phaseOf } from '../../../state/src/boundary/phase.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { asksOf } from './asks.js';

const COUNT = RPC_PAGE + 20;

test('a long block and a long journal come in pages, nothing twice', () => {
  const view = new FakeView(testGenesis(['ann', 'bob']));
  const asks = asksOf(view);
  const transfers = Array.from({ length: COUNT }, (_, i) =>
    view.test.tx(person('ann'), 'transfer', {
      market: '',
      to: view.test.id(person('bob')),
      amount: BigInt(i + 1) as never,
      memo: new Uint8Array(0),
    }),
  );
  view.block(1000n, transfers);
  const first = asks.chain_block({ height: 1n, raw: false, cursor: 0 });
  assert.deepEqual([first.transactions.length, first.cursor], [RPC_PAGE, String(RPC_PAGE)]);
  const second = asks.chain_block({ height: 1n, raw: false, cursor: RPC_PAGE });
  assert.deepEqual([second.transactions.length, second.cursor], [20, undefined]);
  assert.equal(second.receipts.length, 20);
  const ids = [...first.transactions, ...second.transactions].map((tx) => tx.id);
  assert.deepEqual(
    ids,
    transfers.map((tx) => tx.id),
  );
  const query = { account: view.test.id(person('bob')), from: undefined, to: undefined };
  const newest = asks.account_journal({ ...query, cursor: undefined });
  const rest = asks.account_journal({ ...query, cursor: newest.cursor });
  assert.equal(rest.cursor, undefined);
  assert.deepEqual(
    [...newest.entries, ...rest.entries].map((e) => e.available),
    transfers.map((_, i) => BigInt(COUNT - i)),
  );
});

test('the journal goes on over many empty blocks', () => {
  const view = new FakeView(testGenesis(['ann', 'bob']));
  const asks = asksOf(view);
  const tx = view.test.tx(person('ann'), 'transfer', {
    market: '',
    to: view.test.id(person('bob')),
    amount: 5n as never,
    memo: new Uint8Array(0),
  });
  view.block(1000n, [tx]);
  for (let i = 2n; i <= 2002n; i++) view.block(1000n + i);
  const query = { account: view.test.id(person('bob')), from: undefined, to: undefined };
  const none = asks.account_journal({ ...query, cursor: undefined });
  assert.deepEqual([none.entries.length, none.cursor], [0, '2']);
  assert.equal(asks.account_journal({ ...query, cursor: none.cursor }).entries.length, 1);
});

test('the journal of long ago is found at once, not by way of all that came later', () => {
  const view = new FakeView(testGenesis(['ann', 'bob']));
  const transfer = {
    ...{ market: '', to: view.test.id(person('bob')) },
    ...{ amount: 5n as never, memo: new Uint8Array(0) },
  };
  view.block(1000n);
  view.block(2000n, [view.test.tx(person('ann'), 'transfer', transfer)]);
  for (let i = 1n; i <= 700n; i++) view.block(2000n + i);
  const query = { account: view.test.id(person('bob')), from: undefined, cursor: undefined };
  const countTo = (to: bigint): number =>
    asksOf(view).account_journal({ ...query, to }).entries.length;
  assert.deepEqual([countTo(2002n), countTo(2001n), countTo(2000n), countTo(0n)], [1, 1, 0, 0]);
});

test('one page of the journal reads a bounded number of receipts', () => {
  const view = new FakeView(testGenesis(['ann']));
  for (let i = 1n; i <= 10n; i++) view.block(1000n + i);
  const receipt = { id: new Uint8Array(32) as Hash, code: 'OK', lines: [] } as Receipt;
  const read: bigint[] = [];
  view.receiptsOf = (height) => {
    read.push(height);
    return Array.from({ length: 2000 }, () => receipt);
  };
  const query = { account: view.test.id(person('ann')), from: undefined, to: undefined };
  const first = asksOf(view).account_journal({ ...query, cursor: undefined });
  assert.deepEqual([first.cursor, read], ['7', [10n, 9n, 8n]]);
  const second = asksOf(view).account_journal({ ...query, cursor: first.cursor });
  assert.equal(second.cursor, '4');
});

test('between a boundary and its step nothing is open', () => {
  const view = new FakeView(testGenesis(['ann']));
  const [market] = view.chain.markets;
  assert.ok(market);
  const record: PeriodRecord = {
    sealed: 1,
    revealed: 0,
    live: 1,
    readings: 0,
    trades: 0,
    status: 'declare',
    void: false,
    settleAtMs: 2_400_000n as never,
  };
  const period = 1n as PeriodIndex;
  const at = (timeMs: bigint, change: Partial<PeriodRecord>) =>
    phaseOf({ market, period, timeMs, record: { ...record, ...change } });
  assert.equal(at(299_999n, {}), 'declare');
  assert.equal(at(300_000n, {}), 'closing');
  assert.equal(at(300_000n, { status: 'reveal' }), 'reveal');
  assert.equal(at(600_000n, { status: 'reveal' }), 'clearing');
  assert.equal(at(600_000n, { status: 'cleared' }), 'matched');
  // An outage moved the deadline, and the step is still to come.
  assert.equal(at(2_500_000n, { status: 'paid', settleAtMs: 3_000_000n as never }), 'readings');
  assert.equal(at(2_500_000n, { status: 'paid' }), 'readings');
});

test('an older height speaks of its own time', () => {
  const view = new FakeView(testGenesis(['ann']));
  const asks = asksOf(view);
  const guest = person('guest');
  const admit = view.test.tx(person('centre'), 'admit', {
    market: '',
    publicKey: guest.key,
    role: 'prosumer',
    organisation: '',
    pMaxImportW: 1n,
    pMaxExportW: 1n,
    green: false,
    node: '',
    expiresMs: 5000n as never,
    commitment: undefined,
  });
  view.block(1000n, [admit]);
  view.block(6000n);
  const query = { account: view.test.id(guest), proof: false };
  assert.equal(asks.account_get({ ...query, height: undefined }).status, 'suspended');
  assert.equal(asks.account_get({ ...query, height: 1n }).status, 'active');
});
