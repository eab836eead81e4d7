// The grid company of a demo signs every contract that was matched (market-reputation 1.10),
// and the base flows and curtailments of its lines (1.9). controlRoom.ts decides on those two.
import { asHash } from '../../../core/src/hash.js';
import { present } from '../../../core/src/assert.js';
import { fromHex } from '../../../core/src/bytes.js';
import { NO_MONEY, type PeriodIndex, type Price, type WattHour } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { PeriodNews } from '../../../home/src/agent/news.js';
import type { Parcel } from '../../../home/src/agent/outbox.js';
import type { Draft, Wallet } from '../../../home/src/agent/wallet.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Begins at a time that a second run finds again. */
const WINDOW_MS = 3_600_000n;

export class GridCompany {
  readonly #wallet: Wallet;
  readonly #asked = new Set<string>();

  constructor(wallet: Wallet) {
    this.#wallet = wallet;
  }

  get account(): string {
    return this.#wallet.account;
  }

  /** Signatures that are missing now, chain ms; each is given once. */
  sign({ market, period, contracts = [] }: PeriodNews, nowMs: number): readonly Parcel[] {
    return contracts.flatMap(({ id, waits, deadline, signed }): readonly Parcel[] => {
      if (waits !== 'sign' || signed.grid || deadline === undefined || this.#asked.has(id))
        return [];
      this.#asked.add(id);
      const ids = [asHash(present(fromHex(id, 32), 'the id of a contract'))];
      const body = { market, period: period as PeriodIndex, contracts: ids };
      const window = { from: deadline - WINDOW_MS, until: deadline };
      const tx = this.#wallet.sign({ kind: 'sign', body, name: id }, window);
      return [{ ...tx, kind: 'sign', fromMs: nowMs, untilMs: Number(deadline) }];
    });
  }

  /** Base flows from a period on, with the prices of genesis; due before its orders open. */
  publish(market: MarketConfig, period: bigint, baseWh: readonly bigint[]): Parcel {
    const { params, mechanism, id } = market;
    // Only reputation takes prices from here.
    const price = (of: bigint): Price => (hasTrait(mechanism, 'takesDsoPrices') ? of : 0n) as Price;
    const body = {
      ...{ market: id, baseWh, subsidy: price(0n), budget: NO_MONEY },
      ...{ c1: price(params.wheelingC1), c2: price(params.wheelingC2) },
      ...{ c3: price(params.wheelingC3), cUp: price(params.cUp), cDown: price(params.cDown) },
    };
    return this.#during(market, period - 2n, { kind: 'gridData', body, name: String(period) });
  }

  /** During the delivery. */
  curtail(
    market: MarketConfig,
    period: bigint,
    { line, energyWh }: { readonly line: string; readonly energyWh: bigint },
  ): Parcel {
    const at = { market: market.id, period: period as PeriodIndex };
    const body = { ...at, line, energyWh: energyWh as WattHour };
    return this.#during(market, period, { kind: 'curtail', body, name: `${period}/${line}` });
  }

  #during({ periodMs }: MarketConfig, period: bigint, draft: Draft): Parcel {
    const [from, end] = [period * periodMs, (period + 1n) * periodMs];
    const tx = this.#wallet.sign(draft, { from, until: end - 1n });
    return { ...tx, kind: 'transaction', fromMs: Number(from), untilMs: Number(end) };
  }
}
