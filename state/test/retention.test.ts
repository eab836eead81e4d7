// Which blocks expire: the parameters, the vote, and all that delays a deletion.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHAIN_DAY_MS as DAY } from '../../core/src/time.js';
import type { BodyOf, TxKind } from '../../core/src/tx.js';
import { findExpiry, readRetention } from '../src/retention/expiry.js';
import { MAX_JUMPS } from '../src/retention/tables.js';
import { HOUR, person, QUICK, TestChain, testGenesis } from './harness.js';
import { Pairs } from './bilateral.js';

const params = { feedIn: '0.08', retail: '0.30', correctionDays: 2 };
const markets = [{ id: 'spot', mechanism: 'call', periodMs: Number(6n * HOUR), params }];
const SHORT = { centreRetentionDays: 9, nodeRetentionDays: 4 };

class Chain extends TestChain {
  constructor(consensus = {}, homes = ['ann']) {
    super(testGenesis(homes, { markets, consensus }), QUICK);
    this.block(HOUR);
  }

  send<K extends TxKind>(sender: string, kind: K, body: Omit<BodyOf<K>, 'market'>) {
    const tx = this.tx(person(sender), kind, { market: '', ...body } as never);
    return this.block(this.at.parent.timeMs + 10n, [tx]).refused[0]?.code;
  }

  /** No meter reports. Returns the day before which a node deletes, and what holds the rest. */
  live(days: number) {
    for (let i = 0; i < 4 * days; i++) this.block(this.at.parent.timeMs + 6n * HOUR);
    const state = { world: this.world(), chain: this.at.chain };
    const { beforeMs, hold } = findExpiry(
      state,
      this.at.parent.timeMs,
      readRetention(state).nodeDays,
    );
    return `${beforeMs / DAY} ${hold.reason}`;
  }
}

test('retention 1: no period is below correctionDays, or longer than that of a centre', () => {
  for (const [centreDays, nodeDays] of [
    [9, 1],
    [3, 4],
    [9, 0],
  ] as const) {
    const consensus = { centreRetentionDays: centreDays, nodeRetentionDays: nodeDays };
    assert.throws(() => new Chain(consensus), /correctionDays/);
    assert.equal(new Chain().send('v1', 'retention', { centreDays, nodeDays }), 'PARAM_RANGE');
  }
  const chain = new Chain(SHORT);
  const [spot = assert.fail()] = chain.at.chain.markets;
  const codes = [5, 4].map((correctionDays) => {
    const config = { ...spot, id: 'new', params: { ...spot.params, correctionDays } };
    return chain.send('v1', 'terms', { market: 'new', period: 9n, config } as never);
  });
  assert.deepEqual(codes, ['PARAM_RANGE', undefined]);
});

test('retention 2: only days that a centre has marked as invoiced expire', () => {
  const chain = new Chain(SHORT);
  assert.equal(chain.live(10), '0 invoices');
  assert.equal(chain.send('ann', 'markInvoiced', { untilMs: 3n * DAY }), 'NOT_ALLOWED');
  chain.send('centre', 'markInvoiced', { untilMs: 3n * DAY });
  assert.equal(chain.live(0), '3 invoices');
  chain.send('centre', 'markInvoiced', { untilMs: 99n * DAY });
  assert.equal(chain.live(0), '6 open');
});

test('retention 3: an existing chain deletes nothing until a week after its vote', () => {
  const chain = new Chain();
  chain.send('centre', 'markInvoiced', { untilMs: 99n * DAY });
  assert.equal(chain.live(10), '0 open');
  assert.equal(chain.send('v1', 'retention', { centreDays: 0, nodeDays: 4 }), undefined);
  assert.deepEqual([chain.live(6), chain.live(1)], ['0 vote', '13 open']);
});

test('retention 3: a parked period keeps its blocks', () => {
  const chain = new Chain(SHORT);
  chain.send('centre', 'markInvoiced', { untilMs: 99n * DAY });
  chain.live(3);
  chain.send('ann meter', 'reading', {
    endMs: 3n * DAY,
    importWh: 9n,
    exportWh: 0n,
    sequence: 1n,
  } as never);
  chain.onWrite = (unit) => {
    if (unit.kind === 'step' && unit.due.step === 'settle' && unit.due.period === 11n)
      throw new TypeError('a bug');
  };
  assert.equal(chain.live(9), '2 parked');
});

test('retention 3: a clock that jumps deletes nothing, however often', () => {
  const chain = new Chain(SHORT, []);
  chain.send('centre', 'markInvoiced', { untilMs: 2n ** 62n });
  assert.equal(chain.live(10), '6 invoices');
  for (let i = 0; i < MAX_JUMPS + 3; i++) chain.block(chain.at.parent.timeMs + 100n * DAY);
  assert.deepEqual([chain.live(0), chain.live(1)], ['6 invoices', '7 invoices']);
  assert.equal(chain.live(4), `${chain.at.parent.timeMs / DAY - 4n} invoices`);
});

test('retention 3: a contract that another market settles keeps the block that made it', () => {
  const more = [{ id: 'spot', mechanism: 'uniform', params: { ...params, retail: '0.75' } }];
  const pairs = new Pairs({
    homes: ['a', 'b'],
    more,
    meters: 'spot',
    params: { beside: ['spot'] },
  });
  pairs.agree(1000n, { seller: 'a', buyer: 'b', kwh: 1, price: 640, period: 8n });
  const { chain } = pairs;
  const invoiced = { market: '', untilMs: 99n * DAY } as never;
  pairs.take(5000n, [chain.tx(person('centre'), 'markInvoiced', invoiced)]);
  // From the start of delivery, only the other market has a record of the period.
  for (let ms = 60_000n; ms <= 2n * HOUR; ms += 60_000n) chain.block(ms);
  const { hold } = findExpiry({ world: chain.world(), chain: chain.at.chain }, 2n * HOUR, 4);
  assert.deepEqual(hold, { reason: 'open', sinceMs: 0n });
});
