// What the balances say about entries of two statements. Pages and statements that continue each
// other share no entry. Others overlap where they begin a day with the same balance.
import type { Register } from '../register/database.js';
import { agree, differ, MIN_LASTING_ID_CHARS, type Verdict } from './repeats.js';
import type { Entry } from './entries.js';
import { continues, listStatements, type StoredStatement } from './statementChain.js';

/** The statements before and after this one that continue each other within a day. */
function listLinked(all: readonly StoredStatement[], own: StoredStatement): number[] {
  const near = all.filter((one) => one.firstDay <= own.lastDay && one.lastDay >= own.firstDay);
  const [earlier, later] = [new Set([own]), new Set([own])];
  for (const one of earlier)
    for (const other of near) if (continues(one, other)) earlier.add(other);
  for (const one of later) for (const other of near) if (continues(other, one)) later.add(other);
  return [...earlier, ...later].filter((one) => one !== own).map(({ id }) => id);
}

/** The account's balance at the start of an entry's day, which earlier pages may have to give. */
function createStartFinder(all: readonly StoredStatement[]) {
  const starts = new Map<StoredStatement, bigint | undefined>();
  function findStart(own: StoredStatement): bigint | undefined {
    if (starts.has(own)) return starts.get(own);
    const before = all.find((one) => one.lastDay === own.firstDay && continues(own, one));
    const inherited = before?.firstDay === own.firstDay ? findStart(before) : undefined;
    const cents = inherited ?? before?.balances.at(-1 - before.lastDayCount);
    starts.set(own, cents);
    return cents;
  }
  return ({ recordDay, dayOpeningCents }: Entry, own: StoredStatement): number =>
    Number((own.firstDay === recordDay ? findStart(own) : undefined) ?? dayOpeningCents);
}

/** Compares entries of the statement that shows `first` with those of any statement. */
export function createOverlapTest(
  register: Register,
  first: Entry,
): (a: Entry, b: Entry) => Verdict | undefined {
  const all = listStatements(register, first.bankAccount);
  const byId = new Map<number | undefined, StoredStatement>(all.map((one) => [one.id, one]));
  const own = byId.get(first.statement) as StoredStatement;
  const linked = listLinked(all, own);
  const sql = 'SELECT entry FROM bank_repeats WHERE statement IN (SELECT value FROM json_each(?))';
  const rows = register.all<{ entry: number }>(sql, JSON.stringify([own.id, ...linked]));
  const taken = new Set(rows.map(({ entry }) => entry));
  const findStart = createStartFinder(all);
  const ends = new Set(
    all.filter((one) => one.lastDayCount > 0).map((one) => `${one.lastDay} ${one.closingCents}`),
  );
  return (a, b) => {
    const other = byId.get(b.statement);
    if (other === undefined) return 'different';
    if (other !== own && (taken.has(b.id) || linked.includes(other.id))) return 'different';
    // Two tables may date one payment differently, and then their balances say nothing.
    if (a.recordDay !== b.recordDay)
      return other !== own && own.isTable && other.isTable ? undefined : 'different';
    if (agree(a.recordId, b.recordId) && a.entryId.length >= MIN_LASTING_ID_CHARS) return 'same';
    const startCents = findStart(a, own);
    const beginsAlike = startCents === findStart(b, other);
    if (beginsAlike && !ends.has(`${a.recordDay} ${startCents}`)) return 'same';
    // A statement that follows another begins with the same balance if the entries between add up
    // to 0. Ids and numbers decide then.
    if (differ(a.recordId, b.recordId)) return 'different';
    const isOtherPage =
      own.number > 0 &&
      other.number > 0 &&
      (own.number !== other.number || own.page !== other.page);
    if ((beginsAlike || a.priorCents === b.priorCents) && !isOtherPage) return 'same';
    return other === own ? 'different' : 'ask';
  };
}
