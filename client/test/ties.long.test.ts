// Agents in two markets of one chain offer across the tie what their neighbours leave.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { fromHex, toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import { NO_TIES_RECHECK_MS } from '../../core/src/limits.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { decodeTx, type TxOf } from '../../core/src/tx.js';
import { nodeBackend } from '../../platform/src/crypto/backend.js';
import { readerOf } from '../../state/src/world.js';
import { person, testGenesis } from '../../state/test/harness.js';
import type { OpenTie } from '../src/agent/chain.js';
import type { HomeOptions } from '../src/agent/home.js';
import { sentenceOf } from '../src/agent/sentences.js';
import { DEFAULT_TERMS, type Terms } from '../src/agent/terms.js';
import { listOpenTies } from '../src/agent/ties.js';
import { KnownTies } from '../src/trading/ties.js';
import { describeMarkets, TiedMarkets } from '../../home/test/tiedMarkets.js';
import { type Fuse, PERIOD_MS, Village, type Villager } from './village.js';

const PARAMS = { feedIn: '0.08', retail: '0.30' };
const UNIFORM = { mechanism: 'uniform', params: PARAMS };
const SUN: Villager = { name: 'sun', netWh: 900 };
const SHADE: Villager = { name: 'shade', netWh: -200 };
const FLAT: Villager = { name: 'flat', netWh: -500, market: 'town' };

const prefer = (terms: Partial<Terms>): Partial<HomeOptions> => ({
  terms: () => ({ ...DEFAULT_TERMS, ...terms }),
});

async function openRegions(homes: readonly Villager[], terms: object = UNIFORM, fuse?: Fuse) {
  const open = new Map<string, readonly OpenTie[]>();
  let keys = 0;
  const createKeys = () => nodeBackend().keyPair(person(`one-time ${keys++}`).seed);
  const villagers = homes.map((home) => {
    const ties = { createKeys, listOpen: () => open.get(home.market ?? 'spot') ?? [] };
    return { ...home, change: { ties, ...home.change } };
  });
  const names = homes.map(({ name }) => name);
  const town = homes.flatMap(({ name, market }) => (market === 'town' ? [name] : []));
  const genesis = testGenesis(names, describeMarkets(names, town, terms));
  const village = new Village({ genesis }, villagers, fuse && (() => fuse));
  const tied = new TiedMarkets(village.view);
  const listed = await village.client.call('tie_list', {});
  for (const market of ['spot', 'town']) open.set(market, listOpenTies(listed, market));
  const periodMs = Number(village.view.genesis.markets[0]?.periodMs);
  const stepMs = Math.min(periodMs, PERIOD_MS) / 30;
  const runUntil = async (periods: number, relay = (): void => tied.relay()): Promise<void> => {
    while (village.nowMs < periods * periodMs) {
      relay();
      await village.step(village.nowMs === 0 ? 1000 : village.nowMs + stepMs);
    }
  };
  const listSentences = (home: string, period = 1): readonly string[] =>
    village.told
      .filter((one) => one.home === home && one.startMs === period * periodMs)
      .filter(({ what }) => /traded|^tie/.test(what))
      .map((event) => sentenceOf(event, village.view.genesis).replace(/^.* UTC: /, ''));
  return { village, tied, runUntil, listSentences };
}

const listOffers = ({ sent, view }: Village): readonly TxOf<'tieOffer'>[] =>
  sent
    .filter(({ kind }) => kind === 'tieOffer')
    .map(
      ({ bytes }) =>
        decodeTx(view.chain.chainId, present(fromHex(bytes), 'hex')) as TxOf<'tieOffer'>,
    );

