// What the commands that found a chain or open a market write without being told, and what they
// refuse to found. test/e2e/sameSettings.long.test.ts compares all routes with each other.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { useRegister } from '../../community/src/office/openRegister.js';
import { writeCommunity } from '../../community/src/register/community.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { defaultOf, type MarketConfig, PARAM_NAMES, pricedAt } from '../../core/src/markets.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { marketOf } from '../../state/src/chain.js';
import { type Genesis, readGenesis } from '../../state/src/genesis/genesis.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import * as genesis from '../src/commands/genesis.js';
import * as grid from '../src/commands/grid.js';
import * as market from '../src/commands/market.js';
import { askAnswers } from '../src/setup/questions.js';
import { type Ran, runCommand } from './run.js';
import { TestNode } from './testNode.js';

const dir = createTempFolder('founding');
const FEEDER = 'examples/feeder/hill.json';
const PRICES = ['--feed-in', '0.08', '--retail', '0.30'];
const TARIFFS = ['--param', 'tariffs=06:00/0.34/0.08,22:00/0.24/0.08'];
const KEYS = ['centre', 'grid'].flatMap((name) => [`--${name}`, toHex(person(name).key)]);
const VALIDATORS = [{ name: 'v1', organisation: 'v1', publicKey: toHex(person('v1').key) }];

let files = 0;
const nameFile = (): string => join(dir, `${files++}.json`);
const run = (...args: string[]): Promise<Ran> => runCommand([genesis], ['genesis', ...args]);
const begin = (file: string, ...args: string[]): Promise<Ran> =>
  run('new', file, '--name', 'park', '--currency', 'EUR', ...KEYS, ...PRICES, ...args);
const read = (file: string): Genesis =>
  readGenesis({ ...JSON.parse(readFileSync(file, 'utf8')), validators: VALIDATORS });

async function found(...args: string[]): Promise<Genesis & { readonly market: MarketConfig }> {
  const file = nameFile();
  assert.equal((await begin(file, ...args)).message, '');
  const made = read(file);
  return { ...made, market: present(made.markets[0], 'a market') };
}

async function assertRefused(expected: RegExp, ...args: string[]): Promise<void> {
  const file = nameFile();
  assert.match((await begin(file, ...args)).message, expected);
  assert.ok(!existsSync(file));
}

async function startNode(t: TestContext, more: object = {}) {
  const node = await TestNode.start({
    genesis: testGenesis(['ann'], more),
    modules: [market, grid],
    keys: ['v1'],
  });
  t.after(() => node.stop());
  node.view.block(1000n);
  const send = (...args: string[]): Promise<Ran> =>
    node.run([...args, '--dir', node.dir, '--key', node.file('v1.json')]);
  const propose = async (id: string, ...args: string[]): Promise<MarketConfig> => {
    assert.equal((await send('market', 'propose', id, ...args)).message, '');
    return present(marketOf(node.view.chain, id), 'the market was approved');
  };
  return { node, send, propose };
}

test('genesis new and add-market write a private market that punishes inflated bids', async () => {
  const file = nameFile();
  await begin(file);
  const second = ['--id', 'street', '--mechanism', 'neighbourhood', '--param', 'edges=a:b'];
  await run('add-market', file, ...second, ...PRICES);
  const { markets } = read(file);
  for (const { params } of markets) {
    const { anonymous, poolCounterparty, residualSharing, bondByBid } = params;
    assert.ok(anonymous && poolCounterparty && residualSharing && bondByBid);
    assert.equal(params.estimate, 'usual');
  }
  assert.deepEqual(
    markets.map(({ params }) => params.penalty),
    [false, true],
  );
});

test('a proposed market gets the settings that the rules of its chain have', async (t) => {
  for (const [format, expected] of [
    [5, [false, false, false]],
    [6, [true, false, false]],
    [8, [true, true, false]],
    [9, [true, true, true]],
  ] as const) {
    const { propose } = await startNode(t, { format });
    const { params } = await propose('street', '--mechanism', 'uniform', ...PRICES);
    assert.deepEqual([params.anonymous, params.residualSharing, params.poolCounterparty], expected);
  }
});

