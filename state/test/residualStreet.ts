// A street that trades period after period, for the tests of residual sharing and credit windows.
import assert from 'node:assert/strict';
import type { ChainMs, PeriodIndex, Price, WattHour } from '../../core/src/amount.js';
import type { Side, Tx } from '../../core/src/tx.js';
import { ACCOUNTS, SETTLEMENTS } from '../src/schema.js';
import { CountedChain } from './auditTotals.js';
import type { Blocks } from './clean.js';
import { PERIOD, person, QUICK, type TestChain, testGenesis } from './harness.js';
import { linesOf, type ReadLine, readingOf, revealOf, sealOf } from './trade.js';

const START = 100_000_000n;

/** By home, Wh: positive is export or a sale, negative is import or a purchase. */
export type Energies = Readonly<Record<string, number>>;

interface Options {
  readonly mechanism?: 'uniform' | 'call' | 'metered';
  readonly params?: object;
  readonly modules?: object;
  /** Fields of every account in the genesis file. */
  readonly accounts?: object;
  readonly genesis?: object;
  /** Creates what makes the blocks; by default a chain that audits its totals. */
  readonly createBlocks?: (genesis: object) => Blocks;
}

function createAudited(genesis: object): Blocks {
  const test = new CountedChain(genesis, QUICK);
  return { test, block: (timeMs, txs) => test.block(timeMs, txs) };
}

/** Retail is 300, feed-in 80 and the pool's price 190; every contract is made at 200. */
export class Street {
  readonly chain: TestChain;
  readonly lines: ReadLine[] = [];
  /** The period that was settled last. */
  period = -2n;
  timeMs = 0n;
  readonly #blocks: Blocks;
  readonly #isSealed: boolean;
  readonly #registers = new Map<string, { imp: bigint; exp: bigint }>();
  readonly #homes: readonly string[];

  constructor(homes: readonly string[], options: Options = {}) {
    const { mechanism = 'uniform', params, modules = {}, createBlocks = createAudited } = options;
    const pool = mechanism !== 'metered' && { residualSharing: true };
    const all = { feedIn: '0.08', retail: '0.30', ...pool, ...params };
    const base = testGenesis(homes) as { accounts: object[] };
    const accounts = base.accounts.map((one) => ({ ...one, ...options.accounts }));
    const markets = [{ id: 'spot', mechanism, params: all, modules }];
    this.#blocks = createBlocks({ ...base, accounts, markets, ...options.genesis });
    this.chain = this.#blocks.test;
    this.#isSealed = mechanism === 'call';
    this.#homes = homes;
  }

  /** Makes a block, and returns the codes of the transactions that it refused. */
  tryBlock(txs: readonly Tx[] = [], timeMs = this.timeMs + 1n): readonly string[] {
    this.timeMs = timeMs;
    const { refused, receipts } = this.#blocks.block(timeMs, txs);
    this.lines.push(...linesOf(receipts));
    return refused.map(({ code }) => code);
  }

  block(txs: readonly Tx[] = [], timeMs?: bigint): void {
    assert.deepEqual(this.tryBlock(txs, timeMs), []);
  }

  #count(home: string, wh: number): void {
    const { imp, exp } = this.#registers.get(home) ?? { imp: 0n, exp: 0n };
    const [taken, given] = [BigInt(Math.max(-wh, 0)), BigInt(Math.max(wh, 0))];
    this.#registers.set(home, { imp: imp + taken, exp: exp + given });
  }

  /** The reading at the end of the last period. */
  read(home: string, end = this.period + 1n): Tx {
    const registers = this.#registers.get(home) ?? { imp: 0n, exp: 0n };
    return readingOf(this.chain, home, { end: end * PERIOD, ...registers });
  }

  /** Trades the period three after the last one, up to the start of its delivery. */
  bid(bids: Energies): void {
    this.period += 3n;
    const { chain, period } = this;
    const opensMs = (period - 1n) * PERIOD;
    const orders = Object.entries(bids).map(([home, wh]) => {
      const side: Side = wh > 0 ? 'sell' : 'buy';
      return { who: person(home), side, wh: BigInt(Math.abs(wh)), price: 200n, period };
    });
    const open = ({ who, side, wh }: (typeof orders)[number]): Tx =>
      chain.tx(who, 'order', {
        market: 'spot',
        period: period as PeriodIndex,
        side,
        energyWh: wh as WattHour,
        price: 200n as Price,
        type: '',
        reserve: undefined,
        right: undefined,
      });
    this.block([], opensMs + 1000n);
    this.block(orders.map((one) => (this.#isSealed ? sealOf(chain, one) : open(one))));
    this.block([], opensMs + 180_000n);
    if (this.#isSealed) this.block(orders.map((one) => revealOf(chain, one)));
    for (const ms of [240_000n, 300_000n, 600_000n, 780_000n, PERIOD]) this.block([], opensMs + ms);
  }

  /** Trades, meters and settles every third period. The meters of `silent` report too late. */
  trade(bids: Energies, metered: Energies, silent: readonly string[] = []): void {
    this.bid(bids);
    const { period } = this;
    this.block(this.#homes.map((home) => this.read(home, period)));
    for (const ms of [300_000n, 600_000n, PERIOD]) this.block([], period * PERIOD + ms);
    for (const [home, wh] of Object.entries(metered)) this.#count(home, wh);
    this.block(this.#homes.filter((home) => !silent.includes(home)).map((home) => this.read(home)));
    for (const ms of [300_000n, 600_000n]) this.block([], (period + 1n) * PERIOD + ms);
  }

  /** A centre sets the registers at the end of the last period. */
  correct(home: string, registers: { readonly imp?: bigint; readonly exp?: bigint }): void {
    const body = {
      market: 'spot',
      meter: this.chain.id(person(`${home} meter`)),
      endMs: ((this.period + 1n) * PERIOD) as ChainMs,
      importWh: (registers.imp ?? 0n) as WattHour,
      exportWh: (registers.exp ?? 0n) as WattHour,
      reason: 'misread',
    };
    this.block([this.chain.tx(person('centre'), 'correct', body)]);
    this.block();
  }

  id = (home: string) => this.chain.id(person(home));
  cash = (home: string): bigint => this.chain.balance(person(home)).available - START;

  account(home: string) {
    const account = this.chain.world().get(ACCOUNTS, this.id(home));
    assert.ok(account);
    return account;
  }

  settlement(home: string) {
    const key = { market: 'spot', period: this.period as PeriodIndex, account: this.id(home) };
    const line = this.chain.world().get(SETTLEMENTS, key);
    assert.ok(line);
    return line;
  }

  /** Sold less bought by residual sharing in the last period, Wh. */
  shared(home: string): number {
    const { soldWh = 0n, boughtWh = 0n } = this.settlement(home).shared ?? {};
    return Number(soldWh - boughtWh);
  }

  suspend(home: string): Tx {
    const body = { market: '', account: this.id(home), reason: 'unpaid' };
    return this.chain.tx(person('centre'), 'suspend', body);
  }

  limit(home: string, limits: { readonly sellFrom: bigint; readonly buyUpTo: bigint }): Tx {
    const [sellFrom, buyUpTo] = [limits.sellFrom as Price, limits.buyUpTo as Price];
    return this.chain.tx(person(home), 'limits', {
      market: 'spot',
      sellFrom,
      buyUpTo,
      preferGreen: false,
    });
  }
}
