// One delivery period in any market, from the first order to a late reading, as a script of blocks.
// Ann sells 1,000 Wh and delivers 700; Bob and Cid buy; Cid's reading comes after the deadline.
import assert from 'node:assert/strict';
import type { PeriodIndex } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { listingBytes } from '../../core/src/listing.js';
import type { Mechanism } from '../../core/src/markets.js';
import { sealedBidHash } from '../../core/src/seal.js';
import type { Tx, TxKind } from '../../core/src/tx.js';
import { nextDue } from '../src/boundary/cursor.js';
import { periodTimes } from '../src/boundary/timing.js';
import { LISTINGS } from '../src/markets/bilateral/tables.js';
import { CONTRACTS } from '../src/markets/reputation/tables.js';
import { BALANCES } from '../src/schema.js';
import type { Built } from '../src/transition.js';
import { Audit } from './audit.js';
import { HOUR, person, QUICK, TestChain, testGenesis } from './harness.js';
import { NONCE, readingOf } from './trade.js';
import { scheduleOf } from '../src/schedules.js';

export const KEY = { market: 'spot', period: 5n as PeriodIndex };
export const HOMES = ['ann', 'bob', 'cid'] as const;
export const METERED = {
  ann: { imp: 50n, exp: 700n },
  bob: { imp: 900n, exp: 0n },
  cid: { imp: 300n, exp: 0n },
};
const BIDS = [
  { home: 'ann', side: 'sell', energyWh: 1000n, price: 150n },
  { home: 'bob', side: 'buy', energyWh: 600n, price: 250n },
  { home: 'cid', side: 'buy', energyWh: 400n, price: 240n },
] as const;

export interface Options {
  readonly format?: number;
  /** Homes that only report zeros, beside the three that trade. */
  readonly bystanders?: number;
  /** Divides steps into batches of this size, and gives each part a block. */
  readonly batchSize?: number;
  /** Cid's reading for the end of the period never comes. */
  readonly isCidSilent?: boolean;
  /** These homes never reveal their bids. */
  readonly unrevealed?: readonly string[];
  /** Replaces fields of the homes' open orders. */
  readonly orders?: Readonly<Record<string, object>>;
  /** The chain has sheets and tallies. */
  readonly countersigns?: boolean;
  /** Further parameters and modules of the market, as in a genesis file. */
  readonly params?: object;
  readonly modules?: object;
}

function createGenesis(mechanism: Mechanism, options: Options): object {
  const { format, bystanders = 0, batchSize, modules } = options;
  const hasFeeder = mechanism === 'reputation';
  const params = {
    feedIn: '0.08',
    retail: '0.30',
    correctionDays: 1,
    ...(hasFeeder && { disputeMs: 3_600_000 }),
    ...options.params,
  };
  const names = [...HOMES, ...Array.from({ length: bystanders }, (_, i) => `home ${i}`)];
  const short = batchSize ? { maxBoundarySteps: 1 } : {};
  const genesis = testGenesis(names, {
    ...(format && { format }),
    markets: [{ id: KEY.market, mechanism, params, modules: { certificates: false, ...modules } }],
    ...(batchSize && { consensus: short }),
    ...(options.countersigns && {
      layout: 'sheets',
      consensus: { checkpointMinutes: 360, ...short },
    }),
    ...(hasFeeder && {
      feeder: {
        nodes: ['grid', 'street'],
        lines: [{ id: 'main', from: 'grid', to: 'street', capacity: '100' }],
      },
    }),
  }) as { accounts: object[] };
  const accounts = genesis.accounts.map((one) => ({
    ...one,
    ...(hasFeeder && { node: 'street' }),
  }));
  return { ...genesis, accounts };
}

export class TradedPeriod {
  readonly chain: TestChain;
  /** Called before each block, with its time and candidates. */
  beforeBlock: ((timeMs: bigint, txs: readonly Tx[]) => void) | undefined;
  /** Called after each block, unless that call itself made the block. */
  afterBlock: ((built: Built) => void) | undefined;
  readonly #audit: Audit;
  readonly #isCidSilent: boolean;
  readonly #unrevealed: readonly string[];
  readonly #orders: Readonly<Record<string, object>>;
  #isInCallback = false;

  constructor(mechanism: Mechanism, options: Options = {}) {
    this.chain = new TestChain(createGenesis(mechanism, options), QUICK);
    const { at } = this.chain;
    const { batchSize = at.chain.batchSize } = options;
    this.chain.at = { ...at, chain: { ...at.chain, batchSize } };
    this.#audit = new Audit(this.chain);
    this.#isCidSilent = options.isCidSilent ?? false;
    this.#orders = options.orders ?? {};
    this.#unrevealed = options.unrevealed ?? [];
  }

  get market() {
    const [market] = this.chain.at.chain.markets;
    assert.ok(market);
    return market;
  }

  get nowMs(): bigint {
    return this.chain.at.parent.timeMs;
  }

