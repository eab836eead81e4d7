// Two markets of one test chain, `spot` and `town`, with a tie between them and a simple relay.
import assert from 'node:assert/strict';
import { least, type PeriodIndex } from '../../core/src/amount.js';
import { toHex } from '../../core/src/bytes.js';
import { findDeadline } from '../../core/src/ties.js';
import type { BodyOf, Tx } from '../../core/src/tx.js';
import type { FakeView } from '../../node/test/fakeView.js';
import { computeRestWh } from '../../state/src/ties/offers.js';
import { TIE_LOCKS, TIE_OFFERS, TIE_POSITIONS, TIE_SALES } from '../../state/src/ties/tables.js';
import { person, testGenesis } from '../../state/test/harness.js';
import { type Offer, Region } from '../../state/test/ties/regions.js';

/** The part of a genesis file that puts the homes into their markets. */
export function describeMarkets(homes: readonly string[], town: readonly string[], terms: object) {
  const { accounts } = testGenesis(homes) as { accounts: { meter: object }[] };
  return {
    accounts: accounts.map((account, i) => ({
      ...account,
      meter: { ...account.meter, market: town.includes(homes[i] ?? '') ? 'town' : 'spot' },
    })),
    markets: ['spot', 'town'].map((id) => ({ id, ...terms })),
  };
}

export class TiedMarkets {
  readonly #view: FakeView;
  readonly #village: Region;
  readonly #town: Region;
  readonly #periodMs: bigint;

  constructor(view: FakeView, change: Partial<BodyOf<'tie'>> = {}) {
    this.#view = view;
    this.#periodMs = view.genesis.markets[0]?.periodMs ?? 0n;
    this.#village = new Region(view.test);
    this.#town = new Region(view.test, 'town');
    [this.#village.peer, this.#town.peer] = [this.#town, this.#village];
    const admit = view.test.tx(person('centre'), 'admit', {
      market: '',
      publicKey: person('relay').key,
      role: 'full',
      organisation: 'relay',
      pMaxImportW: 0n,
      pMaxExportW: 0n,
      green: false,
      node: '',
      expiresMs: 0n as never,
      commitment: undefined,
    });
    const units = { currency: 'CNY', priceDecimals: 3, periodMs: this.#periodMs };
    const votes = [this.#village, this.#town].map((end) => end.propose({ units, ...change }));
    assert.deepEqual(view.block(view.tip().timeMs + 1n, [admit, ...votes]).refused, []);
  }

  /** Submits the next step of one sale from the village to the town. */
  relay(): void {
    const tx = this.#decideLock() ?? this.#pairOffers();
    if (tx !== undefined) this.#view.pending.set(toHex(tx.id), tx);
  }

  #decideLock(): Tx | undefined {
    const [lock] = this.#town.list(TIE_LOCKS);
    if (lock === undefined) return undefined;
    if (this.#village.list(TIE_SALES).some(({ id }) => toHex(id) === toHex(lock.id)))
      return this.#town.decide('tieCommit', lock);
    const isOverdue = this.#view.tip().timeMs >= findDeadline(lock.contract);
    return isOverdue ? this.#town.decide('tieRefund', lock) : this.#village.accept(lock);
  }

  #pairOffers(): Tx | undefined {
    const world = this.#view.world();
    const period = (this.#view.tip().timeMs / this.#periodMs + 1n) as PeriodIndex;
    const findOffer = ({ account: tie, market }: Region, side: string) =>
      world
        .entries(TIE_OFFERS, String(period * this.#periodMs))
        .filter(({ key, value }) => toHex(key.tie) === toHex(tie) && value.side === side)
        .map(({ value }) => {
          const position = world.get(TIE_POSITIONS, { market, period, account: value.account });
          return { ...value, period, restWh: computeRestWh(value, position) };
        })
        .find(({ restWh }) => restWh > 0n);
    const [sell, buy] = [findOffer(this.#village, 'sell'), findOffer(this.#town, 'buy')];
    if (sell === undefined || buy === undefined) return undefined;
    const energyWh = least(sell.restWh, buy.restWh);
    return this.#town.lock(buy as unknown as Offer, sell as unknown as Offer, energyWh);
  }
}
