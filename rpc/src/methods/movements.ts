// Finds an account's top-ups, payouts and transfers. The bill index says which of its segments have
// any, so the archive is unpacked only for those days (consensus 8.2k).
import { least } from '../../../core/src/amount.js';
import type { AccountId } from '../../../core/src/ids.js';
import { readLine } from '../../../core/src/line.js';
import { isMovement, MOVEMENT_TYPES } from '../../../core/src/movements.js';
import { isLineOf } from '../../../core/src/receipt.js';
import {
  findKnownBefore,
  type LineAt,
  type LinesPage,
  type LinesQuery,
  newestBefore,
  type Pick,
  scanLines,
} from './lines.js';
import { andThen, atTip } from './read.js';
import { entryType } from './show.js';
import type { NodeView } from './view.js';

/** Segments without a movement that one call passes over. */
const MAX_SKIPPED_SEGMENTS = 64;

const ANYBODY = new Uint8Array(0);

/** Returns the account of an event that is a movement. Other events are not decoded. */
export function readMover(bytes: Uint8Array, account: Uint8Array = ANYBODY): AccountId | undefined {
  const mayMove = isLineOf(bytes, 'entry', account) && MOVEMENT_TYPES.includes(entryType(bytes));
  const line = mayMove ? readLine(bytes) : undefined;
  return line && isMovement(line.fields.type, line.fields.period) ? line.account : undefined;
}

export function scanMovements<T extends LineAt>(
  view: NodeView,
  { account, ...query }: LinesQuery & { readonly account: AccountId },
  show: Pick<T>,
): LinesPage<T> | Promise<LinesPage<T>> {
  const [oldest, newest] = [findKnownBefore(view, query.from), newestBefore(view, query.to)];
  const start = least(newest, BigInt(query.cursor?.split(':')[0] ?? newest));
  let height = start;
  let segment = view.bills?.findMovements(account, height);
  for (let skipped = 0; height > oldest && segment?.hasAny === false; skipped++) {
    if (skipped === MAX_SKIPPED_SEGMENTS)
      return { entries: [], cursor: String(height), at: atTip(view) };
    height = segment.first - 1n;
    segment = view.bills?.findMovements(account, height);
  }
  if (height <= oldest) return { entries: [], at: atTip(view) };
  // The scan ends where the index may know more.
  const indexed = view.bills?.findLastHeight() ?? 0n;
  const above = segment ? segment.first - 1n : height > indexed ? indexed : 0n;
  const cursor = height === start ? query.cursor : String(height);
  const pick: Pick<T> = (bytes, ...rest) => readMover(bytes, account) && show(bytes, ...rest);
  return andThen(scanLines(view, { ...query, above, cursor }, pick), (page) =>
    page.cursor === undefined && above > oldest ? { ...page, cursor: String(above) } : page,
  );
}