const MECHANISMS: Readonly<Record<string, { readonly terms: object; readonly period?: number }>> = {
  call: { terms: { mechanism: 'call', params: PARAMS } },
  'two-round': { terms: { mechanism: 'two-round', params: PARAMS } },
  uniform: { terms: UNIFORM },
  continuous: { terms: { mechanism: 'continuous', params: PARAMS } },
  neighbourhood: { terms: { mechanism: 'neighbourhood', params: PARAMS } },
  'an internal price': {
    terms: { mechanism: 'neighbourhood', params: { ...PARAMS, pricing: 'internal' } },
  },
  reputation: { terms: { mechanism: 'reputation', params: PARAMS } },
  bilateral: { terms: { mechanism: 'bilateral', params: PARAMS }, period: 4 },
};

for (const [name, { terms, period = 1 }] of Object.entries(MECHANISMS))
  test(`ties 4.1: neighbours come first, and the rest crosses the tie, with ${name}`, async () => {
    const { runUntil, listSentences } = await openRegions([SUN, SHADE, FLAT], terms);
    await runUntil(period + 0.1);
    const [local = '', ...across] = listSentences('sun', period).toSorted(
      (a, b) => Number(a.includes('region')) - Number(b.includes('region')),
    );
    assert.match(local, /^filled: the home sold 0\.2 kWh at [^;]*$/);
    assert.deepEqual(across, [
      'in other regions, the home offers 0.7 kWh at 0.102 CNY per kWh or more.',
      'the home sold 0.5 kWh to another region at 0.185 CNY per kWh, 0.053 CNY more than the ' +
        'grid pays; the other 0.2 kWh are traded with the grid.',
    ]);
    assert.deepEqual(listSentences('flat', period), [
      'in other regions, the home bids for 0.5 kWh at 0.278 CNY per kWh or less.',
      'the home bought 0.5 kWh from another region at 0.195 CNY per kWh, 0.053 CNY less than ' +
        'the grid charges.',
    ]);
    assert.ok(listSentences('shade', period).every((text) => !text.includes('region')));
  });

test("an offer on a tie keeps to the owner's trading preferences", async () => {
  const seller = (name: string, change: Partial<HomeOptions>) => ({ ...SUN, name, change });
  const buyer = (name: string, change: Partial<HomeOptions>) => ({ ...FLAT, name, change });
  const account = { available: 100_000_000n, pMaxImportW: 17_000n, pMaxExportW: 17_000n };
  let hasBid = false;
  const later = (terms: Partial<Terms>): Partial<HomeOptions> => ({
    terms: () => ({ ...DEFAULT_TERMS, ...(hasBid && terms) }),
  });
  const homes = [
    seller('dear', prefer({ sellFrom: 250n })),
    seller('green seller', prefer({ onlyGreen: true })),
    seller('local', prefer({ onlyLocal: true })),
    seller('paused', later({ paused: true })),
    seller('saving seller', later({ reserve: account.available - 100n * (300n - 102n) })),
    seller('mandate', { account: () => ({ ...account, barred: hasBid ? 'mandate' : undefined }) }),
    seller('by hand', {}),
    buyer('stingy', prefer({ buyUpTo: 150n })),
    buyer('green buyer', prefer({ onlyGreen: true })),
    buyer('saving buyer', later({ reserve: account.available - 200n * 278n })),
    buyer('broke', later({ reserve: account.available })),
  ];
  const { village, runUntil } = await openRegions(homes);
  const wished = { bid: { side: 'sell', energyWh: 900n, price: 200n } } as const;
  const place = { market: 'spot', period: 1n as never };
  assert.equal(village.agentOf('by hand').wish(place, wished, { nowMs: 0, leadMs: 0 }), undefined);
  await runUntil(0.3, () => undefined);
  hasBid = true;
  await runUntil(0.9, () => undefined);
  const findName = (sender: Uint8Array) =>
    homes.find(({ name }) => toHex(village.walletOf(name).id) === toHex(sender))?.name;
  const quotes = listOffers(village).map(({ sender, body: { quote } }) => [
    findName(sender),
    [quote.energyWh, quote.price],
  ]);
  // A buyer's quote leaves room for the fee of 0.010.
  assert.deepEqual(Object.fromEntries(quotes), {
    dear: [900n, 250n],
    'green seller': [900n, 102n],
    'saving seller': [100n, 102n],
    stingy: [500n, 140n],
    'saving buyer': [200n, 268n],
  });
  const findUntraded = (name: string) =>
    village.told.flatMap((one) =>
      one.home === name && one.what === 'untraded' ? one.energyWh : [],
    );
  assert.deepEqual(['dear', 'saving seller', 'local'].map(findUntraded), [[], [800n], [900n]]);
});

