// Splits a home's settled energy into what went by contract, what was shared, and what the grid
// supplied or took (settlement 12). The demo and the experiments both report this split.
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { splitTraded, type Traded, type TradedLine } from '../../../core/src/traded.js';

export const CHANNELS = ['byContract', 'shared', 'grid'] as const;
export type Channel = (typeof CHANNELS)[number];
export type EnergySplit = Readonly<Record<Channel, Traded>>;

export const CHANNEL_TITLES: Readonly<Record<Channel, string>> = {
  byContract: 'by contract',
  shared: 'shared',
  grid: 'grid',
};

export interface SplitLine extends TradedLine {
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly gridCharge: bigint;
  readonly gridCredit: bigint;
  readonly shared?: Traded | undefined;
}

interface SplitTerms {
  readonly retail: bigint;
  readonly feedIn: bigint;
  /** Nobody bids, so the record's traded energy is shared energy. */
  readonly isMetered: boolean;
  /** Bought less sold over ties; it belongs to no channel. */
  readonly tiedWh?: bigint | undefined;
}

const NOTHING: Traded = { soldWh: 0n, boughtWh: 0n };

/**
 * A settlement record has the energy of contracts as agreed, not as delivered. A home's contracts
 * of a period are all on one side, so they account for whatever the other channels leave.
 */
export function splitEnergy(line: SplitLine, terms: SplitTerms): EnergySplit {
  const { retail, feedIn, isMetered, tiedWh = 0n } = terms;
  const shared = isMetered ? splitTraded(line) : (line.shared ?? NOTHING);
  const agreed = isMetered ? NOTHING : splitTraded(line);
  const boughtWh = retail === 0n ? 0n : line.gridCharge / retail;
  const restWh =
    line.importWh - line.exportWh - tiedWh - shared.boughtWh + shared.soldWh - boughtWh;
  // At a feed-in price of zero the credit does not show the energy, so contracts count first.
  const soldWh = feedIn === 0n ? largest(-restWh - agreed.soldWh, 0n) : line.gridCredit / feedIn;
  const byContract = {
    boughtWh: least(largest(restWh + soldWh, 0n), agreed.boughtWh),
    soldWh: least(largest(-restWh - soldWh, 0n), agreed.soldWh),
  };
  return { byContract, shared, grid: { boughtWh, soldWh } };
}

export function sumSplits(splits: readonly EnergySplit[]): EnergySplit {
  const sum = (channel: Channel): Traded => ({
    soldWh: sumOf(splits.map((one) => one[channel].soldWh)),
    boughtWh: sumOf(splits.map((one) => one[channel].boughtWh)),
  });
  return { byContract: sum('byContract'), shared: sum('shared'), grid: sum('grid') };
}
