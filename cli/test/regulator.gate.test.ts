// Disputes and the regulator's view through the commands, against a test chain (settlement 10, 11).
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import type { Tx } from '../../core/src/tx.js';
import type { FakeView } from '../../node/test/fakeView.js';
import type { ResultOf } from '../../rpc/src/client/typedClient.js';
import { ACCOUNTS } from '../../state/src/schema.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { readingOf, revealOf, sealOf } from '../../state/test/trade.js';
import * as appoint from '../src/commands/appoint.js';
import * as approve from '../src/commands/approve.js';
import * as contract from '../src/commands/contract.js';
import * as correct from '../src/commands/correct.js';
import * as regulator from '../src/commands/regulator.js';
import * as rpc from '../src/commands/rpc.js';
import { Desk } from './desk.js';
import { HOME_TOKEN, REGULATOR_TOKEN } from './testNode.js';

const MARKETS = {
  call: { creditOnly: true },
  metered: { price: '0.2' },
  uniform: {},
} as const;
type Mechanism = keyof typeof MARKETS;

const DAY_MS = 86_400_000n;
const VALIDATORS = ['v1', 'v2', 'v3', 'v4'];

function accept(view: FakeView, timeMs: bigint, txs: readonly Tx[] = []): void {
  assert.deepEqual(view.block(timeMs, txs).refused, []);
}

interface Sale {
  readonly period: bigint;
  readonly price: bigint;
  /** The seller's export register at the end of the period. */
  readonly exportWh: bigint;
}

/** sun offers shade 1 kWh in an odd period. shade uses all of it, and the period is settled. */
function sell(view: FakeView, mechanism: Mechanism, { period, price, exportWh }: Sale): void {
  const chain = view.test;
  const opensMs = (period - 1n) * PERIOD;
  const bids = (['sell', 'buy'] as const).map((side) => {
    return { who: person(side === 'sell' ? 'sun' : 'shade'), side, wh: 1000n, price, period };
  });
  const orders = bids.map(({ who, side }) =>
    chain.tx(who, 'order', {
      market: 'spot',
      period: period as PeriodIndex,
      side,
      type: '',
      energyWh: 1000n as WattHour,
      price: price as Price,
      reserve: undefined,
      right: undefined,
    }),
  );
  const startMs = view.tip().timeMs > opensMs ? view.tip().timeMs : opensMs;
  if (mechanism === 'uniform') accept(view, startMs + 1000n, orders);
  if (mechanism === 'call') {
    accept(
      view,
      startMs + 1000n,
      bids.map((bid) => sealOf(chain, bid)),
    );
    accept(
      view,
      opensMs + 180_001n,
      bids.map((bid) => revealOf(chain, bid)),
    );
    accept(view, opensMs + 215_000n);
  }
  for (const offset of [300_000n, 600_000n]) accept(view, opensMs + offset);
  const beforeWh = (period / 3n) * 1000n;
  for (const [end, exp, imp] of [
    [period * PERIOD, beforeWh, beforeWh],
    [(period + 1n) * PERIOD, exportWh, beforeWh + 1000n],
  ] as const) {
    accept(view, end + 1000n, [
      readingOf(chain, 'sun', { end, imp: 0n, exp }),
      readingOf(chain, 'shade', { end, imp, exp: 0n }),
    ]);
    for (const offset of [300_000n, 600_000n]) accept(view, end + offset);
  }
}

async function open(t: TestContext, mechanism: Mechanism, exportWh: bigint, hasRegulator = true) {
  const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1, ...MARKETS[mechanism] };
  const genesis = testGenesis(['sun', 'shade'], {
    markets: [{ id: 'spot', mechanism, params }],
    ...(hasRegulator && { regulator: { publicKey: toHex(person('regulator').key) } }),
  });
  const desk = await Desk.open(t, {
    genesis,
    modules: [appoint, approve, contract, correct, regulator, rpc],
    keys: ['sun', 'shade', 'centre', 'regulator', ...VALIDATORS],
  });
  const { view } = desk.node;
  sell(view, mechanism, { period: 1n, price: 200n, exportWh });
  const findDelivery = async () => {
    const found = await desk.does('sun', 'contract', 'deliveries');
    return (found as ResultOf<'account_deliveries'>).deliveries[0];
  };
  const fetchOverview = async (...more: readonly string[]) =>
    (await desk.node.json('regulator', ...more)) as ResultOf<'regulator_overview'>;
  const readHomes = () =>
    ['sun', 'shade'].map((name) => {
      const id = view.test.id(person(name));
      const { available, locked } = view.test.balance(id);
      return { available, locked, credit: view.world().get(ACCOUNTS, id)?.credit };
    });
  const id = (await findDelivery())?.id ?? assert.fail('nothing was traded');
  return { desk, view, id, findDelivery, fetchOverview, readHomes };
}

