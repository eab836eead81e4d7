// What the DSO learns about the followers of the subsidy game (market-reputation 1.17) from the
// boards of a period: each participant's energy, and the last price to which it went.
import { largest } from '../../../core/src/amount.js';
import { compareBytes } from '../../../core/src/bytes.js';
import { parseAccount } from '../../../core/src/ids.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import { isCleared } from '../../../client/src/agent/outcome.js';
import type { Follower } from '../../../market/src/reputation/subsidyGame.js';

/** What is known of a period before its bidding begins. */
export interface Conditions {
  /** Ask plus bid of the cheapest trade of the period before. */
  readonly floor?: bigint | undefined;
  readonly subsidy?: bigint | undefined;
}

export class Followers {
  /** By period and account. */
  readonly #seen = new Map<bigint, Map<string, Follower>>();
  readonly #conditions = new Map<bigint, Conditions>();

  see(news: PeriodNews, tick: bigint): void {
    const { period, phase, sellers = [], buyers = [], subsidies: [subsidy = 0n] = [] } = news;
    this.#noteConditions(news);
    const seen = this.#seen.get(period) ?? new Map<string, Follower>();
    if (phase === 'choose') this.#seen.set(period, seen);
    for (const side of ['sell', 'buy'] as const)
      for (const quote of side === 'sell' ? sellers : buyers) {
        const { account, price, energyWh = 0n, isClean = false } = quote;
        const mostWh = largest(energyWh, seen.get(account)?.energyWh ?? 0n);
        const limit = isClean ? price + (subsidy / tick) * tick : price;
        seen.set(account, { side, energyWh: mostWh, limit, isClean });
      }
  }

  #noteConditions(news: PeriodNews): void {
    const { period, lastPrices, subsidies } = news;
    const note = (at: bigint, known: Conditions): void => {
      this.#conditions.set(at, { ...this.#conditions.get(at), ...known });
    };
    note(period + 1n, { subsidy: subsidies?.[1] });
    if (lastPrices !== undefined)
      note(isCleared(news) ? period + 1n : period, { floor: lastPrices.floor });
    for (const old of this.#conditions.keys()) if (old < period) this.#conditions.delete(old);
  }

  findConditions(period: bigint): Conditions {
    return this.#conditions.get(period) ?? {};
  }

  /** As they would have quoted without a subsidy, in the order of their ids. */
  list(period: bigint): readonly Follower[] | undefined {
    for (const old of this.#seen.keys()) if (old < period) this.#seen.delete(old);
    const seen = this.#seen.get(period);
    if (seen === undefined) return undefined;
    const byId = [...seen].sort(([a], [b]) => compareBytes(parseAccount(a), parseAccount(b)));
    return byId.map(([, follower]) => follower);
  }
}
