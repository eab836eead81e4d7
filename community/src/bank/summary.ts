// Where the money stands, for the billing checklist and the overview.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { absCents, sumCents } from '../../../formats/src/bank/cents.js';
import { IS_WAITING } from './entries.js';
import { listOpenItems, type OpenItem } from './openItems.js';
import { groupOrders } from './orderParts.js';
import { isCentreId } from './payees.js';
import { listItemsInScope } from './sepa.js';
import { readStatementAge, type StatementAge } from './statementAge.js';
import { areFilesHeld } from '../register/restoreHold.js';
import { listOwed } from '../ledger/balances.js';

export interface Tally {
  readonly count: number;
  /** Without a sign. */
  readonly cents: bigint;
}

export interface BankSummary {
  /** Everything that members still owe, and that they are still owed. */
  readonly receivable: Tally;
  readonly payable: Tally;
  /** What a new debit or payout file would hold. */
  readonly toCollect: Tally;
  readonly toPayOut: Tally;
  /** Open, in no file, and unfit for one: paid by transfer, or lacking bank details. */
  readonly byTransfer: Tally;
  /** In a file that no statement has shown yet. Its sum adds debits and payouts. */
  readonly inFile: Tally;
  readonly returned: Tally;
  readonly overdue: Tally;
  /** This and the following are of the whole community, also when a run is given. */
  readonly unmatched: number;
  /** Top-ups whose points are not yet issued. */
  readonly toIssue: Tally;
  /** The day of the latest entry of any statement. */
  readonly lastEntryDate: string | undefined;
  readonly statement: StatementAge;
  /** After a restore, no file is created until the operator has checked the open items. */
  readonly isHeld: boolean;
}

export const tally = (rows: readonly { readonly cents: bigint }[]): Tally => ({
  count: rows.length,
  cents: sumCents(rows.map(({ cents }) => ({ cents: absCents(BigInt(cents)) }))),
});

export function tallyOwed(items: readonly OpenItem[]): Pick<BankSummary, 'receivable' | 'payable'> {
  const owed = listOwed(items);
  return {
    receivable: tally(owed.filter(({ cents }) => cents > 0n)),
    payable: tally(owed.filter(({ cents, member }) => cents < 0n && !isCentreId(member))),
  };
}

export function summariseBank(register: Register, run?: number): BankSummary {
  const items = listOpenItems(register, run);
  const count = (test: (item: OpenItem) => boolean): Tally => tally(items.filter(test));
  const isReady = ({ state, hindrance }: OpenItem): boolean => state !== 'inFile' && !hindrance;
  const ready = listItemsInScope(register, { run })
    .filter(isReady)
    .map(({ fileCents: cents }) => ({ cents }));
  const entries = register.get<{ unmatched?: number; day?: number }>(
    `SELECT count(*) AS unmatched, (SELECT max(day) FROM bank_entries) AS day
     FROM bank_entries WHERE ${IS_WAITING}`,
  );
  const returned = items.filter(({ state }) => state === 'returned');
  return {
    ...tallyOwed(items),
    toCollect: tally(ready.filter(({ cents }) => cents > 0n)),
    toPayOut: tally(ready.filter(({ cents }) => cents < 0n)),
    byTransfer: count((item) => !isReady(item) && item.state !== 'inFile'),
    inFile: count(({ state }) => state === 'inFile'),
    returned: { ...tally(returned), count: groupOrders(returned).length },
    overdue: count(({ state }) => state === 'overdue'),
    unmatched: entries?.unmatched ?? 0,
    toIssue: tally(register.all("SELECT cents FROM bank_entries WHERE state = 'due'")),
    lastEntryDate: entries?.day === undefined ? undefined : formatDay(entries.day),
    statement: readStatementAge(register),
    isHeld: areFilesHeld(register),
  };
}