for (const mechanism of Object.keys(MARKETS) as Mechanism[]) {
  test(`settlement 10: the regulator corrects a disputed reading in ${mechanism}`, async (t) => {
    const { desk, view, id, findDelivery, fetchOverview, readHomes } = await open(
      t,
      mechanism,
      400n,
    );
    const misread = readHomes();
    const meter = desk.node.idOf('sun meter');
    const correction = [
      ...['correct', meter, '--market', 'spot', '--end', String(2n * PERIOD)],
      ...['--import', '0', '--export', '1', '--reason', 'misread'],
    ];
    assert.equal(await desk.refused('regulator', ...correction), 'NOT_ALLOWED');
    assert.equal(await desk.refused('v1', 'contract', 'dispute', id), 'NOT_ALLOWED');
    await desk.does('sun', 'contract', 'dispute', id);
    assert.equal((await findDelivery())?.dispute, 'open');
    const [dispute] = (await fetchOverview()).disputes;
    assert.deepEqual(
      [dispute?.id, dispute?.by, dispute?.seller.meter, dispute?.seller.meteredWh],
      [id, desk.node.idOf('sun'), meter, '400'],
    );
    const printed = await desk.shows('regulator');
    assert.match(printed, /Open disputes: 1\n\n[0-9a-f]{64}\n.*\(disputes\): 0\.4 kWh/s);

    await desk.does('regulator', ...correction);
    view.block(view.tip().timeMs + 10n);
    assert.equal((await fetchOverview()).openDisputes, '0');
    // In `metered` the pairs stand, and the seller's further 0.6 kWh go to the grid.
    const [sun, shade] = misread;
    assert.ok(sun && shade);
    const expected =
      mechanism === 'metered'
        ? [{ ...sun, available: sun.available + 600n * 80n }, shade]
        : (await open(t, mechanism, 1000n)).readHomes();
    assert.equal(sun.credit, mechanism === 'metered' ? 100 : 99);
    assert.deepEqual(readHomes(), expected);
  });

  test(`settlement 10: silence ends a dispute in ${mechanism}`, async (t) => {
    const { desk, view, id, fetchOverview, readHomes } = await open(t, mechanism, 400n);
    await desk.does('shade', 'contract', 'dispute', id);
    const deadline = BigInt((await fetchOverview()).disputes[0]?.deadline ?? 0);
    assert.equal(deadline, 2n * PERIOD + DAY_MS);
    const [sun] = readHomes();
    // `expire` runs when a transaction's window ends, which meters see to in a real community.
    const window = { from: deadline - PERIOD, until: deadline - 1000n };
    const tx = view.test.tx(person('sun'), 'nickname', { market: '', name: 'Sun' }, window);
    for (let block = 0n; block < 20n; block++) view.block(window.from + block);
    accept(view, window.from + 100n, [tx]);
    for (const [timeMs, count] of [
      [deadline - 100n, '1'],
      [deadline, '0'],
    ] as const) {
      view.block(timeMs);
      assert.equal((await fetchOverview()).openDisputes, count);
    }
    assert.deepEqual(readHomes()[0], sun);
  });
}

test('settlement 10.2: the centre decides until the validators appoint a regulator', async (t) => {
  const { desk, view, id, findDelivery, fetchOverview } = await open(t, 'uniform', 1000n, false);
  assert.equal((await fetchOverview()).regulator, null);
  await desk.does('sun', 'contract', 'dispute', id);
  await desk.does('centre', 'contract', 'resolve', id);
  assert.equal((await findDelivery())?.dispute, 'upheld');
  assert.equal(await desk.refused('shade', 'contract', 'dispute', id), 'ALREADY_DISPUTED');

  const key = ['--key-of', desk.node.file('regulator.json')];
  assert.equal(await desk.refused('centre', 'appoint', 'mayor', ...key), 'USAGE');
  const proposal = await desk.does('centre', 'appoint', 'regulator', ...key);
  for (const who of VALIDATORS)
    if ((await fetchOverview()).regulator === null)
      await desk.does(who, 'approve', String(proposal.id), '--yes');
  sell(view, 'uniform', { period: 4n, price: 200n, exportWh: 2000n });
  const next = (await findDelivery())?.id ?? assert.fail();
  await desk.does('sun', 'contract', 'dispute', next);
  assert.equal(await desk.refused('centre', 'contract', 'resolve', next), 'NOT_ALLOWED');
  await desk.does('regulator', 'contract', 'resolve', next);
});

test('settlement 11: prices, CEP, alarms and shares, for a token that only reads', async (t) => {
  const { desk, view, id, fetchOverview } = await open(t, 'uniform', 1000n);
  sell(view, 'uniform', { period: 4n, price: 100n, exportWh: 2000n });
  const [spot] = (await fetchOverview('--token', REGULATOR_TOKEN)).markets;
  const traded = spot?.periods.filter(({ price }) => price !== null);
  // (200 + 100 x 10/9) / (1 + 10/9) = 147.4, which is 26 % below 200.
  assert.deepEqual(
    traded?.map(({ period, price, cep }) => `${period} ${price} ${cep}`),
    ['1 200 200', '4 100 147'],
  );
  assert.deepEqual(spot?.alarms, [{ period: '4', before: '200', cep: '147' }]);
  const largest = [{ account: desk.node.idOf('sun'), energyWh: '2000', sharePpm: '1000000' }];
  assert.deepEqual(spot?.sellers, { accounts: '1', hhi: '10000', largest });
  const [last] = (await fetchOverview('--periods', '1')).markets;
  assert.deepEqual(last?.alarms, spot?.alarms, 'the CEP does not depend on the span');

  const readOnly = ['--token', REGULATOR_TOKEN];
  const readings = JSON.stringify({ meter: desk.node.idOf('sun meter') });
  await desk.node.json('rpc', 'meter_readings', readings, ...readOnly);
  assert.equal(await desk.refused('sun', 'contract', 'dispute', id, ...readOnly), 'RPC_TOKEN');
  assert.equal(await desk.node.refused('rpc', 'home_invitations', ...readOnly), 'RPC_TOKEN');
  assert.equal(await desk.node.refused('regulator', '--token', HOME_TOKEN), 'RPC_TOKEN');
  assert.equal(await desk.node.refused('regulator', '--market', 'none'), 'UNKNOWN_MARKET');
  assert.equal(await desk.node.refused('regulator', '--periods', '0'), 'USAGE');
});
