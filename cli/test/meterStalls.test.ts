// Periods in which a meter stood still and then leapt are not called "measured" anywhere.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findStalls } from '../../rpc/src/methods/stalls.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import * as meter from '../src/commands/meter.js';
import * as statement from '../src/commands/statement.js';
import { Desk } from './desk.js';

test('a stall is named by gaps, show, list and statement; an idle home is measured', async (t) => {
  const genesis = testGenesis(['ann', 'bob']);
  const desk = await Desk.open(t, { genesis, modules: [meter, statement], keys: ['ann'] });
  const { view, idOf } = desk.node;
  const energies = {
    ann: [500n, 500n, 97n, 0n, 0n, 0n, 0n, 0n, 0n, 3903n, 500n, 500n],
    bob: [500n, 500n, 97n, 0n, 0n, 0n, 0n, 0n, 0n, 400n, 500n, 500n],
  };
  for (const index of energies.ann.keys()) {
    const end = BigInt(index + 1) * PERIOD;
    const readings = Object.entries(energies).map(([name, all]) => {
      const imp = all.slice(0, index + 1).reduce((sum, wh) => sum + wh, 0n);
      return readingOf(view.test, name, { end, imp, exp: 0n });
    });
    view.block(end + 1n, readings);
    for (const after of [300_000n, 600_000n, 600_001n]) view.block(end + after);
  }
  const gaps = await desk.prints('ann', 'meter', 'gaps');
  assert.match(gaps, /^4 periods measured, 0 substituted, 0 corrected, 8 stalled\n/);
  assert.match(gaps, /00:30:00Z to \S+02:30:00Z: the meter's registers stood still.* 3.903 kWh/);
  assert.match(gaps, /busbar correct/);
  assert.equal((await desk.shows('meter', 'show', idOf('ann'))).match(/ stalled$/gm)?.length, 8);
  assert.match(await desk.shows('meter', 'list'), /1 of 2 meters stood still and then jumped/);
  const day = ['statement', idOf('ann'), '--day', '1970-01-01', '--zone', 'UTC'];
  assert.match(await desk.shows(...day), /4 periods measured.* 8 stalled.*see busbar meter gaps/);

  const ask = (name: string, span = {}) =>
    asksOf(view).meter_gaps({ account: view.test.id(person(name)), ...span });
  assert.deepEqual([ask('bob').measured, ask('bob').stalls], [12, undefined]);
  const inside = ask('ann', { from: 5n * PERIOD, to: 7n * PERIOD });
  assert.deepEqual([inside.measured, inside.stalls?.[0]?.periods], [0, 2]);
});

test('a leap that the chain had to spread is a stall, and steps of whole kWh are none', () => {
  const list = (quality: string, ...energies: readonly bigint[]) =>
    energies.map((importWh) => ({ importWh, exportWh: 0n, quality }));
  const spread = [
    ...list('metered', 500n, 0n, 0n, 0n),
    ...list('corrected', 4000n, 4000n),
    ...list('metered', 500n),
  ];
  assert.deepEqual(findStalls(spread), [{ first: 0, last: 4, leapWh: 4000n }]);
  assert.deepEqual(findStalls(list('metered', 0n, 0n, 1000n, 0n, 0n, 0n, 1000n, 0n)), []);
});
