// A line that is too thin, with the agents of homes and the DSO's program on one chain
// without a clock: flag, fee, void pair, next round, curtailment, and who is told what of it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { served } from '../../rpc/src/methods/serve.js';
import { present } from '../../core/src/assert.js';
import { HOUR_MS } from '../../core/src/time.js';
import { Village } from '../../client/test/village.js';
import { GridProgram } from '../../operator/src/grid/program.js';
import { toJson } from '../../rpc/src/protocol/encode.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { streetGenesis } from '../../state/test/street.js';
import { auctioneersOf } from '../src/demo/auctioneers.js';
import { faultIn } from '../src/demo/feederSummary.js';
import { LineHistory, type PeriodLines } from '../src/demo/lineHistory.js';
import { LineWords } from '../src/demo/lineWords.js';
import { dealsOf } from '../src/demo/places.js';
import { simulatePlants } from '../src/demo/plants.js';

const feeder = {
  nodes: ['root', 'hill', 'town'],
  lines: [
    { id: 'thin', from: 'root', to: 'hill', capacity: '2' },
    { id: 'main', from: 'root', to: 'town', capacity: '50' },
  ],
};
const nodes = { sun: 'hill', barn: 'hill', flat: 'town', shop: 'town' };
const homeOf = (name: string, netWh: number, price: number) => {
  const side = netWh > 0 ? ('sell' as const) : ('buy' as const);
  return { name, netWh, change: { strategy: () => ({ side, energyWh: Math.abs(netWh), price }) } };
};

/** Periods 1 and 2, until the first is nearly delivered. A plant on the hill feeds in 0.5 kW. */
async function sunnyNoon() {
  const genesis = repGenesis(Object.keys(nodes), { feeder, nodes, params: { cUp: '0.08' } });
  const village = new Village({ genesis }, [
    ...[homeOf('sun', 1400, 0.1), homeOf('barn', 3000, 0.12)],
    ...[homeOf('flat', -1400, 0.25), homeOf('shop', -1000, 0.2)],
  ]);
  const { view, client } = village;
  const market = present(view.genesis.markets[0], 'a market');
  const grid = present(view.chain.grids.get(market.id), 'a feeder');
  const said: string[] = [];
  const words = new LineWords({
    market,
    priceDecimals: 3,
    currency: 'EUR',
    tell: (text) => said.push(text),
  });
  const sent: string[] = [];
  const history = new LineHistory(market.id, (lines) => words.onLines(lines));
  const program = new GridProgram({
    ...{ market, wallet: village.walletOf('grid') },
    flows: simulatePlants({
      ...{ seed: 1, plantsW: { hill: 500 }, periodMs: HOUR_MS },
      profiles: { periods: 2, homes: [{ pvWh: [1n, 1n] }] } as never,
      indexOf: (period) => (period === 1n || period === 2n ? Number(period) - 1 : undefined),
    }),
    send: ({ bytes }) => sent.push(bytes),
    tell: (event) => words.onEvent(event),
  });
  for (let nowMs = 1000; nowMs < 1.9 * HOUR_MS; nowMs += 30_000) {
    await village.step(nowMs);
    await program.publish(client, nowMs);
    await history.fetch(client, 1n);
    await program.curtail(client, nowMs);
    for (const bytes of sent.splice(0)) await client.call('tx_submit', { bytes });
  }
  return { village, history, grid, said };
}

const noon = sunnyNoon();

test('market-reputation 1.9: flag, fee, void, less in the next round, curtailment', async () => {
  const { said } = await noon;
  assert.deepEqual(
    said.filter((text) => text.startsWith('Delivery 01:00')).map((text) => text.slice(16)),
    [
      // 400 Wh x 0.080 / 2400 Wh, rounded up.
      'round 1, thin is congested: 2.400 kWh requested, capacity 2.000; ' +
        'congestion fee 0.014 EUR/kWh',
      'round 1, the capacity check accepts 1 pair (1.400 kWh) and cancels 1 (1.000 kWh, ' +
        'LINE_LIMIT): their bids go into round 2',
      'round 2, thin is congested: 2.400 kWh requested, capacity 2.000; ' +
        'congestion fee 0.032 EUR/kWh',
      'round 3, thin is congested: 2.400 kWh requested, capacity 2.000; ' +
        'congestion fee 0.064 EUR/kWh',
      'round 3, the capacity check accepts no pair and cancels 1 (0.125 kWh, LINE_LIMIT): their ' +
        'bids go to the grid',
      'the grid operator curtails 0.400 kWh on thin: solar plants that do not trade put 0.500 ' +
        'kWh on the line, but the market expected 0.000',
      '2 signed contracts cut by 0.400 kWh; 0.10 EUR is refunded to the buyers',
    ],
  );
});

