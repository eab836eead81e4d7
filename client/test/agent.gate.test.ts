// What an agent does on its owner's terms, and how it says so.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { fromHex } from '../../core/src/bytes.js';
import { decodeTx, type TxOf } from '../../core/src/tx.js';
import { LIMITS } from '../../state/src/markets/metered/tables.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import type { AgentEvent } from '../src/agent/events.js';
import type { HomeOptions } from '../src/agent/home.js';
import { pairsOf } from '../../market/src/offerPairs.js';
import { sentenceOf } from '../src/agent/sentences.js';
import { DEFAULT_TERMS, type Terms } from '../src/agent/terms.js';
import { PERIOD_MS, Village, type Villager } from './village.js';

const PARAMS = { feedIn: '0.08', retail: '0.30' };
const spot = (mechanism: string) => ({ id: 'spot', mechanism, params: PARAMS });
const on = (terms: Partial<Terms>): Partial<HomeOptions> => ({
  terms: () => ({ ...DEFAULT_TERMS, ...terms }),
});

/** The first thing that each home said about the first period. */
async function saidBy(homes: readonly Villager[]): Promise<Readonly<Record<string, AgentEvent>>> {
  const village = new Village([spot('uniform')], homes);
  await village.step(1000);
  return Object.fromEntries([...village.told].reverse().map((event) => [event.home, event]));
}

test('an agent keeps to the terms of its owner', async () => {
  const said = await saidBy([
    { name: 'dear', netWh: 900, change: on({ sellFrom: 270n }) },
    { name: 'stingy', netWh: -900, change: on({ buyUpTo: 100n }) },
    { name: 'miser', netWh: -900, change: on({ buyUpTo: 70n }) },
    { name: 'green', netWh: -900, change: on({ onlyGreen: true }) },
    { name: 'greenSeller', netWh: 900, change: on({ onlyGreen: true }) },
    { name: 'paused', netWh: 900, change: on({ paused: true }) },
    { name: 'saving', netWh: -900, change: on({ reserve: 99_900_000n }) },
    { name: 'idle', netWh: 0 },
  ]);
  const seen = Object.fromEntries(
    Object.entries(said).map(([home, event]) => {
      if (event.what === 'bid') return [home, [event.side, event.energyWh, event.price]];
      return [home, event.what === 'quiet' ? event.why : event.what];
    }),
  );
  assert.deepEqual(seen, {
    dear: ['sell', 900n, 270n],
    stingy: ['buy', 900n, 100n],
    miser: 'terms',
    // It bids once the chain has its preference.
    green: 'unknown',
    greenSeller: ['sell', 900n, (said.greenSeller as { readonly price: bigint }).price],
    paused: 'paused',
    saving: 'money',
    idle: 'nothing',
  });
});

test('settlement 2.1: who cannot pay the bond of a sealed bid makes none', async () => {
  const poor = { available: 900_000n, pMaxImportW: 17_000n, pMaxExportW: 17_000n };
  const change = { account: () => poor };
  const village = new Village([spot('call')], [{ name: 'poor', netWh: 100, change }]);
  await village.step(1000);
  // 4250 Wh x 0.22; its collateral alone would be 0.022.
  assert.deepEqual(
    village.told.map((event) => event.what === 'quiet' && event.why),
    ['money'],
  );
});

test('where a file of the owner fails, the built-in function decides, and says so', async () => {
  const village = new Village(
    [spot('uniform')],
    [
      { name: 'odd', netWh: 900, change: { strategy: () => ({ side: 'sell' }) as never } },
      {
        name: 'broken',
        netWh: -900,
        change: {
          strategy() {
            throw new TypeError('x is not a function');
          },
        },
      },
    ],
  );
  await village.step(1000);
  const seen = village.told.map((event) => [event.home, event.what]);
  assert.deepEqual(seen, [
    ['odd', 'ownFile'],
    ['odd', 'bid'],
    ['broken', 'ownFile'],
    ['broken', 'bid'],
  ]);
});

