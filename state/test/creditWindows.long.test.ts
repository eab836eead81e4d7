// Credit windows and suspensions that end by themselves (market-bilateral G11, G12).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CREDITS } from '../src/schema.js';
import { PERIOD, person } from './harness.js';
import { Street } from './residualStreet.js';

const HOMES = ['sun', 'shade'];
/** The street trades every third period, so the first window holds two trades. */
const WINDOW = { creditWindowMs: 3_600_000, creditWindowVolume: '1' };
const BIDS = { sun: 1500, shade: -1500 };

for (const mechanism of ['uniform', 'call'] as const) {
  const open = (params: object = {}) =>
    new Street(HOMES, {
      mechanism,
      params: { ...WINDOW, ...(mechanism === 'call' && { creditOnly: true }), ...params },
    });
  const deliver = (street: Street, sun: number, silent: readonly string[] = []) =>
    street.trade(BIDS, { sun, shade: -1500 }, silent);

  test(`market-bilateral G11: errors on both sides cost nothing (${mechanism})`, () => {
    const street = open();
    for (const wh of [200, 2300, 2300, 200]) deliver(street, wh);
    assert.equal(street.account('sun').credit, 100);
    assert.equal(street.settlement('sun').penalty, 0n);
  });

  test(`market-bilateral G11: a threefold bid costs credit once a window (${mechanism})`, () => {
    const street = open();
    const credits = [1, 2, 3, 4].map(() => {
      deliver(street, 500);
      return street.account('sun').credit;
    });
    assert.deepEqual(credits, [100, 99, 99, 98]);
    assert.equal(street.account('shade').credit, 100);
    assert.equal(street.settlement('sun').penalty > 0n, mechanism === 'uniform');
  });

  test(`settlement 3.5g: a late reading clears a failed window (${mechanism})`, () => {
    const street = open();
    deliver(street, 1500);
    deliver(street, 1500, ['sun']);
    assert.equal(street.account('sun').credit, 99);
    street.block([street.read('sun')]);
    street.block();
    assert.equal(street.account('sun').credit, 100);
  });

  const suspended = () => {
    const street = open({ suspendBelow: 100 });
    for (const wh of [500, 500]) deliver(street, wh);
    assert.equal(street.account('sun').status, 'suspended');
    return street;
  };

  test(`market-bilateral G12: a suspended home shares and returns by itself (${mechanism})`, () => {
    const street = suspended();
    street.block([street.limit('sun', { sellFrom: 100n, buyUpTo: 300n })]);
    const statuses = Array.from({ length: 10 }, () => {
      street.trade({}, { sun: 500, shade: -500 });
      assert.equal(street.shared('sun'), 500);
      return street.account('sun').status;
    });
    assert.deepEqual(statuses, [...Array(9).fill('suspended'), 'active']);
  });

  test(`market-bilateral G12: a centre's suspension does not end by itself (${mechanism})`, () => {
    const street = suspended();
    street.block([street.suspend('sun')]);
    for (let i = 0; i < 11; i++) street.trade({}, { sun: 500, shade: -500 });
    assert.deepEqual([street.account('sun').status, street.shared('sun')], ['suspended', 0]);
    assert.deepEqual(street.tryBlock([street.suspend('sun')]), ['SUSPENDED']);
  });

  const ruined = () => {
    const street = open();
    while (street.account('sun').status === 'active') deliver(street, 300);
    return street;
  };

  test(`market-bilateral G12: a centre ends a suspension that it took over (${mechanism})`, () => {
    const street = ruined();
    street.block([street.suspend('sun')]);
    const body = { market: '', account: street.id('sun') };
    street.block([street.chain.tx(person('centre'), 'readmit', body)]);
    street.trade({}, {});
    const { status, credit } = street.account('sun');
    assert.deepEqual([status, credit], ['active', 60]);
  });

  test(`market-bilateral G12: a home returns with a new window (${mechanism})`, () => {
    const street = ruined();
    while (street.account('sun').status !== 'active') street.trade({}, {});
    const window = street.chain.world().get(CREDITS, street.id('sun'))?.windows?.open;
    assert.ok(window && window.fromMs > (street.period - 3n) * PERIOD && window.contractWh === 0n);
  });
}

test('market-bilateral G13: a missing kWh costs the least penalty at full credit', () => {
  const findPenalty = (minPenalty: string, deliveredWh: number): number => {
    const street = new Street(HOMES, { mechanism: 'uniform', params: { ...WINDOW, minPenalty } });
    street.trade(BIDS, { sun: deliveredWh, shade: -1500 });
    assert.equal(street.account('sun').credit, 100);
    return Number(street.settlement('sun').penalty);
  };
  // The ratio to the contract's price is rounded down.
  assert.ok([65_999, 66_000].includes(findPenalty('0.3', 500)));
  assert.deepEqual([findPenalty('0', 500), findPenalty('0.3', 1490)], [0, 0]);
  assert.ok(findPenalty('1', 500) < 220_000, "at most the contract's price");
});
