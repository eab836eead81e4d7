// What the market has lately been worth to a home: by how much a kWh that it fed in or drew at an
// hour of the day did better than with the grid alone, whether a neighbour took it or not.
// In a market with a pool, plans go by ../pool.ts instead.
import { ProtocolError } from '../../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../../core/src/time.js';
import type { Side } from '../../../../core/src/tx.js';
import type { AgentEvent } from '../events.js';
import type { Keep } from '../keep.js';
import type { Counted } from '../past.js';

/** Base units per kWh. */
export type Gain = Readonly<Record<Side, bigint>>;

const NAME = 'devices/gain/';
const KEPT_MS = 7 * DAY_MS;
/** As if so much more had found nobody: a few Wh at a good price say little of a battery's kWh. */
const DOUBT_WH = 1000n;

const hourOf = (ms: number): number => Math.floor((ms % DAY_MS) / HOUR_MS);

interface Gained {
  readonly startMs: number;
  readonly side: Side;
  readonly money: bigint;
}

export class Gains {
  readonly #keep: Keep;
  readonly #all = new Map<string, Gained>();

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [name, value] of keep.entries()) {
      if (!name.startsWith(NAME)) continue;
      const [startMs, side] = name.slice(NAME.length).split('/');
      this.#all.set(name, { startMs: Number(startMs), side: side as Side, money: BigInt(value) });
    }
  }

  note(event: AgentEvent): void {
    if (!('gain' in event) || event.gain <= 0n) return;
    if (event.what === 'shared' || event.isResidualShared === true) return;
    const { startMs, side, gain } = event;
    const name = `${NAME}${startMs}/${side}`;
    // A period may have several trades.
    const before = this.#all.get(name)?.money ?? 0n;
    this.#all.set(name, { startMs, side, money: before + gain });
    const old = [...this.#all].filter(([, one]) => one.startMs < startMs - KEPT_MS);
    for (const [oldName] of old) this.#all.delete(oldName);
    try {
      this.#keep.put(name, String(before + gain));
      this.#keep.drop(old.map(([oldName]) => oldName));
    } catch (error) {
      // A disk that is full costs a plan some knowledge, and must not hold up a trade.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  /** By the start of a period. `past`: what the meter counted. */
  expected(past: readonly Counted[], nowMs: number): (startMs: number) => Gain {
    const hours = Array.from({ length: DAY_MS / HOUR_MS }, () => ({
      money: { sell: 0n, buy: 0n },
      wh: { sell: DOUBT_WH, buy: DOUBT_WH },
    }));
    const at = (ms: number) => hours[hourOf(ms)] as (typeof hours)[number];
    for (const { startMs, importWh, exportWh } of past) {
      if (startMs < nowMs - KEPT_MS) continue;
      const { money, wh } = at(startMs);
      wh.sell += BigInt(exportWh);
      wh.buy += BigInt(importWh);
      for (const side of ['sell', 'buy'] as const)
        money[side] += this.#all.get(`${NAME}${startMs}/${side}`)?.money ?? 0n;
    }
    return (startMs) => {
      const { money, wh } = at(startMs);
      return { sell: money.sell / wh.sell, buy: money.buy / wh.buy };
    };
  }
}
