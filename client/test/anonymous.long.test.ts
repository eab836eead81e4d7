// Anonymous trade (interfaces "Anonymous trade"): home programs trade in every market through their
// own tokens, while households ask every RPC method and read every event. Calls are made from the
// methods' schemas, so a new method is covered without a line here.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { z } from 'zod';
import type { PeriodIndex } from '../../core/src/amount.js';
import { decodeBlock } from '../../core/src/block.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { ProtocolError } from '../../core/src/errors.js';
import { parseAccount, printAccount } from '../../core/src/ids.js';
import { contractIdOf } from '../../core/src/listing.js';
import { hasParam, type Mechanism, TRADING_MECHANISMS } from '../../core/src/markets.js';
import type { Tx } from '../../core/src/tx.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { showTx } from '../../rpc/src/methods/show.js';
import { served } from '../../rpc/src/methods/serve.js';
import { METHODS } from '../../rpc/src/methods/table.js';
import { keysField } from '../../rpc/src/methods/witnessForm.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { asksOf } from '../../rpc/test/methods/asks.js';
import { assertFits } from '../../rpc/test/methods/fits.js';
import { listPricedEvents } from '../../rpc/test/methods/marketEvents.js';
import { CONTRACTS } from '../../state/src/markets/reputation/tables.js';
import { SETTLEMENTS, TABLES, TRADES } from '../../state/src/schema.js';
import type { AnyTable } from '../../state/src/table.js';
import { person } from '../../state/test/harness.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { createSession, Village, type Villager } from './village.js';

/** `flat` buys from `sun` only, so `mill` is a stranger to it; `idle` and `guest` never bid. */
const NET_WH = { sun: 700, mill: -430, flat: -170, idle: 0, guest: 0 };
type Name = keyof typeof NET_WH;

/** They write, or need a connection. Events are read below. */
const NOT_READS =
  /^(events_|tx_submit|listing_sign$|meter_submitLive|home_reportAlarm|rpc\.discover)/;
/** What the manual lists as public: the member list, keys, credit and energy source. */
const PUBLIC_METHODS = ['account_get', 'account_find', 'credit_history', 'chain_genesis'];
const PUBLIC_LEAVES = [7, 26, 155];

type Values = Readonly<Record<string, readonly unknown[]>>;
type Call = readonly [method: string, params: Readonly<Record<string, unknown>>];

const HOMES = Object.entries(NET_WH).map(([name, netWh]) => ({ name, netWh, isAlone: true }));

function createVillage(
  mechanism: Mechanism,
  anonymous: boolean,
  homes: readonly Villager[] = HOMES,
): Village {
  // The default auction gives up its least valuable trade, which here would be the only one.
  const rule = hasParam(mechanism, 'rule') && { rule: 'average' };
  const params = { feedIn: '0.08', retail: '0.30', anonymous, ...rule };
  const markets = [{ id: 'spot', mechanism, params }];
  return new Village({ genesis: { ...repGenesis(homes.map(({ name }) => name)), markets } }, homes);
}

