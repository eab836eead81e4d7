// Finds the entries of a statement that other statements have shown already. Pages and statements
// that continue each other share none. Others overlap where they begin a day with the same balance.
import type { Register } from '../register/database.js';
import type { Entry } from './entries.js';
import { agree, differ, findRepeats, isAlike, MIN_LASTING_ID_CHARS, type Test } from './repeats.js';
import { continues, listStatements, type StoredStatement } from './statementChain.js';

/** An entry on the day that its statement gives it. */
interface Placed extends Entry {
  readonly entry: Entry;
  /** The account's balance at the start of that day, as far as the statements tell. */
  readonly startCents: number;
  /** The number and page of its statement; empty without a number. */
  readonly place: string;
}

/** The statements before and after this one that continue each other within a day. */
function listLinked(all: readonly StoredStatement[], own: StoredStatement): number[] {
  const near = all.filter((one) => one.firstDay <= own.lastDay && one.lastDay >= own.firstDay);
  const [earlier, later] = [new Set([own]), new Set([own])];
  for (const one of earlier)
    for (const other of near) if (continues(one, other)) earlier.add(other);
  for (const one of later) for (const other of near) if (continues(other, one)) later.add(other);
  return [...earlier, ...later].filter((one) => one !== own).map(({ id }) => id);
}

function createPlacer(all: readonly StoredStatement[]): (entry: Entry) => Placed {
  const byId = new Map(all.map((one) => [one.id, one]));
  const starts = new Map<StoredStatement, bigint | undefined>();
  // A page that begins in the middle of a day has the day's balance from the pages before it.
  function findStart(own: StoredStatement): bigint | undefined {
    if (starts.has(own)) return starts.get(own);
    const before = all.find((one) => one.lastDay === own.firstDay && continues(own, one));
    const inherited = before?.firstDay === own.firstDay ? findStart(before) : undefined;
    const cents = inherited ?? before?.balances.at(-1 - before.lastDayCount);
    starts.set(own, cents);
    return cents;
  }
  return (entry) => {
    const [own, day] = [byId.get(entry.statement ?? 0), entry.recordDay ?? entry.day];
    const inherited = own?.firstDay === day ? findStart(own) : undefined;
    const place = own?.number ? `${own.number} ${own.page}` : '';
    const startCents = Number(inherited ?? entry.dayOpeningCents);
    return { ...entry, entryId: entry.recordId ?? '', day, entry, place, startCents };
  };
}

const isSameDay: Test<Placed> = (a, b) => a.day === b.day;
const hasSameId: Test<Placed> = ({ recordId = '' }, b) => agree(recordId, b.recordId ?? '');
const hasOtherId: Test<Placed> = ({ recordId = '' }, b) => differ(recordId, b.recordId ?? '');
const isOtherPayment: Test<Placed> = (a, b) =>
  differ(a.iban, b.iban) || differ(a.endToEndId, b.endToEndId);
const isAtSameBalance: Test<Placed> = (a, b) => isSameDay(a, b) && a.priorCents === b.priorCents;

/**
 * A statement that follows another begins with the same balance if the entries between add up to 0.
 * Numbers and ids decide then.
 */
function createOverlapTest(all: readonly StoredStatement[]): Test<Placed> {
  const ends = new Set(
    all.filter((one) => one.lastDayCount > 0).map((one) => `${one.lastDay} ${one.closingCents}`),
  );
  return (a, b) => {
    if (hasSameId(a, b) && (a.recordId ?? '').length >= MIN_LASTING_ID_CHARS) return true;
    if (isOtherPayment(a, b)) return false;
    const beginsAlike = isSameDay(a, b) && a.startCents === b.startCents;
    if (beginsAlike && !ends.has(`${a.day} ${a.startCents}`)) return true;
    return (beginsAlike || isAtSameBalance(a, b)) && !differ(a.place, b.place) && !hasOtherId(a, b);
  };
}

const mayBeTwin: Test<Placed> = (a, b) =>
  a.statement !== b.statement && isSameDay(a, b) && !hasOtherId(a, b) && !isOtherPayment(a, b);

export interface Overlap {
  /** Each entry with the one that it repeats. */
  readonly repeats: readonly (readonly [Entry, Entry])[];
  /** Each entry with an equal one of its day, where the balances cannot tell yet. */
  readonly twins: readonly (readonly [Entry, Entry])[];
}

/** `own` are entries of one statement, and `others` entries of any statement of its account. */
export function findOverlap(
  register: Register,
  own: readonly Entry[],
  others: readonly Entry[],
): Overlap {
  const [{ bankAccount, statement }] = own as [Entry];
  const all = listStatements(register, bankAccount);
  const head = all.find(({ id }) => id === statement) as StoredStatement;
  const linked = listLinked(all, head);
  const sql = 'SELECT entry FROM bank_repeats WHERE statement IN (SELECT value FROM json_each(?))';
  const rows = register.all<{ entry: number }>(sql, JSON.stringify([head.id, ...linked]));
  const taken = new Set(rows.map(({ entry }) => entry));
  const isFree = ({ id, statement = 0 }: Entry): boolean =>
    statement === head.id || !(taken.has(id) || linked.includes(statement));
  const place = createPlacer(all);
  const [placed, known] = [own.map(place), others.filter(isFree).map(place)];
  const overlaps = createOverlapTest(all);
  // The balances show that these entries are repeats, whichever is paired with which.
  const isSame: Test<Placed> = (a, b) => isSameDay(a, b) && overlaps(a, b);
  const repeats = findRepeats(placed, known, { isSame, takesFirst: true });
  const repeated = new Set(repeats.values());
  const twins = findRepeats(
    placed.filter((one) => !repeats.has(one)),
    known.filter((one) => !repeated.has(one)),
    {
      isSame: (a, b) => mayBeTwin(a, b) && (isAlike(a, b) || b.format !== '053'),
      takesFirst: true,
    },
  );
  const listPairs = (pairs: ReadonlyMap<Placed, Placed>) =>
    [...pairs].map(([a, b]) => [a.entry, b.entry] as const);
  return { repeats: listPairs(repeats), twins: listPairs(twins) };
}

/** Notes that the statement of `repeat` shows `entry` too, so that its other pages do not. */
export function saveRepeat(register: Register, repeat: Entry, entry: Entry): void {
  register.run('UPDATE OR IGNORE bank_repeats SET entry = ? WHERE entry = ?', entry.id, repeat.id);
  if (repeat.statement !== entry.statement)
    register.run('INSERT OR IGNORE INTO bank_repeats VALUES (?, ?)', repeat.statement, entry.id);
}
