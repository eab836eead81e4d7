// What an owner buys and sells by hand: changed, taken back, and seen through by the agent.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chance } from '../src/agent/draw.js';
import type { Bid } from '../src/agent/bid.js';
import { DEFAULT_TERMS } from '../src/agent/terms.js';
import type { WishRefusal } from '../src/agent/wish.js';
import { type Fuse, PERIOD_MS, Village } from './village.js';
import { SEED, SEEDS } from '../../test/seed.js';

const PARAMS = { feedIn: '0.08', retail: '0.30' };
const OFFSETS: Readonly<Record<string, object>> = {
  call: { close: 600_000, clear: 750_000, pay: 780_000 },
  neighbourhood: { reveal: 300_000, clear: 500_000 },
  continuous: { open: -900_000, gate: -300_000 },
};
const STEP_MS = 50_000;

class Owner {
  readonly village: Village;

  constructor(mechanism: string, names = ['ann', 'bob'], fuseOf?: (home: string) => Fuse) {
    const offsets = OFFSETS[mechanism];
    const spot = {
      id: 'spot',
      mechanism,
      periodMs: PERIOD_MS,
      params: PARAMS,
      ...(offsets && { offsets }),
    };
    const paying = { strategy: () => ({ side: 'buy' as const, energyWh: 900, price: 0.25 }) };
    const homes = [
      { name: 'ann', netWh: 900 },
      { name: 'bob', netWh: -900, change: paying },
    ];
    const there = homes.filter(({ name }) => names.includes(name));
    this.village = new Village([spot], there, fuseOf);
  }

  async until(ms: number): Promise<void> {
    for (let at = this.village.nowMs + STEP_MS; at <= ms; at += STEP_MS)
      await this.village.step(at);
  }

  wish(period: bigint, bid: Bid | undefined | 'auto'): WishRefusal | undefined {
    const { village } = this;
    const place = { market: 'spot', period: period as never };
    const wished = bid === 'auto' ? undefined : { bid };
    const when = { nowMs: village.nowMs, leadMs: 0 };
    return village.insist('ann', (agent) => agent.wish(place, wished, when));
  }

  /** Wh. */
  async soldIn(period: number): Promise<number> {
    const asked = { market: 'spot', period: String(period) };
    const { clearing } = await this.village.client.call('market_period', asked);
    assert.deepEqual(clearing?.rejected ?? [], [], 'no bond is lost');
    return (clearing?.trades ?? []).reduce((sum, { energyWh }) => sum + Number(energyWh), 0);
  }
}

const sell = (energyWh: bigint): Bid => ({ side: 'sell', energyWh, price: 120n });

/** Four periods: one wish made early, one changed twice, one taken back, one given back. */
async function live(owner: Owner): Promise<void> {
  assert.equal(owner.wish(1n, sell(700n)), undefined);
  assert.equal(owner.wish(2n, sell(600n)), undefined);
  await owner.until(PERIOD_MS + 2 * STEP_MS);
  assert.equal(owner.wish(2n, sell(500n)), undefined);
  await owner.until(PERIOD_MS + 3 * STEP_MS);
  assert.equal(owner.wish(2n, sell(400n)), undefined);
  await owner.until(2 * PERIOD_MS + 2 * STEP_MS);
  assert.equal(owner.wish(3n, undefined), undefined);
  await owner.until(3 * PERIOD_MS + STEP_MS);
  assert.equal(owner.wish(4n, sell(300n)), undefined);
  await owner.until(3 * PERIOD_MS + 3 * STEP_MS);
  assert.equal(owner.wish(4n, 'auto'), undefined);
  await owner.until(3.9 * PERIOD_MS);
  const late = owner.wish(4n, sell(200n));
  assert.equal(late?.code, 'WRONG_PHASE');
  assert.ok(Number(late.data?.until) < owner.village.nowMs);
  await owner.until(4.5 * PERIOD_MS);
  const sold = await Promise.all([1, 2, 3, 4].map((period) => owner.soldIn(period)));
  assert.deepEqual(sold, [700, 400, 0, 900]);
}

for (const mechanism of ['call', 'neighbourhood', 'uniform', 'two-round'])
  test(`${mechanism}: a wish is met, changed, taken back and given back`, async () => {
    await live(new Owner(mechanism));
  });

test('a home by hand bids what its owner wants, and nothing else', async () => {
  const terms = () => ({ ...DEFAULT_TERMS, sellFrom: 200n });
  const ann = { name: 'ann', netWh: 900, change: { isByHand: true, terms } };
  for (const mechanism of ['call', 'metered']) {
    const offsets = OFFSETS[mechanism];
    const spot = { id: 'spot', mechanism, periodMs: PERIOD_MS, params: PARAMS };
    const village = new Village([{ ...spot, ...(offsets && { offsets }) }], [ann]);
    const place = { market: 'spot', period: 2n as never };
    const agent = village.agentOf('ann');
    const refusal = agent.wish(place, { bid: sell(700n) }, { nowMs: 0, leadMs: 0 });
    assert.equal(refusal?.code, mechanism === 'call' ? undefined : 'WRONG_MECHANISM');
    for (let at = STEP_MS; at <= 3 * PERIOD_MS; at += STEP_MS) await village.step(at);
    const kinds = village.sent.map(({ kind }) => kind).filter((kind) => kind !== 'reading');
    assert.deepEqual(kinds, mechanism === 'call' ? ['seal', 'reveal'] : []);
  }
});

test('continuous: a changed order is the one that stands', async () => {
  const owner = new Owner('continuous', ['ann']);
  const { client } = owner.village;
  const asked = { market: 'spot', period: '1', account: owner.village.accountOf('ann') };
  const seen: (string | undefined)[] = [];
  for (const bid of [sell(700n), sell(500n), undefined]) {
    assert.equal(owner.wish(1n, bid), undefined);
    await owner.until(owner.village.nowMs + 2 * STEP_MS);
    seen.push((await client.call('market_period', asked)).order?.energyWh);
  }
  assert.deepEqual(seen, ['700', '500', undefined]);
});

for (const seed of SEEDS)
  test(`a wish outlives every kill, and costs no bond, seed ${seed}`, async () => {
    let lives = 0;
    const owner = new Owner('call', undefined, () => {
      let left = 6 + Math.floor(12 * chance(seed, lives++));
      return () => left-- === 0;
    });
    await live(owner);
    if (seed === SEED) assert.ok(owner.village.kills > 3, `${owner.village.kills} kills`);
  });

test('a wish that cannot be met is refused, and changes nothing', async () => {
  const owner = new Owner('call');
  const { village } = owner;
  await owner.until(STEP_MS);
  const codes = [
    owner.wish(1n, { side: 'sell', energyWh: 90_000n, price: 120n }),
    owner.wish(1n, { side: 'sell', energyWh: 500n, price: 900n }),
    owner.wish(1n, sell(0n)),
    owner.wish(0n, sell(500n)),
    owner.wish(9999n, sell(500n)),
  ].map((refusal) => refusal?.code);
  assert.deepEqual(codes, [
    'QUANTITY_LIMIT',
    'PRICE_BOUNDS',
    'DUST',
    'WRONG_PHASE',
    'WRONG_PERIOD',
  ]);
  const { length } = village.sent;
  await owner.until(3 * STEP_MS);
  assert.equal(village.sent.filter(({ kind }) => kind === 'seal').length, 2);
  assert.ok(village.sent.length >= length);
});
