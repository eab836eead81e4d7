// Bonds that follow the bid, in each market with sealed bids (settlement 2.7). Retail is 300,
// feed-in 80 and the pool's price 190, so one Wh of a bid has a bond of 110.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PeriodIndex, WattHour } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { MarketConfig, Mechanism } from '../../core/src/markets.js';
import { type SealedBid, sealBody } from '../../core/src/seal.js';
import type { BodyOf, Side, Tx } from '../../core/src/tx.js';
import { periodTimes, windowOf } from '../src/boundary/timing.js';
import { findForfeited } from '../src/markets/bonds.js';
import { orderNow } from '../src/orderNow.js';
import { ACCOUNTS, POSITIONS } from '../src/schema.js';
import { readerOf } from '../src/world.js';
import { Audit } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { readingOf, redeemFrom } from './trade.js';

type Bid = readonly [home: string, side: Side, wh: bigint, price?: bigint];
const PERIOD = 1n as PeriodIndex;
const START_BALANCE = 100_000_000n;
const ANN: Bid = ['ann', 'sell', 128n];
const BOB: Bid = ['bob', 'buy', 128n];
const CARL: Bid = ['carl', 'buy', 128n];
const ALL = [ANN, BOB, CARL];

class Market {
  readonly chain: TestChain;
  readonly config: MarketConfig;
  readonly #audit: Audit;
  biddingRound = 1;

  constructor(mechanism: Mechanism, more: object = {}) {
    const params = {
      feedIn: '0.08',
      retail: '0.30',
      residualSharing: true,
      bondByBid: true,
      ...more,
    };
    const modules = mechanism === 'reputation' ? { security: false } : { reward: false };
    const markets = [{ id: 'spot', mechanism, params, modules }];
    this.chain = new TestChain(testGenesis(['ann', 'bob', 'carl'], { markets }), QUICK);
    this.config = present(this.chain.at.chain.markets[0], 'the market');
    this.#audit = new Audit(this.chain);
  }

