// settlement 2.2: whatever a reveal would refuse by what the bid says, `order submit` says before
// it seals, with the same code; nothing is sent and nothing kept. Each bid is then sealed all the
// same, by hand, to hear what the chain says to its opening. Open orders likewise.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import type { PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { printMinimal } from '../../core/src/decimal.js';
import type { ErrorCode } from '../../core/src/errors.js';
import type { Mechanism } from '../../core/src/markets.js';
import { sealBody } from '../../core/src/seal.js';
import type { Side, Tx } from '../../core/src/tx.js';
import { windowOf } from '../../state/src/boundary/timing.js';
import { CHAIN } from '../../state/src/mechanisms.js';
import { PRICES, QUOTES } from '../../state/src/markets/reputation/tables.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { repGenesis } from '../../state/test/reputationTrade.js';
import { streetGenesis } from '../../state/test/street.js';
import * as order from '../src/commands/order.js';
import * as points from '../src/commands/points.js';
import { TestNode } from './testNode.js';

/** Side, Wh, 10^-3 per kWh. */
type Bid = readonly [Side, bigint, bigint];

interface Case {
  readonly code: ErrorCode;
  readonly bid: Bid;
  /** Of bidding round 1, which is opened before this one of round 2. */
  readonly before?: Bid;
  /** Nothing is left of that one. */
  readonly isTraded?: boolean;
  /** Floor price, as the sum of two quotes. */
  readonly floor?: bigint;
}

interface Market {
  readonly id: string;
  readonly genesis: object;
  readonly cases: readonly Case[];
}

type Accounts = { readonly accounts: readonly object[] };
/** So much that it covers the bond, and not the lock of the largest bid. */
const withBalance = (genesis: object, balance: string): object => {
  const accounts = (genesis as Accounts).accounts.map((one) => ({ ...one, balance }));
  return { ...genesis, accounts };
};

const MARKETS: Readonly<Record<'call' | 'neighbourhood' | 'reputation', Market>> = {
  call: {
    id: 'spot',
    genesis: withBalance(testGenesis(['ann']), '1'),
    cases: [
      { code: 'DUST', bid: ['sell', 9n, 100n] },
      { code: 'QUANTITY_LIMIT', bid: ['sell', 4251n, 100n] },
      { code: 'PRICE_BOUNDS', bid: ['sell', 1000n, 301n] },
      { code: 'PRICE_BOUNDS', bid: ['buy', 1000n, 79n] },
      { code: 'INSUFFICIENT_FUNDS', bid: ['buy', 4250n, 300n] },
    ],
  },
  neighbourhood: {
    id: 'street',
    genesis: withBalance(streetGenesis({ homes: [['ann', 'N1']] }), '5'),
    cases: [
      { code: 'DUST', bid: ['buy', 9n, 500n] },
      { code: 'QUANTITY_LIMIT', bid: ['sell', 8334n, 500n] },
      { code: 'PRICE_BOUNDS', bid: ['sell', 1000n, 399n] },
      { code: 'INSUFFICIENT_FUNDS', bid: ['buy', 8333n, 800n] },
    ],
  },
  reputation: {
    id: 'spot',
    genesis: withBalance(repGenesis(['ann']), '2.5'),
    cases: [
      { code: 'DUST', bid: ['buy', 9n, 100n] },
      { code: 'QUANTITY_LIMIT', bid: ['buy', 10_001n, 100n] },
      { code: 'PRICE_BOUNDS', bid: ['buy', 1000n, 301n] },
      { code: 'INSUFFICIENT_FUNDS', bid: ['buy', 10_000n, 300n] },
      { code: 'WRONG_SIDE', bid: ['buy', 1000n, 100n], before: ['sell', 1000n, 100n] },
      { code: 'QUOTE_ORDER', bid: ['sell', 1000n, 101n], before: ['sell', 1000n, 100n] },
      { code: 'QUOTE_ORDER', bid: ['buy', 1000n, 99n], before: ['buy', 1000n, 100n] },
      {
        code: 'NO_ORDER',
        bid: ['sell', 1000n, 100n],
        before: ['sell', 1000n, 100n],
        isTraded: true,
      },
      { code: 'PRICE_BOUNDS', bid: ['buy', 1000n, 150n], floor: 300n },
    ],
  },
};

test('every market that takes bids or orders says what stands against one by its terms', () => {
  // A sharing market has these rules only to refuse every bid.
  const trading = Object.entries(CHAIN).filter(([name]) => name !== 'sharing');
  const sealed = trading.filter(([, { bids }]) => bids.seal !== undefined);
  assert.deepEqual(sealed.map(([name]) => name).sort(), Object.keys(MARKETS).sort());
  // Contracts are agreed on by two, and meters are not asked.
  const without = ['bilateral', 'metered'];
  for (const [name, { bids }] of trading)
    assert.equal(bids.terms !== undefined, !without.includes(name), name);
});

