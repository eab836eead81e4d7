// The journal for accounting software: each row moves one amount between two accounts, on the day
// on which the annual accounts count it (docs/operators/ledger.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { absCents, sumCents } from '../../../formats/src/bank/cents.js';
import type { Cell } from '../../../formats/src/files/csvOut.js';
import { tablesMessages } from '../../../messages/generated/all/tables.js';
import { type Account, bankAccount, splitAccount } from '../ledger/accounts.js';
import { type Basis, selectBankEntry, selectCountedDay } from '../ledger/countedDay.js';
import { type LedgerEntry, type Line, listLedgerEntries } from '../ledger/entries.js';
import { selectUndeductedVat, type UndeductedVat } from '../ledger/inputVat.js';
import { nameEntryKind } from '../ledger/statement.js';
import type { Register } from '../register/database.js';
import { type Entry, findEntry } from './entries.js';
import {
  createPartyFinder,
  findDocumentNumber,
  type JournalOptions,
  type JournalRows,
  nameAccount,
  nameTax,
  parseJournalDays,
  toAmount,
} from './journal.js';

/** The first of these that an entry has stands on one side of all its rows. */
const COMMON_SIDES = ['unassigned', 'transit', 'cash', 'opening', 'member', 'points'];

interface Posting {
  readonly day: number;
  readonly entry: LedgerEntry;
  readonly line: Line;
  readonly against: Account;
  readonly bank: Entry | undefined;
  /** Money that the bank has booked, and that is not assigned. */
  readonly isWaiting?: true;
}

function findBooking(register: Register, entry: Entry): Entry {
  const whole = entry.parent === undefined ? undefined : findEntry(register, entry.parent);
  return whole === undefined ? entry : findBooking(register, whole);
}

/** Assigning moves money from `unassigned`; here it comes straight from its bank account. */
function listPostings(register: Register, counted: Omit<Posting, 'line' | 'against'>): Posting[] {
  const { entry, bank } = counted;
  const findLine = (kind: string) =>
    entry.lines.find(({ account }) => splitAccount(account).kind === kind);
  const sides = entry.kind === 'statement' ? ['bank'] : COMMON_SIDES;
  const [common = entry.lines[0]] = sides.flatMap((kind) => findLine(kind) ?? []);
  if (common === undefined) return [];
  const others = entry.lines.filter(({ account }) => account !== common.account);
  const booking = bank && findBooking(register, bank);
  const waiting = { ...counted, bank: booking, isWaiting: true } as const;
  if (entry.kind === 'statement')
    return others.map((line) => ({ ...waiting, line, against: common.account }));
  if (booking === undefined || common.account !== 'unassigned')
    return others.map((line) => ({ ...counted, line, against: common.account }));
  const against = bankAccount(booking.bankAccount);
  return [
    ...others.map((line) => ({ ...counted, line, against })),
    { ...waiting, line: common, against },
  ];
}

/** What was undone cancels out, and so does unassigned money once it is assigned. */
function mergePostings(postings: readonly Posting[]): Posting[] {
  const merged = new Map<string, Posting>();
  for (const posting of postings) {
    const { day, entry, line, against, bank, isWaiting } = posting;
    const cause = isWaiting && bank ? bank.id : entry.source;
    const key = [day, cause, line.account, line.item, line.tax, against].join('|');
    const cents = line.cents + (merged.get(key)?.line.cents ?? 0n);
    const shown = merged.get(key) ?? posting;
    if (cents === 0n) merged.delete(key);
    else merged.set(key, { ...shown, line: { ...line, cents } });
  }
  return [...merged.values()].sort((a, b) => a.day - b.day);
}

/** Set-offs are left out, because they stay within a member's account. */
function readPostings(register: Register, days: readonly number[], by: Basis): Posting[] {
  const counted = register.all<{ id: number; day: number; bank?: number }>(
    `SELECT * FROM (SELECT id, ${selectCountedDay(by)} AS day,
       ${selectBankEntry('ledger_entries')} AS bank FROM ledger_entries WHERE kind != 'offset')
     WHERE day BETWEEN ? AND ? ORDER BY id`,
    ...days,
  );
  const ids = JSON.stringify(counted.map(({ id }) => id));
  const entries = listLedgerEntries(register, 'id IN (SELECT value FROM json_each(?))', ids);
  const costs = new Set(
    register.all<UndeductedVat>(selectUndeductedVat(register)).map(({ entry }) => entry),
  );
  const postings = entries.flatMap((entry, at) => {
    const { day = entry.day, bank = 0 } = counted[at] ?? {};
    const lines = entry.lines.map((line) =>
      costs.has(entry.id) && splitAccount(line.account).kind === 'inputVat'
        ? { ...line, account: 'purchases' as const }
        : line,
    );
    const own = { day, entry: { ...entry, lines }, bank: findEntry(register, bank) };
    return listPostings(register, own);
  });
  return mergePostings(postings);
}

/** A header row, and the rows that count in those days. Throws USAGE. */
export function createAccountJournal(
  register: Register,
  options: JournalOptions & { readonly by: Basis },
): JournalRows {
  const days = parseJournalDays(options);
  const words = tablesMessages[options.language].journal;
  const { firstColumns: first, lastColumns: last, accountColumns: extra } = words;
  const titles = [
    ...[first.date, first.kind, first.number, first.member, first.name, extra.text, first.vatId],
    ...[extra.issued, last.deliveredFrom, last.deliveredTo, last.entry, extra.rate, first.currency],
    ...[last.debit, last.credit, last.amount],
  ];
  const toDate = (day: number | undefined): string => (day === undefined ? '' : formatDay(day));
  return register.read(() => {
    const findParty = createPartyFinder(register);
    const rows = readPostings(register, days, options.by).map((posting): Cell[] => {
      const { day, entry, line, against, bank, isWaiting } = posting;
      const number = findDocumentNumber(entry);
      const lines = [line, { account: against, cents: -line.cents }];
      const item = number ?? line.item ?? entry.lines.find((one) => one.account === against)?.item;
      const own = { entry, item: item?.startsWith('CREDIT-') ? undefined : item, lines };
      const party = isWaiting ? { name: bank?.name } : findParty(own);
      const paid = -sumCents(entry.lines.filter((one) => one.item !== undefined));
      const sides = lines.map(({ account }) => nameAccount(words, account));
      return [
        formatDay(day),
        isWaiting ? words.kinds.statement : nameEntryKind(words, entry.kind, paid),
        ...[party.item, party.number, party.name, bank?.text, party.vatId].map((one) => one ?? ''),
        ...[number === undefined ? undefined : entry.day, entry.firstDay, entry.lastDay].map(
          toDate,
        ),
        String(entry.id),
        line.tax === undefined ? '' : nameTax(words, line.tax),
        party.currency ?? options.currency,
        ...(line.cents > 0n ? sides : sides.reverse()),
        toAmount(absCents(line.cents)),
      ];
    });
    const caveats = (options.caveats ?? []).map((text) =>
      titles.map((title) => (title === first.kind ? text : '')),
    );
    return [titles, ...rows, ...caveats];
  });
}
