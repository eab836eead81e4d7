// What an order has posted follows from the entries that settled and returned it. Money that no
// statement has shown, or a return whose collection none has, stands on the account `transit`.
import { type Account, memberAccount } from '../ledger/accounts.js';
import { IS_LIVE, type Line, listLiveEntries } from '../ledger/entries.js';
import { postEntry, reverseEntries } from '../ledger/post.js';
import { settleAccount } from '../ledger/settle.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { chooseBookingDay, findEntry } from './entries.js';
import { isCentreId } from './payees.js';
import { listOrderParts } from './orderParts.js';

export interface PostedOrder {
  readonly endToEndId: string;
  readonly member: number;
  /** Positive for a direct debit. */
  readonly cents: bigint;
  readonly day: number;
  /** The ids of bank entries; one that names no entry is the operator's word. */
  readonly settledBy: number | undefined;
  readonly returnedBy: number | undefined;
}

const joinAccounts = (lines: readonly Line[]): string =>
  lines
    .map(({ account }) => account)
    .sort()
    .join();

/** Whether a payment that was booked as the member's own, before the return, may be the order. */
export const isBookedAsTransfer = (register: Register, order: PostedOrder): boolean =>
  register.get(
    `SELECT 1 FROM bank_entries AS paid
     WHERE day BETWEEN ? AND (SELECT day FROM bank_entries WHERE id = ?)
       AND +member = ? AND cents = ? AND +state = 'booked' AND NOT isTransfer AND EXISTS (
         SELECT 1 FROM ledger_entries
         WHERE source = 'assign ' || paid.id AND kind = 'bank' AND ${IS_LIVE})`,
    ...[order.day, order.returnedBy, order.member, order.cents],
  ) !== undefined;

/** Returns false if the ledger has that step already. */
export function postStep(
  register: Register,
  order: PostedOrder,
  kind: 'order' | 'return',
): boolean {
  const { endToEndId, member, settledBy } = order;
  const [by, cents] =
    kind === 'order' ? [settledBy, order.cents] : [order.returnedBy, -order.cents];
  const entry = by === undefined ? undefined : findEntry(register, by);
  const from: Account = entry === undefined ? 'transit' : 'unassigned';
  const to: Line[] =
    settledBy === undefined && !(kind === 'return' && isBookedAsTransfer(register, order))
      ? [{ account: 'transit', cents: -cents }]
      : listOrderParts(register, endToEndId).map((part) => ({
          account: memberAccount(member),
          item: part.item,
          cents: kind === 'order' ? -part.cents : part.cents,
        }));
  const lines =
    by === undefined || from === to[0]?.account ? [] : [...to, { account: from, cents }];
  const source = `${kind} ${endToEndId}`;
  const live = listLiveEntries(register, source);
  if (joinAccounts(live.flatMap((one) => one.lines)) === joinAccounts(lines)) return false;
  const day = entry === undefined ? findToday(register) : chooseBookingDay(register, entry);
  const isTie = kind === 'order' && isCentreId(member);
  postEntry(register, { kind: isTie ? 'tie' : kind, source, day, lines });
  if (live.length > 0) reverseEntries(register, live);
  return true;
}

/** Posts the steps that `order` has changed since `before`, and reverses what no longer holds. */
export function postOrder(register: Register, before: PostedOrder, order: PostedOrder): void {
  const isSettledAnew = order.settledBy !== before.settledBy;
  const isReturnedAnew = order.returnedBy !== before.returnedBy;
  const posted = [
    isSettledAnew && postStep(register, order, 'order'),
    (isSettledAnew || isReturnedAnew) && postStep(register, order, 'return'),
  ];
  // A rejection posts nothing on the member's account, but frees the item for their credit.
  if (!posted.includes(true) || order.settledBy === undefined)
    settleAccount(register, order.member);
}