/** Values for parameters by their names. Blocks up to `fromHeight` have been read before. */
function listValues({ view }: Village, accounts: readonly string[], fromHeight: bigint): Values {
  const [world, { chainId }, { height: tip, timeMs }] = [view.world(), view.chain, view.tip()];
  const heights = Array.from(
    { length: Number(tip - fromHeight) },
    (_, i) => tip - BigInt(i),
  ).filter((height) => (view.receiptsOf(height) ?? []).length > 0);
  const txs = heights
    .flatMap((height) => decodeBlock(view.blockBytes(height) ?? assert.fail())?.txs ?? [])
    .map((bytes) => showTx(chainId, bytes))
    .filter(({ kind }) => kind !== 'reading');
  const contracts = [
    ...world.entries(TRADES).map(({ key }) => contractIdOf(chainId, key)),
    ...world.entries(CONTRACTS).map(({ key }) => key.id),
  ];
  const now = timeMs / (view.chain.markets[0]?.periodMs ?? 1n);
  return {
    account: accounts,
    meter: accounts,
    market: ['spot'],
    height: heights.map(String),
    period: [-3n, -2n, 1n, 2n, 3n].filter((n) => now + n >= 0n).map((n) => String(now + n)),
    id: [...txs.map(({ id }) => id), ...contracts].map(toHex),
    from: ['0'],
    to: ['9999999999'],
    at: [['999999999']],
    kind: ['entry', 'trade'],
    fromHeight: ['0'],
    fromHash: [toHex(chainId)],
    publicKey: [toHex(person('mill').key)],
    aggregator: accounts,
    name: ['spot'],
    day: ['1'],
    run: ['1'],
    kinds: [['entry', 'trade']],
    tie: ['valley'],
    side: ['buy'],
    fromPeriod: ['0'],
    periods: ['4'],
    time: ['0'],
    uptimeMs: ['0'],
    after: ['0'],
    number: ['0'],
    part: ['book'],
    page: ['0'],
  };
}

/** Optional parameters that select what an answer is about. */
const SELECTING = ['account', 'period', 'id', 'kind'];

function listCalls({ view }: Village, values: Values): readonly Call[] {
  const leaves = (TABLES as readonly AnyTable[])
    .filter(({ kind }) => !PUBLIC_LEAVES.includes(kind))
    .flatMap((table) =>
      view
        .world()
        .entries(table)
        .map(({ keyBytes }) => ({ kind: String(table.kind), key: toHex(keyBytes) })),
    );
  const witnessed = leaves.map(({ kind, key }) =>
    toHex(encode(keysField, [{ kind: Number(kind), key: fromHex(key) ?? assert.fail() }])),
  );
  const fromGenesis = { fromHeight: '0', fromHash: toHex(view.chain.chainId), hasWitness: false };
  return Object.entries(METHODS).flatMap(([method, { scope, params }]): readonly Call[] => {
    if (!['read', 'trade'].includes(scope) || NOT_READS.test(method)) return [];
    if (method === 'proof_get') return leaves.map((leaf) => [method, leaf]);
    if (method === 'light_leaves')
      return leaves.filter(({ kind }) => kind === '17').map((leaf) => [method, { leaves: [leaf] }]);
    if (method === 'light_witness')
      return witnessed.map((keys) => [method, { keys, height: `${view.tip().height}` }]);
    if (method === 'light_update')
      return witnessed.map((keys) => [method, { ...fromGenesis, keys }]);
    let all: Record<string, unknown>[] = [{}];
    for (const [name, field] of Object.entries<z.ZodType>(params.shape)) {
      const isOptional = field.safeParse(undefined).success;
      const isBlock = name === 'height' && method.startsWith('chain_');
      if (isOptional && !SELECTING.includes(name) && !isBlock) continue;
      const some = values[name] ?? assert.fail(`give values for ${name} of ${method}`);
      const named = all.flatMap((one) => some.map((value) => ({ ...one, [name]: value })));
      all = isOptional && method !== 'event_proof' ? [...all, ...named] : named;
    }
    return all.map((one) => [method, one]);
  });
}

