// market-neighbourhood 1.3.7: homes run the auctions of their nodes from the public openings, and
// the chain finds their results to be its own.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leavesAt } from '../../rpc/src/methods/read.js';
import { served } from '../../rpc/src/methods/serve.js';
import { MAX_AMOUNT, type Price } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { runAuctions } from '../../state/src/markets/neighbourhood/auctions.js';
import { auctionHash, termsOf } from '../../state/src/markets/neighbourhood/contracts.js';
import { CONDUCT } from '../../state/src/markets/neighbourhood/tables.js';
import { INTERVAL, streetGenesis } from '../../state/test/street.js';
import type { PeriodNews } from '../src/agent/news.js';
import { periodOf } from '../src/trading/period.js';
import { detailed } from '../src/trading/details.js';
import { Village } from './village.js';

/** Figure 2 of papers/003, and a small buyer at N2, where nobody else would be auctioneer. */
const NET_WH = { N1: 1000, N2: -100, N3: -600, N5: -400 };
const PERIOD = { market: 'street', period: 1n as never };

type Change = (method: string, answer: Record<string, unknown>) => unknown;

async function interval({ more = {}, modules = {}, change = ((_, told) => told) as Change } = {}) {
  const homes = Object.keys(NET_WH).map((name) => [name, name] as const);
  const genesis = {
    ...streetGenesis({ homes, modules, params: { rule: 'average', maxOrders: 100 } }),
    ...more,
  };
  const villagers = Object.entries(NET_WH).map(([name, netWh]) => ({ name, netWh }));
  const village = new Village({ genesis }, villagers);
  const client = village.client as { call: (name: string, asked: object) => Promise<unknown> };
  const { call } = client;
  client.call = async (name, asked) => change(name, (await call(name, asked)) as never);
  const published: string[] = [];
  village.view.onFinal(({ txs }) => {
    for (const { kind, sender, body } of txs) {
      const home = homes.find(([name]) => village.walletOf(name).id.join() === sender.join());
      if (kind === 'auction') published.push(`${home?.[0]} ${body.biddingRound}`);
    }
  });
  for (let ms = 0; ms < Number(INTERVAL) / 2; ms += 5000) await village.step(ms);
  const world = village.view.world();
  assert.deepEqual(
    world.entries(CONDUCT).filter(({ value }) => value.wrongAuctions > 0),
    [],
  );
  const made = termsOf(world, PERIOD).map(({ terms }) => terms);
  const places = [...new Set(made.map((one) => `${one.auctioneer} ${one.biddingRound}`))];
  const tradedWh = made.reduce((sum, { energyWh }) => sum + energyWh, 0n);
  return { village, published, places, tradedWh };
}

test('what one auctioneer leaves goes on to the next, and each publishes its own', async () => {
  const { village, published, places, tradedWh } = await interval();
  const told = village.told.filter(({ what }) => what === 'auction').map(({ home }) => home);
  assert.deepEqual(told.sort(), ['N2', 'N3']);
  assert.deepEqual(places, ['N2 1', 'N3 2']);
  assert.deepEqual([published.sort(), tradedWh], [places, 1000n]);
});

test('with the check of lines an auctioneer skips the pairs that the chain skips', async () => {
  const lines = ['N2', 'N3', 'N4', 'N5'].map((to, i) => {
    return { id: to, from: `N${i + 1}`, to, capacity: to === 'N5' ? '1' : '100' };
  });
  const more = { feeder: { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], lines } };
  const { published, places, tradedWh } = await interval({ more, modules: { security: true } });
  assert.ok(tradedWh > 0n && tradedWh <= 700n, 'nothing reaches N5');
  assert.deepEqual(published.sort(), places);
});

test('an auctioneer that is told other bids publishes nothing, and says so', async () => {
  const { village, published } = await interval({
    change: (method, told) =>
      method === 'market_auctions'
        ? {
            ...told,
            openings: (told.openings as object[]).map((one) => ({ ...one, price: '611' })),
          }
        : told,
  });
  const homes = village.told
    .filter(({ what }) => what === 'auctionDiffers')
    .map(({ home }) => home);
  assert.deepEqual([published, homes.sort()], [[], ['N2', 'N3']]);
});

