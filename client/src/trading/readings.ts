// Which reading of the meter is sent next: that of the first end of a period that the chain does
// not have yet, one after the other, since the chain takes them in order alone. After a break the
// periods before are settled again with them, as far back as corrections go (meters-and-grid
// "Readings").
import { advanceOf } from '../../../core/src/meters.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { Parcel } from '../agent/outbox.js';
import type { Past, Registers } from '../agent/past.js';
import type { Wallet } from '../agent/wallet.js';
import type { MarketConfig } from '../../../core/src/markets.js';

/** The newest reading that the chain has, or what a new meter showed first. */
export interface ChainRegisters {
  readonly endMs: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** Where its registers begin again; absent or 0: nowhere. */
  readonly wrapWh?: bigint;
}

export interface ReadingsOptions {
  readonly past: Pick<Past, 'since'>;
  readonly wallet: Pick<Wallet, 'read'>;
  readonly market: MarketConfig;
  /** Parameter of the chain: the longest window of a transaction, chain ms. */
  readonly maxTxWindowMs: number;
  /** Up to there the chain has refused what the meter showed, chain ms. */
  readonly refusedMs: number;
  /** Returned again while it is still the next, which saves signing it at every turn. */
  readonly last?: Reading | undefined;
}

export interface Reading extends Parcel {
  readonly endMs: number;
  readonly registers: Registers;
}

export const canFollow = (
  { wrapWh = 0n, ...known }: ChainRegisters,
  end: Omit<Registers, 'endMs'>,
): boolean =>
  advanceOf(known.importWh, end.importWh, wrapWh) !== undefined &&
  advanceOf(known.exportWh, end.exportWh, wrapWh) !== undefined;

/**
 * 'fallen': the meter shows less than the chain has: it was exchanged, or the chain's reading is
 * wrong. Once the centre has entered the exchange or the correction, what waited is sent.
 */
export function nextReading(
  { past, wallet, market, maxTxWindowMs, refusedMs, last }: ReadingsOptions,
  known: ChainRegisters,
  nowMs: number,
): Reading | 'fallen' | undefined {
  const { periodMs, params } = market;
  const oldestMs = nowMs - params.correctionDays * DAY_MS;
  const ends = past
    .since(Math.max(Number(known.endMs), oldestMs, refusedMs))
    .filter(({ endMs }) => endMs % Number(periodMs) === 0 && endMs < nowMs);
  // What a meter showed wrong for once is left out.
  const next = ends.find((end) => canFollow(known, end));
  if (next === undefined) return ends.length === 0 ? undefined : 'fallen';
  // The same bytes for a while, so that they can be sent again.
  const fromMs = Math.max(next.endMs, Math.floor(nowMs / maxTxWindowMs) * maxTxWindowMs);
  const untilMs = fromMs + maxTxWindowMs;
  if (last?.registers === next && last.untilMs === untilMs) return last;
  const signed = wallet.read(market.id, next, { from: BigInt(fromMs), until: BigInt(untilMs) });
  return {
    ...signed,
    kind: 'reading',
    fromMs: fromMs + 1,
    untilMs,
    endMs: next.endMs,
    registers: next,
  };
}