test('genesis new writes retention, notice, countersigning, sheets and four decimals', async () => {
  const { consensus, layout, priceDecimals } = await found();
  const { centreRetentionDays, nodeRetentionDays, noticeDays, checkpointMinutes } = consensus;
  assert.deepEqual(
    [centreRetentionDays, nodeRetentionDays, noticeDays, checkpointMinutes, layout, priceDecimals],
    [400, 45, 7, 360, 'sheets', 4],
  );
});

test('genesis new guesses no currency', async () => {
  const { message } = await run('new', nameFile(), '--name', 'park', ...KEYS, ...PRICES);
  assert.match(message, /required option '--currency/);
  const blank = ['--name', 'park', '--currency', ' ', ...KEYS, ...PRICES];
  assert.match((await run('new', nameFile(), ...blank)).message, /--currency: .* such as EUR/);
  assert.equal((await found('--currency', ' EUR ')).currency, 'EUR');
});

test('options replace the settings, and those that depend on them follow', async () => {
  const plain = await found('--param', 'anonymous=off', '--consensus', 'noticeDays=0');
  assert.deepEqual([plain.market.params.anonymous, plain.consensus.noticeDays], [false, 0]);
  assert.equal((await found('--param', 'correctionDays=90')).consensus.nodeRetentionDays, 90);
  const street = ['--mechanism', 'neighbourhood', '--param', 'pricing=internal'];
  const { params } = (await found(...street, '--module', 'credit=off')).market;
  assert.deepEqual([params.penalty, params.tick], [false, 10n]);
  assert.ok(!(await found('--param', 'residualSharing=off')).market.params.residualSharing);
});

test('phases and the reading deadline shrink with the period', async () => {
  const { offsets, params } = (await found('--period-ms', '300000')).market;
  assert.deepEqual([offsets, params.readingDeadlineMs], [[60_000n, 100_000n, 260_000n], 200_000n]);
  const fitting = await found('--period-ms', '600000', '--offset', 'pay=590000');
  assert.deepEqual(fitting.market.offsets, [180_000n, 300_000n, 590_000n]);
  await found('--mechanism', 'reputation', '--feeder', FEEDER, '--period-ms', '120000');
  const short = ['--period-ms', '300000'];
  await assertRefused(/^offsets\.pay: .* 300000 ms/, ...short, '--offset', 'pay=400000');
  await assertRefused(/^offsets\.clear: .* close/, ...short, '--offset', 'clear=1000');
});

test("--paper writes that paper's mechanism with its bare rules", async () => {
  for (const [paper, mechanism, changed, ...more] of [
    ['000', 'call', []],
    ['001', 'two-round', ['credit', 'penalty']],
    ['002', 'reputation', [], '--feeder', FEEDER],
    ['003', 'neighbourhood', ['edges'], '--feeder', FEEDER],
    ['004', 'bilateral', []],
  ] as const) {
    const made = await found('--paper', paper, ...more);
    const { params } = made.market;
    const differing = PARAM_NAMES.filter(
      (name) =>
        !['feedIn', 'retail', 'maxOrders'].includes(name) &&
        `${params[name]}` !== `${defaultOf(mechanism, name)}`,
    );
    assert.deepEqual([made.market.mechanism, differing], [mechanism, changed]);
    assert.equal(made.consensus.nodeRetentionDays, 45);
  }
  await assertRefused(/--paper: expected one of 000/, '--paper', '005');
  await assertRefused(/cannot be used with/, '--paper', '000', '--mechanism', 'uniform');
});

/** In Vienna it is 06:30 in summer and 05:30 in winter. */
const listRetailAtDawn = (config: MarketConfig): readonly number[] =>
  [6, 0].map((month) => {
    const { retail, feedIn } = pricedAt(config, BigInt(Date.UTC(2027, month, 1, 4, 30))).params;
    return Number((retail * 8n) / feedIn);
  });

test('prices by time of day in a genesis file need a zone', async () => {
  await assertRefused(/--zone Europe\/Vienna/, ...TARIFFS);
  const vienna = await found(...TARIFFS, '--zone', 'Europe/Vienna');
  assert.deepEqual(listRetailAtDawn(vienna.market), [34, 24]);
  const { params } = (await found(...TARIFFS, '--zone', 'Asia/Kolkata')).market;
  assert.deepEqual([params.utcOffset, params.summerTime], ['+05:30', 'none']);
  await found(...TARIFFS, '--param', 'utcOffset=+00:00');
  await assertRefused(/--param utcOffset=-05:00/, ...TARIFFS, '--zone', 'America/New_York');
  await assertRefused(/--param utcOffset=\+10:00/, ...TARIFFS, '--zone', 'Australia/Sydney');
  await assertRefused(/unknown time zone/, ...TARIFFS, '--zone', 'Vienna');
  const file = nameFile();
  await begin(file);
  const second = await run('add-market', file, '--id', 'street', ...PRICES, ...TARIFFS);
  assert.match(second.message, /--zone Europe\/Vienna/);
});

test("proposed prices by time of day take the register's zone", async (t) => {
  const { node, send, propose } = await startNode(t);
  const opening = ['--mechanism', 'metered', ...PRICES, ...TARIFFS];
  const spot = [...PRICES, ...TARIFFS];
  const assertAsks = async (): Promise<void> => {
    assert.match((await send('market', 'propose', 'spot', ...spot)).message, /--zone/);
    assert.match((await send('market', 'propose', 'street', ...opening)).message, /--zone/);
  };
  await assertAsks();
  await useRegister(node.dir, () => undefined, { create: true });
  await assertAsks();
  await useRegister(node.dir, (register) =>
    register.transact(() => writeCommunity(register, { zone: 'Europe/Vienna' })),
  );
  assert.deepEqual(listRetailAtDawn(await propose('spot', ...spot)), [34, 24]);
  assert.deepEqual(listRetailAtDawn(await propose('street', ...opening)), [34, 24]);
  // A market keeps the zone that it has.
  await propose('spot', '--zone', 'Europe/Helsinki');
  const later = await propose('spot', '--param', 'tariffs=07:00/0.34/0.08,22:00/0.24/0.08');
  assert.equal(later.params.utcOffset, '+02:00');
});

test('a market that runs in UTC takes other changes, and a zone', async (t) => {
  const tariffs = [
    { from: '06:00', retail: '0.34', feedIn: '0.08' },
    { from: '22:00', retail: '0.24', feedIn: '0.08' },
  ];
  const params = { feedIn: '0.08', retail: '0.30', tariffs };
  const { propose } = await startNode(t, { markets: [{ id: 'spot', mechanism: 'call', params }] });
  assert.deepEqual(listRetailAtDawn(await propose('spot', '--param', 'anonymous=on')), [24, 24]);
  assert.deepEqual(listRetailAtDawn(await propose('spot', '--zone', 'Europe/Vienna')), [34, 24]);
});

test('setup founds reputation only on a feeder, and neighbourhood only on a graph', async () => {
  const answers = { name: 'Hill', country: 'AT', zone: 'Europe/Vienna' };
  const ports = { console: 9300, rpc: 9100, peers: 9000, homes: 9200 };
  for (const mechanism of ['reputation', 'neighbourhood']) {
    const place = { dir: join(dir, mechanism), ports };
    const wanted = { ...answers, ...place, market: mechanism, feedIn: '0.08', retail: '0.30' };
    await assert.rejects(createCommunity(wanted), /--feeder/);
    await assert.rejects(askAnswers(wanted), /--feeder is missing/);
    assert.ok(!existsSync(place.dir));
    await createCommunity({ ...wanted, feeder: FEEDER });
    const { feeder, markets } = read(join(place.dir, 'genesis.json'));
    assert.equal(feeder.length, 4);
    assert.equal(markets[0]?.params.edges.length, mechanism === 'neighbourhood' ? 4 : 0);
  }
  const other = { ...answers, dir: join(dir, 'other'), ports, market: 'sharing', price: '0.1' };
  await assert.rejects(createCommunity({ ...other, feeder: FEEDER }), /--feeder applies only/);
});

test('genesis new, add-market and market propose ask for the feeder or graph', async (t) => {
  await assertRefused(/--feeder .* security=off/, '--mechanism', 'reputation');
  await assertRefused(/--feeder .* edges=/, '--mechanism', 'neighbourhood');
  await found('--mechanism', 'reputation', '--module', 'security=off');
  const alone = await found('--mechanism', 'neighbourhood', '--param', 'edges=none');
  assert.deepEqual(alone.market.params.edges, []);
  const file = nameFile();
  await begin(file);
  const add = (mechanism: string): Promise<Ran> =>
    run('add-market', file, '--id', mechanism, '--mechanism', mechanism, ...PRICES);
  assert.match((await add('reputation')).message, /add-line/);
  await run('add-line', file, '--id', 'main', '--from', 'a', '--to', 'b', '--capacity', '9');
  for (const mechanism of ['reputation', 'neighbourhood'])
    assert.equal((await add(mechanism)).message, '');
  assert.deepEqual(read(file).markets[2]?.params.edges, [{ from: 'a', to: 'b' }]);
  const { send } = await startNode(t);
  const open = (mechanism: string): Promise<Ran> =>
    send('market', 'propose', 'street', '--mechanism', mechanism, ...PRICES);
  assert.match((await open('neighbourhood')).message, /--param edges=/);
  assert.match((await open('reputation')).message, /busbar grid feeder/);
});

test('a long street takes as many orders as its graph can carry', async () => {
  const lines = Array.from({ length: 100 }, (_, i) => ({
    id: `l${i}`,
    from: `b${i}`,
    to: `b${i + 1}`,
    capacity: '50',
  }));
  const file = nameFile();
  writeFileSync(file, JSON.stringify({ lines }));
  const made = await found('--mechanism', 'neighbourhood', '--feeder', file);
  assert.equal(made.market.params.maxOrders, 4000);
});

test('consensus 8.5s: the commands add a first feeder and graph from version 10', async (t) => {
  const params = { feedIn: '0.08', retail: '0.30' };
  const markets = [
    { id: 'spot', mechanism: 'reputation', params },
    { id: 'street', mechanism: 'neighbourhood', params },
  ];
  const graph = ['market', 'propose', 'street', '--param'];
  const old = await startNode(t, { format: 9, markets });
  assert.match((await old.send('grid', 'feeder', FEEDER)).message, /rules version 10/);
  assert.match((await old.send(...graph, 'edges=a:b')).message, /version 10/);
  const { send } = await startNode(t, { format: 10, markets });
  assert.equal((await send('grid', 'feeder', FEEDER)).message, '');
  assert.match((await send('grid', 'feeder', FEEDER)).message, /cannot change/);
  assert.match((await send(...graph, 'edges=a:b,b:c')).out, /edges none -> a:b,b:c/);
  assert.match((await send(...graph, 'edges=a:c')).message, /cannot change/);
});

test('script-genesis-defaults: genesis check names what a file lacks', async () => {
  const check = async (json: object) => {
    const file = nameFile();
    writeFileSync(file, JSON.stringify({ ...json, validators: VALIDATORS }));
    const { missingSettings } = JSON.parse((await run('check', file, '--json')).out);
    const names = missingSettings.map(({ name }: { name: string }) => name);
    return { names, text: (await run('check', file)).out };
  };
  const file = nameFile();
  await begin(file, '--mechanism', 'reputation', '--feeder', FEEDER);
  const json = JSON.parse(readFileSync(file, 'utf8'));
  assert.deepEqual((await check(json)).names, []);
  assert.deepEqual((await check({ ...json, feeder: undefined })).names, ['feeder']);

  const tariffs = [
    { from: '06:00', retail: '0.34', feedIn: '0.08' },
    { from: '22:00', retail: '0.24', feedIn: '0.08' },
  ];
  const params = { feedIn: '0.08', retail: '0.30', tariffs };
  const { names, text } = await check({
    ...json,
    format: 9,
    layout: undefined,
    consensus: {},
    feeder: undefined,
    money: { currency: 'EUR', priceDecimals: 3 },
    markets: [{ id: 'spot', mechanism: 'uniform', params }],
  });
  for (const name of ['rules', 'sheets', 'anonymous', 'retention', 'zone', 'priceDecimals'])
    assert.ok(names.includes(name), `${name} in ${names}`);
  assert.match(text, /^warning +missing: Expiry of old records/m);
  assert.match(text, /^note +missing: A time zone.*busbar market propose spot --zone ZONE/m);
  assert.match(text, /^note +missing: .*decimals.*It cannot be added to a running chain/m);
});
