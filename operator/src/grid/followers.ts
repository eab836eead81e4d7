// What the DSO learns about the followers of the subsidy game (market-reputation 1.15) from the
// boards of a period: each participant's energy, and the last price to which it went.
import { largest } from '../../../core/src/amount.js';
import { compareBytes } from '../../../core/src/bytes.js';
import { parseAccount } from '../../../core/src/ids.js';
import type { Caller, PeriodNews } from '../../../home/src/agent/news.js';
import type { Follower } from '../../../market/src/reputation/subsidyGame.js';

type Quote = Omit<Follower, 'isClean'>;

export class Followers {
  /** By period and account. */
  readonly #quotes = new Map<bigint, Map<string, Quote>>();

  see({ period, phase, sellers = [], buyers = [] }: PeriodNews): void {
    const quotes = this.#quotes.get(period) ?? new Map<string, Quote>();
    // A period that was watched without a quote says that nobody trades.
    if (phase === 'choose') this.#quotes.set(period, quotes);
    for (const side of ['sell', 'buy'] as const)
      for (const { account, price, energyWh = 0n } of side === 'sell' ? sellers : buyers) {
        const mostWh = largest(energyWh, quotes.get(account)?.energyWh ?? 0n);
        quotes.set(account, { side, energyWh: mostWh, limit: price });
      }
  }

  /** The followers as they would have quoted without a subsidy. undefined: no board was seen. */
  async fetch(
    node: Caller,
    { market, period, tick }: { market: string; period: bigint; tick: bigint },
  ): Promise<readonly Follower[] | undefined> {
    for (const old of this.#quotes.keys()) if (old < period) this.#quotes.delete(old);
    const quotes = this.#quotes.get(period);
    if (quotes === undefined) return undefined;
    const { subsidy } = await node.call('market_grid', { market, period: String(period) });
    const passedOn = (BigInt(subsidy) / tick) * tick;
    const followers: Follower[] = [];
    const byId = [...quotes].sort(([a], [b]) => compareBytes(parseAccount(a), parseAccount(b)));
    for (const [account, quote] of byId) {
      const isClean =
        quote.side === 'sell' && (await node.call('account_get', { account })).green === true;
      followers.push({ ...quote, isClean, limit: quote.limit + (isClean ? passedOn : 0n) });
    }
    return followers;
  }
}
