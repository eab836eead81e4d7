// Gives each member one payment state, from their open items (docs/operators/bank.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { normaliseTitle } from '../../../formats/src/table/titles.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { recallUntilChange } from '../register/recall.js';
import { openNoticeDays } from './fileDates.js';
import { isLate } from './holds.js';
import { listOpenItems, type OpenItem } from './openItems.js';
import type { PageRequest } from './paging.js';
import { type BankSummary, tallyOwed } from './summary.js';

/** The most urgent first. */
export const PAYMENT_STATES = [
  'returned',
  'overdue',
  'open',
  'credit',
  'atBank',
  'settled',
] as const;
export type PaymentState = (typeof PAYMENT_STATES)[number];

interface StateCause {
  readonly state: PaymentState;
  /** The item that causes the state. */
  readonly item?: OpenItem | undefined;
}

/** `items` are all that one member has open, in the order of `listOpenItems`. */
function findState(items: readonly OpenItem[], today: string): StateCause {
  const free = items.filter(({ state }) => state !== 'inFile');
  const [balance, rest] = [sumCents(items), sumCents(free)];
  // A debt that a set-off will settle is asked of nobody.
  const debts = rest > 0n ? free.filter(({ fileCents }) => fileCents > 0n) : [];
  const causes: Partial<Record<PaymentState, OpenItem | undefined>> = {
    returned: free.find(({ state }) => state === 'returned'),
    overdue: debts.find((item) => isLate(item, today)),
    open: balance > 0n ? debts[0] : undefined,
    credit: balance < 0n && rest < 0n ? free.findLast(({ cents }) => cents < 0n) : undefined,
    atBank: items.find(({ state }) => state === 'inFile'),
  };
  const state = PAYMENT_STATES.find((one) => causes[one] !== undefined) ?? 'settled';
  return { state, item: causes[state] };
}

export interface MemberState extends StateCause {
  /** Negative for the other centre of a tie. */
  readonly member: number;
  readonly memberNumber: string;
  readonly name: string;
  /** The sum of the open items; positive where the member pays. */
  readonly cents: bigint;
  readonly itemCount: number;
  /** `open` and `overdue`: the last day to pay. `atBank`: the day of the first waiting file. */
  readonly date: string | undefined;
}

const WAITING_DAYS = `SELECT member, min(day) AS day
  FROM bank_orders JOIN bank_batches ON id = batch
  WHERE settledBy IS NULL AND +returnedBy IS NULL AND NOT isCancelled GROUP BY member`;

interface Account {
  readonly row: MemberState;
  readonly items: readonly OpenItem[];
  /** What a search looks through. */
  readonly text: string;
}

function computeAccounts(register: Register): readonly Account[] {
  const [today, findNoticeDay] = [formatDay(findToday(register)), openNoticeDays(register)];
  const waiting = register.all<{ member: number; day: number }>(WAITING_DAYS);
  const fileDays = new Map(waiting.map(({ member, day }) => [member, day]));
  const payees = new Map(
    listMembers(register).map(({ id, number, name }) => [
      id,
      { memberNumber: number, name, items: [] as OpenItem[] },
    ]),
  );
  // Erased members and the centres of ties are listed while they have open items.
  for (const item of listOpenItems(register)) {
    const { member, memberNumber, name } = item;
    if (!payees.get(member)?.items.push(item))
      payees.set(member, { memberNumber, name, items: [item] });
  }
  const accounts = [...payees].map(([member, { memberNumber, name, items }]): Account => {
    const { state, item } = findState(items, today);
    const dueDay =
      item && (state === 'open' || state === 'overdue') ? findNoticeDay(item) : undefined;
    const day = state === 'atBank' ? fileDays.get(member) : dueDay;
    const date = day === undefined ? day : formatDay(day);
    const [cents, itemCount] = [sumCents(items), items.length];
    const numbers = items.flatMap(({ number, label, reference }) => [number, label, reference]);
    return {
      row: { member, memberNumber, name, cents, itemCount, state, item, date },
      items,
      text: [name, memberNumber, ...numbers].map(normaliseTitle).join(' '),
    };
  });
  const { compare } = new Intl.Collator('en', { numeric: true });
  const rank = ({ row }: Account): number => PAYMENT_STATES.indexOf(row.state);
  return accounts.sort((a, b) => rank(a) - rank(b) || compare(a.row.name, b.row.name));
}

const recallAccounts = recallUntilChange(computeAccounts);

export interface StateFilter extends PageRequest {
  /** Words of a name, a member number, or the number or reference of an open item. */
  readonly search?: string | undefined;
  readonly state?: PaymentState | undefined;
}

/** The sums are those of all rows that fit the filter, on every page. */
export interface MemberStates extends Pick<BankSummary, 'receivable' | 'payable'> {
  readonly rows: readonly MemberState[];
  readonly total: number;
  /** Of all members, whatever the filter. */
  readonly counts: Readonly<Record<PaymentState, number>>;
}

/** The most urgent first, and then by name. */
export function listMemberStates(register: Register, filter: StateFilter = {}): MemberStates {
  const { search = '', state, member, offset = 0, limit = Infinity } = filter;
  const [all, words] = [recallAccounts(register), search.split(/\s+/).map(normaliseTitle)];
  const found = all.filter(
    ({ row, text }) =>
      row.state === (state ?? row.state) &&
      row.member === (member ?? row.member) &&
      words.every((word) => text.includes(word)),
  );
  const counts = Object.fromEntries(
    PAYMENT_STATES.map((one) => [one, all.filter(({ row }) => row.state === one).length]),
  ) as MemberStates['counts'];
  const rows = found.slice(offset, offset + limit).map(({ row }) => row);
  const items = found.flatMap((account) => account.items);
  return { rows, total: found.length, counts, ...tallyOwed(items) };
}