/** What `asker` can learn about the trading of `stranger`, by the route. */
async function findLeaks(
  village: Village,
  [asker, stranger]: readonly [Name, Name],
  fromHeight: bigint,
): Promise<readonly string[]> {
  const { id } = village.walletOf(stranger);
  const [other, idle] = [printAccount(id), village.accountOf('idle')];
  const names = (text: string): boolean => text.includes(other) || text.includes(toHex(id));
  const client = village.clientOf(asker) as { call(name: string, asked: object): Promise<unknown> };
  const ask = (method: string, params: object): Promise<string> =>
    client.call(method, params).then(
      (answer) => {
        if (method in CHECKED) assertFits(method, answer);
        return JSON.stringify(answer);
      },
      (error: unknown) => (error instanceof ProtocolError ? error.code : Promise.reject(error)),
    );
  const leaks: string[] = [];
  const values = listValues(village, [other, village.accountOf(asker)], fromHeight);
  for (const [method, params] of listCalls(village, values)) {
    if (PUBLIC_METHODS.includes(method)) continue;
    const [question, answer] = [JSON.stringify(params), await ask(method, params)];
    // A question about the stranger has to get the answer that one about an idle home gets.
    const isLeak = question.includes(other)
      ? answer.replaceAll(other, idle) !==
        (await ask(method, JSON.parse(question.replaceAll(other, idle))))
      : names(answer);
    if (isLeak) leaks.push(method === 'proof_get' ? `leaf ${params.kind}` : method);
  }
  const { port } = served(village.view);
  const isShown = port.eventsFor(createSession(village.accountOf(asker))) ?? assert.fail();
  const events = (values.height as string[]).flatMap(
    (height) => port.events(BigInt(height))?.upTo('account') ?? [],
  );
  if (names(JSON.stringify(toJson(events.filter(isShown))))) leaks.push('events');
  return leaks;
}

/** Answers that lose fields, and still have to fit their published schemas. */
const CHECKED = { market_book: 1, market_period: 1, offer_list: 1, right_list: 1, chain_block: 1 };

const STEPS_PER_PERIOD = 90;
const SETTLED = 4 * STEPS_PER_PERIOD;
/** In these steps there are books and boards, then trades, then settlements and duties to read. */
const LOOKS = [10, 85, SETTLED];

async function trade(mechanism: Mechanism, anonymous: boolean) {
  const village = createVillage(mechanism, anonymous);
  const periodMs = Number(village.view.chain.markets[0]?.periodMs);
  const { view } = village;
  const body = { market: '', isWilling: true };
  view.block(
    1n,
    HOMES.map(({ name }) => view.test.tx(person(name), 'volunteer', body)),
  );
  const leaks = new Set<string>();
  // That a household verifies is no secret.
  let readHeight = view.tip().height;
  const firstStep = hasTrait(mechanism, 'negotiatesContracts') ? 2 * STEPS_PER_PERIOD : 0;
  for (let step = 0; step <= firstStep + SETTLED; step++) {
    // Only sealed bids need every step.
    const isLook = LOOKS.includes(step - firstStep);
    if (step % 5 !== 0 && (step > STEPS_PER_PERIOD || !hasTrait(mechanism, 'sealsBids'))) continue;
    await village.step(1000 + Math.floor((step * periodMs) / STEPS_PER_PERIOD));
    if (!isLook) continue;
    const pairs = [['guest', 'sun'] as const, ['flat', 'mill'] as const];
    for (const pair of pairs)
      for (const leak of await findLeaks(village, pair, readHeight)) leaks.add(leak);
    readHeight = village.view.tip().height;
  }
  return { village, leaks: [...leaks].sort() };
}

for (const mechanism of TRADING_MECHANISMS.filter((one) => hasParam(one, 'anonymous')))
  test(`${mechanism}: homes trade anonymously, and no route names a neighbour's bid`, async () => {
    const { village, leaks } = await trade(mechanism, true);
    assert.deepEqual(leaks, []);
    const world = village.view.world();
    assert.ok(world.entries(SETTLEMENTS).some(({ value }) => value.tradedWh > 0n));
    const deals = [...world.entries(TRADES), ...world.entries(CONTRACTS)];
    const buyers = new Set(deals.map(({ value }) => printAccount(value.buyer)));
    assert.deepEqual(buyers, new Set(['mill', 'flat'].map((name) => village.accountOf(name))));
    const market = village.view.chain.markets[0]?.id ?? '';
    const events = listPricedEvents(village.view).filter(({ price }) => price !== null);
    const period = events[0]?.period ?? assert.fail('no event has a price');
    const parts = events.filter((event) => event.period === period);
    const total = asksOf(village.view).market_prices({
      market,
      to: BigInt(period) + 1n,
      periods: 1,
    });
    const energyWh = parts.reduce((sum, one) => sum + Number(one.energyWh), 0);
    const money = parts.reduce((sum, one) => sum + Number(one.energyWh) * Number(one.price), 0);
    assert.equal(energyWh, Number(total.energies[0]));
    assert.ok(Math.abs(money / energyWh - Number(total.prices[0])) <= 1);
  });

