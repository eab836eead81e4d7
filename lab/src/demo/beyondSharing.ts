// What the market of a demo earned beyond sharing. The same homes and devices live the same day
// again in a `metered` market, on a chain in this process.
import { sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { outcomeOf } from '../experiments/outcome.js';
import { trade, type Trial } from '../experiments/trade.js';
import { periodMsOf } from '../network/genesis.js';
import { computeDeviceCost } from './deviceLines.js';
import { areBillsKnown, type Summary } from './summary.js';

/** Without devices, every market saves what sharing does. */
export const isComparable = (summary: Summary): boolean =>
  summary.devices.length > 0 &&
  summary.periodMs === periodMsOf('metered') &&
  !hasTrait(summary.mechanism, 'sharesByMeter') &&
  areBillsKnown(summary);

/** In base units, after wear and fuel. Rewards do not count, because somebody has to fund them. */
export async function computeBeyondSharing(
  summary: Summary,
  trial: Omit<Trial, 'market'>,
): Promise<bigint> {
  const { homes, devices, retail, feedIn, priceDecimals } = summary;
  const prices = {
    retail: printMinimal(retail, priceDecimals),
    feedIn: printMinimal(feedIn, priceDecimals),
  };
  const shared = outcomeOf(
    await trade({ ...trial, market: { mechanism: 'metered', preset: 'setup', ...prices } }),
  );
  const sharedCost = sumOf(shared.homes.map(({ cost }) => cost));
  return (
    (sharedCost * 10n ** BigInt(priceDecimals)) / 10n ** BigInt(shared.priceDecimals) -
    sumOf(homes.map(({ bill, reward }) => bill + reward)) -
    sumOf(devices.map((line) => computeDeviceCost(line, feedIn)))
  );
}