test('a line is just full after curtailment, and the next period knows of the plant', async () => {
  const { village, history } = await noon;
  const first = await history.fetch(village.client, 1n);
  const [thin, main] = first.lines;
  assert.deepEqual([thin?.tradedWh, thin?.curtailedWh, main?.tradedWh], ['-1500', '-400', '1500']);
  assert.deepEqual(
    first.rounds.map(({ contractWh }) => contractWh),
    ['1400', '500', '0'],
  );
  assert.deepEqual(
    thin?.flags.map(({ voidPairs }) => voidPairs),
    ['1', '0', '1'],
  );
  const baseWh = Number((await history.fetch(village.client, 2n)).lines[0]?.baseWh);
  assert.ok(baseWh <= -375 && baseWh >= -625, String(baseWh));
});

test('decision 0021: a home is told sums by line, and who was hit only of itself', async () => {
  const { village } = await noon;
  const { params, call } = present(served(village.view).methods.market_lines, 'the method');
  const seenBy = (name: string, about?: string): PeriodLines => {
    const session = { scopes: new Set(['read']), accounts: new Set([village.accountOf(name)]) };
    const asked = { market: 'spot', period: '1', account: about && village.accountOf(about) };
    return toJson(call({ session } as never, params.parse(asked) as never)) as PeriodLines;
  };
  const [flat, shop] = [seenBy('flat'), seenBy('shop')];
  assert.deepEqual([flat.lines, flat.rounds, flat.cuts], [shop.lines, shop.rounds, shop.cuts]);
  assert.deepEqual([flat.limited.length, shop.limited.length], [0, 2]);
  const own = { biddingRound: '1', account: village.accountOf('shop'), side: 'buy' };
  assert.deepEqual(shop.limited[0], { ...own, energyWh: '1000' });
  assert.deepEqual([flat.curtailed.length, shop.curtailed.length], [1, 1]);
  const { limited, curtailed } = seenBy('flat', 'shop');
  assert.deepEqual([limited, curtailed], [[], []]);
});

test('the check of the summary counts what was accepted, before any curtailment', async () => {
  const { village, grid } = await noon;
  const at = new Map(Object.entries(nodes).map(([name, node]) => [village.accountOf(name), node]));
  const places = { nodeOf: (account: string) => at.get(account) ?? '', homes: new Map() };
  const asked = { market: 'spot', period: '1', account: village.accountOf('grid') };
  const deals = await dealsOf(village.client, asked, places);
  assert.equal(faultIn(grid, [-100n, 0n], deals), undefined);
  assert.match(
    faultIn(grid, [-101n, 0n], deals) ?? '',
    /line thin: the flow of 2001 Wh exceeds the limit of 2000/,
  );
});

test('market-neighbourhood 1.3.6: bids that met a full line, and what lines carry', async () => {
  const homes = Object.entries(nodes);
  const params = { edges: [], rule: 'average', maxOrders: 100 };
  const street = streetGenesis({ homes, params, modules: { security: true } });
  const village = new Village({ genesis: { ...street, feeder } }, [
    ...[homeOf('sun', 150, 0.45), homeOf('barn', 100, 0.5)],
    ...[homeOf('flat', -150, 0.75), homeOf('shop', -100, 0.7)],
  ]);
  for (let nowMs = 0; nowMs < 150_000; nowMs += 5000) await village.step(nowMs);
  const told = await village.client.call('market_lines', { market: 'street', period: '1' });
  assert.deepEqual([told.lines[0]?.tradedWh, told.lines[0]?.capacityWh], ['-150', '166']);
  assert.deepEqual(told.rounds, [
    { biddingRound: '1', contracts: '1', contractWh: '150', limited: '2', limitedWh: '200' },
  ]);
});

test('figure 2 of papers/003: what each auctioneer matches and hands on', () => {
  const edges = [1, 2, 3, 4].map((n) => ({ from: `N${n}`, to: `N${n + 1}` }));
  const deal = (buyer: string, energyWh: bigint, auctioneer: string, biddingRound: number) => {
    return { seller: 'N1', buyer, sellNode: '', buyNode: '', energyWh, auctioneer, biddingRound };
  };
  const all = auctioneersOf({
    ...{ edges, places: { nodeOf: (account) => account, homes: new Map() } },
    deals: new Map([[1n, [deal('N3', 3n, 'N2', 1), deal('N5', 2n, 'N3', 2)]]]),
    bids: [
      { account: 'N1', period: 1n, side: 'sell', energyWh: 6n },
      { account: 'N3', period: 1n, side: 'buy', energyWh: 3n },
      { account: 'N5', period: 1n, side: 'buy', energyWh: 2n },
      { account: 'N5', period: 2n, side: 'buy', energyWh: 9n },
    ],
    results: [
      { account: 'N2', period: 1n, differs: false },
      { account: 'N3', period: 1n, differs: true },
    ],
  });
  assert.deepEqual(
    all.map(({ node, matchedWh, handedOnWh: { sell, buy }, agreed, differed }) =>
      [node, matchedWh, sell, buy, agreed, differed].join(' '),
    ),
    ['N3 2 1 0 0 1', 'N2 3 3 0 1 0', 'N1 0 0 0 0 0', 'N4 0 0 2 0 0', 'N5 0 0 0 0 0'],
  );
});