test('homes trade all the same where a node tells of no auctions, or nonsense', async () => {
  const unknown = (): never => {
    throw new ProtocolError('NOT_FOUND', 'unknown method');
  };
  const empty = (told: Record<string, unknown>) => ({
    ...told,
    openings: (told.openings as object[]).map((one) => ({ ...one, energyWh: '0' })),
  });
  const line = { id: 'a', from: 'N1', to: 'N2', capacityWh: '1', baseWh: '0' };
  const bid = (told: Record<string, unknown>) => (told.openings as object[])[0];
  let pages = 0;
  const lies: readonly ((told: Record<string, unknown>) => object)[] = [
    () => ({ auctions: null }),
    () => ({ auctions: [null] }),
    () => ({ openings: 7 }),
    () => ({ lines: [{ ...line, capacityWh: 'much' }] }),
    () => ({ lines: [{ ...line, capacityWh: '-1' }] }),
    (told) => ({ openings: [{ ...bid(told), price: String(MAX_AMOUNT), node: 'nowhere' }] }),
    (told) => ({ openings: Array(4).fill(bid(told)) }),
    () => ({ cursor: String(++pages < 10_000 ? 0 : assert.fail('pages without end')) }),
  ];
  const lying = lies.map((lie) => (told: Record<string, unknown>) => ({ ...told, ...lie(told) }));
  for (const tell of [unknown, empty, ...lying]) {
    const { village, published } = await interval({
      change: (method, told) => (method === 'market_auctions' ? tell(told) : told),
    });
    assert.deepEqual(published, []);
    assert.ok(village.told.some(({ what }) => what === 'traded'));
  }
});

test('decision 0021: where bidders sit is told to the home that has its turn alone', async () => {
  const { village } = await interval();
  const { params, call } = present(served(village.view).methods.market_auctions, 'the method');
  const seenBy = async (name: string) => {
    const session = { scopes: new Set(['read']), accounts: new Set([village.accountOf(name)]) };
    const asked = params.parse({ market: 'street', period: '1' });
    const told = (await call({ session } as never, asked as never)) as Record<string, unknown[]>;
    return [told.auctions?.length, told.openings?.length];
  };
  assert.deepEqual(await seenBy('N2'), [1, 4]);
  assert.deepEqual(await seenBy('N5'), [0, 0]);
});

test('a node that makes up bids and results gets a home one flag, and no second', async () => {
  const homes = Object.keys(NET_WH).map((name) => [name, name] as const);
  const villagers = Object.entries(NET_WH).map(([name, netWh]) => ({ name, netWh }));
  const genesis = streetGenesis({ homes, params: { rule: 'average' } });
  const village = new Village({ genesis }, villagers);
  const market = present(village.view.genesis.markets[0], 'a market');
  const { id: account, account: name } = village.walletOf('N2');
  const nodes = { ask: (question: (link: never) => unknown) => question(village.client as never) };
  /** What the home makes of a period, where its node tells of prices that nobody bid. */
  const misled = async (period: bigint): Promise<PeriodNews> => {
    const leaves = leavesAt(village.view);
    const proven = { ...periodOf(leaves, market, { period, account }).news, height: 0n };
    const news = await detailed(nodes as never, market, { proven, account: name });
    if (news.auctions === undefined) return news;
    const bids = news.auctions.bids.map((bid) => ({ ...bid, price: 611n as Price }));
    const deals = runAuctions(market, bids, undefined).deals.filter(
      (one) => one.auctioneer === 'N2',
    );
    const at = { market: market.id, period: period as never, node: 'N2', biddingRound: 1 };
    const result = toHex(auctionHash(village.view.chain, at, deals));
    const auctions = [{ node: 'N2', biddingRound: '1', result, auctioneer: name }];
    return { ...news, auctions: { auctions, bids, lines: undefined } };
  };
  const agent = village.agentOf('N2');
  const see = agent.see.bind(agent);
  agent.see = () => undefined;
  for (let ms = 0; ms < 4 * Number(INTERVAL); ms += 10_000) {
    await village.step(ms);
    for (const { period } of agent.watched(ms)) see(await misled(period), ms);
  }
  const conduct = village.view.world().get(CONDUCT, { market: market.id, account });
  assert.equal(conduct?.wrongAuctions, 1);
  assert.equal(village.told.filter(({ home, what }) => home === 'N2' && what === 'bid').length, 4);
});