test('without the parameter, the same walk finds the accounts', async () => {
  const { leaks } = await trade('uniform', false);
  const routes = ['account_orders', 'chain_block', 'contract_get', 'events'];
  const more = ['leaf 17', 'leaf 24', 'light_leaves', 'market_book', 'market_period'];
  for (const route of [...routes, ...more, 'market_quotes', 'light_update', 'light_witness'])
    assert.ok(leaks.includes(route), `${route} is not among ${leaks.join(', ')}`);
});

test('a buyer chooses a seller by its alias, which changes with each bid', async () => {
  const createHome = (name: string, netWh: number, price: number): Villager => {
    const bid = { side: netWh > 0 ? 'sell' : 'buy', energyWh: Math.abs(netWh), price } as const;
    return { name, netWh, isAlone: true, change: { strategy: () => bid } };
  };
  const homes = [createHome('coal', 900, 0.1), createHome('sun', 500, 0.15)];
  const village = createVillage('reputation', true, [...homes, createHome('flat', -500, 0.25)]);
  const { view } = village;
  const readBoard = async (period: bigint) => {
    const asked = { market: 'spot', period: String(period) };
    const startMs = Number((period - 1n) * 3_600_000n);
    for (const ms of [1000, 70_000, 150_000, 241_000, 300_000, 340_000, 361_000])
      await village.step(startMs + ms);
    const { reputation } = await village.clientOf('flat').call('market_period', asked);
    return reputation?.board.sellers.map(({ account }) => account) ?? [];
  };
  const [, dearer = assert.fail('no board')] = await readBoard(1n);
  const choose = (partner: string): Tx =>
    view.test.tx(person('flat'), 'choose', {
      market: 'spot',
      period: 1n as PeriodIndex,
      biddingRound: 1,
      decline: false,
      energyWh: undefined,
      partners: [parseAccount(partner)],
    });
  const { refused } = view.block(370_000n, [choose(village.accountOf('idle')), choose(dearer)]);
  assert.deepEqual(refused, [], 'no refusal tells who has no quote');
  await village.step(481_000);
  const sellers = view
    .world()
    .entries(CONTRACTS)
    .map(({ value }) => printAccount(value.seller));
  assert.deepEqual(sellers, [village.accountOf('sun')]);
  const next = await readBoard(2n);
  assert.ok(next.length === 2 && !next.includes(dearer));
});

test('a vote turns anonymity on for past periods too, and never off', async () => {
  const village = createVillage('uniform', false);
  const { view } = village;
  await village.step(1000);
  const propose = (anonymous: boolean, period: bigint): Tx => {
    const market = view.chain.markets[0] ?? assert.fail();
    const config = { ...market, params: { ...market.params, anonymous } };
    const body = { market: 'spot', period: period as PeriodIndex, config };
    return view.test.tx(person('v1'), 'terms', body);
  };
  view.block(2000n, [propose(true, 4n)]);
  const asked = { market: 'spot', period: '1' };
  const { orders } = await village.clientOf('guest').call('market_book', asked);
  assert.deepEqual(
    orders.map(({ account }) => account),
    [undefined, undefined, undefined],
  );
  const { refused } = view.block(3000n, [propose(false, 8n)]);
  assert.deepEqual(
    refused.map(({ code }) => code),
    ['NOT_SUPPORTED'],
  );
});
