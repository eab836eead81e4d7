// Cuts what households bring to the pool into pieces that show no household's energy, and checks a
// share against the pool's sums (confirmation 4.2, 6).
import { least, MAX_AMOUNT, type Money } from '../../../core/src/amount.js';
import type { Side } from '../../../core/src/fields.js';
import { needOf, offerOf, type SharePrices, type Terms } from '../metered/share.js';
import { largestRemainder } from '../shares.js';

/** The energy on each side of the pool, of one household or of all. */
export type PoolSides = Readonly<Record<Side, bigint>>;

export const SIDES = ['sell', 'buy'] as const;

/** The largest piece. With it, a side has at most three pieces for each household. */
export const computePieceSize = (sumWh: bigint, homes: number): bigint =>
  sumWh / BigInt(homes) + 1n;

/** The first cut lies at a secret offset, so that no piece shows how many others belong to it. */
export function cutPieces(energyWh: bigint, sizeWh: bigint, offset: bigint): bigint[] {
  const pieces: bigint[] = [];
  for (let [leftWh, mostWh] = [energyWh, (offset % sizeWh) + 1n]; leftWh > 0n; mostWh = sizeWh) {
    const pieceWh = least(leftWh, mostWh);
    pieces.push(pieceWh);
    leftWh -= pieceWh;
  }
  return pieces;
}

/** Whether a household's price limits let it trade on that side. */
export function isWithinLimits(terms: Terms, side: Side, prices: SharePrices): boolean {
  const home = { importWh: 1n, exportWh: 1n, terms, green: false, available: MAX_AMOUNT as Money };
  return (side === 'sell' ? offerOf : needOf)(home, { ...prices, isNetted: false }) > 0n;
}

/** A household's pro rata share. Which of the others get the Wh left by rounding moves it by 1. */
export function computeOwnShare(own: PoolSides, all: PoolSides): PoolSides {
  const isAlone = own.sell === all.sell && own.buy === all.buy;
  const sharedWh = isAlone ? 0n : least(all.sell, all.buy);
  const compute = (side: Side): bigint =>
    largestRemainder(sharedWh, [own[side], all[side] - own[side]])[0] ?? 0n;
  return { sell: compute('sell'), buy: compute('buy') };
}