test('market-two-round 7: quotes of the second round stop at what the owner allows', async () => {
  const fixed = (price: number, side: 'sell' | 'buy') => ({
    strategy: () => ({ side, energyWh: 900, price }),
  });
  const village = new Village(
    [spot('two-round')],
    [
      { name: 'a', netWh: 900, change: fixed(0.1, 'sell') },
      { name: 'b', netWh: 900, change: { ...fixed(0.2, 'sell'), ...on({ sellFrom: 199n }) } },
      { name: 'c', netWh: -900, change: fixed(0.15, 'buy') },
    ],
  );
  for (let nowMs = 1000; nowMs < PERIOD_MS; nowMs += 60_000) await village.step(nowMs);
  const [sent, ...more] = village.sent.filter(({ kind }) => kind === 'adjust');
  assert.deepEqual(more, []);
  const { chainId } = village.view.chain;
  const tx = decodeTx(chainId, present(fromHex(sent?.bytes ?? ''), 'hex')) as TxOf<'adjust'>;
  // The reference is 0.100: without a limit the first quote would be 0.190.
  assert.deepEqual(tx.body.prices, [199_000n, 199_000n]);
});

test('homes agree in pairs, the largest first, where both gain', () => {
  const offer = (account: string, energyWh: bigint, price: bigint) => ({
    ...{ account, energyWh, price },
    side: price < 150n ? ('sell' as const) : ('buy' as const),
  });
  const offers = [
    ...[offer('a', 500n, 101n), offer('b', 300n, 200n)],
    ...[offer('c', 900n, 120n), offer('d', 800n, 250n)],
  ];
  const seen = pairsOf(offers, 5n).map((p) => [p.seller, p.buyer, p.energyWh, p.price]);
  assert.deepEqual(seen, [
    ['c', 'd', 800n, 185n],
    ['c', 'b', 100n, 160n],
    ['a', 'b', 200n, 150n],
  ]);
  assert.deepEqual(pairsOf(offers.slice(0, 1), 1n), []);
});

test('market-bilateral L2: homes without a common process agree over chain and nodes', async () => {
  const market = { id: 'spot', mechanism: 'bilateral', params: PARAMS };
  const village = new Village(
    [market],
    [
      { name: 'sun', netWh: 900, isAlone: true },
      { name: 'flat', netWh: -400, isAlone: true },
      { name: 'mill', netWh: -300, isAlone: true },
    ],
  );
  for (let nowMs = 1000; nowMs < 4.2 * PERIOD_MS; nowMs += 90_000) await village.step(nowMs);
  const asked = { market: 'spot', period: '4' };
  const { clearing } = await village.client.call('market_period', asked);
  assert.deepEqual(clearing?.trades.map(({ energyWh }) => energyWh).sort(), ['300', '400']);
});

test('market-metered 2: limits that got lost are sent again until the chain has them', async () => {
  const village = new Village(
    [spot('metered')],
    [{ name: 'ann', netWh: -500, change: on({ buyUpTo: 200n }) }],
  );
  const { client } = village;
  const honest = client.call.bind(client);
  // The node says that it took them, and forgets them.
  const forgetful = async (...asked: Parameters<typeof honest>) =>
    asked[0] === 'tx_submit' && village.nowMs < PERIOD_MS
      ? { status: 'accepted' }
      : honest(...asked);
  Object.assign(client, { call: forgetful });
  for (let nowMs = 1000; nowMs < 5 * PERIOD_MS; nowMs += 90_000) await village.step(nowMs);
  const [held] = village.view.world().entries(LIMITS);
  assert.deepEqual(
    held?.value.terms.map(({ fromPeriod, buyUpTo }) => [fromPeriod, buyUpTo]),
    [[2n, 200n]],
  );
  assert.equal(village.sent.filter(({ kind }) => kind === 'limits').length, 2);
  assert.equal(village.told.filter(({ what }) => what === 'limits').length, 1);
});

