// What the owner is told of a gap: while it lasts, and when the reading has come.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asksOf } from '../../rpc/test/methods/asks.js';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { billedIn } from '../../client/src/trading/bill.js';
import { readerOf } from '../../state/src/world.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import * as meter from '../src/commands/meter.js';
import * as statement from '../src/commands/statement.js';
import { Desk } from './desk.js';

const modules = { credit: true, penalty: true, reward: true };
const params = { feedIn: '0.08', retail: '0.30', freeAtFullCredit: false };

test('a gap costs a substitute, a fine and a penalty; the reading brings them back', async (t) => {
  const genesis = testGenesis(['ann', 'bob'], {
    markets: [{ id: 'spot', mechanism: 'uniform', params, modules }],
  });
  const desk = await Desk.open(t, { genesis, modules: [meter, statement], keys: ['ann'] });
  const { view, idOf } = desk.node;
  const chain = view.test;
  const order = (who: string, side: 'sell' | 'buy') =>
    chain.tx(person(who), 'order', {
      ...{ market: 'spot', period: 1n as PeriodIndex, side, energyWh: 1000n as WattHour },
      ...{ price: 200n as Price, type: '', reserve: undefined, right: undefined },
    });
  view.block(2000n, [order('ann', 'sell'), order('bob', 'buy')]);
  view.block(600_000n);
  const ends = (count: bigint, ann?: { imp: bigint; exp: bigint }): void => {
    const end = count * PERIOD;
    const bob = readingOf(chain, 'bob', { end, imp: 1000n * count, exp: 0n });
    view.block(end + 1n, [bob, ...(ann ? [readingOf(chain, 'ann', { end, ...ann })] : [])]);
    for (const after of [300_000n, 600_000n, 600_001n]) view.block(end + after);
  };
  ends(1n, { imp: 400n, exp: 0n });
  ends(2n);
  const gaps = () => desk.prints('ann', 'meter', 'gaps');
  const during = await gaps();
  assert.match(during, /^1 period measured, 1 substituted, 0 corrected\n/);
  assert.match(during, /00:15:00Z to 1970-01-01T00:30:00Z: no readings reached the chain in time/);
  assert.match(
    during,
    /0.4 kWh imported, 0 kWh exported: you pay .* a fine of .* and a penalty of/,
  );
  assert.match(during, /settled again when the next reading arrives\n {2}credit +fell by \d/);

  const account = chain.id(person('ann'));
  const before = chain.balance(account).available;
  ends(3n, { imp: 400n, exp: 2000n });
  const [gap, spread] = asksOf(view).meter_gaps({ account }).gaps;
  assert.ok(gap && spread);
  assert.deepEqual([gap.why, gap.waits, spread.why], ['silent', false, 'spread']);
  assert.deepEqual([gap.now.exportWh, gap.now.fine, gap.now.penalty], [1000n, 0n, 0n]);
  const back = gap.now.money - gap.first.money;
  assert.equal(chain.balance(account).available - before, back + spread.now.money);
  assert.match(
    await gaps(),
    /now +0 kWh imported, 1 kWh exported: you get .*\n {2}refunded +0\.\d+ CNY/,
  );

  const market = view.chain.markets[0] ?? assert.fail();
  const own = billedIn({ read: readerOf(view.world()), chain: view.chain }, market, {
    period: 1n,
    account,
  });
  assert.equal(own?.cameBack, back, 'the home finds the same in its proofs');
  const day = ['statement', idOf('ann'), '--day', '1970-01-01', '--zone', 'UTC'];
  assert.match(await desk.shows(...day), /readings +1 period measured, 0 substituted, 2 corrected/);
  assert.equal(await desk.refused('ann', 'meter', 'gaps', '--from', 'yesterday'), 'USAGE');
});
