// Homes that prefer or require green energy, in every trading market (energy-sources 3, 4).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { SHARES } from '../../state/src/markets/metered/tables.js';
import { CONTRACTS } from '../../state/src/markets/reputation/tables.js';
import { TRADES } from '../../state/src/schema.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import type { OwnAccount } from '../src/agent/chain.js';
import { limitsIn, termsFrom } from '../src/agent/markets/metered.js';
import { DEFAULT_TERMS, type Terms } from '../src/agent/terms.js';
import { Village, type Villager } from './village.js';

const MARKETS: Readonly<Record<string, { mechanism: string; params?: object }>> = {
  call: { mechanism: 'call' },
  'two-round': { mechanism: 'two-round' },
  uniform: { mechanism: 'uniform' },
  continuous: { mechanism: 'continuous' },
  neighbourhood: { mechanism: 'neighbourhood' },
  'neighbourhood with an internal price': {
    mechanism: 'neighbourhood',
    params: { pricing: 'internal' },
  },
  reputation: { mechanism: 'reputation' },
  bilateral: { mechanism: 'bilateral' },
  metered: { mechanism: 'metered' },
};

function createHome(name: string, netWh: number, price: number, terms?: Partial<Terms>): Villager {
  const side = netWh > 0 ? 'sell' : 'buy';
  return {
    name,
    netWh,
    isAlone: true,
    change: {
      strategy: () => ({ side, energyWh: Math.abs(netWh), price }),
      terms: () => ({ ...DEFAULT_TERMS, ...terms }),
    },
  };
}

function createVillage(
  name: string,
  homes: readonly Villager[],
  { format, params: more }: { readonly format?: number; readonly params?: object } = {},
): Village {
  const { mechanism, params } = MARKETS[name] ?? assert.fail(name);
  const names = homes.map((home) => home.name);
  const markets = [
    { id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30', ...params, ...more } },
  ];
  const genesis = { ...repGenesis(names, { green: ['sun'], ...(format && { format }) }), markets };
  return new Village({ genesis }, homes);
}

/** Runs until `flat` has bought after the first period, and returns those Wh by seller. */
async function findPurchases(
  village: Village,
  fromMs = 1000,
): Promise<Readonly<Record<string, bigint>>> {
  const periodMs = Number(village.view.genesis.markets[0]?.periodMs);
  const flat = toHex(village.walletOf('flat').id);
  for (let nowMs = fromMs; nowMs < 4 * periodMs; nowMs += Math.min(periodMs / 30, 60_000)) {
    await village.step(nowMs);
    const world = village.view.world();
    const all = [...world.entries(TRADES), ...world.entries(SHARES), ...world.entries(CONTRACTS)];
    const bought = all.filter(({ key, value }) => key.period > 0n && toHex(value.buyer) === flat);
    const bySeller: Record<string, bigint> = {};
    for (const name of ['sun', 'coal'])
      for (const { value } of bought)
        if (toHex(value.seller) === toHex(village.walletOf(name).id))
          bySeller[name] = (bySeller[name] ?? 0n) + value.energyWh;
    if (bought.length > 0) return bySeller;
  }
  return {};
}

for (const name of Object.keys(MARKETS))
  test(`energy-sources 3: in ${name}, --only-green buys green energy and no other`, async () => {
    const village = createVillage(name, [
      createHome('coal', 900, 0.09),
      createHome('sun', 300, 0.1),
      createHome('flat', -500, 0.25, { onlyGreen: true }),
    ]);
    assert.deepEqual(await findPurchases(village), { sun: 300n });
  });

for (const name of Object.keys(MARKETS))
  test(`energy-sources 3: in ${name}, --prefer-green buys green energy first`, async () => {
    const village = createVillage(name, [
      createHome('coal', 500, 0.09),
      createHome('sun', 300, 0.1),
      createHome('barn', -500, 0.28),
      createHome('flat', -200, 0.25, { preferGreen: true }),
    ]);
    assert.deepEqual(Object.keys(await findPurchases(village)), ['sun']);
  });

for (const name of ['reputation', 'bilateral'])
  test(`energy-sources 5: in ${name}, agents rank sellers by the market's sources`, async () => {
    const homes = [
      createHome('coal', 900, 0.1),
      createHome('sun', 500, 0.15),
      createHome('flat', -500, 0.25),
    ];
    assert.deepEqual(await findPurchases(createVillage(name, homes)), { coal: 500n });
    const params = { sources: ['wind', 'solar'] };
    assert.deepEqual(await findPurchases(createVillage(name, homes, { params })), { sun: 500n });
  });

for (const name of ['reputation', 'bilateral'])
  test(`in an anonymous ${name} market, agents still rank sellers and buy only green`, async () => {
    const sellers = [createHome('coal', 900, 0.1), createHome('sun', 500, 0.15)];
    const cases = [
      { terms: {}, params: { anonymous: true, sources: ['solar'] } },
      { terms: { onlyGreen: true }, params: { anonymous: true } },
    ];
    for (const { terms, params } of cases) {
      const homes = [...sellers, createHome('flat', -500, 0.25, terms)];
      assert.deepEqual(await findPurchases(createVillage(name, homes, { params })), { sun: 500n });
    }
  });

test('before rules version 6, --only-green buys nothing where it cannot choose', async () => {
  const homes = [createHome('coal', 900, 0.1), createHome('flat', -500, 0.25, { onlyGreen: true })];
  const village = createVillage('uniform', homes, { format: 5 });
  await village.step(1000);
  const reasons = village.told.flatMap((event) => (event.what === 'quiet' ? [event.why] : []));
  assert.deepEqual(reasons, ['green']);
});

for (const name of ['call', 'reputation', 'bilateral', 'metered'])
  test(`in ${name}, --only-green from rules version 5 holds through the upgrade`, async () => {
    const homes = [
      createHome('coal', 900, 0.09),
      createHome('sun', 300, 0.1),
      createHome('flat', -500, 0.25, { onlyGreen: true }),
    ];
    const village = createVillage(name, homes, { format: 5 });
    for (const nowMs of [1000, 2000]) await village.step(nowMs);
    village.view.test.upgrade();
    assert.deepEqual(await findPurchases(village, 3000), { sun: 300n });
  });

test('a suspended home does not send a preference that the chain would refuse', async () => {
  const flat = createHome('flat', -500, 0.25, { onlyGreen: true });
  const account = (): OwnAccount => ({
    available: 0n,
    pMaxImportW: 0n,
    pMaxExportW: 0n,
    barred: 'suspended',
    sourcing: { source: 'other', preference: undefined },
  });
  const village = createVillage('uniform', [{ ...flat, change: { ...flat.change, account } }]);
  await village.step(1000);
  assert.deepEqual(
    village.sent.filter(({ kind }) => kind === 'greenPreference'),
    [],
  );
});

test('before rules version 6, a pause does not turn a preference into a requirement', () => {
  const market = createVillage('metered', [], { format: 5 }).view.chain.markets[0] ?? assert.fail();
  for (const onlyGreen of [false, true]) {
    const terms = { ...DEFAULT_TERMS, onlyGreen, preferGreen: true, paused: true };
    assert.equal(termsFrom(market, limitsIn(market, terms, undefined)).onlyGreen, onlyGreen);
  }
});
