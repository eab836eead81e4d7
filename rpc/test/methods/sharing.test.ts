// What the RPC methods return of a `sharing` market, and that households may prove it
// (market-sharing 6).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encode } from '../../../core/src/codec/codec.js';
import { sharingTariff } from '../../../core/src/sharingTariff.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { SHARING_DAYS, SHARING_TABLES } from '../../../state/src/markets/sharing/tables.js';
import { person, testGenesis } from '../../../state/test/harness.js';
import {
  createDay,
  createOpenings,
  createRun,
  SHARING_MARKET,
  TARIFF,
} from '../../../state/test/sharingBooks.js';
import { Sight } from '../../src/methods/sight.js';
import { asksOf } from './asks.js';

const market = SHARING_MARKET.id;

test('the books of a sharing market are read back as they were sent', () => {
  const spot = { id: 'spot', mechanism: 'call', params: { feedIn: '0.08', retail: '0.30' } };
  const view = new FakeView(testGenesis([], { markets: [spot, SHARING_MARKET] }));
  const asks = asksOf(view);
  const send = <K extends TxKind>(kind: K, body: BodyOf<K>): void => {
    const tx = view.test.tx(person('centre'), kind, body);
    assert.deepEqual(view.block(view.tip().timeMs + 1000n, [tx]).refused, []);
  };
  assert.throws(() => asks.sharing_books({ market: 'spot' }), { code: 'WRONG_MECHANISM' });
  assert.deepEqual(asks.sharing_books({ market }).tariffs, []);

  send('sharingTariff', { market, number: 1, tariff: TARIFF });
  for (const startMs of [0n, 1000n, 2000n])
    send('sharingIndex', { market, name: 'spot', startMs, stepMs: 1000, prices: [-5n] });
  assert.deepEqual(asks.sharing_books({ market }).tariffs, [
    { number: 1, fromDay: 0n, bytes: encode(sharingTariff, TARIFF), publishedMs: 1000n },
  ]);
  const { parts } = asks.sharing_index({ market, name: 'spot', fromMs: 1000n, untilMs: 2000n });
  assert.deepEqual(parts, [{ startMs: 1000n, stepMs: 1000n, prices: [-5n], publishedMs: 3000n }]);

  const day = createDay(1, createOpenings(10));
  for (const part of day.parts) send('sharingPoints', part);
  const before = asks.sharing_day({ market, day: 10 });
  assert.equal(before.accepted, null);
  assert.deepEqual(
    before.parts.map((part) => ({ market, day: 10, ...part })),
    day.parts,
  );
  send('sharingDay', day.sums);
  const { accepted } = asks.sharing_day({ market, day: 10 });
  assert.deepEqual({ market, day: 10, ...accepted }, day.sums);

  const { invoices, sources, totals } = createRun(1, 10);
  send('sharingInvoices', invoices);
  send('sharingSources', sources);
  const open = asks.sharing_run({ market, run: 1 });
  assert.deepEqual(
    [open.closed, open.days, open.invoices[0]?.entries, open.sources[0]?.hashes],
    [null, [10], invoices.entries, sources.hashes],
  );
  send('sharingRun', totals);
  const { closed, days } = asks.sharing_run({ market, run: 1 });
  assert.deepEqual([closed?.totalCents, days], [-15n, [10]]);
  const shortDay = asks.sharing_day({ market, day: 10, sumsOnly: true });
  const shortRun = asks.sharing_run({ market, run: 1, sumsOnly: true });
  assert.deepEqual([shortDay.accepted, shortDay.parts], [accepted, []]);
  assert.deepEqual([shortRun.closed, shortRun.invoices], [closed, []]);
  assert.deepEqual(asks.sharing_run({ market, run: 2 }).days, []);
  assert.equal(asks.sharing_books({ market }).runs, 1);

  const key = SHARING_DAYS.keyBytes({ market, day: 10 });
  const { value } = asks.proof_get({ kind: SHARING_DAYS.kind, key });
  assert.deepEqual(value, accepted && encode(SHARING_DAYS.value, accepted));
  const household = new Sight(new Set(['bb1x']), { meterOf: () => undefined });
  assert.ok(SHARING_TABLES.every(({ kind }) => household.leaf({ kind, key, value })));
});
