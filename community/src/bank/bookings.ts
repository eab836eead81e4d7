// What was booked, from statements and by hand, as a list in which each booking can be undone.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Category } from '../ledger/accounts.js';
import { IS_LIVE } from '../ledger/entries.js';
import type { Register } from '../register/database.js';
import type { EntryState } from './entries.js';
import type { ManualKind } from './manual.js';

export interface Booking {
  /** The id of a bank entry, or the source of a manual booking. */
  readonly id: number | string;
  readonly date: string;
  readonly cents: bigint;
  readonly name: string;
  /** The items that it paid, separated by commas; empty for a whole file. */
  readonly numbers: string;
  /** Of other income and expenses: the bank's text, and the account that they are booked on. */
  readonly text: string;
  readonly category: Category | 'vatSettled' | 'other' | undefined;
  readonly state:
    | Exclude<EntryState, 'unmatched' | 'unconfirmed'>
    | ManualKind
    | ('batch' | 'charges' | 'points');
}

const MAX_BOOKINGS = 200;

const ORDERED = `SELECT group_concat(part.item, ', ')
  FROM bank_orders CROSS JOIN order_parts AS part ON "order" = endToEndId`;

const FROM_STATEMENTS = `SELECT entries.id, day, cents,
    coalesce(members.name, entries.name) AS name,
    iif(reason IN ('batch', 'charges', 'points'), reason, state) AS state,
    iif(reason = 'batch', '', coalesce(
      (SELECT group_concat(item, ', ') FROM ledger_entries CROSS JOIN ledger_lines ON entry = id
        WHERE source = 'assign ' || entries.id AND ${IS_LIVE}),
      (${ORDERED} WHERE settledBy = entries.id),
      (${ORDERED} WHERE returnedBy = entries.id), '')) AS numbers,
    iif(state = 'ignored' OR reason = 'charges', text, '') AS text,
    iif(state = 'ignored', (SELECT account FROM ledger_entries CROSS JOIN ledger_lines ON entry = id
      WHERE source = 'assign ' || entries.id AND +account != 'unassigned' AND ${IS_LIVE}), NULL)
      AS category
  FROM bank_entries AS entries LEFT JOIN members ON members.id = member
  WHERE state NOT IN ('unmatched', 'unconfirmed') AND (state != 'split' OR EXISTS
    (SELECT 1 FROM bank_entries AS part WHERE part.parent = entries.id AND part.isSplitOff))`;

const BY_HAND = `SELECT source AS id, ledger_entries.day, max(-line.cents) AS cents,
    coalesce(members.name, '') AS name, ledger_entries.kind AS state,
    group_concat(item, ', ') AS numbers, '' AS text, NULL AS category
  FROM ledger_entries CROSS JOIN ledger_lines AS line ON entry = ledger_entries.id
    JOIN ledger_items USING (item) LEFT JOIN members ON members.id = member
  WHERE (source GLOB 'cash *' OR source GLOB 'writeOff *' OR source GLOB 'offset *') AND ${IS_LIVE}
  GROUP BY source`;

const selectLatest = (bookings: string): string => `SELECT * FROM (SELECT * FROM (${bookings})
  WHERE ?1 = '' OR instr(lower(name || ' ' || numbers || ' ' || text), lower(?1)) > 0
  ORDER BY day DESC, id DESC LIMIT ?2)`;

/** The latest that contain `search` in a name, number or text. */
export function listBookings(register: Register, search: string): Booking[] {
  const rows = register.all<Omit<Booking, 'date'> & { day: number }>(
    selectLatest(`${selectLatest(FROM_STATEMENTS)} UNION ALL ${selectLatest(BY_HAND)}`),
    ...[search, MAX_BOOKINGS],
  );
  return rows.map(({ day, ...row }) => ({
    ...row,
    cents: BigInt(row.cents),
    date: formatDay(day),
  }));
}
