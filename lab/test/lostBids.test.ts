// The demo's check that no bid or bond was lost, fed by a real outbox.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Kind, Outbox, type Parcel } from '../../client/src/agent/outbox.js';
import { BidRecord, checkNothingLost, findLostBids } from '../src/demo/lostBids.js';

const START_MS = Date.UTC(2026, 5, 21, 8, 15);
const HOMES = ['H01', 'H02'];
const CALL = { homes: HOMES, mechanism: 'call' };
const ABOUT = { market: 'spot', startMs: START_MS };

interface Case {
  readonly home?: string;
  readonly kind?: Kind;
  /** The node refuses the transaction with this code; without one, it accepts it. */
  readonly code?: string;
  /** When a final block with the transaction is seen; absent: never. */
  readonly seen?: 'in time' | 'late';
  readonly unreliable?: number;
  readonly forecastError?: number;
  readonly forfeited?: bigint;
  readonly isVoid?: boolean;
  readonly unrevealed?: readonly string[];
}

/** One home sends one transaction, and then its window passes. */
async function judge(one: Case) {
  const { home = 'H01', kind = 'seal', code, seen, forfeited = 0n } = one;
  const record = new BidRecord();
  const outbox = new Outbox({
    now: () => 0,
    submit: async () => [{ status: code === undefined ? 'accepted' : 'rejected', code }],
    ...record.outboxHooks,
  });
  record.onEvent({ what: 'bid', side: 'buy', energyWh: 1n, price: 1n, atMs: 0, ...ABOUT }, home);
  const parcel: Parcel = { id: 'a', bytes: '', kind, fromMs: 0, untilMs: 10, about: ABOUT };
  outbox.add(record.track(parcel, home));
  await outbox.flush(1);
  if (seen === 'in time') outbox.onFinal('a');
  await outbox.flush(10);
  if (seen !== undefined) record.onFinal(['a']);
  const { isVoid = false, unrevealed = [], unreliable, forecastError = 0 } = one;
  const lostBids = findLostBids(record, [{ startMs: START_MS, bids: 1, isVoid, unrevealed }], CALL);
  const homes = HOMES.map((name) => ({ name, forfeited: name === home ? forfeited : 0n }));
  return checkNothingLost(
    { lostBids, homes },
    { currency: 'EUR', priceDecimals: 3, unreliable, forecastError },
  );
}

async function assertFails(one: Case, detail: RegExp): Promise<void> {
  const check = await judge(one);
  assert.equal(check.ok, false, check.detail);
  assert.match(check.detail, detail);
}

const assertPasses = async (one: Case) => assert.equal((await judge(one)).ok, true);

test('a bid in a final block is not lost, even if the block is seen late', async () => {
  await assertPasses({ seen: 'in time' });
  await assertPasses({ seen: 'late' });
});

test('a bid that the chain already had, as after a restart, is not lost', () =>
  assertPasses({ code: 'DUPLICATE_TX' }));

test('a late transaction that is no part of a bid does not count', () =>
  assertPasses({ kind: 'attest' }));

test('each way to lose a bid fails the check, with its time and what to do', async () => {
  const late = /^1 bid lost in the period of 08:15 UTC: 1 sent too late\. .*--rate.*lower it$/;
  for (const kind of ['seal', 'order', 'list', 'tieOffer'] as const)
    await assertFails({ kind }, late);
  await assertFails({ code: 'BOOK_FULL' }, /: 1 refused \(BOOK_FULL\)$/);
  await assertFails({ seen: 'in time', isVoid: true }, /: 1 in void periods/);
  await assertFails({ seen: 'in time', forfeited: 1_500_000n }, /^bonds of 1\.50 EUR were/);
});

test('a bid that is lost in several ways counts once', () =>
  assertFails({ kind: 'reveal', unrevealed: ['H01'] }, /^1 bid lost.*: 1 not revealed in time\./));

test('a period on which no home decided is lost, unless an earlier run bid in it', () => {
  const find = (bids: number) =>
    findLostBids(
      new BidRecord(),
      [{ startMs: START_MS, bids, isVoid: false, unrevealed: [] }],
      CALL,
    ).map(({ cause }) => cause);
  assert.deepEqual([find(0), find(2)], [['missed', 'missed'], []]);
});

test('a bid without a trade is lost only where a partner had agreed to it', () => {
  const record = new BidRecord();
  record.onEvent({ what: 'untraded', side: 'buy', energyWh: 1n, atMs: 0, ...ABOUT }, 'H01');
  const periods = [{ startMs: START_MS, bids: 2, isVoid: false, unrevealed: [] }];
  const find = (mechanism: string) =>
    findLostBids(record, periods, { homes: HOMES, mechanism }).map(({ cause }) => cause);
  assert.deepEqual([find('bilateral'), find('call')], [['unconfirmed'], []]);
});

test('a home that is barred for wrong forecasts is named, but must not lose a bond', async () => {
  const barred = { forecastError: 0.1, code: 'SUSPECT' };
  const { ok, detail } = await judge(barred);
  assert.deepEqual([ok, detail], [true, 'none; the market refused 1 bid of homes that it barred']);
  await assertFails({ ...barred, kind: 'reveal', forfeited: 1_000_000n }, /^bonds/);
  await assertFails({ ...barred, code: 'INSUFFICIENT_FUNDS' }, /INSUFFICIENT_FUNDS/);
});

test('--unreliable excuses only that the chain bars its own homes', async () => {
  const barred = { unreliable: 1, code: 'SUSPENDED' };
  await assertPasses(barred);
  await assertPasses({ ...barred, kind: 'reveal', unrevealed: ['H01'], forfeited: 1_000_000n });
  await assertFails({ ...barred, forfeited: 1_000_000n }, /^bonds of 1\.00 EUR/);
  await assertFails({ ...barred, home: 'H02' }, /SUSPENDED/);
  await assertFails({ ...barred, unreliable: 0 }, /SUSPENDED/);
  await assertFails({ ...barred, code: 'BOOK_FULL' }, /BOOK_FULL/);
  await assertFails({ unreliable: 1 }, /sent too late/);
});