test('a home that is killed makes one offer a period, each with another key', async () => {
  let sends = 0;
  const fuse: Fuse = (point) => point === 'send' && sends++ % 4 === 3;
  const { village, runUntil } = await openRegions([SUN], UNIFORM, fuse);
  await runUntil(0.8);
  village.kill('sun');
  await runUntil(2.9);
  const offers = listOffers(village);
  const countDistinct = (pick: (offer: TxOf<'tieOffer'>) => Uint8Array): number =>
    new Set(offers.map(pick).map(toHex)).size;
  assert.ok(village.kills > 1 && offers.length > 3, 'an offer was sent again');
  assert.equal(
    countDistinct(({ id }) => id),
    3,
  );
  assert.equal(
    countDistinct(({ body }) => body.quote.key),
    3,
  );
});

test('ties 5.3: a buyer is told nothing until its lock is decided', async () => {
  const { village, tied, runUntil, listSentences } = await openRegions([SUN, FLAT]);
  await runUntil(0.8, () => undefined);
  const [plan] = await village.agentOf('flat').outlook(PERIOD_MS).plans(village.nowMs);
  assert.deepEqual([plan?.state, plan?.bid?.energyWh], ['sent', 500n]);
  tied.relay();
  await runUntil(1.2, () => undefined);
  assert.match(listSentences('sun').at(-1) ?? '', /^no other region took the offer, so the 0\.9/);
  assert.equal(listSentences('flat').length, 1);
  await runUntil(1.3);
  assert.match(listSentences('flat').at(-1) ?? '', /^no other region took the offer, so the 0\.5/);
  assert.deepEqual(village.agentOf('flat').listAwaitedOffers(village.nowMs), []);
});

test('a home believes no fee without a proof, and seldom asks where there is no tie', async () => {
  const { village } = await openRegions([SUN]);
  const { view } = village;
  const market = view.genesis.markets[0] as MarketConfig;
  const { ties } = await village.client.call('tie_list', {});
  const leaves = { chain: view.chain, read: readerOf(view.world()) };
  const follow = async (answer: () => object) => {
    let calls = 0;
    const call = async () => {
      calls++;
      return answer();
    };
    const known = new KnownTies({
      nodes: { ask: (question) => question({ call } as never) },
      state: { ask: async (ask) => ({ value: ask(leaves as never), height: 1n, timeMs: 0n }) },
    });
    for (let nowMs = 0; nowMs < NO_TIES_RECHECK_MS; nowMs += PERIOD_MS / 2)
      await known.refresh(market, nowMs);
    return { calls, fees: known.open.map(({ fee }) => fee) };
  };
  const lies = ties.flatMap((tie) => [tie.tie, 'unreal'].map((name) => ({ ...tie, tie: name })));
  assert.deepEqual(await follow(() => ({ ties: lies.map((tie) => ({ ...tie, fee: '0' })) })), {
    calls: NO_TIES_RECHECK_MS / PERIOD_MS,
    fees: [10n],
  });
  assert.deepEqual(await follow(() => ({ ties: [] })), { calls: 1, fees: [] });
  const refuse = (): never => {
    throw new ProtocolError('RPC_UNREACHABLE', 'the node is restarting');
  };
  assert.deepEqual(await follow(refuse), { calls: NO_TIES_RECHECK_MS / PERIOD_MS, fees: [] });
});
