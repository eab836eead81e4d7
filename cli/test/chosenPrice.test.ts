// `busbar market propose` in a metered market: a chosen price stays, and the proposer sees the
// changes before they are sent (market-metered 5, parameters 3.2).
import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { type TestContext, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { pricedAt } from '../../core/src/markets.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { marketOf } from '../../state/src/chain.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as market from '../src/commands/market.js';
import { TestNode } from './testNode.js';

const TARIFFS = 'tariffs=06:00/0.34/0.08,22:00/0.24/0.08';
const BANDS = [
  { from: '06:00', retail: '0.34', feedIn: '0.08' },
  { from: '22:00', retail: '0.24', feedIn: '0.08' },
];
const HOUR_MS = 3_600_000n;

const createGenesis = (params: object, format: number) =>
  testGenesis(['ann'], {
    format,
    validators: [{ name: 'v1', organisation: 'v1', publicKey: toHex(person('v1').key) }],
    markets: [
      { id: 'spot', mechanism: 'metered', params: { feedIn: '0.08', retail: '0.30', ...params } },
    ],
  });

async function start(t: TestContext, params: object, format: number = NEWEST_VERSION) {
  const genesis = createGenesis(params, format);
  const node = await TestNode.start({ genesis, modules: [market], keys: ['v1'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const createLine = (settings: readonly string[]): string[] => [
    ...['market', 'propose', 'spot', '--key', node.file('v1.json')],
    ...settings.flatMap((one) => (one.startsWith('--') ? [one] : ['--param', one])),
    ...(settings.some((one) => one.startsWith('tariffs=')) ? ['--zone', 'UTC'] : []),
  ];
  return {
    node,
    propose: (...settings: string[]) => node.json(...createLine(settings)),
    run: (...settings: string[]) => node.run([...createLine(settings), '--dir', node.dir]),
    /** The price between neighbours by day and by night, long after the proposals. */
    findPrices: () =>
      [12n, 23n].map((hour) => {
        const period = ((30n * 24n + hour) * HOUR_MS) / 900_000n;
        return marketOf(node.view.chain, 'spot', period)?.params.price;
      }),
  };
}

for (const format of [5, NEWEST_VERSION])
  test(`version ${format}: a chosen price stays, and the middle one follows`, async (t) => {
    const { propose, run } = await start(t, { price: '0.12' }, format);
    assert.equal((await propose('retail=0.32')).changes, 'retail 0.3 -> 0.32');
    assert.match((await run('feedIn=0.13')).message, /price.*must not be below feedIn/);
    assert.equal((await propose('price=middle')).changes, 'price 0.12 -> 0.2');
    assert.equal((await propose('retail=0.34')).changes, 'retail 0.32 -> 0.34; price 0.2 -> 0.21');
  });

test('a chosen price holds in every band of tariffs, and must fit each', async (t) => {
  const { propose, run, findPrices } = await start(t, { price: '0.17' });
  await propose(TARIFFS);
  assert.deepEqual(findPrices(), [170n, 170n]);
  await propose('utcOffset=+00:30');
  assert.deepEqual(findPrices(), [170n, 170n]);
  assert.match((await run('price=0.25')).message, /price.*must not exceed retail/);
  assert.equal((await run('price=0.2', 'fixedPrice=false')).code, 'USAGE');
  await propose('price=middle');
  assert.deepEqual(findPrices(), [210n, 160n]);
});

test('version 5 refuses a chosen price beside tariffs by name', async (t) => {
  const { node, propose, run, findPrices } = await start(t, { price: '0.17' }, 5);
  const refusal = await run(TARIFFS);
  assert.equal(refusal.code, 'NOT_SUPPORTED');
  assert.match(refusal.message, /^price: .*0\.17.*price=middle/);
  const opening = ['market', 'propose', 'street', '--mechanism', 'metered', '--feed-in', '0.08'];
  const both = ['--retail', '0.3', '--param', TARIFFS, '--param', 'price=0.17'];
  const key = ['--zone', 'UTC', '--key', node.file('v1.json')];
  assert.equal(await node.refused(...opening, ...both, ...key), 'NOT_SUPPORTED');
  await propose(TARIFFS, 'price=middle');
  assert.deepEqual(findPrices(), [210n, 160n]);
  assert.equal((await run('price=0.17')).code, 'NOT_SUPPORTED');
});

test('a genesis file with price and tariffs keeps the price from format 6 on', () => {
  const findNoonPrice = (format: number): bigint | undefined => {
    const [spot] = readGenesis(createGenesis({ price: '0.17', tariffs: BANDS }, format)).markets;
    return spot && pricedAt(spot, 12n * HOUR_MS).params.price;
  };
  assert.deepEqual([findNoonPrice(5), findNoonPrice(6)], [210n, 170n]);
});

test('--dry-run shows the changes and sends nothing; a script is not asked', async (t) => {
  const { node, propose, run } = await start(t, {});
  const changes = 'retail 0.3 -> 0.32; price 0.19 -> 0.2';
  const preview = await propose('retail=0.32', '--dry-run');
  assert.deepEqual([preview.status, preview.changes], ['not sent', changes]);
  assert.ok((await run('retail=0.32', '--dry-run')).out.includes(`changes ${changes}\n`));
  assert.equal(node.view.chain.terms.length, 0);
  const sent = await run('retail=0.32');
  assert.equal(sent.code, undefined);
  assert.equal(`${sent.said}${sent.out}`.split(`changes ${changes}\n`).length, 2, 'printed once');
  assert.equal(marketOf(node.view.chain, 'spot')?.params.retail, 320n);
});

test('with --ask only yes sends the proposal; without it a terminal is not asked', async (t) => {
  const { node, run } = await start(t, {});
  const stdin = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {};
  t.after(() => Object.defineProperty(process, 'stdin', stdin));
  const runTyping = (answer: string, ...settings: string[]) => {
    const keyboard = Object.assign(new PassThrough(), { isTTY: true });
    Object.defineProperty(process, 'stdin', { value: keyboard, configurable: true });
    keyboard.write(`${answer}\n`);
    return run(...settings);
  };
  const declined = await runTyping('no', 'retail=0.32', '--ask');
  assert.match(declined.said, /changes retail 0\.3 -> 0\.32[\s\S]*Type yes/);
  assert.deepEqual([declined.code, node.view.chain.terms.length], ['USAGE', 0]);
  assert.equal((await runTyping('yes', 'retail=0.32', '--ask')).code, undefined);
  assert.equal((await runTyping('no', 'retail=0.34')).code, undefined);
  assert.equal(marketOf(node.view.chain, 'spot')?.params.retail, 340n);
});

test('a proposal takes bands by weekday, and a later one keeps them', async (t) => {
  const { node, propose } = await start(t, { retail: '0.32' });
  await propose('tariffs=sat-sun/00:00/0.24/0.08');
  await propose('utcOffset=+01:00');
  assert.deepEqual(marketOf(node.view.chain, 'spot')?.params.tariffs, [
    { season: 101, fromMinute: 0, retail: 240n, feedIn: 80n, weekdays: 96 },
    { season: 101, fromMinute: 0, retail: 320n, feedIn: 80n },
  ]);
});
