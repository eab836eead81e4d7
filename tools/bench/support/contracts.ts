// The transactions of a benchmark's markets whose contracts must be signed, reviewed or confirmed.
import type { PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import type { Executor } from '../../../node/src/engine/executor.js';
import { offsetOf } from '../../../state/src/boundary/schedule.js';
import { periodTimes, windowOf } from '../../../state/src/boundary/timing.js';
import { listingOf } from '../../../state/src/markets/bilateral/listing.js';
import { contractsOf } from '../../../state/src/markets/reputation/contracts.js';
import type { Filler } from './filler.js';

/** Transactions that are sent at a time, or a boundary step that is due then. */
export interface Activity {
  readonly name: string;
  readonly timeMs: bigint;
  /** Only the transactions about contracts read the chain. */
  readonly createTxs?: (node?: Pick<Executor, 'at' | 'world'>) => readonly Uint8Array[];
}

export interface Draft<K extends TxKind> {
  readonly kind: K;
  readonly sender: AccountId;
  readonly timeMs: bigint;
  readonly body: BodyOf<K>;
}

type Build = <K extends TxKind>(draft: Draft<K>) => { id: Hash; bytes: Uint8Array };

/** Both parties and the DSO sign each matched contract, and its buyer confirms the delivery. */
export function planMatchedContracts(
  market: MarketConfig,
  now: PeriodIndex,
  build: Build,
): readonly Activity[] {
  const plan = (kind: 'sign' | 'confirm', period: PeriodIndex, timeMs: bigint): Activity => ({
    name: kind,
    timeMs,
    createTxs(node) {
      const executor = present(node, 'a chain to read');
      const { grid } = executor.at.chain.system;
      const entries = contractsOf(executor.world(), { market: market.id, period });
      return entries.flatMap(({ key, contract: { seller, buyer, state } }) => {
        if (kind === 'confirm' && state !== 'DELIVERED') return [];
        const body = { market: market.id, period, contracts: [key.id] };
        const senders = kind === 'sign' ? [seller, buyer, grid] : [buyer];
        return senders.map((sender) => build({ kind, sender, timeMs, body }).bytes);
      });
    },
  });
  const [ended, next] = [(now - 1n) as PeriodIndex, (now + 1n) as PeriodIndex];
  return [
    plan('sign', next, present(windowOf(market, next, 'sign'), 'a signing phase').startMs),
    plan('confirm', ended, periodTimes(market, ended).settle),
  ];
}

interface Party {
  readonly account: AccountId;
  readonly energyWh: WattHour;
  readonly price: Price;
}

/** Each seller lists one contract a period with its neighbour; it is reviewed, then confirmed. */
export class Negotiations {
  readonly #market: MarketConfig;
  readonly #filler: Filler;
  readonly #build: Build;
  /** By delivery period, until they are confirmed. */
  readonly #listings = new Map<bigint, readonly Hash[]>();

  constructor(market: MarketConfig, filler: Filler, build: Build) {
    this.#market = market;
    this.#filler = filler;
    this.#build = build;
  }

  /** `listParties` returns sellers and buyers in turn. */
  plan(now: PeriodIndex, listParties: (period: PeriodIndex) => readonly Party[]): Activity[] {
    const timeMs = now * this.#market.periodMs;
    const confirmed = (now + offsetOf(this.#market, 'review')) as PeriodIndex;
    const [reviewed, listed] = [(confirmed + 1n) as PeriodIndex, (confirmed + 2n) as PeriodIndex];
    return [
      { name: 'list', timeMs, createTxs: () => this.#list(listed, timeMs, listParties(listed)) },
      this.#planAnswers('ballot', reviewed, timeMs),
      this.#planAnswers('confirmListing', confirmed, timeMs),
    ];
  }

  #list(period: PeriodIndex, timeMs: bigint, parties: readonly Party[]): readonly Uint8Array[] {
    const txs = parties.flatMap(({ account: seller, energyWh, price }, index) => {
      const buyer = parties[index + 1]?.account;
      if (index % 2 === 1 || buyer === undefined) return [];
      const body = {
        market: this.#market.id,
        period,
        seller,
        buyer,
        count: 1,
        energyWh,
        price,
        replaces: undefined,
        noteHash: this.#filler.drawBytes(32) as Hash,
        signature: this.#filler.drawBytes(64),
      };
      return [this.#build({ kind: 'list', sender: seller, timeMs, body })];
    });
    this.#listings.set(
      period,
      txs.map(({ id }) => id),
    );
    return txs.map(({ bytes }) => bytes);
  }

  #planAnswers(kind: 'ballot' | 'confirmListing', period: PeriodIndex, timeMs: bigint): Activity {
    const market = this.#market.id;
    const createTxs: Activity['createTxs'] = (node) => {
      const world = present(node, 'a chain to read').world();
      const ids = this.#listings.get(period) ?? [];
      if (kind === 'confirmListing') this.#listings.delete(period);
      return ids.flatMap((id) => {
        const { committee, seller, buyer } = present(listingOf(world, id), 'a listing');
        const vote = { phase: 'A', contract: id, bits: 1, readings: undefined } as const;
        const body = { market, period, ...(kind === 'ballot' ? vote : { listing: id }) };
        const senders = kind === 'ballot' ? committee : [seller, buyer];
        return senders.map((sender) => this.#build({ kind, sender, timeMs, body }).bytes);
      });
    };
    return { name: kind, timeMs, createTxs };
  }
}
