// What a drawn home checks: it adds the pool's pieces, and clears the auction again
// (confirmation 6.2).
import { compareBytes } from '../../../core/src/bytes.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Side } from '../../../core/src/tx.js';
import { CLEAR_AGAIN, sumResults, type TallyBooks } from '../../../market/src/tally/books.js';
import {
  type Piece,
  pieceField,
  type TallyOrder,
  tallyOrderField,
} from '../../../market/src/tally/items.js';
import { SIDES } from '../../../market/src/tally/pool.js';
import type { Tally } from '../../../state/src/confirmation/tables.js';
import { compareExactly, type Difference } from '../audit/difference.js';
import { MalformedTally, type TallyItems } from './items.js';

export const sumPieces = (pieces: readonly Piece[], side: Side): bigint =>
  pieces.reduce((sum, one) => (one.side === side ? sum + one.energyWh : sum), 0n);

export function addPieces({ pool }: Tally, items: TallyItems): Difference[] {
  const pieces = items.readWhole('pool', pieceField);
  return SIDES.flatMap((side) =>
    compareExactly('poolWh', sumPieces(pieces, side), pool?.[side] ?? 0n),
  );
}

/** One wrong order changes the results of others, so only the first is reported. */
function compareResults(
  orders: readonly TallyOrder[],
  trades: Parameters<typeof sumResults>[1],
): Difference[] {
  return sumResults(orders.length, trades)
    .flatMap(({ tradedWh, amount }, i) => [
      ...compareExactly('clearedWh', tradedWh, orders[i]?.tradedWh ?? 0n),
      ...compareExactly('clearedMoney', amount, orders[i]?.amount ?? 0n),
    ])
    .slice(0, 1);
}

export function clearAgain(
  market: MarketConfig,
  rules: Pick<TallyBooks, 'priceDecimals' | 'version'>,
  items: TallyItems,
): Difference[] {
  const clear = CLEAR_AGAIN[market.mechanism];
  if (clear === undefined) return [];
  const book = items.readWhole('book', tallyOrderField);
  const round2 = items.readWhole('round2', tallyOrderField);
  const compareTags = (a: number, b: number): number =>
    compareBytes(items.readTag('book', a), items.readTag('book', b));
  let trades: ReturnType<typeof clear>;
  try {
    trades = clear({ book, round2, compareTags, ...rules }, market.params);
  } catch (cause) {
    // The clearings assert what the chain demands of an order, such as its energy and its tick.
    throw new MalformedTally('the book cannot be cleared', { cause });
  }
  return [...compareResults(book, trades.book), ...compareResults(round2, trades.round2 ?? [])];
}