  /** One block, at the time or just after the tip. The audit checks that money adds up. */
  block(wantedMs: bigint, txs: readonly Tx[] = []): Built {
    const timeMs = wantedMs > this.nowMs ? wantedMs : this.nowMs + 1n;
    this.beforeBlock?.(timeMs, txs);
    const built = this.chain.block(timeMs, txs);
    this.#audit.check(built);
    if (this.#isInCallback) return built;
    this.#isInCallback = true;
    this.afterBlock?.(built);
    this.#isInCallback = false;
    return built;
  }

  /** Blocks until no step is due at the time. */
  advance(timeMs: bigint): void {
    const isDue = () => {
      const { timeMs: parentMs } = this.chain.at.parent;
      const upTo = (parentMs + 1n) as typeof parentMs;
      return nextDue(this.chain.world(), this.chain.at.chain, { parentMs, upTo }) !== undefined;
    };
    this.block(timeMs);
    for (let count = 0; isDue(); count++) {
      assert.ok(count < 200, 'steps come to an end');
      this.block(0n);
    }
  }

  sign(who: string, kind: TxKind, body: object): Tx {
    return this.chain.tx(person(who), kind, { ...KEY, ...body } as never);
  }

  /** The only validator decides alone. */
  vote(kind: 'retry' | 'unwind', market: string = KEY.market): void {
    const range = { market, firstPeriod: 0n, lastPeriod: 1n << 40n };
    assert.deepEqual(this.block(0n, [this.sign('v1', kind, range)]).refused, []);
    this.advance(0n);
  }

  #seal({ home, ...bid }: (typeof BIDS)[number]): Tx {
    const { chainId } = this.chain.at.chain;
    const account = this.chain.id(person(home));
    const hash = sealedBidHash({
      ...KEY,
      ...bid,
      biddingRound: 1,
      nonce: NONCE,
      chainId,
      account,
    } as never);
    const shown = this.market.mechanism === 'call' ? bid : {};
    return this.sign(home, 'sealBid', { ...shown, biddingRound: 1, hash });
  }

  #list({ home, energyWh }: (typeof BIDS)[number]): Tx {
    const [seller, buyer] = ['ann', home].map((name) => this.chain.id(person(name)));
    const terms = {
      ...KEY,
      seller,
      buyer,
      energyWh,
      price: 200n,
      count: 1,
      noteHash: new Uint8Array(32),
    };
    const bytes = listingBytes(this.chain.at.chain.chainId, terms as never);
    return this.sign('ann', 'list', {
      ...terms,
      signature: this.chain.signBytes(person(home), bytes),
    });
  }

  /** What the participants send when a phase begins. */
  #act(phase: string): readonly Tx[] {
    const world = this.chain.world();
    const listings = world.entries(LISTINGS).map(({ key }) => key.id);
    const contracts = world.entries(CONTRACTS).map(({ key }) => key.id);
    const opening = {
      biddingRound: 1,
      nonce: NONCE,
      activate: this.market.mechanism === 'neighbourhood',
    };
    const actions: Record<string, () => readonly Tx[]> = {
      declare: () => BIDS.map((bid) => this.#seal(bid)),
      reveal: () =>
        BIDS.filter(({ home }) => !this.#unrevealed.includes(home)).map((bid) =>
          this.sign(bid.home, 'revealBid', { ...bid, ...opening }),
        ),
      orders: () =>
        BIDS.map((bid) =>
          this.sign(bid.home, 'order', { ...bid, type: '', ...this.#orders[bid.home] }),
        ),
      listing: () => BIDS.slice(1).map((bid) => this.#list(bid)),
      review: () =>
        listings.map((contract) => this.sign('v1', 'ballot', { phase: 'A', contract, bits: 1 })),
      // Cid never confirms, so that a listing with Ann's lock is left for the step `begun`.
      confirm: () =>
        listings.flatMap((listing) =>
          ['ann', 'bob'].map((who) => this.sign(who, 'confirmListing', { listing })),
        ),
      sign: () =>
        contracts.flatMap((id) =>
          [...HOMES, 'grid'].map((who) => this.sign(who, 'sign', { contracts: [id] })),
        ),
    };
    return actions[phase]?.() ?? [];
  }

  #read(homes: readonly (typeof HOMES)[number][], end: bigint): readonly Tx[] {
    const isStart = end === periodTimes(this.market, KEY.period).deliveryStart;
    return homes.map((home) =>
      readingOf(this.chain, home, {
        end,
        sequence: end,
        ...(isStart ? { imp: 0n, exp: 0n } : METERED[home]),
      }),
    );
  }

  /** Plays the period, and six hours after it. */
  play(isCidLate = true): this {
    const { windows, steps } = scheduleOf(this.market, KEY.period);
    const times = periodTimes(this.market, KEY.period);
    const none = (): readonly Tx[] => [];
    const events: (readonly [bigint, () => readonly Tx[]])[] = [
      ...windows
        .filter(({ biddingRound }) => biddingRound === 1)
        .map(({ name, startMs }) => [startMs, () => this.#act(name)] as const),
      ...steps.map(({ timeMs }) => [timeMs, none] as const),
      [times.deliveryStart, () => this.#read(HOMES, times.deliveryStart)],
      [times.deliveryEnd, () => this.#read(['ann', 'bob'], times.deliveryEnd)],
      [times.markReading, none],
      [times.settle, none],
      [
        isCidLate ? times.settle + 60_000n : times.deliveryEnd,
        () => this.#read(this.#isCidSilent ? [] : ['cid'], times.deliveryEnd),
      ],
      ...[1n, 2n, 5n, 6n].map((hours) => [times.settle + hours * HOUR, none] as const),
    ];
    for (const [timeMs, act] of events.sort(([a], [b]) => Number(a - b))) {
      this.advance(timeMs);
      const txs = act();
      if (txs.length > 0) this.block(0n, txs);
    }
    return this;
  }

  listBalances(): readonly string[] {
    return this.chain
      .world()
      .entries(BALANCES)
      .map(({ key, value }) => `${toHex(key)} ${value.available} ${value.locked} ${value.arrears}`);
  }
}