  #open([, side, energyWh, price = 190n]: Bid): BodyOf<'revealBid'> {
    const { biddingRound } = this;
    const nonce = new Uint8Array(16);
    return {
      market: 'spot',
      period: PERIOD,
      biddingRound,
      side,
      energyWh,
      price,
      nonce,
      activate: true,
    } as BodyOf<'revealBid'>;
  }

  /** Returns the codes of the refused transactions. */
  addBlock(timeMs: bigint, txs: readonly Tx[] = []): string[] {
    const built = this.chain.block(timeMs, txs);
    this.#audit.check(built);
    return built.refused.map(({ code }) => code);
  }

  seal(bids: readonly Bid[], change: Partial<BodyOf<'sealBid'>> = {}): string[] {
    const { chain, config } = this;
    const txs = bids.map((bid) => {
      const who = person(bid[0]);
      const whole: SealedBid = {
        ...this.#open(bid),
        chainId: chain.at.chain.chainId,
        account: chain.id(who),
      };
      return chain.tx(who, 'sealBid', {
        ...sealBody(config.mechanism, whole, config.params),
        ...change,
      });
    });
    return this.addBlock(chain.at.parent.timeMs + 1n, txs);
  }

  /** The phase has no block before `second` of 120, and none after the reveals. */
  reveal(bids: readonly Bid[], second = 0n): string[] {
    const window = windowOf(this.config, PERIOD, 'reveal', this.biddingRound);
    const { startMs, endMs } = present(window, 'a reveal phase');
    const findMs = (at: bigint): bigint => startMs + ((endMs - startMs) * at) / 120n;
    this.addBlock(findMs(second));
    const txs = bids.map((bid) => this.chain.tx(person(bid[0]), 'revealBid', this.#open(bid)));
    const codes = this.addBlock(findMs(second > 30n ? second : 30n) + 1n, txs);
    this.addBlock(endMs);
    return codes;
  }

  findLocked([home]: Bid): bigint {
    return this.chain.balance(person(home)).locked;
  }

  findLoss([home]: Bid): bigint {
    const { available, locked } = this.chain.balance(person(home));
    return START_BALANCE - available - locked;
  }

  /** Ends the bidding, and returns the state of the order and the forfeit on its bill. */
  finish([home]: Bid): readonly [string, bigint] {
    this.addBlock(this.config.periodMs);
    const read = readerOf(this.chain.world());
    const key = { market: 'spot', period: PERIOD, account: this.chain.id(person(home)) };
    const forfeited = findForfeited(this.config, read(ACCOUNTS, key.account), read(POSITIONS, key));
    return [orderNow(read, key).state, forfeited];
  }

  /** Each meter records exactly the energy of its bid. */
  settle(bids: readonly Bid[]): void {
    for (const count of [0n, 1n]) {
      const end = (count + 1n) * this.config.periodMs;
      this.addBlock(end);
      const txs = bids.map(([home, side, wh]) => {
        const [imp, exp] = side === 'buy' ? [count * wh, 0n] : [0n, count * wh];
        return readingOf(this.chain, home, { end, imp, exp });
      });
      assert.deepEqual(this.addBlock(end + 1n, txs), []);
      this.addBlock(end + this.config.params.readingDeadlineMs / 2n);
    }
    this.addBlock(periodTimes(this.config, PERIOD).settle);
  }
}

const FREE_OF_COST: Record<string, readonly [sealed: Bid[], revealed: Bid[], second: bigint]> = {
  'the centre is off until second 90': [ALL, [ANN, CARL], 90n],
  'nobody reaches the centre': [ALL, [], 0n],
  'only the home beside the centre reaches it': [ALL, [ANN], 0n],
  'the only bidder cannot reach the centre': [[BOB], [], 0n],
  'the centre is back at second 89': [ALL, [ANN], 89n],
  'the centre makes no block after second 35': [ALL, [ANN], 35n],
  'nobody sells': [[BOB, CARL], [CARL], 0n],
};

for (const mechanism of ['call', 'neighbourhood', 'reputation'] as const) {
  for (const [name, [sealed, revealed, second]] of Object.entries(FREE_OF_COST))
    test(`settlement 2.7c, ${mechanism}: nothing is forfeited if ${name}`, () => {
      const market = new Market(mechanism);
      assert.deepEqual(market.seal(sealed), []);
      market.reveal(revealed, second);
      for (const bid of sealed) assert.equal(market.findLoss(bid), 0n);
      assert.equal(market.findLocked(BOB), 0n);
      assert.deepEqual(market.finish(BOB), ['void', 0n]);
    });

  test(`settlement 2.7a, ${mechanism}: the bond follows a bid and its replacement`, () => {
    const market = new Market(mechanism);
    for (const [wh, limitWh] of [
      [125n, 128n],
      [600n, 1024n],
      [10n, 16n],
    ] as const) {
      market.seal([['bob', 'buy', wh]]);
      assert.equal(market.findLocked(BOB), (mechanism === 'call' ? wh : limitWh) * 110n);
    }
  });

  test(`settlement 2.7b, ${mechanism}: a lone withholder forfeits for its share`, () => {
    for (const [others, params, lost] of [
      [[ANN], {}, 128n * 110n],
      [[ANN, CARL], {}, 64n * 110n],
      [[ANN, CARL], { price: '0.1' }, 64n * 200n],
      [[['ann', 'sell', 50n], CARL], { residualSharing: false }, 50n * 220n],
    ] as const) {
      const market = new Market(mechanism, params);
      market.seal([BOB, ...others]);
      assert.deepEqual(market.reveal(others), []);
      assert.deepEqual([market.findLoss(BOB), market.findLocked(BOB)], [lost, 0n]);
      assert.deepEqual(market.finish(BOB), ['forfeited', lost]);
    }
  });
}

for (const mechanism of ['neighbourhood', 'reputation'] as const) {
  test(`settlement 2.7a, ${mechanism}: a reveal must fit its declaration`, () => {
    for (const change of [{ side: 'sell' }, { energyWh: 127n as WattHour }] as const) {
      const market = new Market(mechanism);
      market.seal([BOB], change);
      assert.deepEqual(market.reveal([BOB]), ['COMMITMENT_MISMATCH']);
    }
    const market = new Market(mechanism);
    assert.deepEqual(market.seal([BOB], { side: undefined }), ['BAD_ENCODING']);
    assert.deepEqual(market.seal([BOB], { energyWh: 0n as WattHour }), ['DUST']);
    const declared = { side: 'buy', energyWh: 128n as WattHour } as const;
    assert.deepEqual(new Market(mechanism, { bondByBid: false }).seal([BOB], declared), [
      'BAD_ENCODING',
    ]);
  });

  test(`settlement 2.7a, ${mechanism}: an undeclared bid counts for either side`, () => {
    const market = new Market(mechanism);
    market.seal([CARL]);
    market.seal([BOB], { side: undefined, energyWh: undefined });
    assert.equal(market.findLocked(BOB), ((17_000n * market.config.periodMs) / 3_600_000n) * 110n);
    market.reveal([CARL]);
    assert.equal(market.findLoss(BOB), 128n * 110n);
  });
}

test('settlement 2.7d: a small withheld bid does not free a later round of its bond', () => {
  const market = new Market('reputation');
  market.seal([ANN, ['bob', 'sell', 10n]]);
  market.reveal([ANN]);
  market.biddingRound = 2;
  assert.deepEqual(market.seal([BOB]), []);
  market.reveal([]);
  assert.deepEqual(market.finish(BOB), ['forfeited', 128n * 110n]);
});

test('settlement 2.7b: after settlement, withholding is never better than revealing', () => {
  const gains: bigint[] = [];
  for (const [side, opposite, worst] of [
    ['buy', 'sell', 300n],
    ['sell', 'buy', 80n],
  ] as const)
    for (const oppositeWh of [100n, 1000n])
      for (const price of [worst, 190n])
        for (const rivalPrice of [80n, 300n]) {
          const own: Bid = ['bob', side, 100n, worst];
          const others: Bid[] = [
            ['ann', opposite, oppositeWh, price],
            ['carl', side, 300n, rivalPrice],
          ];
          const computeCost = (revealed: readonly Bid[]): bigint => {
            const market = new Market('call');
            market.seal([own, ...others]);
            market.reveal(revealed);
            market.settle([own, ...others]);
            return market.findLoss(own);
          };
          gains.push(computeCost([own, ...others]) - computeCost(others));
        }
  assert.deepEqual(
    gains.filter((gain) => gain > 0n),
    [],
  );
  assert.ok(gains.includes(0n), 'a smaller forfeit would do');
});

test("an aggregator's sale needs money for its lock, which exceeds its bond", () => {
  const sealWith = (money: bigint): string[] => {
    const market = new Market('call');
    const { chain } = market;
    const [ann, bob] = [person('ann'), person('bob')];
    const terms = { market: 'spot', energyWh: 128n };
    const mandate = { ...terms, aggregator: chain.id(bob), sellFrom: 80n, untilMs: 9_000_000n };
    const bid = { ...terms, account: chain.id(ann), period: PERIOD, side: 'sell' };
    const seal = chain.tx(bob, 'sealFor', { ...bid, hash: new Uint8Array(32) } as never);
    assert.deepEqual(market.addBlock(1n, [chain.tx(ann, 'mandate', mandate as never)]), []);
    const redeem = redeemFrom(chain, chain.id(ann), START_BALANCE - money);
    assert.deepEqual(market.addBlock(3n, [redeem]), []);
    return market.addBlock(4n, [seal]);
  };
  assert.deepEqual(sealWith(128n * 220n), []);
  assert.deepEqual(sealWith(128n * 220n - 1n), ['INSUFFICIENT_FUNDS']);
});
