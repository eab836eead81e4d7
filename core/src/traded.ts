// Reads from a settlement line what a home sold and what it bought. Without netting it can do both
// in one period (market-metered 4), so `side` and `tradedWh` alone do not say it.
import type { Side } from './tx.js';

export interface TradedLine {
  readonly side: Side | null | undefined;
  readonly tradedWh: bigint;
  /** Energy traded on the side that `side` does not name. */
  readonly otherSideWh?: bigint | undefined;
}

export interface Traded {
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
}

export const splitTraded = ({ side, tradedWh, otherSideWh = 0n }: TradedLine): Traded => ({
  soldWh: side === 'sell' ? tradedWh : otherSideWh,
  boughtWh: side === 'buy' ? tradedWh : otherSideWh,
});

/** What a household sold and bought in its market: by contract, and by residual sharing. */
export function sumTraded(line: TradedLine & { readonly shared?: Traded | undefined }): Traded {
  const { soldWh, boughtWh } = splitTraded(line);
  return {
    soldWh: soldWh + (line.shared?.soldWh ?? 0n),
    boughtWh: boughtWh + (line.shared?.boughtWh ?? 0n),
  };
}