test('what an agent did is said in a sentence', () => {
  const at = { atMs: 0, startMs: 12.25 * 3_600_000, market: 'spot' };
  const writing = { currency: 'EUR', priceDecimals: 3 };
  const traded = { what: 'traded', side: 'sell', energyWh: 840n, price: 160n } as const;
  assert.equal(
    sentenceOf({ ...at, ...traded, gain: 67_200n, restWh: 60n }, writing),
    'For 12:15 UTC: filled: the home sold 0.84 kWh at 0.160 EUR per kWh, 0.067 EUR more than ' +
      'the grid pays; the other 0.06 kWh are traded with the grid.',
  );
  const shared = { what: 'shared', side: 'buy', energyWh: 675n, price: 190n } as const;
  assert.equal(
    sentenceOf({ ...at, ...shared, gain: 74_250n }, writing),
    'For 12:15 UTC: the home bought 0.675 kWh from neighbours at 0.190 EUR per kWh, ' +
      '0.074 EUR better than with the grid alone.',
  );
  const loss = { gain: -20_000n, restWh: 0n };
  const sayLoss = (
    event: typeof shared | (Omit<typeof traded, 'side'> & { side: 'buy' | 'sell' }),
  ) => sentenceOf({ ...at, ...event, ...loss }, writing);
  assert.match(sayLoss(shared), /, 0\.020 EUR worse than with the grid alone, because a reading/);
  assert.match(sayLoss(traded), /, 0\.020 EUR less than the grid pays\.$/);
  assert.match(sayLoss({ ...traded, side: 'buy' }), /, 0\.020 EUR more than the grid charges\.$/);
  assert.equal(
    sentenceOf({ ...at, what: 'quiet', why: 'paused' }, writing),
    'For 12:15 UTC: no bid, because trading is paused.',
  );
  assert.match(
    sentenceOf({ ...at, what: 'limits', sellFrom: undefined, buyUpTo: undefined }, writing),
    /apart from any orders and contracts, the home .* buys only from the grid\.$/,
  );
});

test('settlement 7: what a home bought and will not need goes to one that needs more', async () => {
  const market = { id: 'spot', mechanism: 'bilateral', params: PARAMS };
  const period = 4;
  /** Of the fourth period, until contracts are made, and then. */
  const changing = (before: number, after: number): Partial<HomeOptions> => ({
    forecast({ startMs }) {
      if (startMs !== period * PERIOD_MS) return undefined;
      const wh = village.nowMs < 3 * PERIOD_MS ? before : after;
      return { low: wh, likely: wh, high: wh };
    },
  });
  const village: Village = new Village(
    [market],
    [
      { name: 'sun', netWh: 1000, change: changing(1000, 1000) },
      { name: 'flat', netWh: -500, change: changing(-900, -500) },
      { name: 'mill', netWh: -500, change: changing(-100, -500) },
    ],
  );
  for (let nowMs = 1000; nowMs < (period + 0.2) * PERIOD_MS; nowMs += 90_000)
    await village.step(nowMs);
  const asked = { market: 'spot', period: String(period) };
  const { clearing } = await village.client.call('market_period', asked);
  const bought = clearing?.trades.map(({ buyer, energyWh }) => [buyer, energyWh]);
  assert.deepEqual(bought, [
    [village.accountOf('flat'), '500'],
    [village.accountOf('mill'), '100'],
    [village.accountOf('mill'), '400'],
  ]);
});

test('market-reputation 1.6: who wants green energy alone chooses green sellers', async () => {
  const genesis = repGenesis(['coal', 'sun', 'flat'], { green: ['sun'], format: 5 });
  const asking = (price: number, side: 'sell' | 'buy') => ({
    strategy: () => ({ side, energyWh: 500, price }),
  });
  const village: Village = new Village({ genesis }, [
    { name: 'coal', netWh: 500, change: asking(0.1, 'sell') },
    { name: 'sun', netWh: 500, change: asking(0.15, 'sell') },
    {
      ...{ name: 'flat', netWh: -500 },
      change: {
        ...asking(0.25, 'buy'),
        ...on({ onlyGreen: true }),
        isGreen: (account) => account === village.accountOf('sun'),
      },
    },
  ]);
  for (let nowMs = 1000; nowMs < 3_700_000; nowMs += 60_000) await village.step(nowMs);
  const traded = village.told.flatMap((event) => (event.what === 'traded' ? [event.home] : []));
  assert.deepEqual(traded.sort(), ['flat', 'sun']);
});

test('settlement 12: a home says that its unsold energy may still be shared', async () => {
  const market = { ...spot('uniform'), params: { ...PARAMS, residualSharing: true } };
  const village = new Village([market], [{ name: 'sun', netWh: 900 }]);
  for (let ms = 1000; ms < PERIOD_MS; ms += PERIOD_MS / 15) await village.step(ms);
  const event = village.told.find(({ what }) => what === 'untraded') ?? assert.fail('no news');
  assert.match(
    sentenceOf(event, { currency: 'EUR', priceDecimals: 3 }),
    /0\.9 kWh, so they are shared with neighbours or traded with the grid\.$/,
  );
});
