// Posts the assignment of a bank entry: from unassigned money to a member or another account.
import { absCents, haveSameSign } from '../../../formats/src/bank/cents.js';
import {
  type Account,
  type Category,
  memberAccount,
  pointsDueAccount,
} from '../ledger/accounts.js';
import { readOpenCents } from '../ledger/balances.js';
import type { EntryKind, Item } from '../ledger/entries.js';
import { postEntry } from '../ledger/post.js';
import type { Register } from '../register/database.js';
import { chooseBookingDay, type Entry, formatEntrySource, type Outcome } from './entries.js';

export interface Assignment {
  readonly kind: EntryKind;
  readonly account: Account;
  readonly item?: string | undefined;
  /** With the entry's sign; all of it unless given. */
  readonly cents?: bigint;
}

export function postAssignment(register: Register, entry: Entry, assignment: Assignment): void {
  const { kind, account, item, cents = entry.cents } = assignment;
  postEntry(register, {
    kind,
    source: formatEntrySource(entry.id),
    day: chooseBookingDay(register, entry),
    lines: [
      { account, item, cents: -cents },
      { account: 'unassigned', cents },
    ],
  });
}

/** Books money that is no member's: the bank's charges, or else another income or expense. */
export function bookOther(
  register: Register,
  entry: Entry,
  { kind, category }: { kind: string; category?: Category | 'vatSettled' | undefined },
): Outcome {
  if (kind === 'charges') {
    postAssignment(register, entry, { kind: 'charge', account: 'bankCharges' });
    return { state: 'booked', reason: 'charges' };
  }
  postAssignment(register, entry, { kind: 'ignored', account: category ?? 'other' });
  return { state: 'ignored' };
}

interface Share extends Pick<Item, 'item' | 'member'> {
  readonly cents: bigint;
}

/** The ledger sets what exceeds the item against the member's other items, or keeps it. */
export function payItem(register: Register, entry: Entry, { item, member, cents }: Share): void {
  postAssignment(register, entry, { kind: 'bank', account: memberAccount(member), item, cents });
}

/** Fills the items in turn; the rest goes on the first. */
export function payItems(register: Register, entry: Entry, items: readonly [Item, ...Item[]]) {
  const open = items.map((one) => ({ ...one, cents: readOpenCents(register, one.item) }));
  // A member may deduct a credit note from an invoice, so an exact sum may have both signs.
  const isExact = open.reduce((rest, { cents }) => rest - cents, entry.cents) === 0n;
  let rest = entry.cents;
  const shares = open.map((one) => {
    const most = absCents(rest) < absCents(one.cents) ? rest : one.cents;
    const cents = isExact ? one.cents : haveSameSign(rest, one.cents) ? most : 0n;
    rest -= cents;
    return { ...one, cents };
  });
  postEntry(register, {
    kind: 'bank',
    source: formatEntrySource(entry.id),
    day: chooseBookingDay(register, entry),
    lines: [
      ...shares.map(({ member, item, cents }, place) => ({
        account: memberAccount(member),
        item,
        cents: -cents - (place === 0 ? rest : 0n),
      })),
      { account: 'unassigned', cents: entry.cents },
    ],
  });
  return {
    state: entry.isReturn ? 'returned' : 'booked',
    member: items[0].member,
  } satisfies Outcome;
}

/** Its position among the equal payments of its day identifies it on the chain (identity.ts). */
export function bookTopup(register: Register, entry: Entry, account: string, isByHand: 0 | 1) {
  const taken = register.all<{ position: number }>(
    'SELECT position FROM bank_entries WHERE (day, cents, account, isByHand) = (?, ?, ?, ?)',
    ...[entry.day, entry.cents, account, isByHand],
  );
  let position = 1;
  while (taken.some((one) => one.position === position)) position++;
  const member = register.get<{ id: number }>('SELECT id FROM members WHERE account = ?', account);
  const kind = member === undefined ? 'tie' : 'topup';
  postAssignment(register, entry, { kind, account: pointsDueAccount(member?.id ?? 0) });
  return { state: 'due', member: member?.id, account, position, isByHand } satisfies Outcome;
}

/** The money of points that were issued or redeemed already. 0 stands for ties and others. */
export function bookEarlierPoints(register: Register, entry: Entry, member: number): Outcome {
  const kind = entry.cents > 0n ? 'topup' : 'payout';
  postAssignment(register, entry, { kind, account: pointsDueAccount(member) });
  return { state: 'booked', reason: 'points', member: member || undefined };
}
