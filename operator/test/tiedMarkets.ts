// Two markets of one chain with a tie, in which Anna sells to Ben and a contract ends in each way.
import { present } from '../../core/src/assert.js';
import type { Tx } from '../../core/src/tx.js';
import { FakeView } from '../../node/test/fakeView.js';
import { TIE_LOCKS } from '../../state/src/ties/tables.js';
import { PERIOD, person, testGenesis } from '../../state/test/harness.js';
import { connect, HOMES, Region, TIE } from '../../state/test/ties/regions.js';
import { readingOf } from '../../state/test/trade.js';

class ViewedRegion extends Region {
  readonly #view: FakeView;

  constructor(view: FakeView, market: string, sharesChainWith?: Region) {
    super(view.test, market, sharesChainWith);
    this.#view = view;
  }

  override try(timeMs: bigint, ...txs: Tx[]): string[] {
    const last = this.#view.tip().timeMs;
    const built = this.#view.block(timeMs > last ? timeMs : last + 1n, txs);
    this.blocks.push(built.block);
    return built.refused.map(({ code }) => code);
  }
}

export function createTiedMarkets(change: object = {}) {
  const { accounts } = testGenesis(HOMES) as { accounts: [object, { meter: { market: string } }] };
  accounts[1].meter.market = 'town';
  const params = { feedIn: '0.08', retail: '0.30', correctionDays: 1 };
  const markets = [
    { id: 'spot', mechanism: 'call', params },
    { id: 'town', mechanism: 'uniform', params },
  ];
  const genesis = testGenesis(HOMES, { markets, accounts, ...change });
  const view = new FakeView(genesis);
  const village = new ViewedRegion(view, 'spot');
  const town = new ViewedRegion(view, 'town', village);
  connect(village, town);
  const { chain } = town;
  let periods = 0n;

  /** Locks 2 kWh at 0.15, with a fee of 0.01. */
  function lock(period: bigint) {
    town.pass((period - 1n) * PERIOD);
    const sell = village.offer('anna', 'sell', { period, energyWh: 2000n, price: 100n });
    const buy = town.offer('ben', 'buy', { period, energyWh: 2000n, price: 200n });
    town.send(0n, sell.tx, buy.tx, town.lock(buy, sell, 2000n));
    const own = town.list(TIE_LOCKS).find(({ contract }) => contract.period === period);
    return present(own, 'a lock');
  }

  /** Anna exports 1.5 kWh, and Ben imports 3 kWh. */
  function settle(period: bigint): void {
    for (const end of [period, period + 1n]) {
      const count = periods + end - period;
      town.pass(end * PERIOD);
      const anna = readingOf(chain, 'anna', { end: end * PERIOD, imp: 0n, exp: 1500n * count });
      const ben = readingOf(chain, 'ben', { end: end * PERIOD, imp: 3000n * count, exp: 0n });
      town.send(0n, anna, ben);
    }
    periods++;
    for (let step = 1n; step <= 8n; step++)
      town.pass((period + 1n) * PERIOD + (step * PERIOD) / 4n);
  }

  function accept(period: bigint) {
    const contract = lock(period);
    village.send(0n, village.accept(contract));
    return contract;
  }

  return { view, genesis, village, town, lock, accept, settle };
}

/** Day 1: a contract in time, a refund and a late commit. Day 3: the other endings. */
export function runEveryEnding() {
  const markets = createTiedMarkets();
  const { town, lock, accept, settle } = markets;
  town.send(0n, town.decide('tieCommit', accept(2n)));
  settle(2n);
  const refunded = lock(7n);
  settle(7n);
  town.send(0n, town.decide('tieRefund', refunded));
  const late = accept(12n);
  settle(12n);
  town.send(0n, town.decide('tieCommit', late));
  const afterCorrectionDays = accept(17n);
  settle(17n);
  // Anna's sale stands, and Ben's lock is written off.
  accept(250n);
  settle(250n);
  // Periods expire together with the ids of transactions.
  town.pass(270n * PERIOD);
  town.send(0n, town.decide('tieCommit', afterCorrectionDays));
  for (const kind of ['closeTie', 'writeOffTie'] as const)
    town.send(0n, town.chain.tx(person('v1'), kind, { market: 'town', tie: TIE }));
  town.send(0n);
  return markets;
}