class Bidding {
  readonly node: TestNode;
  readonly #market: string;
  readonly #mechanism: Mechanism;

  constructor(node: TestNode, market: string, mechanism: Mechanism) {
    [this.node, this.#market, this.#mechanism] = [node, market, mechanism];
  }

  command([side, wh, price]: Bid, biddingRound: number) {
    const { dir, file } = this.node;
    const terms = ['--side', side, '--energy', kilo(wh), '--price', kilo(price)];
    const at = ['--market', this.#market, '--period', '1', '--round', String(biddingRound)];
    return this.node.run([
      ...['order', 'submit', ...terms, ...at],
      ...['--key', file('ann.json'), '--dir', dir],
    ]);
  }

  /** In its phase; gives the code of the refusal. */
  #send(phase: 'declare' | 'reveal', biddingRound: number, tx: () => Tx): ErrorCode | undefined {
    const { view } = this.node;
    const market = view.chain.markets[0];
    assert.ok(market);
    const window = windowOf(market, 1n as PeriodIndex, phase, biddingRound);
    assert.ok(window);
    const now = view.tip().timeMs;
    view.block(now < window.startMs ? window.startMs : now + 1n);
    return view.block(view.tip().timeMs + 1n, [tx()]).refused[0]?.code;
  }

  seal(bid: Bid, biddingRound: number): ErrorCode | undefined {
    const { test: chain } = this.node.view;
    const ann = person('ann');
    const who = { chainId: chain.at.chain.chainId, account: chain.id(ann) };
    const body = sealBody(this.#mechanism, { ...this.#opening(bid, biddingRound), ...who });
    return this.#send('declare', biddingRound, () => chain.tx(ann, 'sealBid', body));
  }

  open(bid: Bid, biddingRound: number): ErrorCode | undefined {
    const { test: chain } = this.node.view;
    const body = { ...this.#opening(bid, biddingRound), activate: false };
    return this.#send('reveal', biddingRound, () => chain.tx(person('ann'), 'revealBid', body));
  }

  #opening([side, wh, price]: Bid, biddingRound: number) {
    return {
      market: this.#market,
      period: 1n as PeriodIndex,
      ...{ biddingRound, side, energyWh: wh as WattHour, price: price as Price },
      nonce: new Uint8Array(16),
    };
  }
}
const kilo = (amount: bigint): string => String(Number(amount) / 1000);

/** The state as it would be after trades that this test does not make. */
function arrange({ view }: TestNode, { isTraded = false, floor }: Case): void {
  const world = view.test.world();
  const key = { market: 'spot', period: 1n as PeriodIndex, account: view.test.id(person('ann')) };
  const quote = world.get(QUOTES, key);
  if (isTraded && quote) world.set(QUOTES, key, { ...quote, restWh: 0n as WattHour });
  const prices = { deals: [], entered: [], cep: undefined, isAlarm: false };
  if (floor !== undefined) world.set(PRICES, 'spot', { ...prices, floor });
  world.takeOver();
}

for (const [name, { id, genesis, cases }] of Object.entries(MARKETS))
  for (const one of cases)
    test(`${name}: ${one.code} for ${one.bid.join(' ')} is said before it is sealed`, async (t) => {
      const node = await TestNode.start({ genesis, modules: [order], keys: ['ann'] });
      t.after(() => node.stop());
      node.view.block(1000n);
      const bidding = new Bidding(node, id, name as Mechanism);
      const { before, bid } = one;
      const n = before === undefined ? 1 : 2;
      if (before !== undefined) {
        assert.equal(bidding.seal(before, 1), undefined);
        assert.equal(bidding.open(before, 1), undefined);
      }
      arrange(node, one);

      const { height } = node.view.tip();
      const { code, message } = await bidding.command(bid, n);
      assert.equal(code, one.code, message);
      assert.match(message, /^the order was not sent, because you could not reveal it later: /);
      assert.equal(node.view.tip().height, height, 'nothing was sent');
      assert.ok(!existsSync(node.file('ann.json.bids.json')), 'nothing was kept');

      const refusal = bidding.seal(bid, n) ?? bidding.open(bid, n);
      // Opened without effect: the floor may have come after the sealing.
      assert.equal(refusal, one.floor === undefined ? one.code : undefined);
    });

test('reputation: a bid is held against the sealed one of the round before', async (t) => {
  const { id, genesis } = MARKETS.reputation;
  const node = await TestNode.start({ genesis, modules: [order], keys: ['ann'] });
  t.after(() => node.stop());
  node.view.block(1000n);
  const bidding = new Bidding(node, id, 'reputation');
  assert.equal((await bidding.command(['sell', 1000n, 150n], 1)).code, undefined);
  assert.equal((await bidding.command(['sell', 1000n, 160n], 2)).code, 'QUOTE_ORDER');
  assert.equal((await bidding.command(['buy', 1000n, 150n], 2)).code, 'WRONG_SIDE');
  assert.equal((await bidding.command(['sell', 1000n, 140n], 2)).code, undefined);
  assert.equal((await bidding.command(['sell', 1000n, 145n], 3)).code, 'QUOTE_ORDER');
});

const REFUSED: readonly (readonly [ErrorCode, Bid, RegExp])[] = [
  ['DUST', ['sell', 9n, 100n], /minimum order is 0.01 kWh/],
  ['QUANTITY_LIMIT', ['sell', 4251n, 100n], /can carry at most 4.25 kWh in a period of 15 minutes/],
  ['PRICE_BOUNDS', ['buy', 1000n, 301n], /from 0.08 to 0.3 in steps of 0.001/],
  [
    'INSUFFICIENT_FUNDS',
    ['buy', 4250n, 100n],
    /^the order was not sent: it needs more money than the 1 CNY/,
  ],
];
for (const mechanism of ['two-round', 'uniform', 'continuous'] as const)
  test(`${mechanism}: an order that cannot stand is not sent`, async (t) => {
    const market = { id: 'spot', mechanism, params: { feedIn: '0.08', retail: '0.30' } };
    const genesis = withBalance(testGenesis(['ann'], { markets: [market] }), '1');
    const node = await TestNode.start({ genesis, modules: [order], keys: ['ann'] });
    t.after(() => node.stop());
    node.view.block(1000n);
    const bidding = new Bidding(node, 'spot', mechanism);
    const { height } = node.view.tip();
    for (const [code, bid, words] of REFUSED) {
      const refused = await bidding.command(bid, 1);
      assert.equal(refused.code, code);
      assert.match(refused.message, words);
      assert.equal(
        node.view.test.block(node.view.tip().timeMs + 1n, [openOrder(node, bid)]).refused[0]?.code,
        code,
      );
    }
    assert.equal(node.view.tip().height, height + BigInt(REFUSED.length), 'nothing was sent');
    // What stands in the place of another has its money, but where both stand.
    assert.equal((await bidding.command(['buy', 2000n, 100n], 1)).code, undefined);
    const second = await bidding.command(['buy', 2500n, 100n], 1);
    assert.equal(second.code, mechanism === 'continuous' ? 'INSUFFICIENT_FUNDS' : undefined);
  });

const openOrder = ({ view: { test: chain } }: TestNode, [side, wh, price]: Bid): Tx =>
  chain.tx(person('ann'), 'order', {
    ...{ market: 'spot', period: 1n as PeriodIndex, side, type: '' },
    ...{ energyWh: wh as WattHour, price: price as Price, reserve: undefined, right: undefined },
  });

/** The most that a connection carries, at the highest price. */
const DEAREST = {
  call: ['buy', 4250n, 300n],
  neighbourhood: ['buy', 8333n, 800n],
  reputation: ['buy', 10_000n, 300n],
} as const;
for (const name of ['call', 'neighbourhood', 'reputation'] as const)
  test(`${name}: what a sealed bid needs to be opened does not leave the account`, async (t) => {
    const { id, genesis } = MARKETS[name];
    const rich = withBalance(genesis, '10');
    const node = await TestNode.start({ genesis: rich, modules: [order, points], keys: ['ann'] });
    t.after(() => node.stop());
    node.view.block(1000n);
    const bidding = new Bidding(node, id, name);
    const ann = ['--key', node.file('ann.json')];
    const send = (amount: bigint): Promise<string | undefined> =>
      node.refused('points', 'transfer', node.idOf('centre'), micro(amount), ...ann);
    assert.equal(await send(1n), undefined, 'nothing is sealed yet');
    const [, wh, price] = DEAREST[name];
    assert.equal((await bidding.command(DEAREST[name], 1)).code, undefined);
    const most = 10_000_000n - 1n - wh * price;
    assert.equal(await send(most + 1n), 'INSUFFICIENT_FUNDS');
    const offer = ['points', 'offer', micro(most + 1n), '--terms', 'x', ...ann];
    assert.equal(await node.refused(...offer), 'INSUFFICIENT_FUNDS');
    assert.equal(await send(most), undefined);
    const window = windowOf(present(node.view.chain.markets[0], 'one'), P1, 'reveal');
    node.view.block(present(window, 'sealed').startMs);
    await node.json('order', 'reveal', '--market', id, '--period', '1', ...ann);
  });
const P1 = 1n as PeriodIndex;
const micro = (amount: bigint): string => printMinimal(amount, 6);
