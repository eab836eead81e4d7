// Each home's energy by contract, shared and with the grid: a table's columns, and JSON.
import type { Column } from '../../../platform/src/print.js';
import { CHANNEL_TITLES, CHANNELS, type EnergySplit } from './energySplit.js';
import { kWh, kWhMinimal } from './show.js';
import type { HomeLine } from './summary.js';

export const ENERGY_TITLE = 'Settled energy, kWh';

export const ENERGY_COLUMNS: readonly Column<HomeLine>[] = [
  { title: 'home', of: ({ name }) => name },
  ...(['bought', 'sold'] as const).flatMap((side) =>
    CHANNELS.map((channel, i) => ({
      title: `${i === 0 ? `${side}: ` : ''}${CHANNEL_TITLES[channel]}`,
      of: ({ split }: HomeLine) => kWh(split[channel][`${side}Wh`]),
      right: true,
    })),
  ),
];

export const createSplitDocument = (split: EnergySplit): object =>
  Object.fromEntries(
    CHANNELS.map((channel) => {
      const { boughtWh, soldWh } = split[channel];
      return [channel, { bought: kWhMinimal(boughtWh), sold: kWhMinimal(soldWh) }];
    }),
  );
