// sharingTariff and sharingIndex: prices are published with the time of their block, and never
// change afterwards (market-sharing 3.2, 3.3).
import { MAX_AMOUNT } from '../../../../core/src/amount.js';
import { MAX_INDEX_PRICE } from '../../../../core/src/limits.js';
import { findTariffFault } from '../../../../core/src/sharingTariff.js';
import { createSharingRule } from './books.js';
import { formatIndexGroup, SHARING_BOOKS, SHARING_INDEXES, SHARING_TARIFFS } from './tables.js';

export const sharingTariff = createSharingRule<'sharingTariff'>((context, body) => {
  const { world, books, timeMs } = context;
  const { market, number, tariff } = body;
  if (number <= books.tariffs) return 'ALREADY_PUBLISHED';
  if (number !== books.tariffs + 1) return 'OUT_OF_ORDER';
  if (findTariffFault(tariff) !== undefined) return 'PARAM_RANGE';
  return () => {
    world.set(SHARING_TARIFFS, { market, number }, { tariff, publishedMs: timeMs });
    world.set(SHARING_BOOKS, market, { ...books, tariffs: number });
  };
});

const computeEndMs = (
  startMs: bigint,
  { stepMs, prices }: { readonly stepMs: number; readonly prices: readonly bigint[] },
): bigint => startMs + BigInt(stepMs) * BigInt(prices.length);

export const sharingIndex = createSharingRule<'sharingIndex'>(({ world, timeMs }, body) => {
  const { market, name, startMs, stepMs, prices } = body;
  if (!/^[\x21-\x7e]+$/.test(name)) return 'BAD_TEXT';
  const endMs = computeEndMs(startMs, body);
  if (endMs === startMs || endMs > MAX_AMOUNT) return 'PARAM_RANGE';
  if (prices.some((price) => price > MAX_INDEX_PRICE || price < -MAX_INDEX_PRICE))
    return 'AMOUNT_RANGE';
  // No two leaves price the same moment, so the proof of one leaf proves the price.
  const overlaps = world
    .entries(SHARING_INDEXES, formatIndexGroup(body))
    .some(({ key, value }) => key.startMs < endMs && startMs < computeEndMs(key.startMs, value));
  if (overlaps) return 'ALREADY_PUBLISHED';
  return () =>
    world.set(SHARING_INDEXES, { market, name, startMs }, { stepMs, prices, publishedMs: timeMs });
});
